"""Which facts about an event are worth an update."""

from dataclasses import replace

import pytest

from aggregator.model import Revision
from aggregator.watch.alerts.event_loader import EventLoader
from aggregator.watch.alerts.facts import ReaderKnowledge, headline_fact, keys_to_store, short_id
from tests.support.digests import with_evidence
from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story

FIRST = make_outlet_story("quay", title="Odalys Merrowick plans a harbour concert in May")
LAWSUIT = make_outlet_story(
    "port", NOON + HOUR, title="Odalys Merrowick sued over her harbour concert", happenings=("law", "lawsuit")
)
OWN_SOURCE = '"She never wanted to move out of the old house by the sea," a friend told us. '
SENTENCE = "She denied it."
DENIAL = with_evidence(make_outlet_story("pier", NOON + 2 * HOUR), "denial", SENTENCE)


def find_facts(index, *stories):
    return EventLoader(index).event(FIRST.id, [FIRST, *stories]).facts


@pytest.mark.parametrize(
    ("fields", "is_fact"),
    [
        ({}, True),
        ({"happenings": ("release",)}, False),
        ({"happenings": ("no-such-happening",)}, False),
        ({"title": "Why Odalys Merrowick is sued over her concert"}, False),
        ({"duplicate_of": FIRST.id}, False),
        ({"removed": NOON + 2 * HOUR}, False),
    ],
    ids=["major news", "minor news", "unknown happening", "teaser", "duplicate", "removed"],
)
def test_a_plain_original_headline_with_major_news_is_a_fact(index, fields, is_fact):
    headlines = [fact.story for fact in find_facts(index, replace(LAWSUIT, **fields)) if fact.is_headline]
    assert headlines == ([LAWSUIT.id] if is_fact else [])


def test_the_first_headline_of_an_event_is_not_a_fact(index):
    assert EventLoader(index).event(LAWSUIT.id, [LAWSUIT]).facts == ()


def test_only_denials_and_statements_on_the_record_are_facts(index):
    rumour = with_evidence(make_outlet_story("dock", NOON + HOUR), "unnamed_source", "A source says so.")
    assert [fact.story for fact in find_facts(index, rumour, DENIAL)] == [DENIAL.id]


def test_the_statement_of_a_removed_story_is_not_a_fact(index):
    assert not [fact for fact in find_facts(index, replace(DENIAL, removed=NOON + 3 * HOUR)) if fact.quote]


def test_only_the_keys_of_statements_are_stored(index):
    (key,) = keys_to_store(find_facts(index, LAWSUIT, DENIAL))
    assert key.startswith("denial:")


def test_a_new_statement_replaces_the_headline_of_its_own_story(index):
    facts = find_facts(index, with_evidence(LAWSUIT, "denial", SENTENCE))
    assert [fact.is_headline for fact in facts] == [False, True]
    assert ReaderKnowledge().new_facts(facts) == facts[:1]


def test_the_headline_of_a_known_story_is_not_new():
    knowledge = ReaderKnowledge(stories=frozenset({short_id(LAWSUIT.id)}))
    assert knowledge.new_facts([headline_fact(LAWSUIT, "port")]) == ()


@pytest.mark.parametrize(
    ("versions", "added_in"),
    [([("", SENTENCE)], None), ([(SENTENCE, "")], None), ([("", ""), ("", SENTENCE)], 1)],
    ids=["in the first body", "in the first title", "added by an edit"],
)
def test_a_statement_is_dated_by_the_revision_that_added_it(index, versions, added_in):
    revisions = tuple(
        Revision(n + 1, DENIAL.first_seen + n * HOUR, title, body, f"hash{n}")
        for n, (title, body) in enumerate(versions)
    )
    (fact,) = find_facts(index, replace(DENIAL, revisions=revisions))
    assert fact.at == revisions[added_in or 0].fetched
    assert fact.is_edit is (added_in is not None)


@pytest.mark.parametrize(
    ("title", "source", "is_fact"),
    [
        ("Odalys Merrowick hires lighthouse keepers", OWN_SOURCE, True),
        ("Odalys Merrowick hires keepers", OWN_SOURCE, False),
        ("Odalys Merrowick, Norwegian folk icon, plans a harbour concert", OWN_SOURCE, False),
        ("Odalys Merrowick hires lighthouse keepers", "", False),
    ],
    ids=["three new words", "two new words", "retold", "no source of its own"],
)
def test_new_words_are_a_fact_only_from_an_outlet_with_its_own_source(index, title, source, is_fact):
    body = source + LAWSUIT.body
    assert bool(find_facts(index, replace(LAWSUIT, title=title, body=body, happenings=()))) is is_fact


def test_words_from_an_earlier_lead_are_not_new(index):
    first = replace(FIRST, body="It will be loud. " * 50 + "She hires lighthouse keepers.")
    later = replace(LAWSUIT, title="Odalys Merrowick hires lighthouse keepers", body=OWN_SOURCE * 3, happenings=())
    assert find_facts(index, later)
    assert not EventLoader(index).event(first.id, [first, later]).facts


@pytest.mark.parametrize(
    ("first", "label", "sentence", "is_fact"),
    [
        (FIRST, "on_record", "She said that she plans a harbour concert.", False),
        (FIRST, "on_record", "She said that Norwegian lighthouse keepers will yodel.", True),
        (FIRST, "on_record", "She confirmed the harbour concert.", True),
        (with_evidence(FIRST, "reportedly", "So they say."), "on_record", "She said that she plans a concert.", True),
        (FIRST, "denial", "She plans no harbour concert.", True),
    ],
    ids=["retold", "new", "a confirmation", "after a rumour", "a denial"],
)
def test_a_statement_that_only_retells_the_news_is_not_a_fact(index, first, label, sentence, is_fact):
    later = with_evidence(replace(LAWSUIT, title=FIRST.title, happenings=()), label, sentence)
    assert bool(EventLoader(index).event(first.id, [first, later]).facts) is is_fact


def test_a_negation_from_another_outlet_is_a_fact(index):
    assert find_facts(index, replace(LAWSUIT, title="Odalys Merrowick does not plan a harbour concert", happenings=()))


@pytest.mark.parametrize(
    ("title", "is_fact"),
    [
        ("Odalys Merrowick Dies: Norwegian Folk Icon Turned Beekeeper Was 91", False),
        ("Odalys Merrowick died of pneumonia, coroner rules", True),
    ],
)
def test_another_obituary_is_not_a_fact_whatever_it_quotes(index, title, is_fact):
    first = replace(FIRST, title="Odalys Merrowick Dies at 91", happenings=("death",))
    later = replace(LAWSUIT, title=title, body=OWN_SOURCE * 3, happenings=("death",))
    later = with_evidence(later, "on_record", "Her nephew said that nobody yodelled louder.")
    assert bool(EventLoader(index).event(first.id, [first, later]).facts) is is_fact
