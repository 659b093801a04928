"""The documented queries in plain words work on the demo's pages without a key, or say why they don't."""

import re
from pathlib import Path

from aggregator.config import Config
from aggregator.demo import PEOPLE
from aggregator.people import load
from aggregator.web.context import AppContext
from tests.support.web import get_json, make_app_from_context, make_client
from tests.web.examples import CLOCK, extract_stories

DOCS = Path(__file__).parents[3] / "docs"
GUIDE = (DOCS / "query.md").read_text(encoding="utf-8")
FURTHER_FORMS = (DOCS / "query-reference.md").read_text(encoding="utf-8").split("\n## ")[1]
IN_OTHER_OUTLETS = {"boda in spanish", "who got engaged this week"}  # than the two of `extract_stories`


def test_each_example_of_the_table_finds_stories_for_a_visitor(index):
    config = Config.load().model_copy(update={"people_file": PEOPLE, "web_rate": 100_000.0})
    index.put(list({story.id: story for story in extract_stories(config)}.values()))
    index.refresh()
    client = make_client(make_app_from_context(AppContext(config, index, load(PEOPLE), lambda: CLOCK)))
    rows = re.findall(r"^\| (`.+?) \| (.+) \|$", GUIDE + FURTHER_FORMS, re.MULTILINE)
    working = (typed for typed, meaning in rows if not re.search("needs a key|The demo has none", meaning))
    examples = {*re.findall("`(.+?)`", typed) for typed in working} - IN_OTHER_OUTLETS
    assert len(examples) > 10
    assert [example for example in sorted(examples) if not get_json(client, "/search", q=example)["total"]] == []
