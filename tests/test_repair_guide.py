"""Each command in docs/repair.md works, and repairs what the page says it does."""

import json
import re
from contextlib import closing
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.index import open_index
from tests.support.console_examples import Shell
from tests.support.forked import ROOT
from tests.support.mock_site import MockSite
from tests.support.project import Project
from tests.support.story_copy import export_changes, load_changes

pytestmark = pytest.mark.usefixtures("small_gazetteer_in_commands")
PAGE = (ROOT / "docs" / "repair.md").read_text(encoding="utf-8")
SECTIONS = dict(section.split("\n", 1) for section in PAGE.split("\n## ")[1:])
STORIES = {
    "/story/lighthouse": (
        "Nova Vale buys the lighthouse on the island",
        "Nova Vale has bought the lighthouse, where she wants to record her next album between two winter storms.",
        "The keeper, who retires in spring, has promised to show her how the lamp is cleaned and the foghorn oiled.",
        "Her neighbours on the island hope that the tower will stay open to schoolchildren on Saturday mornings.",
    ),
    "/story/bakery": (
        "Nova Vale opens a bakery with her sister",
        "Nova Vale opened a bakery on Monday, with her sister and a brass band, and sold two hundred buns by noon.",
        "She said that she had wanted to bake since she was six, and that the stage had only been a long detour.",
        "The shop employs eleven people, most of them former classmates, and gives what is left to a shelter.",
    ),
    "/partners/kettle": (
        "A kettle that boils in under a minute",
        "This kettle boils a litre of water in under a minute, and switches itself off without a sound afterwards.",
        "It comes in copper, cream and green, has a handle of cork, and fits under even the lowest kitchen shelf.",
        "The makers repair it free of charge for ten years, and send a filter for hard water with every order.",
    ),
}
LIGHTHOUSE, BAKERY, KETTLE = STORIES


class Reader:
    """Follows the guide in a project with one crawled site. spider_code: what its spider has at that crawl."""

    def __init__(self, folder, site, spider_code=""):
        for path, (title, *paragraphs) in STORIES.items():
            text = "".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
            article = f'<article><h1>{title}</h1><div class="story-text">{text}</div></article>'
            published = (datetime.now(UTC) - timedelta(hours=3)).isoformat()
            head = f'<title>{title}</title><meta property="article:published_time" content="{published}">'
            site.put(path, f'<html lang="en"><head>{head}</head><body>{article}</body></html>')
        self._site = site
        self._copy = {}
        self._shell = Shell(folder)
        self._shell.run("aggregator init . --empty --contact ada@example.org")
        self._project = Project(folder, site.address)
        self._shell.environment.update(self._project.environment(READ_PROCESSES="1"))
        self._values = {"OTHER_URL": site.url(BAKERY), "URL": site.url(LIGHTHOUSE), "SITE": "paper"}
        self._values |= {"DAY": "yesterday", "PERSON": "'Nova Vale'"}
        self._write_spider(spider_code)
        self._shell.run("aggregator people add 'Nova Vale' --occupation singer")
        self._shell.run("aggregator crawl")

    def follow(self, heading):
        """Put the code of a section into the spider, and run its commands. Yield the output of each."""
        for language, block in re.findall(r"^```(\w+)\n(.*?)^```$", SECTIONS[heading], re.MULTILINE | re.DOTALL):
            if language == "python":
                self._write_spider(block)
                continue
            for line in block.splitlines():
                command = re.sub(r"\b[A-Z_]{2,}\b", lambda word: self._values[word[0]], line)
                asks_first = re.search(r"--query|--excluded|forget", command)
                output = self._shell.run(f"{command} --yes" if asks_first else command)
                if undo := re.search(r"--undo ([\w-]+)", output):
                    self._values["ID"] = undo[1]
                yield output

    def export(self):
        """Return the visible stories by their path. A copy that follows `export --changes` must have the same."""
        records = [json.loads(line) for line in self._shell.run("aggregator export").splitlines() if line[0] == "{"]
        with closing(open_index(self._project.index)) as index:
            export_changes(index, self._shell.folder / "changes")
        load_changes(self._shell.folder / "changes", self._copy)
        assert self._copy == {record["id"]: record for record in records}
        return {record["url"].removeprefix(self._site.url("")): record for record in records}

    def _write_spider(self, code):
        self._project.add_site("paper", feeds=(self._site.add_feed("/feed", *STORIES),))
        with (self._project.sites_dir / "paper.py").open("a", encoding="utf-8") as file:
            file.write(code)


@pytest.fixture
def site():
    with MockSite() as site:
        yield site


def test_each_section_has_a_test():
    assert list(SECTIONS) == [
        "Junk",
        "A redesign or a bad selector",
        "A wrong headline, author or date",
        "A wrong person",
        "A wrong site",
    ]


def test_junk_is_hidden_shown_again_and_taken_down(tmp_path, site):
    reader = Reader(tmp_path, site)
    outputs, visible = zip(*((output, set(reader.export())) for output in reader.follow("Junk")), strict=True)
    assert all(KETTLE in output and BAKERY not in output for output in outputs[:3])
    everything, news = set(STORIES), {LIGHTHOUSE, BAKERY}
    assert visible == (everything, everything, news, everything, news, set())


def test_a_bad_selector_is_replaced(tmp_path, site):
    code = "    def edit_item(self, item, response):\n        item['body'] = response.css('p::text').get()\n"
    reader = Reader(tmp_path, site, code)
    assert reader.export()[BAKERY]["body"] == STORIES[BAKERY][1]
    check, preview, _ = reader.follow("A redesign or a bad selector")
    assert "1 of 1 sites passed" in check
    assert all(path in preview for path in STORIES)
    stories = {path: (story["body"], story["marks"]) for path, story in reader.export().items()}
    assert stories == {path: ("\n\n".join(paragraphs), []) for path, (_, *paragraphs) in STORIES.items()}


def test_a_wrong_headline_author_and_date_are_repaired(tmp_path, site):
    reader = Reader(tmp_path, site, "    def edit_item(self, item, response):\n        item['title'] = 'Island news'\n")
    assert reader.export()[LIGHTHOUSE]["title"] == "Island news"
    exports = [reader.export() for _ in reader.follow("A wrong headline, author or date")]
    assert [stories[LIGHTHOUSE]["authors"] for stories in exports] == [[], ["Ida Lund"], ["Newsdesk"]]
    story = exports[-1][LIGHTHOUSE]
    assert (story["title"], story["published_source"], story["marks"]) == (STORIES[LIGHTHOUSE][0], "editor", [])
    assert exports[-1][BAKERY]["authors"] == ["Newsdesk"]


def test_a_wrong_person_is_removed(tmp_path, site):
    reader = Reader(tmp_path, site)

    def find_tagged():
        stories = reader.export()
        return {path for path in stories if any(person["id"] == "nova-vale" for person in stories[path]["people"])}

    tagged = [find_tagged() for _ in reader.follow("A wrong person")]
    assert tagged == [{LIGHTHOUSE, BAKERY}, {BAKERY}, set(), set()]


def test_a_wrong_site_is_hidden_and_deleted(tmp_path, site):
    reader = Reader(tmp_path, site)
    outputs, visible = zip(*((output, len(reader.export())) for output in reader.follow("A wrong site")), strict=True)
    assert visible == (3, 0, 0)
    assert "deleted: 3 stories" in outputs[-1]
