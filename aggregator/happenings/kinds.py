"""The kinds of happenings."""

from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Happening:
    """topic: the name for readers, which asserts nothing. is_personal: it concerns somebody's life, not their work.

    is_major: it is more important than everyday news.
    matter: shared by the kinds that follow each other in one running story; empty if such stories rarely run on.
    """

    topic: str
    is_personal: bool = True
    is_major: bool = False
    matter: str = ""


HAPPENINGS: Mapping[str, Happening] = {
    "death": Happening("Deaths and tributes", is_major=True, matter="death"),
    "law": Happening("Legal matters", is_major=True, matter="law"),
    "arrest": Happening("Arrests and charges", is_major=True, matter="law"),
    "lawsuit": Happening("Lawsuits", is_major=True, matter="law"),
    "split": Happening("Breakup talk", is_major=True, matter="split"),
    "engaged": Happening("Engagement talk", is_major=True, matter="wedding"),
    "married": Happening("Wedding talk", is_major=True, matter="wedding"),
    "pregnant": Happening("Pregnancy talk", is_major=True, matter="child"),
    "birth": Happening("Babies", is_major=True, matter="child"),
    "dating": Happening("Dating talk"),
    "health": Happening("Health", matter="health"),
    "miscarriage": Happening("Pregnancy loss", is_major=True, matter="child"),
    "feud": Happening("Feuds"),
    "award": Happening("Awards", is_personal=False),
    "release": Happening("Releases and tours", is_personal=False),
}
BROADER: Mapping[str, str] = {"arrest": "law", "lawsuit": "law", "miscarriage": "health"}
