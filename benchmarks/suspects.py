"""Lists the pages whose body may be worse than that of trafilatura alone: `python -m benchmarks.suspects [FOLDER]`.

It needs no labels, so each page that it lists is only a suspect. The floors are for the default set of news pages.
"""

import argparse
import re
from collections import Counter
from datetime import UTC, datetime
from pathlib import Path

import trafilatura

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.model import Page
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.utils.printable import comparison_key
from benchmarks import labelled, scrapinghub
from benchmarks.labelled import LabelledPage
from benchmarks.results import Results

FAULTS = ("code", "dropped", "short", "lump")
CODE_MARK = re.compile(r'[{}]|":"|\);')
MAX_EXTRA_CODE_MARKS = 20
MIN_PARAGRAPH_CHARS = 100
MIN_PARAGRAPHS = 3
MIN_LUMP_CHARS = 1000
SAMPLE = slice(20, 70)  # the letters by which a paragraph is recognised; a dateline before them may be left out


def find_fault(body: str, plain: str, extra_text: str = "") -> str:
    """Return "code", "short", "lump" or "" for our body of a page. plain: the text of trafilatura alone."""
    if len(CODE_MARK.findall(body)) > len(CODE_MARK.findall(plain)) + MAX_EXTRA_CODE_MARKS:
        return "code"
    paragraphs = [line for line in plain.split("\n") if len(line) > MIN_PARAGRAPH_CHARS]
    our_letters = comparison_key(body + extra_text)
    shared_chars = sum(len(line) for line in paragraphs if comparison_key(line)[SAMPLE] in our_letters)
    if len(paragraphs) >= MIN_PARAGRAPHS and shared_chars < sum(map(len, paragraphs)) / 2:
        return "short"
    longest = max(body.split("\n"), key=len)
    its_letters = comparison_key(longest)
    parts = [line for line in paragraphs if len(line) < len(longest) / 2 and comparison_key(line) in its_letters]
    return "lump" if len(longest) > MIN_LUMP_CHARS and len(parts) >= MIN_PARAGRAPHS else ""


def check_page(pipeline: ReadPipeline, page: LabelledPage) -> str:
    """Return one of the FAULTS, or "". A page is "dropped" if its text is short and it is not stored either."""
    url = page.url or f"https://news.example/{page.id}"
    plain = trafilatura.extract(page.html, url=url, include_comments=False) or ""
    try:
        story = pipeline.read(Page(url, page.html, "paper", datetime.now(UTC))).story
    except Drop as drop:
        fault = find_fault(drop.read.body, plain, drop.read.extra_text) if drop.read else find_fault("", plain)
        return "dropped" if fault == "short" else fault
    return find_fault(story.body, plain, story.extra_text)


def main() -> None:
    """Print the suspects and their numbers. For the default set, exit with status 1 if one misses its floor."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, help=scrapinghub.FOLDER_HELP)
    folder = parser.parse_args().folder
    pages = scrapinghub.read_any_pages(folder) if folder else labelled.read_pages("todays-pages")
    pipeline = ReadPipeline.of(Config.load())
    counts = Counter[str]()
    for page in pages:
        if fault := check_page(pipeline, page):
            counts[fault] += 1
            print(f"{fault:8}{page.id} {page.url}")
    results = Results()
    for fault in FAULTS:
        results.record(f"{fault}: {counts[fault]} of {len(pages)} pages", **{fault: counts[fault]})
    if not folder:
        results.check_floors("suspects")


if __name__ == "__main__":
    main()
