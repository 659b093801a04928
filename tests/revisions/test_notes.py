"""A paragraph with the form of a note is quoted beneath the headline, whatever it says."""

from dataclasses import replace
from datetime import timedelta

from aggregator.model import Notice
from aggregator.revisions.merge import merge_story
from aggregator.revisions.notes import find_notes
from aggregator.search.ranking.caveats import find_caveats
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body

FIRST = replace(make_full_story("ferry", body=unique_body("ferry")), publisher="Quay Lantern")
COMPLAINT = "This article is the subject of a legal complaint."
UPDATE = "Update: The ferry has since left the harbour."
CORRECTION = Notice("correction", "Correction: The ferry is leased, and was not bought.")


def recheck(story, *paragraphs, notices=()):
    """Return the story after a fetch that finds these paragraphs."""
    body = "\n\n".join(paragraphs)
    later = replace(FIRST, body=body, text_hash=body, notices=notices, fetched=story.fetched + timedelta(hours=1))
    return merge_story(story, later)


def add(*paragraphs, notices=()):
    return recheck(merge_story(None, FIRST), FIRST.body, *paragraphs, notices=notices)


def list_quotes(story):
    return [(quote.heading, quote.text) for quote in find_caveats(story).quotes if quote.kind == "note"]


def test_a_note_is_quoted_under_a_heading_that_claims_nothing():
    assert list_quotes(add(COMPLAINT)) == [("Note by its outlet", COMPLAINT)]


def test_the_words_of_a_correction_are_quoted():
    assert list_quotes(add(CORRECTION.text, notices=(CORRECTION,))) == [("Corrected by its outlet", CORRECTION.text)]


def test_a_note_about_the_article_differs_from_an_update():
    assert [note.is_about_article for text in (COMPLAINT, UPDATE) for note in find_notes(add(text))] == [True, False]


def test_a_note_goes_when_the_page_drops_it():
    assert find_notes(recheck(add(COMPLAINT), FIRST.body)) == []
