"""Whatever happens to a project, and wherever an export is killed, the files of changes give the full export."""

from contextlib import ExitStack, closing
from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest
import time_machine

from aggregator.index import corrections, open_index
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown
from aggregator.model import Correction
from aggregator.operations.backup.creating import create_backup
from aggregator.operations.backup.restoring import find_latest_backup, restore, verify_backup
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.archive import runs
from aggregator.runs import replay
from tests.support import inline_crawl
from tests.support.backends import temporary_server_index
from tests.support.backups import make_config_in
from tests.support.changing_outlet import PEOPLE, ChangingOutlet
from tests.support.history import START
from tests.support.story_copy import export_all, export_changes, list_killed_exports, load_changes

pytestmark = [pytest.mark.usefixtures("small_gazetteer"), pytest.mark.slow]

STEPS = ("publish", "change_post", "change_post", "hide", "regroup", "take_down", "replay", "back_up", "restore")
ROUNDS = 2


class ProjectLife:
    """A project to which things happen. server: the URL of an Elasticsearch, or "" for the embedded index."""

    def __init__(self, folder, server, rng, stack):
        self.folder, self.server, self.rng, self.stack = folder, server, rng, stack
        self.clock = stack.enter_context(time_machine.travel(START))
        self.outlet = ChangingOutlet()
        self.config = self.make_config()
        self.index = stack.enter_context(closing(open_index(self.config.index)))
        stack.enter_context(inline_crawl.inline_workers(self.config))

    def make_config(self):
        config = make_config_in(self.folder / uuid4().hex)
        address = self.stack.enter_context(temporary_server_index(self.server)) if self.server else config.index
        return config.model_copy(update={"index": address, "spider_modules": ()})

    def pick_story(self):
        self.index.refresh()
        return self.rng.choice(list(self.index.scan(ALL_STORED)))

    def crawl(self):
        self.clock.shift(timedelta(hours=7))
        inline_crawl.crawl(self.config, self.outlet)

    def publish(self):
        self.outlet.publish(self.rng.choice(PEOPLE))
        self.crawl()

    def change_post(self):
        change = self.rng.choice((self.outlet.edit, self.outlet.rename, self.outlet.redate, self.outlet.delete))
        change(self.rng.choice(self.outlet.posts))
        self.crawl()

    def hide(self):
        story = self.pick_story()
        if story.is_hidden:
            corrections.remove_correction(self.index, story.id, "hiding")
        else:
            corrections.add_correction(self.index, story.id, Correction("hiding", "hide"))

    def regroup(self):
        corrections.place_stories(self.index, {self.pick_story().id: self.pick_story().event_id}, "editor")

    def take_down(self):
        take_down(self.config, self.index, Takedown(self.pick_story().canonical_url, False, datetime.now(UTC), "ada"))

    def replay(self):
        replay(self.config, runs.list_files(self.config.archive_dir, runs.DONE))

    def back_up(self):
        self.clock.shift(timedelta(minutes=1))
        create_backup(self.index, self.config, self.folder / "backups", datetime.now(UTC))

    def restore(self):
        backup = find_latest_backup(self.folder / "backups")
        self.config = self.make_config()
        restore(backup, verify_backup(backup), self.config)
        self.index = self.stack.enter_context(closing(open_index(self.config.index)))


@pytest.mark.parametrize("backend", ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)])
def test_the_files_of_changes_give_the_full_export(backend, request, tmp_path, rng):
    server = "" if backend == "embedded" else request.getfixturevalue(backend)
    folders = {file_format: tmp_path / file_format for file_format in ("jsonl", "csv")}
    copies = {file_format: {} for file_format in folders}
    steps = ["publish"] * 3 + ["back_up", *rng.sample(STEPS * ROUNDS, len(STEPS) * ROUNDS)]
    with ExitStack() as stack:
        life = ProjectLife(tmp_path, server, rng, stack)
        for position, step in enumerate(steps, 1):
            getattr(life, step)()
            for file_format, copy in copies.items():
                if position < len(steps) and rng.random() < 0.5:
                    killed_folders = list_killed_exports(life.index, folders[file_format], file_format)
                    folders[file_format] = rng.choice(killed_folders)
                    load_changes(folders[file_format], copy)
                    continue
                export_changes(life.index, folders[file_format], file_format)
                load_changes(folders[file_format], copy)
                assert copy == export_all(life.index, file_format), f"after {steps[:position]}"
        assert export_changes(life.index, folders["jsonl"]).path.read_bytes() == b""
