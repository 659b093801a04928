"""Whether each number that is a link equals its list: `python -m benchmarks.link_totals [--keep DIR]`.

It indexes ten days of one tabloid's whole stories, and opens the pages, the timelines and the reports of 30 people.
Half of them have most stories, and the others most duplicates. Exits with status 1 if a number differs.
"""

import argparse
import gzip
import json
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import closing
from datetime import UTC, datetime
from itertools import batched
from pathlib import Path
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from lxml import html
from starlette.testclient import TestClient

import aggregator
from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Everything, Exact
from aggregator.index.query.states import COPY
from aggregator.people import load
from aggregator.utils.days import Clock
from aggregator.watch.report.building import MAX_PEOPLE
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from benchmarks import labelled

PEOPLE = 30
CLOCK = Clock(ZoneInfo("UTC"), datetime(2020, 9, 24, 12, tzinfo=UTC))
DAYS = {"since": "2020-09-17", "until": "2020-09-22"}  # some originals are from before
_NUMBER = re.compile(r"^\s*(\d+)\b|\b(\d+) (?:stor|headline)")


def fill_index(address: str) -> None:
    with gzip.open(labelled.locate("tabloid", "stories.jsonl.gz"), "rt", encoding="utf-8") as lines:
        rows = list(map(json.loads, lines))
    fields = ("url", "title", "published", "site")
    with aggregator.open(address) as news:
        news.add(*({key: row[key] for key in fields} | {"body": row["text"], "language": "en"} for row in rows))


def choose_people(index: Index) -> list[str]:
    most_covered = index.top_values(Everything(), "celebrity", PEOPLE // 2)
    in_copies = index.top_values(Exact("is", COPY), "celebrity", MAX_BUCKETS, deduplicated=False)
    return list(dict.fromkeys(row.value for row in (*most_covered, *in_copies)))[:PEOPLE]


def list_paths(people: Sequence[str]) -> Iterator[str]:
    for id in people:
        yield f"/celebrities/{id}"
        yield f"/celebrities/{id}?{urlencode(DAYS)}"
    for some in batched(people, MAX_PEOPLE, strict=False):
        yield f"/report?{urlencode({'celebrity': ', '.join(some), **DAYS})}"


def read_page(client: TestClient, path: str) -> html.HtmlElement:
    return html.fromstring(client.get(path).raise_for_status().text)


def list_numbers(page: html.HtmlElement) -> Iterator[tuple[str, int]]:
    """Yield the URL and the number of each link to a search, or to the timeline of two people, that has one."""
    for link in page.xpath("//main//a[starts-with(@href, '/search') or contains(@href, 'with=')]"):
        if number := _NUMBER.search(link.text_content()):
            yield link.get("href"), int(number[1] or number[2])


def count_list(client: TestClient, path: str) -> int:
    """Return the number of stories behind a link. A timeline shows only its main events, and links to all."""
    page = read_page(client, path)
    if not path.startswith("/search"):
        return count_list(client, page.xpath("//a[text() = 'Show all events']/@href")[0])
    return int(page.cssselect(".bar > .count")[0].text_content().split()[0].replace(",", ""))


def check_links(address: str) -> Counter[str]:
    """Print each number that differs from its list, and count the numbers by outcome."""
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    outcomes: Counter[str] = Counter()
    with closing(open_index(address)) as index:
        client = TestClient(create_app(AppContext(config, index, load(), lambda: CLOCK)))
        for path in list_paths(choose_people(index)):
            for link, number in dict.fromkeys(list_numbers(read_page(client, path))):
                total = count_list(client, link)
                outcomes["equal" if total == number else "different"] += 1
                if total != number:
                    print(f"{path} says {number}, but {link} has {total}")
    return outcomes


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the index in this folder, or use the one there")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        folder = (options.keep or Path(temporary)) / "index"
        if not folder.exists():
            fill_index(f"embedded:{folder}")
        outcomes = check_links(f"embedded:{folder}")
    print(f"{outcomes['equal']} numbers equal their lists, and {outcomes['different']} differ")
    sys.exit(bool(outcomes["different"]) or not outcomes["equal"])


if __name__ == "__main__":
    main()
