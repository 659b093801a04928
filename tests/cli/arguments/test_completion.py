from pathlib import Path

import pytest

from aggregator.cli.arguments import completion
from tests.support.cli import CliRunner


def test_site_names_are_completed_by_prefix(run: CliRunner) -> None:
    assert completion.complete_site("tm") == ["tmz"]
    assert len(completion.complete_site("")) >= 25


def test_bash_completes_site_names(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("_AGGREGATOR_COMPLETE", "complete_bash")
    monkeypatch.setenv("COMP_WORDS", "aggregator search --site rada")
    monkeypatch.setenv("COMP_CWORD", "3")
    assert "radaronline" in run().stdout.split()


@pytest.mark.parametrize("modules", ["nowhere", "no.where", "aggregator.cli.terminal.log"])
def test_there_are_no_completions_without_spiders(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, modules: str
) -> None:
    monkeypatch.setenv("AGGREGATOR_SPIDER_MODULES", modules)
    assert completion.complete_site("") == []


def test_there_are_no_completions_with_invalid_settings(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_TIMEZONE", "Mars/Olympus")
    assert completion.complete_site("") == []


def test_celebrities_are_completed_by_a_prefix_of_any_alias(run: CliRunner) -> None:
    assert completion.complete_celebrity("kim k") == [("kim-kardashian", "Kim Kardashian")]
    assert completion.complete_celebrity("kanye-w") == [("kanye-west", "Kanye West")]
    assert ("odalys-merrowick", "Odalys Merrowick") in completion.complete_celebrity("the mer")
    assert completion.complete_celebrity("") == []


def test_bash_completes_celebrity_ids(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("_AGGREGATOR_COMPLETE", "complete_bash")
    monkeypatch.setenv("COMP_WORDS", "aggregator search --celebrity zend")
    monkeypatch.setenv("COMP_CWORD", "3")
    assert run().stdout.split() == ["zendaya"]


def test_there_are_no_completions_with_an_invalid_people_file(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (data_dir / "people.toml").write_text("[[person]", encoding="utf-8")
    assert completion.complete_celebrity("kim") == []
