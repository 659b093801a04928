"""Merging the fetches of a story into revisions, in any order."""

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from aggregator.model import Absence, Notice, Story
from aggregator.revisions.merge import MAX_REVISIONS, combine_stories, merge_story
from tests.support.stories import day, make_story

CORRECTION, UPDATE = Notice("correction", "Correction: It was Friday."), Notice("update", "Updated Nov 24, 2026")


def make_version(at: float, text: str, *notices: Notice) -> Story:
    return make_story("a", text, f"Body of {text}", at=at, text_hash=text, notices=notices)


def merge_absences(merged: Story, *days: float, reason: str = "http 404") -> Story:
    """Merge in the fetches that found the story missing on the given days."""
    return merge_story(merged, replace(merged, absences=tuple(Absence(day(at), reason) for at in days)))


def merge_all(versions: list[Story]) -> Story:
    stored: Story | None = None
    for version in versions:
        stored = merge_story(stored, version)
    assert stored
    return stored


def list_texts(merged: Story) -> list[tuple[int, str, object]]:
    earlier = [(text.number, text.title, text.fetched) for text in merged.revisions]
    return [*earlier, (merged.revision, merged.title, merged.revised)]


def test_the_first_text_is_revision_one() -> None:
    first = merge_story(None, replace(make_version(1, "x"), revision=7, revised=None))
    assert list_texts(first) == [(1, "x", day(1))]


def test_the_same_text_adds_no_revision_but_updates_the_other_fields() -> None:
    again = replace(make_version(2, "x"), section="News")
    merged = merge_all([make_version(1, "x"), again])
    assert list_texts(merged) == [(1, "x", day(1))]
    assert merged.section == "News"
    assert merged.fetched == day(2)
    assert merged.first_seen == day(1)


def test_a_reverted_text_is_a_new_revision() -> None:
    merged = merge_all([make_version(1, "x"), make_version(2, "y"), make_version(3, "x")])
    assert list_texts(merged) == [(1, "x", day(1)), (2, "y", day(2)), (3, "x", day(3))]


def test_reprocessing_a_fetch_replaces_its_text() -> None:
    merged = merge_all([make_version(1, "x"), make_version(2, "misread"), make_version(2, "read well")])
    assert list_texts(merged) == [(1, "x", day(1)), (2, "read well", day(2))]


def test_a_late_older_fetch_is_inserted_in_order() -> None:
    merged = merge_all([make_version(3, "z"), make_version(1, "x"), make_version(2, "y")])
    assert list_texts(merged) == [(1, "x", day(1)), (2, "y", day(2)), (3, "z", day(3))]
    assert merged.first_seen == day(1)


def test_only_the_first_and_the_latest_revisions_are_kept_over_the_limit() -> None:
    merged = merge_all([make_version(n, f"text {n}") for n in range(1, MAX_REVISIONS + 31)])
    assert merged.revision == MAX_REVISIONS + 30
    assert [text.number for text in merged.revisions] == [1, *range(31, MAX_REVISIONS + 30)]
    assert merged.revisions[0].title == "text 1"
    assert merge_story(merged, make_version(MAX_REVISIONS + 30, f"text {MAX_REVISIONS + 30}")) == merged


def test_a_change_without_a_notice_is_silent() -> None:
    merged = merge_all(
        [
            make_version(1, "x"),
            make_version(2, "y"),
            make_version(3, "z", CORRECTION),
            make_version(4, "q", CORRECTION, UPDATE),
        ]
    )
    assert [(edit.number, edit.kind, edit.at) for edit in merged.edits] == [
        (2, "silent", day(2)),
        (3, "corrected", day(3)),
        (4, "updated", day(4)),
    ]
    assert merged.notices == (CORRECTION, UPDATE)


def test_a_change_under_an_old_notice_is_silent() -> None:
    merged = merge_all([make_version(1, "x", CORRECTION), make_version(2, "y", CORRECTION)])
    assert [edit.kind for edit in merged.edits] == ["silent"]


def test_the_change_of_a_live_blog_is_never_silent() -> None:
    merged = merge_all([replace(make_version(at, text), kind="live") for at, text in ((1, "x"), (2, "y"))])
    assert [edit.kind for edit in merged.edits] == ["updated"]


def test_an_edit_records_the_share_of_changed_words() -> None:
    (edit,) = merge_all([make_version(1, "x"), make_version(2, "y")]).edits
    assert edit.share == 0.5
    assert edit.is_minor is False


def test_a_new_notice_is_recorded_without_a_new_revision() -> None:
    merged = merge_all([make_version(1, "x"), make_version(2, "x", CORRECTION)])
    assert merged.revision == 1
    assert merged.edits == ()
    assert merged.notices == (CORRECTION,)
    assert [fetch.notices for fetch in merged.fetches] == [(), (CORRECTION,)]


def test_a_story_missing_twice_is_marked_removed_and_keeps_its_text() -> None:
    merged = merge_all([make_version(1, "x")])
    assert merge_absences(merged, 2).removed is None
    gone = merge_absences(merge_absences(merged, 2), 3)
    assert gone.removed == day(2)
    assert gone.body == "Body of x"
    assert gone.revision == 1
    assert merge_absences(merged, 2, reason="http 410").removed == day(2)


def test_a_restored_story_is_no_longer_removed_and_keeps_its_absences() -> None:
    restored = merge_story(merge_absences(merge_all([make_version(1, "x")]), 2, 3), make_version(4, "x"))
    assert restored.removed is None
    assert [absence.at for absence in restored.absences] == [day(2), day(3)]


def test_an_amp_page_keeps_the_absences_of_its_story() -> None:
    amp_page = replace(make_version(4, "x"), url="https://news.example/a/amp/")
    gone = merge_absences(merge_all([make_version(1, "x")]), 2, 3)
    assert merge_story(gone, amp_page).removed == day(2)
    assert (
        merge_story(merge_absences(amp_page, 5, 6), make_version(7, "x")).absences
        == merge_absences(amp_page, 5, 6).absences
    )


@given(st.lists(st.tuples(st.sampled_from("pq!?"), st.booleans()), min_size=1, max_size=7), st.data())
def test_removals_and_edits_do_not_depend_on_order_or_repetition(
    events: list[tuple[str, bool]], data: st.DataObject
) -> None:
    """Each event is a text with or without a notice, or a missing page ("!" for 410, "?" for 404)."""
    first = make_version(0, "p")

    def replay(events: list[tuple[int, tuple[str, bool]]]) -> Story:
        merged = merge_story(None, first)
        for at, (text, has_notice) in events:
            if text in "!?":
                merged = merge_absences(merged, at, reason="http 410" if text == "!" else "http 404")
            else:
                merged = merge_story(merged, make_version(at, text, *[CORRECTION] * has_notice))
        return merged

    ordered = list(enumerate(events, 1))
    shuffled = data.draw(st.permutations(ordered + data.draw(st.lists(st.sampled_from(ordered), max_size=3))))
    assert replay(shuffled) == replay(ordered)


@given(st.lists(st.sampled_from("pqr"), min_size=1, max_size=8), st.data())
def test_revisions_do_not_depend_on_order_or_repetition(texts: list[str], data: st.DataObject) -> None:
    versions = [make_version(n, text) for n, text in enumerate(texts)]
    shuffled = data.draw(st.permutations(versions + data.draw(st.lists(st.sampled_from(versions), max_size=4))))
    assert merge_all(shuffled) == merge_all(versions)


def test_a_full_page_replaces_a_headline_story_but_not_the_reverse() -> None:
    headline = replace(make_version(1, "h"), kind="headline")
    page, later = make_version(2, "x"), replace(make_version(3, "h"), kind="headline")
    assert merge_all([headline, later]).kind == "headline"
    for order in ([headline, page, later], [page, later, headline], [later, headline, page]):
        merged = merge_all(order)
        assert merged.kind == "story"
        assert list_texts(merged) == [(1, "x", day(2))]
        assert merged.first_seen == day(1)


def test_combining_two_urls_keeps_the_history_of_both() -> None:
    old, new = (
        merge_all([make_version(1, "x"), make_version(3, "y")]),
        merge_all([make_version(2, "z"), make_version(4, "z")]),
    )
    combined = combine_stories(
        old, replace(new, id="b", url="https://news.example/b", canonical_url="https://news.example/b")
    )
    assert list_texts(combined) == [(1, "x", day(1)), (2, "z", day(2)), (3, "y", day(3)), (4, "z", day(4))]
    assert combined.id == "a"
    assert combined.canonical_url == "https://news.example/b"


def test_combining_with_a_headline_story_adds_no_revision() -> None:
    headline = replace(merge_all([make_version(1, "x")]), kind="headline")
    combined = combine_stories(headline, replace(merge_all([make_version(2, "y")]), id="b"))
    assert combined.id == "a"
    assert combined.title == "y"
    assert combined.revision == 1
    assert combined.first_seen == day(1)


def test_a_text_truncated_by_a_paywall_is_not_a_revision() -> None:
    lines = [f"Sentence {n} of what Odalys Merrowick said in the harbour." for n in range(30)]
    whole, truncated, longer = (
        replace(make_version(at, name), title="Bakery", body="\n\n".join(body))
        for at, name, body in (
            (1, "whole", lines),
            (2, "cut", [*lines[:9], "Subscribe to read on."]),
            (3, "longer", [*lines, "And more."]),
        )
    )
    for versions in ([whole, truncated], [truncated, whole]):
        merged = merge_all(versions)
        assert merged.body == whole.body
        assert merged.revision == 1
        assert merged.fetched == day(2)
    assert list_texts(merge_all([whole, truncated, longer])) == list_texts(
        merge_all([whole, replace(longer, fetched=day(3))])
    )
    grown = merge_all([replace(truncated, fetched=day(0)), whole])  # a short first report that is later completed
    assert grown.body == whole.body
    assert grown.revision == 2
    retracted = merge_all([whole, replace(truncated, notices=(CORRECTION,))])
    assert retracted.body == truncated.body
    assert retracted.revision == 2


def test_a_section_stays_if_a_later_fetch_has_none() -> None:
    from_feed, recheck = replace(make_version(1, "x"), section="Music"), make_version(2, "x")
    assert merge_all([from_feed, recheck]).section == merge_all([recheck, from_feed]).section == "Music"
    assert merge_all([from_feed, replace(recheck, section="Film")]).section == "Film"
