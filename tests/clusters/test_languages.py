"""Events within and across languages."""

import io
import json
from dataclasses import replace
from datetime import timedelta
from itertools import permutations

import pytest

from aggregator.clusters import ClusterInput, assign_events, profile
from aggregator.clusters.assigning import EventGrouper
from aggregator.clusters.jsonl import assign_lines
from aggregator.index import Index
from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Entry
from tests.support.newsroom import NOON, ODALYS, make_full_story

TEXTS = {
    "en1": (
        "Odalys Merrowick opens a bakery in Quillport",
        "The singer Odalys Merrowick has opened a bakery in Quillport with the chef Perpetua Lindgarth.",
    ),
    "en2": (
        "Odalys Merrowick is now a baker in Quillport",
        "A bakery opened in Quillport, where Odalys Merrowick and the chef Perpetua Lindgarth sold bread.",
    ),
    "fr1": (
        "Odalys Merrowick ouvre une boulangerie à Quillport",
        "La chanteuse a ouvert une boulangerie dans le port de Quillport avec la cheffe Perpetua Lindgarth.",
    ),
    "fr2": (
        "La boulangerie d’Odalys Merrowick a ouvert",
        "La chanteuse vend du pain dans sa boulangerie de Quillport, aux côtés de Perpetua Lindgarth.",
    ),
    "fr3": (
        "Odalys Merrowick condamnée pour excès de vitesse",
        "Le tribunal a retiré son permis à la conductrice, qui roulait trop vite sur une autoroute pendant la nuit.",
    ),
    "es1": (
        "Odalys Merrowick abre una panadería en Quillport",
        "La cantante ha abierto una panadería en el puerto de Quillport con la cocinera Perpetua Lindgarth.",
    ),
}


def make_input(id: str, hours: float | None = None) -> ClusterInput:
    at = NOON + timedelta(hours=list(TEXTS).index(id) if hours is None else hours)
    return ClusterInput(id, profile(*TEXTS[id], [ODALYS], id[:2]), at, at)


def get_groups(events: dict[str, str | None]) -> list[list[str]]:
    return sorted(sorted(id for id in events if events[id] == event) for event in set(events.values()))


def test_a_profile_in_another_language_has_its_content_words_without_elisions() -> None:
    result = profile("L'actrice d'Avignon", "Elle chante avec l’orchestre depuis un an.", language="fr-CA")
    assert set(result.terms) == {"actrice", "avignon", "chante", "orchestre"}
    assert result.language == "fr"
    assert profile(*TEXTS["en1"], language="en-GB") == profile(*TEXTS["en1"])


@pytest.mark.parametrize("language", ["nl", "../fr", "en_unknown_names", "", "日本"])
def test_any_language_code_gives_a_profile(language: str) -> None:
    assert "quillport" in profile("Bakkerij", "De zangeres opent een bakkerij in Quillport.", language=language).terms


def test_an_event_is_joined_across_languages_and_other_news_stays_separate() -> None:
    assert get_groups({**assign_events(map(make_input, TEXTS))}) == [["en1", "en2", "es1", "fr1", "fr2"], ["fr3"]]


def test_stories_that_arrive_one_by_one_in_any_order_end_in_one_event() -> None:
    for order in permutations(["en1", "en2", "fr1", "fr2"]):
        grouper = EventGrouper()
        assignments: dict[str, str | None] = {}
        for id in order:
            assignments |= {key: match.event for key, match in grouper.add_and_assign([make_input(id)]).items()}
        assert get_groups(assignments) == [sorted(order)], order
        assert assignments["en1"] in order


def test_the_same_names_days_later_are_another_event() -> None:
    assert len(set(assign_events([make_input("en1"), make_input("fr1", 72)]).values())) == 2


def test_a_manually_separated_story_is_not_linked_again() -> None:
    grouper = EventGrouper([replace(make_input("fr1"), event="fr1", is_decided=True)])
    grouper.add_and_assign([make_input("en1"), make_input("fr2")])
    assert [grouper.event_id(id) for id in ("en1", "fr1", "fr2")] == ["en1", "fr1", "fr1"]


def test_a_stored_profile_of_names_only_is_joined_by_new_stories() -> None:
    old = replace(make_input("fr1"), profile=profile(*TEXTS["fr1"], [ODALYS]), event="fr1")
    assert old.profile.language == ""
    assert set(old.profile.terms) == set(old.profile.names)
    assert EventGrouper([old]).add_and_assign([make_input("fr2")])["fr2"].event == "fr1"


def test_an_index_keeps_the_language_of_a_profile(index: Index) -> None:
    for id in ("fr1", "fr3", "en1", "fr2"):
        title, body = TEXTS[id]
        index.put(
            [
                replace(
                    make_full_story(id, site=id, title=title, body=body),
                    profile=make_input(id).profile,
                    language=id[:2],
                )
            ]
        )
        index.refresh()
    stored = index.get([make_full_story(id, site=id).id for id in ("fr1", "fr3", "en1", "fr2")])
    assert get_groups({story.site: story.cluster for story in stored if story}) == [["en1", "fr1", "fr2"], ["fr3"]]


def test_the_language_of_an_input_line_is_detected_if_it_is_missing() -> None:
    rows = [{"id": id, "title": TEXTS[id][0], "text": TEXTS[id][1]} for id in ("fr1", "fr2", "fr3")]
    lines = assign_lines(
        io.BytesIO("\n".join(map(json.dumps, rows)).encode()),
        Tagger(Gazetteer.of([Entry.of(ODALYS.id, ODALYS.name, ())])),
    )
    assert get_groups({row["id"]: row["cluster"] for row in map(json.loads, lines)}) == [["fr1", "fr2"], ["fr3"]]
