"""Scores the Markdown digests that a watch on chosen people gets on successive mornings. It trusts the program's tags.

An own story is one whose tag says that it is about the person, so a couple's story counts twice. Each figure counts
faults:

lost   own stories that are neither linked under the person's name, nor counted there as in "3 more stories"
night  own stories since midnight that "Since midnight" neither links nor counts under the name
twice  stories that are linked on two mornings, apart from "Since midnight", corrections and caveats
csv    links of a digest that are in no cell of its CSV
"""

import csv
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from io import StringIO

from benchmarks.scorers.by_person import LINK, Row, has_words, list_roles

FIGURES = ("lost", "night", "twice", "csv")
_COUNT = re.compile(r"\b(\d+) more stor(?:y|ies)\b")
_CAVEAT = re.compile(r"\s+- \*\*|\*\*[^\[]")


@dataclass(frozen=True, slots=True)
class DigestLine:
    """A line of text. section: "night", "day" or "changes". heading: the nearest one above it."""

    section: str
    heading: str
    text: str


@dataclass
class CompletenessScorer:
    """Counts the faults, and what was checked, for each figure."""

    wrong: Counter[str] = field(default_factory=Counter)
    tried: Counter[str] = field(default_factory=Counter)
    faults: list[str] = field(default_factory=list)

    def check_stories(self, digest: str, names: Mapping[str, str], due: Sequence[Row], night: Sequence[Row]) -> None:
        """Look for each own story. names: by id. due: the stories that belong in this digest."""
        lines = list(_parse(digest))
        for id, name in names.items():
            for figure, section, stories in (("lost", "day", due), ("night", "night", night)):
                own = [story for story in stories if list_roles(story).get(id) == "about"]
                of_section = (line for line in lines if own and line.section == section)
                text = "\n".join(line.text for line in of_section if has_words(line.heading, name))
                unlinked = [story for story in own if story["url"] not in _list_links(text)]
                counted = sum(map(int, _COUNT.findall(LINK.sub("", text))))
                self._count(figure, len(own), [f"{name}: {story['title']}" for story in unlinked[counted:]])

    def check_repeats(self, digests: Sequence[str]) -> None:
        """Compare the digests of one watch, which are in the order of their days."""
        earlier: set[str] = set()
        for digest in digests:
            lines = (line for line in _parse(digest) if line.section == "day" and not _CAVEAT.match(line.text))
            links = _list_links("\n".join(line.text for line in lines))
            self._count("twice", len(links), sorted(links & earlier))
            earlier |= links

    def check_table(self, digest: str, table: str) -> None:
        words = {word.strip("<>;") for row in csv.reader(StringIO(table)) for cell in row for word in cell.split()}
        links = _list_links(digest)
        self._count("csv", len(links), sorted(links - words))

    def _count(self, figure: str, tried: int, faults: Sequence[str]) -> None:
        self.tried[figure] += tried
        self.wrong[figure] += len(faults)
        self.faults += (f"{figure:6}{fault}" for fault in faults)


def _parse(digest: str) -> Iterator[DigestLine]:
    sections = {"## Since midnight": "night", "## Corrections and removals": "changes"}
    section, heading = "day", ""
    for text in digest.splitlines():
        if text.startswith("## "):
            section = sections.get(text, "day")
        if text.startswith("##"):
            heading = text
        else:
            yield DigestLine(section, heading, text)


def _list_links(markdown: str) -> set[str]:
    return {link["url"] for link in LINK.finditer(markdown)}
