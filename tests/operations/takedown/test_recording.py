"""What a takedown records of its story, and what it reports."""

from dataclasses import replace

import pytest

from aggregator.errors import BadInput
from aggregator.index.corrections import add_correction, load_decisions
from aggregator.index.takedowns import Takedown, TakedownCache, lift_takedown
from aggregator.model import Correction
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.archive.runs import ArchiveWriter
from aggregator.utils.urls import story_id
from tests.support.archived_pages import make_archived_page, make_replay_config
from tests.support.backends import put_and_group
from tests.support.stories import day, make_story, unique_body

URL = "https://news.example/2026/odessa-quill-closes-her-bakery"
STORY = make_story(story_id(URL), "Odessa Quill closes her bakery", unique_body("oven"), url=URL)
MOVED = replace(STORY, canonical_url=URL.replace("2026", "food"), fetched=day(2))
TAKEDOWN = Takedown(URL, False, day(1), "ada")


@pytest.fixture
def forget(index, tmp_path):
    config = make_replay_config(tmp_path).model_copy(update={"digest_dir": tmp_path / "digests"})
    return lambda takedown=TAKEDOWN: take_down(config, index, takedown)


@pytest.mark.parametrize("published", [STORY.published, None], ids=["dated", "undated"])
def test_a_story_is_recognised_at_a_new_url_even_after_a_repeat(index, forget, published):
    put_and_group(index, [STORY])
    for _ in range(2):
        forget()
        assert TakedownCache(index).has_moved(replace(MOVED, published=published))


def test_what_a_lifted_takedown_has_found_does_not_count_for_a_new_one(index, forget):
    put_and_group(index, [STORY])
    forget()
    lift_takedown(index, URL, day(2), "ada", "")
    assert forget().not_found == (URL,)


def test_a_site_without_stories_is_not_reported_as_a_missing_url(forget):
    assert forget(Takedown("tattle", True, day(1), "ada")).not_found == ()


def test_the_corrections_of_the_story_go_and_those_of_another_stay(index, forget):
    stories = put_and_group(index, [STORY, make_story("ferry", "A ferry is sold", unique_body("ferry"))])
    for story in stories:
        add_correction(index, story.id, Correction("1", "hide"))
    forget()
    assert [len(load_decisions(index, story.id).corrections) for story in stories] == [0, 1]


def test_a_url_of_which_only_the_archive_has_a_page_counts_as_found(forget, tmp_path):
    page = make_archived_page("ferry", "one")
    with ArchiveWriter(make_replay_config(tmp_path).archive_dir) as writer:
        writer.write(page)
    assert forget(replace(TAKEDOWN, what=page.url)).not_found == ()


def test_a_file_of_unknown_origin_that_links_to_the_story_is_named_and_left_alone(forget, tmp_path):
    path, text = tmp_path / "digests" / "2026-11-01.html", f'<a href="{URL}">{STORY.title}</a>'
    path.parent.mkdir()
    path.write_text(text)
    with pytest.raises(BadInput, match=r"2026-11-01.html' has the story, but it is not known from which digest"):
        forget()
    assert path.read_text() == text
