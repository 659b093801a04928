"""Builds the short forms of an event in a digest: a headline of its own, or a link below another event.

Both take `denials`, which are further stories of the event that may deny the chosen headline.
"""

from collections.abc import Sequence

from aggregator.attribution.outlet_names import outlet_name
from aggregator.digest.building.leads import choose_lead
from aggregator.digest.building.sections import display_title
from aggregator.digest.contents.items import BriefEvent, StoryLink
from aggregator.digest.contents.quotes import choose_quote
from aggregator.model import Story
from aggregator.search.ranking.describe import main_thread
from aggregator.search.ranking.reader import subjects_of
from aggregator.search.sourcing.denials import denies


def build_brief(id: str, stories: Sequence[Story], denials: Sequence[Story], language: str) -> BriefEvent:
    """Return the headline of an event, with its denial if it has one."""
    lead = choose_lead(stories, language)
    outlet = outlet_name(lead)
    other_outlets = {outlet_name(story) for story in stories} - {outlet}
    quote = choose_quote((*stories, *denials), lead)
    return BriefEvent(
        event=id,
        id=lead.id,
        title=display_title(lead),
        url=lead.url,
        outlet=outlet,
        more=len(other_outlets),
        language=lead.language or "",
        quote=quote if quote and quote.label == "denial" else None,
        thread=main_thread(story.thread for story in stories),
    )


def build_link(stories: Sequence[Story], denials: Sequence[Story], people: set[str], language: str) -> StoryLink:
    """Return a link to one story of an event, to be shown below another event of the same thread.

    A link has no room for a quotation, so a denied event is represented by a story that reports the denial.

    people: the ids of those whom the event above is about. A story about one of them shows why the link is there.
    """
    connected = [story for story in stories if people & subjects_of([story])]
    lead = choose_lead(connected or stories, language)
    denials_of_lead = [denial for denial in denials if not denial.is_withdrawn and denies(denial, lead)]
    if denials_of_lead:
        lead = choose_lead(denials_of_lead, language)
    return StoryLink(lead.id, display_title(lead), lead.url, outlet_name(lead))
