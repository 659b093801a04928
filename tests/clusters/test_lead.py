"""Whole texts are grouped by their leads and headlines, and not by their background."""

import random
from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.clusters import ClusterInput, assign_events, profile
from aggregator.clusters.dedupe.assignments import profile_from_dict
from aggregator.clusters.lead import LEAD_CHARS, lead_of
from aggregator.config import Config
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.serialization import to_dict
from tests.support.stories import make_story

BEACH, DINNER = "Zora Quill relaxes on a windy beach", "Zora Quill leaves a late dinner"
SHARED = (
    "The singer Zora Quill, who runs a bakery beside the harbour, recently finished restoring an abandoned lighthouse "
    "with her brother, a carpenter, and recorded eleven ballads about sailors, storms, anchors and whales downstairs. "
)
FIRST_TEXT = (
    "She spread a striped towel near the water, opened a novel, ate cherries, waved at swimmers, collected shells, "
    "built a castle, chased her puppy, borrowed an umbrella, bought lemonade, watched surfers, lost a sandal, climbed "
    "rocks, photographed crabs, rented a canoe, paddled slowly, dried her hair, folded blankets and cycled home."
)
SECOND_TEXT = (
    "She wore a velvet jacket, ordered soup, praised the chef, signed menus, tasted olives, greeted waiters, spilled "
    "wine, laughed loudly, shared dessert, tipped generously, admired candles, requested jazz, danced briefly, fetched "
    "her coat, hugged friends, avoided cameras, crossed the street, hailed a taxi and vanished around midnight."
)


@pytest.fixture(scope="module")
def analyse():
    pipeline = ReadPipeline.of(Config.load())
    return lambda *texts, **fields: pipeline.analyse(make_story(*texts, language="en", **fields))


def as_stored_before(story: Story) -> Story:
    """With a profile of release 0.6, which has neither the site nor the words of the title."""
    fields = {name: value for name, value in to_dict(story.profile).items() if name not in ("site", "title_stems")}
    return replace(story, profile=profile_from_dict(fields))


def store(folder, *stories: Story) -> set[str | None]:
    """Group one story at a time, and return their events."""
    with closing(open_index(f"embedded:{folder}")) as index:
        for story in stories:
            index.put([story])
            index.refresh()
        return {story.cluster for story in index.get([story.id for story in stories]) if story}


def test_the_lead_is_a_bounded_start_of_any_text():
    rng = random.Random(1)
    for _ in range(100):
        text = "".join(rng.choices(rng.choice(("ab \n", "語。", " ")), k=rng.randrange(2 * LEAD_CHARS)))
        lead = lead_of(text)
        assert text.startswith(lead)
        assert min(len(text), LEAD_CHARS // 2) <= len(lead) <= LEAD_CHARS


def test_the_lead_ends_with_a_whole_word():
    assert set(lead_of("walrus " * LEAD_CHARS).split()) == {"walrus"}


def test_the_same_background_does_not_make_one_event():
    texts = {BEACH: FIRST_TEXT, DINNER: SECOND_TEXT}
    stories = [ClusterInput(title, profile(title, f"{text} " * 4 + SHARED * 40)) for title, text in texts.items()]
    assert len(set(assign_events(stories).values())) == 2


@pytest.mark.parametrize(("site", "title", "events"), [("quay", DINNER, 2), ("quay", BEACH, 1), ("port", DINNER, 1)])
def test_stories_of_one_outlet_need_similar_headlines(tmp_path, analyse, site, title, events):
    first = analyse("a", BEACH, f"{FIRST_TEXT} {SHARED}", site="quay")
    second = analyse("b", title, f"{SECOND_TEXT} {SHARED}", site=site, at=0.1)
    assert len(store(tmp_path, first, second)) == events


def test_a_new_story_joins_the_event_of_an_earlier_release(tmp_path, analyse):
    first = as_stored_before(analyse("a", BEACH, f"{FIRST_TEXT} {SHARED}"))
    assert store(tmp_path, first, analyse("b", BEACH, f"{SECOND_TEXT} {SHARED}", at=0.1)) == {"a"}


def test_a_recheck_after_the_upgrade_leaves_a_story_in_its_event(tmp_path, analyse):
    stories = analyse("a", BEACH, f"{FIRST_TEXT} {SHARED}"), analyse("b", DINNER, f"{SECOND_TEXT} {SHARED}", at=0.1)
    assert store(tmp_path, *map(as_stored_before, stories), *stories) == {"a"}
