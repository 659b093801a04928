"""Removing the outlet after an imported headline, and the count after its text."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, strategies

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.model import Story
from aggregator.operations.importing.importer import import_files, parse_story
from aggregator.operations.importing.suffixes import strip_outlet
from aggregator.operations.importing.values import html_to_text
from tests.support.newsroom import NOON

TITLE = "Marla Quill buys a boat - and sells it"
BODY = "The singer bought a boat on Monday, and…"
RECORD = {
    "url": "https://news.tattler.example/boat",
    "source": {"name": "The Tattler"},
    "title": f"{TITLE} - The Tattler",
    "content": f"{BODY} [+2140 chars]",
}
EXPORT = RECORD | {"id": parse_story(RECORD, "", NOON).id, "fetched": "2025-01-05T10:00:00Z"}


def import_record(index: Index, folder: Path, record: Mapping[str, Any]) -> Story:
    path = folder / "story.json"
    path.write_text(json.dumps(record), encoding="utf-8")
    list(import_files(index, Config.load(), [path]))
    (story,) = index.scan(Everything())
    return story


@pytest.mark.parametrize(
    "changes",
    [
        {},
        {"title": f"{TITLE} | TATTLER – The Tattler"},
        {"source": None, "url": "https://tattler.example/boat"},
        {"source": "Nypost.com", "url": "https://nypost.com/boat", "title": f"{TITLE} - New York Post "},
        {"content": f"{BODY} [1862 chars]"},
    ],
)
def test_the_own_outlet_and_the_count_are_removed(changes: dict[str, Any]) -> None:
    story = parse_story(RECORD | changes, "", NOON)
    assert (story.title, story.body) == (TITLE, BODY)


@pytest.mark.parametrize("title", ["Quill is out - New York Post", "Quill sues The Tattler", "The Tattler - a history"])
def test_any_other_name_stays_in_the_title(title: str) -> None:
    assert parse_story(RECORD | {"title": title}, "", NOON).title == title


@given(strategies.lists(strategies.sampled_from(["Quill", "Tattler", "The", "-", "|"]), min_size=1))
def test_a_title_never_becomes_empty_or_loses_another_word(words: list[str]) -> None:
    title = strip_outlet(" ".join(words), parse_story(RECORD, "", NOON))
    assert title
    assert title.count("Quill") == words.count("Quill")


@pytest.mark.usefixtures("small_gazetteer")
def test_a_story_that_was_stored_with_its_suffixes_loses_them_without_an_edit(index: Index, tmp_path: Path) -> None:
    stored = import_record(index, tmp_path, EXPORT)  # our own export is never cut
    assert (stored.title, stored.body) == (RECORD["title"], RECORD["content"])
    for record in (RECORD, EXPORT):
        story = import_record(index, tmp_path, record)
        assert (story.title, story.body, story.revision, story.edits) == (TITLE, BODY, 1, ())


@pytest.mark.usefixtures("small_gazetteer")
def test_a_very_long_headline_is_cut_without_an_edit(index: Index, tmp_path: Path) -> None:
    title = "Marla Quill sings" + " and sings" * 300
    assert import_record(index, tmp_path, EXPORT | {"title": title}).title == title
    story = import_record(index, tmp_path, RECORD | {"title": title})
    assert (story.title, story.revision, story.edits) == (title[:2_000].rstrip(), 1, ())


@pytest.mark.usefixtures("small_gazetteer")
def test_a_changed_headline_is_still_an_edit(index: Index, tmp_path: Path) -> None:
    import_record(index, tmp_path, EXPORT)
    story = import_record(index, tmp_path, RECORD | {"title": "Marla Quill buys a boat - The Tattler"})
    assert story.revision == 2


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize(
    ("host", "source", "suffix", "rest"),
    [
        ("tamsinorrery.example", "", " - Tamsin Orrery", " - Tamsin Orrery"),
        ("clips.example", "Tamsin Orrery", " - Tamsin Orrery - Clips", " - Tamsin Orrery"),
        ("clips.example", "Tamsin Orrery official", " | Tamsin Orrery official", " | Tamsin Orrery official"),
        ("pagesix.com", "", " - Page Six", ""),
    ],
)
def test_a_persons_name_stays_unless_it_is_that_of_a_known_outlet(tmp_path, host, source, suffix, rest):
    people_file = tmp_path / "people.toml"
    people_file.write_text('[[person]]\nname = "Tamsin Orrery"\n[[person]]\nname = "Page Six"\n')
    record = {"url": f"https://{host}/tour", "source": source, "title": f"The tour begins{suffix}"}
    assert parse_story(record, "", NOON, people_file=people_file).title == f"The tour begins{rest}"


@pytest.mark.usefixtures("small_gazetteer")
def test_a_name_that_was_cut_comes_back_without_an_edit(index, tmp_path, monkeypatch):
    record = RECORD | {"source": "Tamsin Orrery", "title": "The tour begins - Tamsin Orrery"}
    assert import_record(index, tmp_path, record).title == "The tour begins"
    people_file = tmp_path / "people.toml"
    people_file.write_text('[[person]]\nname = "Tamsin Orrery"\n')
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people_file))
    story = import_record(index, tmp_path, record)
    assert [person.name for person in story.people] == ["Tamsin Orrery"]
    assert (story.title, story.revision, story.edits) == (record["title"], 1, ())


LINK = f'<a href="{RECORD["url"]}">'
SUMMARIES = [
    f"{BODY} Read More... The post {TITLE} appeared first on Ada Lind.",
    f"{BODY} The post {TITLE} appeared first on Glint - Stars. Stage & Screen Gossip, Pictures, and More .",
    BODY.replace("…", "&hellip;"),
    BODY.replace("…", "&#8230;"),
    f"{BODY}\nThe post {TITLE} appeared first on The Tattler.",
    f'<p>{BODY}</p><p>{LINK}Read more</a></p><p>The post {LINK}{TITLE}</a> appeared first on <a href="/">Ada</a>.</p>',
]


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("summary", SUMMARIES)
def test_a_feeds_summary_is_cleaned_without_an_edit_even_after_release_0_12(index, tmp_path, monkeypatch, summary):
    record = RECORD | {"title": TITLE, "content": summary}
    with monkeypatch.context() as old_release:
        old_release.setattr(
            "aggregator.operations.importing.importer.clean_body", lambda body, story: html_to_text(body)
        )
        assert import_record(index, tmp_path, record).body != BODY
    for _ in range(2):
        story = import_record(index, tmp_path, record)
        assert (story.body, story.revision, story.edits) == (BODY, 1, ())


@pytest.mark.parametrize("summary", SUMMARIES)
def test_the_text_of_our_own_export_is_not_cleaned(summary):
    assert parse_story(EXPORT | {"content": summary}, "", NOON).body == summary


@given(strategies.lists(strategies.sampled_from(["Q&A;", "&section=3", "&notes;", "R&B", "a < b", "x\nTattler"])))
def test_plain_text_stays_as_it_is(words):
    text = " ".join(words)
    assert parse_story(RECORD | {"content": text}, "", NOON).body == text


def test_a_final_link_to_another_post_stays():
    content = 'She sold it to <a href="https://tattler.example/?p=8">Ada Lind</a>.'
    record = RECORD | {"url": "https://tattler.example/?p=7", "content": content}
    assert parse_story(record, "", NOON).body == "She sold it to Ada Lind."


def test_a_sentence_that_repeats_the_headline_and_names_the_outlet_stays():
    sentence = f"{TITLE} on Sunday, her agent tells The Tattler."
    assert parse_story(RECORD | {"title": TITLE, "content": f"<p>{sentence}</p>"}, "", NOON).body == sentence


@pytest.mark.parametrize("layout", ["She was in town.\n{}", "<p>She was in town.</p><p>{}</p>"])
def test_a_last_sentence_with_the_headline_and_the_outlet_stays(layout):
    sentence = "A rep for Tamsin Orrery denied the claim to Tattler."
    record = {"url": "https://tattler.example/news/1", "title": "Tamsin Orrery", "body": layout.format(sentence)}
    assert parse_story(record, "tattler", NOON).body.endswith(sentence)


def test_the_text_after_a_footer_that_stands_first_stays():
    text = f"The post {TITLE} appeared first on Glint. {BODY}"
    assert parse_story(RECORD | {"title": TITLE, "content": text}, "", NOON).body == text
