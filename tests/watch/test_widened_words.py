"""A stored watch that finds more than it did, as when its words get synonyms, sends each story once."""

from dataclasses import replace

import pytest

from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def test_a_recent_story_with_a_synonym_comes_once_and_none_comes_again(subscriber, monkeypatch):
    titles = {"quay": "A chef files for divorce", "port": "A tenor tells of his breakup"}
    subscriber.watch(query="divorce OR ferry")
    subscriber.index.put([replace(make_outlet_story(site), title=title) for site, title in titles.items()])
    with monkeypatch.context() as without_synonyms:
        without_synonyms.setattr("aggregator.search.interpretation.interpreting.find_topic", lambda *_: None)
        subscriber.check(NOON + HOUR)
    assert [*sent for sent in subscriber.titles()] == [titles["quay"]]
    for hours in (2, 3):
        subscriber.check(NOON + hours * HOUR)
    assert [*sent for sent in subscriber.titles()] == list(titles.values())
