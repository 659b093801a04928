"""Which sentence is shown below a headline."""

from dataclasses import replace

import pytest

from aggregator.model import Fetch, Notice
from aggregator.search.ranking.summary import MAX_CHARS, MIN_CHARS, choose_summary
from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article
from tests.support.stories import make_person, make_story

TITLE = "Zora Quill buys an old mill"
ZORA = make_person("zora-quill")
RELEVANT = "The old mill was sold at an auction on Monday, and the singer paid twice the asking price for it."
UNRELATED = "The harbour council met on Monday to discuss repairs to the pier, which storms damaged last winter."
PUN = "Zora Quill is going through the mill these days, folks."


def summarise(body, *others, **fields):
    lead = make_story("lead", TITLE, body, **{"people": (ZORA,), **fields})
    summary = choose_summary(others, lead)
    return summary and summary.sentence


def make_other_story(body, id="other", **fields):
    return make_story(id, TITLE, body, at=1, **{"people": (ZORA,), **fields})


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (UNRELATED, UNRELATED),
        (f"What a day! {UNRELATED}", None),
        ("The harbour council met on Monday to discuss repairs.", None),
        ("What a day! The mill was auctioned on Monday at noon.", "The mill was auctioned on Monday at noon."),
        ("Zora Quill has been buying the old mill, an old mill.", None),
        (f"{PUN} {RELEVANT}", RELEVANT),
        ("It was sold on Monday, the old mill by the river in her town.", None),
        ("We saw that the old mill by the river was sold on Monday.", None),
        ("The old mill was sold on Monday... And a surprise followed later.", None),
    ],
    ids=[
        "a long opening needs no shared word",
        "a later sentence does",
        "a short opening does",
        "one shared word is enough",
        "it only repeats the headline",
        "a pun is skipped",
        "it depends on an earlier sentence",
        "it is in the first person",
        "it trails off",
    ],
)
def test_a_summary_is_a_factual_sentence_that_adds_to_the_headline(body, expected):
    assert summarise(body) == expected


def test_the_check_for_puns_applies_only_to_english():
    assert summarise(PUN, language="de") == PUN


@pytest.mark.parametrize(
    ("length", "is_chosen"), [(MIN_CHARS - 1, False), (MIN_CHARS, True), (MAX_CHARS, True), (MAX_CHARS + 1, False)]
)
def test_a_summary_has_a_minimum_and_a_maximum_length(length, is_chosen):
    sentence = "The mill was sold on Monday for 1".ljust(length - 1, "0") + "."
    assert (summarise(sentence) == sentence) is is_chosen


@pytest.mark.parametrize("quotes", ["“”", '""'])
def test_a_sentence_does_not_end_inside_a_quotation(quotes):
    sentence = "The singer said on Monday: {}The old mill is mine. Nobody else can have the place.{}".format(*quotes)
    assert summarise(sentence) == sentence


@pytest.mark.parametrize(
    ("body", "expected"),
    [(RELEVANT, RELEVANT), (UNRELATED, None), ("The mill was auctioned on Monday at noon.", None)],
)
def test_a_sentence_from_another_story_must_share_two_words_with_the_headline(body, expected):
    assert summarise("", make_other_story(body)) == expected


def test_a_story_that_does_not_name_the_subject_is_not_quoted():
    assert summarise("", make_other_story(RELEVANT, people=(make_person("milo-vance"),))) is None


def test_any_story_can_be_quoted_if_the_lead_names_nobody():
    assert summarise("", make_other_story(RELEVANT, people=()), people=()) == RELEVANT


def test_an_original_is_quoted_before_its_duplicate():
    original = make_other_story(RELEVANT, "original")
    copy = replace(original, id="copy", duplicate_of="original")
    assert choose_summary([copy, original], make_story("lead", TITLE)).story is original


def test_the_lead_story_is_preferred_to_a_slightly_better_sentence():
    assert summarise(RELEVANT, make_other_story(RELEVANT.replace("the singer", "Quill"))) == RELEVANT


def test_a_long_sentence_in_the_present_tense_is_not_a_pun():
    sentence = (
        f"{PUN[:-1]}, with a new roof, a new wheel, a tea room for walkers and a small stage for the local choir."
    )
    assert summarise(sentence) == sentence


@pytest.mark.parametrize(
    "preface",
    [
        "Image copyright Harbour Pictures",
        "The singer paid for the old mill with the takings of her winter tour, and plans to record an album there",
    ],
)
def test_a_caption_or_a_standfirst_without_a_full_stop_is_no_part_of_a_summary(preface):
    sentence = "Zora Quill bought the old mill on Monday from a farmer who had run it for forty years."
    story = make_story("a", TITLE)
    assert choose_summary((), replace(story, body=sentence)).sentence == sentence
    assert choose_summary((), replace(story, body=f"{preface} {sentence}")) is None


@pytest.mark.parametrize("end", ["", "…", ' "at last'])
def test_a_summary_does_not_run_from_a_standfirst_into_the_next_paragraph(end):
    assert summarise(f"What a day!\n\nZora Quill has a new home{end}\n\n{RELEVANT}") == RELEVANT


def test_a_line_break_within_a_sentence_does_not_end_it():
    assert summarise(RELEVANT.replace(" auction", "\nauction")) == RELEVANT


@pytest.mark.parametrize("standfirst", ["", "What a day!\n\n"])
@pytest.mark.parametrize(
    "dateline", ["LONDON (AP) — ", "RENO, Nev. — ", "RENO, Nev. (KRNO) — ", "NEW YORK (AP) ", "(CNN)", "EXCLUSIVE: "]
)
def test_a_summary_has_no_dateline(standfirst, dateline):
    assert summarise(f"{standfirst}{dateline}{RELEVANT}") == RELEVANT


POINT = "Mira Solano paid for the lighthouse on Monday, after a long auction against two hotels and a museum."
NOTICE = "These highlights were written with the help of AI and checked by an editor before the story was published."


@pytest.mark.parametrize(
    "box",
    [
        f"<h2>Need to know</h2><ul><li>{POINT}</li><li>She will sail.</li><li>A tour follows.</li></ul>",
        f"<p>{NOTICE}</p><ul><li>{POINT}</li></ul>",
        f"<p>• {POINT}</p><p>{NOTICE}</p>",
        f"<p>What a day!</p><ul><li>{POINT}</li></ul>",
        f"<div class='story-keyPoints'><p>{POINT}</p></div>",
    ],
)
def test_key_points_stay_in_the_body_and_are_not_the_summary(box):
    story = extract_story(make_article(box + BODY))
    assert POINT in story.body
    assert choose_summary((), story).sentence == PARAGRAPHS[0]


def test_a_story_about_a_summary_by_a_machine_keeps_its_opening():
    opening = "Zora Quill sued a search engine on Monday because its AI summary had called her the owner of a mill."
    story = make_story("lead", "Zora Quill sues over AI error", f"{opening}\n\n{UNRELATED}")
    assert choose_summary((), story).sentence == opening


def test_a_story_with_a_note_gives_a_summary_only_beneath_its_own_headline():
    other = make_other_story(RELEVANT)
    notices = (Notice("update", "Editor's note: We are sorry. Ms Quill owns no mill, and we were misled by a hoax."),)
    noted = replace(other, notices=notices, fetches=(Fetch(other.fetched, other.text_hash, notices),))
    assert (summarise(PUN, other), summarise(PUN, noted)) == (RELEVANT, None)
    assert choose_summary((), noted).sentence == RELEVANT
