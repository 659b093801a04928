"""`aggregator search` for a person: the default order, passing mentions and --about."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from tests.support.backends import fill_index
from tests.support.cli import CliRunner, parse_slugs
from tests.support.own_news import LATER_MENTION, OWN_STORY, SENTENCE

pytestmark = pytest.mark.parametrize("name", ["The Merrow", "Ida Umber"])


@pytest.fixture(autouse=True)
def stories(data_dir: Path) -> None:
    fill_index(data_dir / "index", [OWN_STORY, LATER_MENTION])


@pytest.fixture
def terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.cli.stories.search.sys", Mock(**{"stdout.isatty.return_value": True}))


def test_a_pipe_gets_the_date_order_and_a_hint(run: CliRunner, name: str) -> None:
    result = run("search", "--celebrity", name)
    assert parse_slugs(result.stdout) == ["mention", "own"]
    assert "--sort relevance" in result.stderr


def test_a_terminal_gets_own_news_first(run: CliRunner, terminal: None, name: str) -> None:
    result = run("search", "--celebrity", name)
    assert parse_slugs(result.stdout) == ["own", "mention"]
    assert "--sort" not in result.stderr


def test_json_lines_keep_the_date_order_on_a_terminal(run: CliRunner, terminal: None, name: str) -> None:
    assert run("search", "--celebrity", name, "-f", "jsonl").records[0]["title"] == LATER_MENTION.title


def test_a_mention_says_so_with_its_sentence(run: CliRunner, name: str) -> None:
    mention, own, _ = run("search", "--celebrity", name).stdout.split("\n\n")
    assert "mentioned in the text" in mention
    assert f"\n    {SENTENCE}\n" in mention
    assert "mentioned in the text" not in own


def test_about_leaves_out_mentions(run: CliRunner, name: str) -> None:
    assert parse_slugs(run("search", "--about", name).stdout) == ["own"]
