"""The texts of a story over time, in whatever order they come."""

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from aggregator.model import Absence, Notice, Story
from aggregator.revisions.merge import MAX_REVISIONS, combine_stories, merge_story
from tests.support.stories import day, make_story

FIXED, TOLD = Notice("correction", "Correction: It was Friday."), Notice("update", "Updated Nov 24, 2026")


def _version(at: float, text: str, *notices: Notice) -> Story:
    return make_story("a", text, f"Body of {text}", at=at, text_hash=text, notices=notices)


def _missing(merged: Story, *ats: float, reason: str = "http 404") -> Story:
    """The story as a run that found it gone puts it."""
    return merge_story(merged, replace(merged, absences=tuple(Absence(day(at), reason) for at in ats)))


def _merged(versions: list[Story]) -> Story:
    stored: Story | None = None
    for version in versions:
        stored = merge_story(stored, version)
    assert stored
    return stored


def _texts(merged: Story) -> list[tuple[int, str, object]]:
    earlier = [(text.number, text.title, text.fetched) for text in merged.revisions]
    return [*earlier, (merged.revision, merged.title, merged.revised)]


def test_the_first_text_is_revision_one() -> None:
    first = merge_story(None, replace(_version(1, "x"), revision=7, revised=None))
    assert _texts(first) == [(1, "x", day(1))]


def test_the_same_text_again_is_no_revision_but_gives_the_fields() -> None:
    again = replace(_version(2, "x"), section="News")
    merged = _merged([_version(1, "x"), again])
    assert _texts(merged) == [(1, "x", day(1))]
    assert merged.section == "News"
    assert merged.fetched == day(2)
    assert merged.first_seen == day(1)


def test_a_text_that_comes_back_is_a_revision_of_its_own() -> None:
    merged = _merged([_version(1, "x"), _version(2, "y"), _version(3, "x")])
    assert _texts(merged) == [(1, "x", day(1)), (2, "y", day(2)), (3, "x", day(3))]


def test_a_fetch_that_is_read_again_replaces_its_own_text() -> None:
    merged = _merged([_version(1, "x"), _version(2, "misread"), _version(2, "read well")])
    assert _texts(merged) == [(1, "x", day(1)), (2, "read well", day(2))]


def test_an_older_fetch_that_comes_late_finds_its_place() -> None:
    merged = _merged([_version(3, "z"), _version(1, "x"), _version(2, "y")])
    assert _texts(merged) == [(1, "x", day(1)), (2, "y", day(2)), (3, "z", day(3))]
    assert merged.first_seen == day(1)


def test_of_very_many_texts_the_first_and_the_latest_are_kept() -> None:
    merged = _merged([_version(n, f"text {n}") for n in range(1, MAX_REVISIONS + 31)])
    assert merged.revision == MAX_REVISIONS + 30
    assert [text.number for text in merged.revisions] == [1, *range(31, MAX_REVISIONS + 30)]
    assert merged.revisions[0].title == "text 1"
    assert merge_story(merged, _version(MAX_REVISIONS + 30, f"text {MAX_REVISIONS + 30}")) == merged


def test_a_change_without_a_word_of_it_on_the_page_is_silent() -> None:
    merged = _merged([_version(1, "x"), _version(2, "y"), _version(3, "z", FIXED), _version(4, "q", FIXED, TOLD)])
    assert [(edit.number, edit.kind, edit.at) for edit in merged.edits] == [
        (2, "silent", day(2)),
        (3, "corrected", day(3)),
        (4, "updated", day(4)),
    ]
    assert merged.notices == (FIXED, TOLD)


def test_a_notice_that_stood_there_before_excuses_no_change() -> None:
    merged = _merged([_version(1, "x", FIXED), _version(2, "y", FIXED)])
    assert [edit.kind for edit in merged.edits] == ["silent"]


def test_the_change_of_a_live_blog_is_never_silent() -> None:
    merged = _merged([replace(_version(at, text), kind="live") for at, text in ((1, "x"), (2, "y"))])
    assert [edit.kind for edit in merged.edits] == ["updated"]


def test_a_change_says_how_much_was_changed() -> None:
    (edit,) = _merged([_version(1, "x"), _version(2, "y")]).edits
    assert edit.share == 0.5
    assert edit.is_minor is False


def test_a_notice_alone_is_no_revision_and_is_kept() -> None:
    merged = _merged([_version(1, "x"), _version(2, "x", FIXED)])
    assert merged.revision == 1
    assert merged.edits == ()
    assert merged.notices == (FIXED,)
    assert [fetch.notices for fetch in merged.fetches] == [(), (FIXED,)]


def test_a_story_is_removed_when_it_was_found_gone_twice_and_its_text_stays() -> None:
    merged = _merged([_version(1, "x")])
    assert _missing(merged, 2).removed is None
    gone = _missing(_missing(merged, 2), 3)
    assert gone.removed == day(2)
    assert gone.body == "Body of x"
    assert gone.revision == 1
    assert _missing(merged, 2, reason="http 410").removed == day(2)


def test_a_story_that_comes_back_is_there_again_and_its_absences_are_remembered() -> None:
    back = merge_story(_missing(_merged([_version(1, "x")]), 2, 3), _version(4, "x"))
    assert back.removed is None
    assert [absence.at for absence in back.absences] == [day(2), day(3)]


def test_an_amp_page_keeps_the_absences_of_its_story() -> None:
    twin = replace(_version(4, "x"), url="https://news.example/a/amp/")
    gone = _missing(_merged([_version(1, "x")]), 2, 3)
    assert merge_story(gone, twin).removed == day(2)
    assert merge_story(_missing(twin, 5, 6), _version(7, "x")).absences == _missing(twin, 5, 6).absences


@given(st.lists(st.tuples(st.sampled_from("pq!?"), st.booleans()), min_size=1, max_size=7), st.data())
def test_neither_order_nor_repetition_changes_what_is_removed_or_silent(
    acts: list[tuple[str, bool]], data: st.DataObject
) -> None:
    """Fetches that found a text, with or without a notice, and fetches that found none ("!" and "?"), in any order
    after the first."""
    first = _version(0, "p")

    def done(acts: list[tuple[int, tuple[str, bool]]]) -> Story:
        merged = merge_story(None, first)
        for at, (text, has_notice) in acts:
            if text in "!?":
                merged = _missing(merged, at, reason="http 410" if text == "!" else "http 404")
            else:
                merged = merge_story(merged, _version(at, text, *[FIXED] * has_notice))
        return merged

    ordered = list(enumerate(acts, 1))
    shuffled = data.draw(st.permutations(ordered + data.draw(st.lists(st.sampled_from(ordered), max_size=3))))
    assert done(shuffled) == done(ordered)


@given(st.lists(st.sampled_from("pqr"), min_size=1, max_size=8), st.data())
def test_neither_order_nor_repetition_of_fetches_changes_the_end(texts: list[str], data: st.DataObject) -> None:
    versions = [_version(n, text) for n, text in enumerate(texts)]
    shuffled = data.draw(st.permutations(versions + data.draw(st.lists(st.sampled_from(versions), max_size=4))))
    assert _merged(shuffled) == _merged(versions)


def test_a_page_replaces_its_headline_and_never_the_other_way_round() -> None:
    headline = replace(_version(1, "h"), kind="headline")
    page, later = _version(2, "x"), replace(_version(3, "h"), kind="headline")
    assert _merged([headline, later]).kind == "headline"
    for order in ([headline, page, later], [page, later, headline], [later, headline, page]):
        merged = _merged(order)
        assert merged.kind == "story"
        assert _texts(merged) == [(1, "x", day(2))]
        assert merged.first_seen == day(1)


def test_two_stories_under_two_addresses_become_one_with_the_history_of_both() -> None:
    old, new = _merged([_version(1, "x"), _version(3, "y")]), _merged([_version(2, "z"), _version(4, "z")])
    whole = combine_stories(
        old, replace(new, id="b", url="https://news.example/b", canonical_url="https://news.example/b")
    )
    assert _texts(whole) == [(1, "x", day(1)), (2, "z", day(2)), (3, "y", day(3)), (4, "z", day(4))]
    assert whole.id == "a"
    assert whole.canonical_url == "https://news.example/b"


def test_a_headline_adds_no_text_to_the_story_that_it_turns_out_to_be() -> None:
    headline = replace(_merged([_version(1, "x")]), kind="headline")
    whole = combine_stories(headline, replace(_merged([_version(2, "y")]), id="b"))
    assert whole.id == "a"
    assert whole.title == "y"
    assert whole.revision == 1
    assert whole.first_seen == day(1)


def test_the_beginning_that_a_paywall_leaves_is_no_new_text() -> None:
    lines = [f"Sentence {n} of what Odalys Merrowick said in the harbour." for n in range(30)]
    whole, cut, longer = (
        replace(_version(at, name), title="Bakery", body="\n\n".join(body))
        for at, name, body in (
            (1, "whole", lines),
            (2, "cut", [*lines[:9], "Subscribe to read on."]),
            (3, "longer", [*lines, "And more."]),
        )
    )
    for versions in ([whole, cut], [cut, whole]):
        merged = _merged(versions)
        assert merged.body == whole.body
        assert merged.revision == 1
        assert merged.fetched == day(2)
    assert _texts(_merged([whole, cut, longer])) == _texts(_merged([whole, replace(longer, fetched=day(3))]))
    grown = _merged([replace(cut, fetched=day(0)), whole])  # the first lines on an event, and then the story
    assert grown.body == whole.body
    assert grown.revision == 2
    retracted = _merged([whole, replace(cut, notices=(FIXED,))])
    assert retracted.body == cut.body
    assert retracted.revision == 2
