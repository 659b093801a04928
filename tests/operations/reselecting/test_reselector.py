"""After `replay --reselect`, a site's stories are as if its present selectors had been there from the start."""

import json
import zlib
from contextlib import nullcontext, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import count

import pytest

from aggregator.errors import ArchiveFull, IndexUnavailable
from aggregator.index import open_configured_index
from aggregator.index.query.nodes import Everything
from aggregator.index.query.visibility import ALL_STORED
from aggregator.model import Page
from aggregator.operations.reselecting.reselector import reselect_pages
from aggregator.pipeline import run as run_module
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.record_format import GZIP_WBITS, parse_pages, serialise_page, with_spider_values
from aggregator.pipeline.archive.runs import DONE, INCOMING, QUARANTINE, ArchiveWriter
from aggregator.pipeline.exporting.export_changes import find_changes
from aggregator.pipeline.exporting.exports import story_to_dict
from aggregator.pipeline.reprocess.site_period import SitePeriod
from aggregator.revisions.marks import story_marks
from aggregator.runs import replay
from aggregator.utils import files
from tests.support import inline_crawl
from tests.support.backends import temporary_server_index
from tests.support.changing_outlet import PEOPLE, ChangingOutlet
from tests.support.history import START, open_history

pytestmark = pytest.mark.slow
INDEXES = ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)]
SIDEBAR = "Ten soups for cold evenings. Our favourite winter boots. Which kettle boils fastest? Gardening in frost."
RECHECK_MINUTES = 1500
SECOND_DAY = START + timedelta(hours=12)  # between the first crawl and the second


def select_text(item, response):
    item["body"] = response.css("p::text").getall()


def select_first_paragraph(item, response):
    item["body"] = response.css("p::text").get()


def select_sidebar(item, response):
    item["body"] = SIDEBAR


def select_wrong_details(item, response):
    item.update(body=SIDEBAR, authors="Share This", published=START - timedelta(hours=3))
    item.update(section="Shop", custom={"rating": 5})


def select_wrong_everything(item, response):
    select_wrong_details(item, response)
    item["title"] = "Most read today"


def select_nothing(item, response):
    pass


@pytest.fixture
def history(request, tmp_path, small_gazetteer):
    is_on_server = getattr(request, "param", "") == "elasticsearch"
    server = temporary_server_index(request.getfixturevalue("elasticsearch")) if is_on_server else nullcontext("")
    with server as address, open_history(tmp_path, ChangingOutlet(), address) as history:
        history.outlet.publish()
        yield history


def load_stories(history):
    history.index.refresh()
    return list(history.index.scan(ALL_STORED))


def crawl(history, *selectors):
    """Crawl once with each of these, and wait for the next recheck."""
    for edit_item in selectors:
        inline_crawl.crawl(history.config, history.outlet, edit_item=edit_item)
        history.wait(RECHECK_MINUTES)
    return load_stories(history)


def repair(history, edit_item, **period):
    period = SitePeriod("quay", **period)
    result = reselect_pages(history.config, period, edit_item)
    replay(history.config, period)
    return result


def read_archive(history):
    return [page for path in runs.walk_files(history.config.archive_dir) for page in runs.read_pages(path)]


def without_values(pages):
    return [replace(page, spider_values={}) for page in pages]


def describe(stories):
    """Return the exported fields without those of the grouping, which depends on what was stored before."""
    return {story.id: story_to_dict(story) | {"cluster": None, "thread": None} for story in stories}


def assert_lasts(history):
    """Neither a replay nor a new index gives other stories."""
    repaired = describe(load_stories(history))
    assert describe(history.rebuild()) == repaired
    replay(history.config, runs.list_files(history.config.archive_dir, DONE))
    assert describe(load_stories(history)) == repaired


def text_of(post):
    return "\n\n".join(post.paragraphs)


@pytest.mark.parametrize("history", INDEXES, indirect=True)
@pytest.mark.parametrize("is_packed", [False, True])
def test_a_repair_lasts_and_is_no_edit(history, is_packed):
    history.outlet.publish(PEOPLE[1])
    before = crawl(history, select_sidebar, select_sidebar)
    history.compact(pack=is_packed)
    pages = read_archive(history)
    exported = {change.id: change.checksum for change in find_changes(history.index, Everything(), {})}
    alerts = history.alerts()

    result = repair(history, select_text)
    assert (result.changed, result.pages, result.needs_attention) == (4, 4, False)
    assert without_values(read_archive(history)) == without_values(pages)
    stories = load_stories(history)
    assert {story.id for story in stories} == {story.id for story in before}
    texts = {text_of(post) for post in history.outlet.posts}
    changes = find_changes(history.index, Everything(), exported)
    assert {json.loads(change.json_line)["body"] for change in changes} == texts
    assert history.alerts() == alerts
    assert_lasts(history)
    rechecked = crawl(history, select_text, select_text)
    assert {(story.body, story.revisions, story.duplicate_of) for story in rechecked} == {(t, (), None) for t in texts}
    assert len({story.event_id for story in rechecked}) == 2


@pytest.mark.parametrize("prints_dates", [True, False])
@pytest.mark.parametrize("fetches", [1, 2])
@pytest.mark.parametrize("edit_item", [select_nothing, select_text])
def test_no_field_keeps_the_value_of_a_selector_that_is_gone(history, edit_item, fetches, prints_dates):
    history.outlet.prints_dates = prints_dates
    (post,) = history.outlet.posts
    post.is_in_feed = prints_dates
    crawl(history, *[select_wrong_everything] * fetches)
    assert repair(history, edit_item).changed == fetches
    (story,) = load_stories(history)
    assert (story.title, story.body, story.published) == (post.title, text_of(post), post.published)
    assert (story.authors, story.section, story.custom, story.revisions) == ((), None, {}, ())
    assert_lasts(history)


@pytest.mark.parametrize(("before", "after"), [(select_text, select_first_paragraph), (None, select_first_paragraph)])
def test_a_narrower_selector_is_not_taken_for_a_teaser(history, before, after):
    crawl(history, before, before)
    repair(history, after)
    assert [story.body for story in load_stories(history)] == history.outlet.posts[0].paragraphs[:1]
    assert_lasts(history)


def test_the_revision_that_a_corrected_selector_has_made_goes(history):
    crawl(history, select_sidebar, select_text)
    assert repair(history, select_text).changed == 1
    assert [story.revisions for story in load_stories(history)] == [()]


@pytest.mark.parametrize("before", [select_sidebar, select_first_paragraph])
def test_an_edit_that_the_old_selector_has_hidden_comes_to_light(history, before):
    crawl(history, before)
    history.outlet.edit(history.outlet.posts[0])
    crawl(history, before)
    repair(history, select_text)
    assert [edit.kind for story in load_stories(history) for edit in story.edits] == ["silent"]
    assert_lasts(history)


@pytest.mark.parametrize(("before", "after"), [(select_sidebar, select_text), (None, select_first_paragraph)])
def test_a_period_that_begins_between_two_fetches_marks_no_edit(history, before, after):
    (old,) = crawl(history, before, before, before)
    repair(history, after, since=SECOND_DAY)
    (story,) = load_stories(history)
    assert story.body.startswith(history.outlet.posts[0].paragraphs[0])
    assert [revision.body for revision in story.revisions] == [old.body]
    assert list(story_marks(story)) == []
    assert_lasts(history)


def test_a_fetch_after_the_period_decides(history):
    crawl(history, select_sidebar, select_sidebar)
    records = list(history.index.scan_pages("quay"))
    assert repair(history, select_text, until=SECOND_DAY).overruled == 1
    (story,) = load_stories(history)
    assert (story.body, list(story_marks(story))) == (SIDEBAR, [])
    assert [record.checked for record in history.index.scan_pages("quay")] == [record.checked for record in records]
    assert_lasts(history)


def test_a_hidden_story_stays_hidden(history):
    history.edit_item = select_first_paragraph
    history.crawl()
    history.hide(history.outlet.posts[0])
    repair(history, select_text)
    assert [(story.is_hidden, story.body) for story in load_stories(history)] == [
        (True, text_of(history.outlet.posts[0]))
    ]


@pytest.mark.parametrize(
    ("edit_item", "reason"),
    [
        (lambda item, response: item.update(body=response.css(".text::text").get().strip()), "raised AttributeError"),
        (lambda item, response: item.update(body=response.css("p").getall()), "it is HTML"),
        (lambda item, response: item.update(url="/p/1"), "'url' would change"),
        (lambda item, response: item.update(site="harbour"), "'site' would change"),
    ],
)
def test_a_page_keeps_its_values_if_the_new_ones_are_unsafe(history, edit_item, reason):
    stories = crawl(history, select_first_paragraph)
    pages = read_archive(history)
    (obstacle,) = repair(history, edit_item).obstacles
    assert reason in obstacle
    assert (read_archive(history), describe(load_stories(history))) == (pages, describe(stories))


def test_a_dry_run_counts_the_pages_on_which_a_selector_finds_nothing(history):
    def select_missing(item, response):
        item.update(body=response.css(".text::text").getall(), custom={"rating": None})

    stories = crawl(history, select_sidebar)
    pages = read_archive(history)
    result = reselect_pages(history.config, SitePeriod("quay"), select_missing, dry_run=True)
    assert result.empty_fields == {"body": 1, "custom.rating": 1}
    assert [difference.fields for difference in result.differences.values()] == [
        {"body": (SIDEBAR, text_of(history.outlet.posts[0]))}
    ]
    assert (read_archive(history), load_stories(history)) == (pages, stories)


@pytest.mark.parametrize("is_packed", [False, True])
def test_a_run_that_is_cut_off_at_any_step_loses_nothing_and_is_finished_by_the_next(history, is_packed):
    crawl(history, select_wrong_details, select_wrong_details)
    history.compact(pack=is_packed)
    pages = without_values(read_archive(history))
    with history.branch() as branch:
        repair(branch, select_text)
        expected = describe(load_stories(branch))
    for last_step in count():
        steps = count()

        def step(*_, last_step=last_step, steps=steps):
            if next(steps) >= last_step:
                raise IndexUnavailable("killed")

        def open_failing(config):
            return inline_crawl.FailingIndex(open_configured_index(config), float("inf"), step)

        with history.branch() as branch:
            with pytest.MonkeyPatch.context() as patch, suppress(IndexUnavailable):
                patch.setattr(files, "flush_to_disk", step)  # before and after a file is replaced
                patch.setattr(run_module, "open_configured_index", open_failing)
                patch.setattr("aggregator.operations.reselecting.reselector.open_configured_index", open_failing)
                repair(branch, select_text)
            assert without_values(read_archive(branch)) == pages
            assert [list(story_marks(story)) for story in load_stories(branch)] == [[]]
            repair(branch, select_text)
            assert describe(load_stories(branch)) == expected
        if next(steps) <= last_step:
            break
    assert last_step > 8


def test_a_full_disk_leaves_the_file_as_it_is(history, monkeypatch):
    def fail(path):
        raise OSError(28, "No space left on device")

    crawl(history, select_sidebar)
    pages = read_archive(history)
    monkeypatch.setattr(files, "flush_to_disk", fail)
    with pytest.raises(ArchiveFull, match="Free some disk space"):
        repair(history, select_text)
    assert read_archive(history) == pages


def test_the_file_of_a_running_crawl_is_left_for_a_second_run(history):
    crawl(history, select_sidebar)
    (page,) = read_archive(history)
    with ArchiveWriter(history.config.archive_dir) as writer:
        writer.write(replace(page, fetched=datetime.now(UTC)))
        result = repair(history, select_text)
        writer.write(replace(page, fetched=datetime.now(UTC)))
    assert (result.changed, result.busy, result.needs_attention) == (1, 1, True)
    assert repair(history, select_text).changed == 2
    assert [(story.body, story.revisions) for story in load_stories(history)] == [
        (text_of(history.outlet.posts[0]), ())
    ]


@pytest.mark.parametrize("history", INDEXES, indirect=True)
def test_a_crawl_between_the_rewriting_and_the_replay_marks_no_edit(history):
    crawl(history, select_sidebar)
    reselect_pages(history.config, SitePeriod("quay"), select_text)
    history.outlet.publish(PEOPLE[1])
    crawl(history, select_text)
    replay(history.config, SitePeriod("quay"))
    expected = {(text_of(post), ()) for post in history.outlet.posts}
    assert {(story.body, story.revisions) for story in load_stories(history)} == expected


def test_other_sites_are_neither_changed_nor_marked_as_indexed(history):
    crawl(history, select_sidebar)
    (page,) = read_archive(history)
    other = replace(page, site="harbour", url="http://harbour.example/news/one", requested="")
    for part in (INCOMING, QUARANTINE):
        writer = ArchiveWriter(history.config.archive_dir, part)
        writer.write(other)
        writer.write(page, error="a pipeline failed" if part == QUARANTINE else "")
        writer.close(is_done=False)
    assert repair(history, select_text).changed == 1
    for part in (INCOMING, QUARANTINE):
        (path,) = runs.list_files(history.config.archive_dir, part)
        first, second = runs.read_records(path)
        assert (first.page, second.page.spider_values) == (other, {"body": text_of(history.outlet.posts[0])})
        assert bool(second.error) == (part == QUARANTINE)
    assert [story.site for story in load_stories(history)] == ["quay"]


def test_new_values_change_no_other_byte_of_a_record(rng):
    parts = [b"\r\n", b"\r\n\r\n", b"X-Aggregator-Spider-Values: {}", b"WARC/1.1", b"\x00\xff", b"<p>"]
    values = [{}, {"body": "One\r\n\r\ntwo \u2028 é"}, {"custom": {"rating": 5}}]
    for _ in range(200):
        body = b"".join(rng.choices(parts, k=rng.randrange(8)))
        old, new = rng.choices(values, k=2)
        page = Page("http://quay.example/one", body, "quay", START, spider_values=old)
        record = zlib.decompress(serialise_page(page, ""), GZIP_WBITS)
        assert list(parse_pages(with_spider_values(record, new))) == [(replace(page, spider_values=new), "")]
        assert with_spider_values(with_spider_values(record, new), old) == record
