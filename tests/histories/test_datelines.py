"""An editor's author and date through crawls, moves, takedowns and imports. `History` checks the promises."""

import json

import pytest

from aggregator.index.audit_log import load_changes
from aggregator.index.corrections import DECISIONS
from aggregator.operations.importing.importer import import_files
from aggregator.pipeline.exporting.exports import csv_lines, json_lines
from aggregator.revisions.datelines import as_extracted
from tests.support import inline_crawl
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import EDITORS_AUTHOR, open_history

pytestmark = pytest.mark.slow


@pytest.fixture
def history(tmp_path, small_gazetteer):
    with open_history(tmp_path, ChangingOutlet()) as history:
        history.outlet.publish()
        history.crawl(5)
        yield history


@pytest.fixture
def post(history):
    """Return a post whose author and date an editor has set."""
    (post,) = history.outlet.posts
    history.set_dateline(post, "author", EDITORS_AUTHOR)
    history.set_dateline(post, "published", "2019-03-04 10:00")
    return post


def import_text(history, name, text):
    """Import a file, and return the notes about it."""
    file = history.folder / name
    file.write_text(text, encoding="utf-8", newline="")
    steps = list(import_files(history.index, history.config, [file]))
    assert not any(step.error for step in steps)
    return " ".join(step.note for step in steps)


@pytest.mark.parametrize("redirects", [True, False])
def test_a_post_that_moves_stays_one_story_and_a_takedown_finds_all_its_addresses(history, post, redirects):
    history.outlet.rename(post, redirects=redirects)
    history.crawl(370)
    assert len(history.stories()) == 1
    history.replay()
    history.forget(post)


def test_other_news_with_the_same_date_is_an_edit_as_it_would_be_without_the_correction(history, post):
    other = ChangingOutlet()
    other.publish()
    post.paragraphs = other.publish().paragraphs
    history.outlet.retitle(post)
    history.wait(370)
    inline_crawl.crawl(history.config, history.outlet)
    assert [story.revision for story in history.stories()] == [2]


def test_neither_kind_of_export_changes_the_story_or_repeats_an_undone_correction(history, post):
    before = history.stories()
    exported = history.export()
    history.import_file(exported)
    import_text(history, "table.csv", "".join(csv_lines(before)))
    assert history.stories() == before
    history.undo_dateline(post, "published")
    history.import_file(exported)


def test_an_edited_table_does_not_make_the_editors_values_those_of_the_page(history, post):
    (before,) = history.stories()
    import_text(history, "table.csv", "".join(csv_lines([before])).replace(before.title, f"{before.title} again"))
    (after,) = map(as_extracted, history.stories())
    assert after.title.endswith("again")
    assert (after.authors, after.published) == (as_extracted(before).authors, as_extracted(before).published)


def test_another_index_gets_the_corrections_once_and_can_undo_them(history, post):
    (story,) = history.stories()
    with history.branch() as other:
        other.index.delete([story.id])
        for kind in (DECISIONS.kind, "change"):
            for entry in other.index.list_entries(kind):
                other.index.delete_entry(kind, entry.key, entry.version)
        for _ in range(2):
            import_text(other, "export.jsonl", "".join(json_lines([story])))
        assert other.stories()[0].corrections == story.corrections
        assert [change.details["count"] for change in load_changes(other.index)] == [1, 1]
        other.datelines = history.datelines
        other.undo_dateline(post, "published")
        assert other.stories()[0].published == post.published


@pytest.mark.parametrize(
    ("edits", "is_noted"), [({"authors": ["Bo Ek"]}, True), ({"title": "Odessa Quill rests"}, True), ({}, False)]
)
def test_an_import_says_when_it_replaces_the_values_of_a_crawled_story(history, edits, is_noted):
    record = json.loads("".join(json_lines(history.stories())))
    notes = import_text(history, "edited.jsonl", json.dumps(record | edits))
    assert ("1 crawled story" in notes) == is_noted
    assert ("aggregator correct" in notes) == is_noted
