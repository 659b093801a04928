"""Invented celebrities, as entries of a gazetteer."""

from datetime import date

from aggregator.model import Person
from aggregator.people.gazetteer.entry import Alias, Entry, Relationship
from aggregator.people.spelling.fold import key

TODAY = date(2026, 11, 1)


def make_entry(
    name: str,
    *aliases: Alias | str,
    slug: str = "",
    links: tuple[Relationship, ...] = (),
    fame: int = 1,
    occupations: tuple[str, ...] = ("actor",),
    born: int | None = None,
    qid: str | None = None,
    needs: frozenset[str] = frozenset(),
) -> Entry:
    """Return the entry of an invented celebrity."""
    other_aliases = tuple(alias if isinstance(alias, Alias) else Alias(alias) for alias in aliases)
    slug = slug or key(name).replace(" ", "-")
    person = Person(slug, name, tuple(alias.text for alias in other_aliases), occupations, born, qid)
    return Entry(person, (Alias(name, needs), *other_aliases), links, fame, f"invented:{slug}")


CAST = (
    make_entry(
        "Zelda Quarrymoor",
        "Zeq",
        fame=3,
        links=(Relationship("spouse", "orlo-vantongeren"), Relationship("sibling", "ib")),
    ),
    make_entry("Ibbie Quarrymoor", slug="ib", links=(Relationship("child", "tavish"),)),
    make_entry("Orlo Vantongeren", "Vanto", Alias("Orly", frozenset({"story"})), fame=2),
    make_entry("Tavish Quarrymoor", slug="tavish"),
    make_entry("Jane Oddlestone", "J.O. Stone", fame=2),
    make_entry(
        "Marble", needs=frozenset({"music"}), occupations=("singer",), links=(Relationship("ex", "orlo-vantongeren"),)
    ),
    make_entry("Pell Anvers", occupations=("designer",)),
    make_entry("Nim de la Crux", "Nimmy", fame=1),
    make_entry("Sam Twinner", slug="sam-twinner-actor", needs=frozenset({"film"})),
    make_entry("Sam Twinner", slug="sam-twinner-singer", needs=frozenset({"music"})),
    make_entry("Prince Edwin", Alias("Edwin", frozenset({"royals"})), occupations=("royal",)),
    make_entry("Prince Aldous", "Aldous, Duke of Marrow", occupations=("royal",), fame=2),
    make_entry("Kitt Brasher", Alias("Kitt", frozenset({"title"}))),
    make_entry("Peter Oddlestone", links=(Relationship("sibling", "jane-oddlestone"), Relationship("parent", "jed"))),
    make_entry("Jed Oddlestone", slug="jed"),
    make_entry("Peter Marrowby", links=(Relationship("ex", "nim-de-la-crux"), Relationship("sibling", "jed"))),
    make_entry("Swift Lake", fame=2),
    make_entry("Ondine Falkenrath", Alias("Falkenrath", frozenset({"title"})), fame=2),
    make_entry("T.O.", occupations=("rapper",)),
)
