"""Offers to undo a mute or a hidden outlet, at the place in the list where the reader chose it.

The redirect after such a change names it in the address, so that no script and no further cookie is needed.
"""

from dataclasses import dataclass
from urllib.parse import urlencode

UNDOABLE_LISTS = ("muted", "muted_threads", "mutes", "hidden")
_PARAMETERS = ("undo=", "below=")


@dataclass(frozen=True, slots=True)
class UndoOffer:
    """A value that was just added to one of UNDOABLE_LISTS.

    below: the id of the event beneath whose card the offer stands. If the page has no such card, it stands at the top.
    """

    list_name: str
    value: str
    below: str = ""

    @property
    def query(self) -> str:
        """The offer as a query string, which `load_reader` reads."""
        fields = {"undo": f"{self.list_name}:{self.value}", "below": self.below}
        return urlencode({name: text for name, text in fields.items() if text})


class PrintedCards:
    """Records the cards of a page while it is rendered, so that each can name one above it to return to."""

    def __init__(self) -> None:
        self._sites: dict[str, str] = {}

    def __contains__(self, event_id: str) -> bool:
        return event_id in self._sites

    def add(self, event_id: str, site: str) -> str:
        """Record a card. The result is empty, because a template prints it."""
        self._sites[event_id] = site
        return ""

    def find_last(self, without_site: str = "") -> str:
        """Return the event of the last card so far that is not from this site. It is empty if there is none."""
        return next((id for id, site in reversed(self._sites.items()) if site != without_site), "")


def without_offer(query: str) -> str:
    """Return a query string without the offer that an earlier change has added."""
    return "&".join(part for part in query.split("&") if not part.startswith(_PARAMETERS))
