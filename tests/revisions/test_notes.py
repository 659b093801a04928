"""A paragraph with the form of a note is quoted beneath the headline, whatever it says. A plug or a wall is not."""

from dataclasses import replace
from datetime import timedelta
from itertools import permutations

import pytest

from aggregator.model import Edit
from aggregator.reading.extract import text_hash
from aggregator.reading.notices import find_notices
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import merge_story, retag
from aggregator.revisions.notes import find_notes
from aggregator.search.ranking.caveats import find_caveats
from tests.support.newsroom import BODY, NOON, make_full_story

OUTLET = "Quay Lantern"
STORY = [
    *BODY.split("\n\n"),
    *(f"On day {day} the shop of Odalys Merrowick sold {day}00 loaves to people from the town." for day in range(1, 7)),
]
COMPLAINT = "This article is the subject of a legal complaint."
UPDATE = "Update: The bakery has since closed."
CORRECTION = "Correction: The bakery is leased."
NOTES = (
    COMPLAINT,
    "This article is the subject of a legal complaint by Odalys Merrowick",
    "We can no longer vouch for this story.",
    "We got this wrong.",
    "We have since learned that Merrowick owns no shop.",
    "We previously reported that she paid in cash. That is not the case.",
    "* Odalys Merrowick has asked us to point out that the shop is her cousin's.",
    "[Ed.: The harbour office has no record of the sale.]",
    "Note to readers: The account below rests on a single source.",
    "Transparenzhinweis: Für den Kaufpreis gibt es keine Belege.",
    "Editor's note: A reporter who contributed to this story made up quotations.",
    "Since publication, Merrowick has denied the claims.",
    "Publisher's note: The shop belongs to another person of the same name.",
    "Editor's note: Merrowick disputes this account. Read the full statement here.",
    "Editor's note: The story that you have read here was untrue.",
)
OTHER_ADDITIONS = (
    "Merrowick will open a second shop in May.",
    "“We are thrilled with this story,” Merrowick wrote on Friday.",
    "We have reached out to Merrowick for comment.",
    "This is a developing story. Please check back for updates.",
    "Nell Catterick contributed to this report.",
    "We are hiring reporters in two towns.",
    "We love the shop of Odalys Merrowick.",
    "Got a story about Merrowick? We pay for tips.",
    "If you buy something through a link in this article, we may earn a commission.",
    "Editor's note: Sign up for our newsletter.",
    "This article is free thanks to our members. Support us today.",
    "Proud: Merrowick cuts a loaf (in May)",
    "Quay Lantern previously reported that she had sold a yacht.",
    "This post has two million likes.",
    "Our reporting is funded by readers. Please consider a gift today.",
    "Help us improve our coverage by taking a short survey.",
    "We cover Odalys Merrowick every day. Never miss a headline.",
)
WALLS = (
    "This story is part of Lantern Plus. Plans start at $1 a week, and can be cancelled at any time.",
    "Our full report on Odalys Merrowick is reserved for paying supporters.",
    "Want the whole story on Odalys Merrowick? Join Lantern Plus today.",
    "This story about Odalys Merrowick is available to subscribers only.",
    "Subscribe to continue reading. Already a subscriber? Log in.",
    "Sorry, we could not load this story about Odalys Merrowick. Please refresh the page.",
    "We noticed an ad blocker. Disable it to see our story about Odalys Merrowick.",
    "Il vous reste 82 % de cet article à lire. La suite est réservée aux membres.",
)
NEW_ENDINGS = (
    "Update: Fire crews say that all cast members got out before the blaze.",
    "Update: Family members say that the guitarist was at home all along.",
    "Update: We have learned that the traveller was another man.",
    "Family members have since said that she only came to visit a friend.",
    "UPDATE: His publicist tells us that the two still work together, and our source now agrees.",
    "The club says that his membership was never in doubt.",
    "Editor's note: Several readers have pointed out that the video is from a rehearsal.",
    "Update: Police say that no assault took place. If you have information, call the station.",
    "He died there in the afternoon, his family said. In lieu of flowers, they asked fans to donate to the lifeboats.",
    "Odalys Merrowick denies buying the ferry. We have asked the harbour for comment.",
    "Odalys Merrowick did not buy the ferry after all, and plans to register a complaint about the reports.",
    "A spokesman for Merrowick said the sale is off, and the membership of the yacht club has been cancelled.",
    "The mayor said that members of the council had not approved the sale.",
    "The sale was called off on Monday, we can reveal.",
    "She died on Monday. Subscribe to continue reading.",
    "Update: Sign in to read this story, which is now about her cousin.",
)
ADVISORIES = (
    "Editor's note: This story contains discussion of suicide.",
    "Editor's note: Charges are accusations, and all suspects are presumed innocent until proven guilty.",
)


def fetch(paragraphs, hours, beside=()):
    """Return the story of a page with these paragraphs. beside: the lines that it prints outside the text."""
    story = make_full_story(body="\n\n".join(paragraphs), fetched=NOON + timedelta(hours=hours), publisher=OUTLET)
    notices = find_notices([*paragraphs, *beside], body=paragraphs, outlet=OUTLET)
    return replace(story, notices=notices, text_hash=text_hash(story.title, story.body))


def merge_all(fetches):
    story = None
    for each in fetches:
        story = merge_story(story, each)
    return story


def edit(*texts):
    """Return the story after its page has had each of these texts."""
    return merge_all(fetch(text, hours) for hours, text in enumerate((STORY, *texts)))


def list_texts(story):
    return [note.text for note in find_notes(story)]


def list_quotes(story):
    return [(quote.heading, quote.text) for quote in find_caveats(story).quotes if quote.kind == "note"]


@pytest.mark.parametrize("place", [0, len(STORY)])
@pytest.mark.parametrize("note", NOTES)
def test_an_added_note_is_quoted_and_its_edit_is_neither_minor_nor_silent(note, place):
    story = edit([*STORY[:place], note, *STORY[place:]])
    assert list_quotes(story) == [("Note by its outlet", note)]
    assert [(each.kind, each.is_minor) for each in story.edits] == [("updated", False)]
    assert list(story_marks(story)) == []


@pytest.mark.parametrize("paragraph", OTHER_ADDITIONS)
def test_news_routine_and_plugs_are_no_notes(paragraph):
    assert find_notes(edit([*STORY, paragraph])) == []


def test_the_statement_of_somebody_else_is_no_note():
    assert find_notes(edit([*STORY, "The family released a statement.", "We did not ask Merrowick to bake."])) == []


def test_in_the_middle_of_a_text_a_note_needs_a_label_or_must_speak_of_the_article():
    found = [list_texts(edit([*STORY[:4], text, *STORY[4:]])) for text in (UPDATE, COMPLAINT, "We got this wrong.")]
    assert found == [[UPDATE], [COMPLAINT], []]


def test_a_note_inside_an_old_paragraph_is_quoted_without_it():
    assert list_texts(edit([f"{STORY[0]} {COMPLAINT}", *STORY[1:]])) == [COMPLAINT]


def test_a_note_has_its_heading_and_its_further_paragraphs_but_no_plug():
    story = edit([*STORY, "Editor's note", "One source was invented.", "She owns no shop.", "Follow us for more news."])
    assert list_texts(story) == ["Editor's note: One source was invented. She owns no shop."]


def test_a_reworded_note_is_quoted_in_its_new_words():
    reworded = "This article is the subject of a second legal complaint."
    assert list_texts(edit([COMPLAINT, *STORY], [reworded, *STORY])) == [reworded]


@pytest.mark.parametrize("note", [COMPLAINT, UPDATE, "Editor's note: One source was invented."])
def test_a_note_stays_through_edits_and_walls_and_goes_when_the_page_drops_it(note):
    noted = [*STORY, note]
    assert list_texts(edit(noted, ["She sang.", *noted], [STORY[0], WALLS[0]])) == [note]
    assert list_texts(edit(noted, STORY)) == []


def test_at_the_first_fetch_only_an_editors_label_makes_a_note():
    labelled = "Editor's note: The writer is her cousin."
    assert list_texts(merge_all([fetch([labelled, COMPLAINT, *STORY, UPDATE], 0)])) == [labelled]


def test_a_note_beside_the_text_is_quoted_but_a_teaser_is_not():
    note = "Editor's note: One source was invented."
    assert list_texts(merge_all([fetch(STORY, 0), fetch(STORY, 1, [note, "UPDATE: A singer buys a boat."])])) == [note]


def test_an_editors_note_that_an_earlier_release_missed_is_not_new():
    text = ["Editor's note: The writer is her cousin.", *STORY]
    (note,) = find_notes(merge_all([replace(fetch(text, 0), notices=()), fetch(text, 1)]))
    assert note.at == NOON


def test_retagging_finds_the_note_of_an_edit_that_was_stored_as_silent():
    story = edit([COMPLAINT, *STORY])
    stored = replace(story, edits=(Edit(2, story.revised, "silent", 0.1, True),))
    assert list_texts(retag(stored, stored)) == [COMPLAINT]


def test_a_note_about_the_article_comes_before_later_updates():
    story = edit(
        [COMPLAINT, *STORY], [COMPLAINT, *STORY, UPDATE], [COMPLAINT, *STORY, UPDATE, "Update: It is open again."]
    )
    assert list_texts(story) == [COMPLAINT, "Update: It is open again."]


@pytest.mark.parametrize(
    ("text", "is_about_article"),
    [
        (COMPLAINT, True),
        ("We got this wrong.", True),
        ("Update: This story no longer names the buyer.", True),
        ("Editor's note: Ms Merrowick is alive and well.", True),
        ("Editor's note: This story contains false claims of abuse.", True),
        ("Editor's note: This story describes an assault that police now say never took place.", True),
        (UPDATE, False),
        ("This story has been updated with a statement.", False),
    ],
)
def test_a_note_about_the_article_differs_from_an_update(text, is_about_article):
    assert [note.is_about_article for note in find_notes(edit([*STORY, text]))] == [is_about_article]


@pytest.mark.parametrize(
    ("text", "is_about_article"),
    [
        *((advisory, False) for advisory in ADVISORIES),
        ("Editor's note: The writer is her cousin.", False),
        ("Editor's note: We no longer stand by this story.", True),
    ],
)
def test_a_note_at_the_first_fetch_casts_doubt_only_if_it_admits_a_fault(text, is_about_article):
    (note,) = find_notes(merge_all([fetch([text, *STORY], 0)]))
    assert note.is_about_article == is_about_article


def test_a_long_note_keeps_the_sentence_that_takes_its_claim_back():
    note = (
        "Editor's note: This article, which was first published on the morning of 1 January under the byline of our "
        "showbusiness correspondent and was shared widely on social media, reported that Ms Glimm is pregnant with "
        "twins. That is false, and she is not pregnant."
    )
    assert list_quotes(edit([note, *STORY])) == [("Note by its outlet", note)]


def test_a_correction_that_was_stored_only_in_part_ends_in_an_ellipsis():
    (text,) = list_texts(edit([*STORY, CORRECTION + " The lease is long." * 50]))
    assert text.endswith(" …")


def test_each_correction_is_quoted_once_and_the_latest_first():
    second = "Correction: It opened on Monday."
    story = edit([*STORY, CORRECTION], [*STORY, CORRECTION, second])
    assert list_quotes(story) == [("Corrected by its outlet", second), ("Corrected by its outlet", CORRECTION)]


def test_a_label_on_a_line_of_its_own_is_no_second_correction():
    text = "An earlier version of this story misstated the day."
    assert list_texts(edit([*STORY, "Correction:", text])) == [text]


def test_a_correction_is_quoted_for_as_long_as_its_mark_stays():
    assert list_texts(edit([*STORY, CORRECTION], STORY)) == [CORRECTION]


def test_a_retraction_is_not_quoted_as_a_note_too():
    story = edit(["Editor's note: This article did not meet our standards and has been retracted.", *STORY])
    assert (list(story_marks(story)), find_notes(story)) == (["retracted"], [])


@pytest.mark.parametrize("kept", [0, 1, 3])
@pytest.mark.parametrize("wall", WALLS)
def test_a_wall_is_no_note_and_replaces_no_text(wall, kept):
    for fetches in permutations((fetch(STORY, 0), fetch([*STORY[:kept], wall], 1, ["Updated 4 May, 10:15"]))):
        story = merge_all(fetches)
        assert (story.body, story.edits, find_notes(story)) == ("\n\n".join(STORY), (), [])


@pytest.mark.parametrize(
    "notice",
    [
        "To our readers: We are moving to a new home. Everything will be back on Monday.",
        "To our readers: We are carrying out maintenance. We will be back shortly. Thank you for your patience.",
        "To our readers: Our website is being upgraded this weekend. Normal service resumes on Monday.",
        "A note to our readers: Glint has ceased publication. Thank you for twelve wonderful years.",
    ],
)
def test_a_labelled_notice_of_the_site_that_has_nothing_of_the_story_replaces_no_text(notice):
    story = edit([notice])
    assert (story.body, find_notes(story)) == ("\n\n".join(STORY), [])


@pytest.mark.parametrize("ending", NEW_ENDINGS)
def test_news_after_the_opening_is_no_wall(ending):
    text = [*STORY[:2], ending]
    assert edit(text).body == "\n\n".join(text)


@pytest.mark.parametrize("wall", WALLS)
def test_a_text_with_a_new_headline_is_no_wall(wall):
    later = fetch([STORY[0], wall], 1)
    later = replace(later, title="Odalys Merrowick dies", text_hash=text_hash("Odalys Merrowick dies", later.body))
    assert merge_all([fetch(STORY, 0), later]).title == later.title


def test_a_wall_that_is_missed_gives_no_mark_if_it_speaks_of_the_outlets_reporting():
    story = edit([STORY[0], "Enjoying our coverage of Odalys Merrowick? A digital pass costs less than a coffee."])
    assert ([each.kind for each in story.edits], find_notes(story)) == (["unverified"], [])


def test_a_short_text_beside_a_new_time_of_update_is_stored():
    text = ["The woman was found safe and well."]
    assert merge_all([fetch(STORY, 0), fetch(text, 1, ["Updated 4 May, 10:15"])]).body == text[0]


@pytest.mark.parametrize("kept", [0, 1, 2])
def test_a_note_in_the_place_of_the_story_is_quoted(kept):
    note = "We could not verify this story."
    assert list_texts(edit([*STORY[:kept], note])) == [note]


@pytest.mark.parametrize(
    "text",
    [
        [STORY[0], "She has since denied that the shop is hers, and her agent has shown the lease to reporters."],
        ["Odalys Merrowick has closed her bakery, as she told her subscribers on Monday."],
        ["Odalys Merrowick has closed her bakery after a fire. " * 5, "Subscribe for more news."],
    ],
)
def test_a_shorter_version_of_the_story_is_no_wall(text):
    assert edit(text).body == "\n\n".join(text)


def test_any_history_quotes_only_what_the_page_has_in_whatever_order_it_is_merged(rng):
    for _ in range(20):
        texts = [[*STORY, *rng.sample((*NOTES, *OTHER_ADDITIONS), rng.randrange(3))] for _ in range(3)]
        fetches = [fetch(text, hours) for hours, text in enumerate((STORY, *texts))]
        story = merge_all(fetches)
        page = " ".join(story.body.split())
        assert all(note.text.removesuffix(" …") in page for note in find_notes(story))
        assert find_notes(merge_all(rng.sample(fetches, len(fetches)))) == find_notes(story)
