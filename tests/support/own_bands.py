"""A tagger that knows two invented people and a project's own band."""

from aggregator.people import Tagger
from aggregator.people.gazetteer.changes.draft import GazetteerDraft
from aggregator.people.gazetteer.entry import Group
from aggregator.people.gazetteer.gazetteer import by_id
from aggregator.people.gazetteer.notation import parse_alias, slug
from tests.support.gazetteer_entries import make_entry

SOURCE = "people.toml, group 1"


def build_tagger(name: str, *aliases: str, members: tuple[str, ...] = ("tamsin-orrery", "caspar-wendle")) -> Tagger:
    """Return a tagger for Tamsin Orrery, Caspar Wendle, and a band of this name."""
    people = by_id(make_entry(person, occupations=("singer",)) for person in ("Tamsin Orrery", "Caspar Wendle"))
    band = Group.of(slug(name), name, tuple(parse_alias(alias, SOURCE) for alias in aliases), "band", members, SOURCE)
    return Tagger(GazetteerDraft(people, (), (), [band]).build())


def list_roles(tagger: Tagger, title: str, body: str) -> dict[str, str]:
    """Return the role of each person and band in an English story, by id."""
    return {person.id: person.role for person in tagger.tag(title, body, "en").people}
