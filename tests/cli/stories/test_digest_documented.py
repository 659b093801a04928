"""What docs/formats.md says about digests is true of a real one."""

import csv
import re
import shlex
import subprocess
from pathlib import Path
from typing import Any

import pytest

from aggregator.digest.rendering.csv_table import PERSON_COLUMNS
from tests.support.cli import CliRunner
from tests.support.project import ROOT

PAGE = (ROOT / "docs" / "formats.md").read_text(encoding="utf-8")
SECTION = PAGE.partition("\n## Digests\n")[2].partition("\n## ")[0]
DIGEST_TABLE, EVENT_TABLE, _, CSV_TABLE = re.findall(r"(?:^\| `.*\n)+", SECTION, re.MULTILINE)
DATE = ("--date", "2026-11-20")


@pytest.fixture
def digest(run: CliRunner, populated_dir: Path) -> Any:
    return run("digest", *DATE, "--format", "json", "--out", "-").json


def read_fields(table: str) -> dict[str, list[str]]:
    """Return the fields of a table, each with the keys that its description lists in braces."""
    fields = {}
    for row in table.splitlines():
        names, _, description = row.partition(" | ")
        keys = re.search(r"\{(.+?)\}", description)
        for name in re.findall(r"`(\w+)`", names):
            fields[name] = keys[1].split(", ") if keys else []
    return fields


def test_the_documented_fields_exist_and_have_the_documented_keys(digest: Any) -> None:
    compared = set()
    for table, values in ((DIGEST_TABLE, digest), (EVENT_TABLE, digest["events"][0])):
        for name, keys in read_fields(table).items():
            value = values[name]
            if keys and value:
                assert set(value[0] if isinstance(value, list) else value) == set(keys), name
                compared.add(name)
    assert compared >= {"lead", "sections"}


def test_a_datetime_has_the_documented_form(digest: Any) -> None:
    (example,) = re.findall(r"`(2026-\S+)`", SECTION)
    assert example in [event["lead"]["published"] for event in digest["events"]]


def test_the_line_of_jq_prints_headlines_and_urls(run: CliRunner, digest: Any) -> None:
    ((command, jq),) = re.findall(r"^    aggregator (.+?) \| (jq .+)", SECTION, re.MULTILINE)
    output = subprocess.check_output(shlex.split(jq), input=run(*command.split(), *DATE).stdout, encoding="utf-8")
    lead = digest["events"][0]["lead"]
    assert output.splitlines()[0] == f"{lead['title']}\t{lead['url']}"


def test_the_table_has_the_documented_columns(run: CliRunner, digest: Any, tmp_path: Path) -> None:
    run("digest", *DATE, "--out", str(tmp_path / "digest.csv"))
    with (tmp_path / "digest.csv").open(encoding="utf-8", newline="") as file:
        rows = list(csv.DictReader(file))
    assert [*rows[0], *PERSON_COLUMNS] == list(read_fields(CSV_TABLE))
    assert [row["url"] for row in rows] == [event["lead"]["url"] for event in digest["events"]]
