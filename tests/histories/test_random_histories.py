"""Whatever an outlet and our user do, in any order, the promises about stories hold. `History` checks them."""

import os
import zlib
from contextlib import ExitStack
from datetime import timedelta
from math import inf

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule, run_state_machine_as_test

from tests.support.backends import clear_server_index, temporary_server_index
from tests.support.changing_outlet import PEOPLE, ChangingOutlet
from tests.support.fuzzing import EXAMPLES_VARIABLE
from tests.support.history import EDITORS_AUTHOR, START, open_history

pytestmark = [pytest.mark.hypothesis, pytest.mark.usefixtures("small_gazetteer"), pytest.mark.slow]

MAX_POSTS = 5  # if more go missing at once, that counts as an outage
POSITIONS = st.integers(0, MAX_POSTS - 1)
KINDS = ("drop_from_feed", "rename", "redirect", "block", "reuse_url", "publish", "edit", "retitle", "redate", "delete")
CHANGES = st.lists(st.tuples(st.sampled_from((*KINDS, "restore")), POSITIONS, POSITIONS), min_size=1, max_size=3)
MINUTES = st.sampled_from((370, 70, 20, 1500))
# All are before the first post. The last is beyond the time within which stories are compared.
DATES = (f"{START - timedelta(hours=20):%Y-%m-%d %H:%M}", f"{START - timedelta(days=3):%Y-%m-%d}", "2019-03-04 10:00")
DATELINES = st.sampled_from((*(("published", date) for date in DATES), ("author", EDITORS_AUTHOR)))


def pick(choices, position):
    return choices[position % len(choices)]


def select_author(item, response):
    item["authors"] = ["Petra Vale"]
    item["custom"]["headline_chars"] = len(response.css("h1::text").get())


def select_text(item, response):
    """The text has the length of the extracted one, so that none of it counts as lost."""
    item["body"] = [paragraph.replace("television", "Channel 44") for paragraph in response.css("p::text").getall()]
    item["published"] = response.css("meta::attr(content)").get()
    item["custom"]["desk"] = "harbour"


def select_other_text(item, response):
    item["body"] = [paragraph.replace("television", "Station 77") for paragraph in response.css("p::text").getall()]


def select_origin(item, response):
    """The short link is that of the page, so the posts at a reused URL share it. The date is only a day."""
    item["site"] = "harbour"
    item["url"] = f"/p/{zlib.crc32(response.url.encode()):x}"
    item["published"] = response.css("meta::attr(content)").get().partition("T")[0]


SELECTORS = st.sampled_from((select_origin, select_text, select_author, select_other_text, None))


class Histories(RuleBasedStateMachine):
    def __init__(self, folder, address):
        super().__init__()
        self.folder, self.address = folder, address
        self.exports = []
        self.done = {
            "replay",
            "export",
            "forget",
            "update",
        }  # since the last crawl; a repetition would show nothing new
        self.stack = ExitStack()

    @initialize(
        has_numbers=st.booleans(),
        lacks_summaries=st.booleans(),
        is_blocking=st.booleans(),
        gap=POSITIONS,
        edit_item=SELECTORS,
        date=st.sampled_from((*DATES, None)),
    )
    def start(self, has_numbers, lacks_summaries, is_blocking, gap, edit_item, date):
        self.outlet = ChangingOutlet(has_numbers=has_numbers, has_summaries=not lacks_summaries)
        self.outlet.is_blocking = is_blocking
        self.history = self.stack.enter_context(open_history(self.folder, self.outlet, self.address))
        self.history.edit_item = edit_item
        self.outlet.publish()
        self.history.wait(gap)
        self.outlet.publish()
        self.history.crawl(5)
        if date:
            self.history.set_dateline(self.outlet.posts[0], "published", date)
            self.history.set_dateline(self.outlet.posts[0], "author", EDITORS_AUTHOR)

    def teardown(self):
        self.stack.close()
        if self.address:
            clear_server_index(self.address)

    @rule(changes=CHANGES, minutes=MINUTES, is_reversed=st.booleans())
    def crawl(self, changes, minutes, is_reversed):
        self.interrupted_crawl(changes, minutes, is_reversed, inf)

    @rule(changes=CHANGES, minutes=MINUTES, is_reversed=st.booleans(), writes=st.integers(2, 12))
    def interrupted_crawl(self, changes, minutes, is_reversed, writes):
        self.history.wait(minutes)
        for change in changes:
            self.change_outlet(*change)
        self.history.crawl(5, is_reversed=is_reversed, writes=writes)

    @rule(edit_item=SELECTORS, changes=CHANGES, minutes=MINUTES)
    def change_selectors_and_crawl(self, edit_item, changes, minutes):
        self.history.edit_item = edit_item
        self.crawl(changes, minutes, is_reversed=False)

    @rule(position=POSITIONS, changes=CHANGES, minutes=MINUTES)
    def correct_and_crawl(self, position, changes, minutes):
        post = pick([post for post in self.outlet.posts if post in self.history.shown.values()], position)
        if post in self.history.hidden:
            self.history.undo(post)
        else:
            self.history.hide(post)
        self.crawl(changes, minutes, is_reversed=False)

    @rule(position=POSITIONS, dateline=DATELINES, changes=CHANGES, minutes=MINUTES)
    def set_dateline_and_crawl(self, position, dateline, changes, minutes):
        post = pick([post for post in self.outlet.posts if post in self.history.shown.values()], position)
        action, value = dateline
        if action in self.history.datelines[post]:
            self.history.undo_dateline(post, action)
        else:
            self.history.set_dateline(post, action, value)
        self.crawl(changes, minutes, is_reversed=False)

    @precondition(lambda self: any(self.history.datelines.values()))
    @rule(position=POSITIONS)
    def undo_dateline(self, position):
        in_force = [(post, action) for post, actions in self.history.datelines.items() for action in actions]
        self.history.undo_dateline(*pick(in_force, position))
        self.history.check()

    @precondition(lambda self: "replay" not in self.done)
    @rule(compaction=st.sampled_from(("pack", "merge", None)))
    def replay(self, compaction):
        self.done.add("replay")
        if compaction:
            self.history.compact(pack=compaction == "pack")
        self.history.rebuild()
        self.history.replay()

    @precondition(lambda self: "export" not in self.done)
    @rule(position=POSITIONS)
    def export_and_import(self, position):
        self.done.add("export")
        self.exports.append(self.history.export())
        self.history.import_file(pick(self.exports, position))

    @precondition(lambda self: "forget" not in self.done)
    @rule(position=POSITIONS, by_shown_url=st.booleans())
    def forget(self, position, by_shown_url):
        self.done.add("forget")
        with self.history.branch() as history:
            history.forget(pick([*self.history.shown.values()], position), by_shown_url=by_shown_url)
        with self.history.branch() as history:
            history.forget_site()

    @precondition(lambda self: len(self.outlet.posts) < MAX_POSTS and self.outlet.online)
    @rule(position=POSITIONS, is_move_first=st.booleans(), forgotten=POSITIONS)
    def share_url_and_forget(self, position, is_move_first, forgotten):
        """A post moves and another takes its URL, or it takes the URL of another and then moves."""
        post = pick(self.outlet.online, position)
        for step in ("move", "reuse") if is_move_first else ("reuse", "move"):
            self.history.wait(370)
            if step == "move":
                self.outlet.rename(post)
            elif is_move_first:
                self.outlet.reuse_old_url(post)
            else:
                post = self.outlet.reuse_url(post)
            self.history.crawl(5)
        with self.history.branch() as history:
            history.forget(pick([*self.history.shown.values()], forgotten), by_shown_url=True)

    @precondition(lambda self: "update" not in self.done)
    @rule(position=POSITIONS)
    def update_record(self, position):
        self.done.add("update")
        with self.history.branch() as history:
            history.update_record(pick([*self.history.shown.values()], position))

    def change_outlet(self, kind, position, other):
        outlet = self.outlet
        self.done.clear()
        self.history.wait(2)
        has_room = len(outlet.posts) < MAX_POSTS
        if kind == "block":
            outlet.is_blocking = not outlet.is_blocking
        elif kind == "restore" or not outlet.online:
            outlet.restore(pick([post for post in outlet.posts if post.is_deleted] or outlet.posts, position))
        elif kind == "publish" and has_room:
            outlet.publish(pick(PEOPLE, other))
        elif kind == "reuse_url" and has_room:
            self.history.wait(65)
            outlet.reuse_url(pick(outlet.online, position), pick(PEOPLE, other))
        elif kind == "redirect":
            post = pick(outlet.online, position)
            outlet.delete(post, pick([each for each in outlet.online if each is not post] or [None], other))
        elif kind not in ("publish", "reuse_url"):
            getattr(outlet, kind)(pick(outlet.online, position))


def run_histories(folder, address, count):
    is_fuzzing = EXAMPLES_VARIABLE in os.environ
    options = settings(
        max_examples=5 * count if is_fuzzing else count,
        stateful_step_count=10,
        phases=[Phase.generate],  # shrinking a history takes minutes
        report_multiple_bugs=False,
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(lambda: Histories(folder, address), settings=options)


def test_the_promises_hold_in_the_embedded_index(tmp_path):
    run_histories(tmp_path, "", 12)


@pytest.mark.elasticsearch
def test_the_promises_hold_on_elasticsearch(tmp_path, elasticsearch):
    with temporary_server_index(elasticsearch) as address:
        run_histories(tmp_path, address, 2)
