"""Reads the word lists in data/words/."""

from pathlib import Path

from aggregator.utils.wordlists import read_sections

WORDS_DIR = Path(__file__).parent / "data" / "words"
# The languages besides English that have word lists. If a text fits several equally well, the first of them is chosen.
# CONTRIBUTING.md says how to add one.
OTHER_LANGUAGES = ("es", "pt", "fr", "de", "it")
_TOPIC_PREFIX = "topic "


class WordLists:
    """The named lists of one file, such as "en" for en.txt."""

    def __init__(self, name: str) -> None:
        self.sections = read_sections(WORDS_DIR / f"{name}.txt")

    def words(self, section: str) -> frozenset[str]:
        """Return the entries of a word list as a set. Raises KeyError if the file has no such list."""
        return frozenset(self.sections[section])

    def optional_entries(self, section: str) -> tuple[str, ...]:
        """Return the entries of a word list, or an empty tuple if the file has no such list."""
        return self.sections.get(section, ())

    def topics(self) -> dict[str, frozenset[str]]:
        """Return the word lists that are headed "topic NAME", by name."""
        sections = (section for section in self.sections if section.startswith(_TOPIC_PREFIX))
        return {section.removeprefix(_TOPIC_PREFIX): self.words(section) for section in sections}

    def mapping(self, section: str) -> dict[str, frozenset[str]]:
        """Parse a list whose entries have the form "key: word word" into a dict of word sets."""
        pairs = (entry.split(":") for entry in self.sections[section])
        return {key: frozenset(words.split()) for key, words in pairs}
