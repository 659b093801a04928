"""The commands in docs/elasticsearch.md save and restore an index."""

import os
import re
import subprocess
from contextlib import closing
from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.index import Search
from aggregator.index.elastic import ElasticIndex
from aggregator.index.query.nodes import Words
from tests.support.backends import request_json, temporary_server_index
from tests.support.console_examples import Shell
from tests.support.mock_site import MockSite
from tests.support.project import Project
from tests.support.skipping import skip_unless_ci
from tests.support.stories import make_page_record, make_story, make_wire_story
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.elasticsearch
DOCUMENT = (Path(__file__).parents[3] / "docs" / "elasticsearch.md").read_text(encoding="utf-8")
SECTION = DOCUMENT.partition("## Snapshot and restore")[2].partition("\n## ")[0]


def read_commands(text: str, server: str, name: str) -> list[str]:
    """Return the indented lines, with *name* for both the index and the snapshot repository."""
    lines = re.findall(r"^    (.+)", text, re.MULTILINE)
    return [re.sub("stories|newsroom", name, line).replace("…", server).partition("  #")[0] for line in lines]


def run_in_bash(commands: list[str]) -> str:
    """Return what the commands print. curl prints the server's errors too."""
    script = "\n".join(commands)
    environment = {"PATH": os.environ["PATH"]}  # without a proxy
    return subprocess.check_output(["bash", "-e", "-c", script], env=environment, text=True, timeout=WAIT_LIMIT_S)


@pytest.mark.parametrize("is_migrated", [False, True], ids=["new index", "migrated index"])
def test_a_snapshot_restores_stories_pages_entries_and_aliases(
    elasticsearch: str, tmp_path: Path, is_migrated: bool
) -> None:
    name = f"test-{uuid4().hex[:12]}"
    saving, restoring = (read_commands(text, elasticsearch, name) for text in SECTION.split("To restore one"))
    program_commands = [command for command in restoring if command.startswith("aggregator ")]
    with temporary_server_index(elasticsearch, name) as address, MockSite() as site:
        project = Project(tmp_path, site.address)
        project.add_site("paper", feeds=(site.add_feed("/feed", "/story/one"),))
        shell = Shell(tmp_path)
        shell.environment.update(project.environment(INDEX=address))
        with closing(ElasticIndex(address)) as index:
            index.put([make_wire_story("first", "text", at=0, title="Zora"), make_wire_story("copy", "text", at=1)])
            index.refresh()  # links the duplicate
            index.put_pages([make_page_record("https://news.example/1", checked=1)])
            index.put_entry("note", "zora", {"pace": 1}, None)
            output = run_in_bash(saving)
            if "path.repo" in output:
                skip_unless_ci("this Elasticsearch has no path.repo; start one that has")
            assert '"state":"SUCCESS"' in output
            index.put([make_story("after")])
        if is_migrated:
            shell.environment["AGGREGATOR_INDEX_SHARDS"] = "2"
            shell.run("aggregator index migrate")
            del shell.environment["AGGREGATOR_INDEX_SHARDS"]

        assert '"error"' not in run_in_bash(restoring[: -len(program_commands)])

        with closing(ElasticIndex(address)) as index:
            first, copy, after = index.get(["first", "copy", "after"])
            assert (first and first.id, copy and copy.duplicate_of, after) == ("first", "first", None)
            assert index.search(Search(Words("zora"))).total == 1
            assert index.counts().pages == 1
            assert [entry.value for entry in index.list_entries("note")] == [{"pace": 1}]
        for command in program_commands:
            shell.run(command)
        assert "/story/one" in shell.run("aggregator search site:paper")
    request_json(f"{elasticsearch}/_snapshot/{name}", "DELETE")
