"""Scores the Markdown digests that a watch on chosen people gets on successive mornings. It trusts the program's tags.

An own story is one whose tag says that it is about the person, so a couple's story counts twice. Each figure counts
faults:

lost    own stories, with those since midnight, that are neither linked under the person's name, nor counted there
untrue  stories that a count places under another name or in an earlier digest, and whose headline was not linked there
unseen  own stories that are due, and that no digest has linked so far
again   headlines that this digest or an earlier one has printed before, apart from corrections and caveats
names   headings that stand a second time in one digest
csv     links of a digest that are in no cell of its CSV, and own stories that are due and that the CSV lacks
"""

import csv
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from io import StringIO

from benchmarks.scorers.by_person import LINK, Row, has_words, list_roles

FIGURES = ("lost", "untrue", "unseen", "again", "names", "csv")
MIN_HEADLINE_WORDS = 5  # a shorter link is the name of an outlet
_COUNT = re.compile(r"\b(\d+) (?:more )?stor(?:y|ies)\b")
_ELSEWHERE = re.compile(r"\b(\d+) stor(?:y|ies) under ")
_EARLIER = re.compile(r"\b(\d+) stor(?:y was|ies were) in an earlier digest")
_CAVEAT = re.compile(r"\s+- \*\*|\*\*[^\[]")


@dataclass
class WatchHistory:
    """The URLs that a watch's digests have linked so far, their titles, and the URLs whose headlines were printed."""

    linked: set[str] = field(default_factory=set)
    titles: set[str] = field(default_factory=set)
    printed: set[str] = field(default_factory=set)


@dataclass
class CompletenessScorer:
    """Counts the faults, and what was checked, for each figure."""

    wrong: Counter[str] = field(default_factory=Counter)
    tried: Counter[str] = field(default_factory=Counter)
    faults: list[str] = field(default_factory=list)

    def check_morning(
        self,
        digest: str,
        table: str,
        names: Mapping[str, str],
        due: Sequence[Row],
        night: Sequence[Row],
        history: WatchHistory,
    ) -> None:
        """Score a digest and its CSV, and add it to the history. names: by id. due: the stories that belong in it."""
        links, stories = _list_links(digest), [*due, *night]
        titles = {_fold_title(story) for story in stories if story["url"] in links}
        lines = list(_list_news_lines(digest))
        for id, name in names.items():
            if own := [story for story in stories if list_roles(story).get(id) == "about"]:
                under_name = [text for heading, text in lines if has_words(heading, name)]
                self._check_person(name, own, under_name, titles, history.titles)
        history.linked |= links
        history.titles |= titles
        own_urls = [story["url"] for story in due if "about" in map(list_roles(story).get, names)]
        self._count("unseen", len(own_urls), [url for url in own_urls if url not in history.linked])
        self._check_repeats([text for _, text in lines], history.printed)
        headings = Counter(line.lstrip("# ") for line in digest.splitlines() if line.startswith("##"))
        self._count("names", headings.total(), list((headings - Counter(headings.keys())).elements()))
        cells = {word.strip("<>;") for row in csv.reader(StringIO(table)) for cell in row for word in cell.split()}
        wanted = links.union(own_urls)
        self._count("csv", len(wanted), sorted(wanted - cells))

    def _check_person(
        self, name: str, own: Sequence[Row], lines: Sequence[str], titles: set[str], earlier_titles: set[str]
    ) -> None:
        text = "\n".join(lines)
        notes = LINK.sub("", text)
        unlinked = [story for story in own if story["url"] not in _list_links(text)]
        counted = sum(map(int, _COUNT.findall(notes)))
        self._count("lost", len(own), [f"{name}: {story['title']}" for story in unlinked[counted:]])
        linked_here = _list_links("\n".join(line for line in lines if not _CAVEAT.match(line)))
        for pattern, linked_there in ((_ELSEWHERE, titles), (_EARLIER, earlier_titles)):
            claimed = sum(map(int, pattern.findall(notes)))
            true = sum(story["url"] not in linked_here and _fold_title(story) in linked_there for story in own)
            self._count("untrue", claimed, [name] * (claimed - true))

    def _check_repeats(self, lines: Sequence[str], printed: set[str]) -> None:
        for line in lines:
            link = LINK.search(line)
            if link and not _CAVEAT.match(line) and len(link[1].split()) >= MIN_HEADLINE_WORDS:
                self._count("again", 1, [link[1]] if link["url"] in printed else [])
                printed.add(link["url"])

    def _count(self, figure: str, tried: int, faults: Sequence[str]) -> None:
        self.tried[figure] += tried
        self.wrong[figure] += len(faults)
        self.faults += (f"{figure:7}{fault}" for fault in faults)


def _list_news_lines(digest: str) -> Iterator[tuple[str, str]]:
    """Yield each line that is no correction, after the nearest heading above it."""
    heading = ""
    for text in digest.splitlines():
        if text.startswith("##"):
            heading = text
        elif heading != "## Corrections and removals":
            yield heading, text


def _fold_title(story: Row) -> str:
    return " ".join(re.findall(r"\w+", story["title"].casefold()))


def _list_links(markdown: str) -> set[str]:
    return {link["url"] for link in LINK.finditer(markdown)}
