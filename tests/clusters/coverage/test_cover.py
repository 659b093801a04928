from dataclasses import replace
from datetime import timedelta
from typing import Any

from aggregator.attribution import Attributor, Outlets
from aggregator.clusters.coverage import GraphEdge, analyse_coverage
from aggregator.model import Attribution, CopyKind, Story, from_dict, to_dict
from tests.clusters.coverage.clusters import NOON, story

KINDS: tuple[CopyKind, ...] = ("copy", "excerpt", "update")
OWN = "Zora Quill rowed across the lake of Ober in a tin boat on Sunday and nobody on the shore believed it."


def credit(outlet: str, name: str = "", *, kind: str = "outlet_itself", **fields: Any) -> Attribution:
    return Attribution(name or outlet.title(), kind, 0, 4, "name", outlet_id=outlet or None, **fields)


def people(seen: float = 0, **fields: Any) -> Story:
    return replace(story("https://people.com/a/", "Rowing", OWN, seen=seen), **fields)


def follower(number: int, *credits: Attribution, seen: float = 60, body: str = "") -> Story:
    return replace(story(f"https://f{number}.example/a/", "", body or OWN, seen=seen), attributions=credits)


def test_a_credit_leads_to_the_outlet_and_to_its_story_that_was_earlier(outlets: Outlets) -> None:
    first, later = people(), follower(1, credit("people", kind="insider", stance="denied"))
    found = analyse_coverage("c", [later, first], outlets)
    assert found.edges == (
        GraphEdge(later.id, "outlet:people", "credits", ("insider",), "denied"),
        GraphEdge(later.id, first.id, "credits", ("insider",), "denied"),
    )
    assert [(node.id, node.kind, node.name) for node in found.nodes] == [
        (first.id, "story", "People"),
        (later.id, "story", "f1"),
        ("outlet:people", "outlet", "People"),
    ]


def test_a_credit_does_not_lead_to_a_story_that_was_surely_later(outlets: Outlets) -> None:
    late = replace(people(seen=300), published=NOON + timedelta(hours=4), published_confidence=0.95)
    found = analyse_coverage("c", [late, follower(1, credit("people"))], outlets)
    assert [edge.target for edge in found.edges] == ["outlet:people"]
    assert found.origin.story is None
    assert found.origin.outlet == "people"


def test_a_credit_leads_to_an_undated_story_that_was_seen_later(outlets: Outlets) -> None:
    late, early = people(seen=300), follower(1, credit("people"))
    found = analyse_coverage("c", [late, early], outlets)
    assert found.edges[-1].target == found.origin.story == late.id
    assert found.first_seen == early.id


def test_a_self_credit_is_no_edge(outlets: Outlets) -> None:
    own = credit("people", kind="insider", self_credit=True), credit("people")
    found = analyse_coverage("c", [people(attributions=own)], outlets)
    assert found.edges == ()
    assert found.timeline[0].credits == ()


def test_a_stranger_is_found_by_the_name_of_its_site_or_its_domain(outlets: Outlets) -> None:
    glimmer = story("https://www.thegrimwoldpost.example/a/", "", OWN)
    for name in ("The Grimwold Post", "thegrimwoldpost.example"):
        found = analyse_coverage("c", [glimmer, follower(1, credit("", name))], outlets)
        assert found.origin.story == found.edges[-1].target == glimmer.id


def test_a_copy_leads_to_its_original_and_adds_no_credit(outlets: Outlets) -> None:
    one = follower(1, credit("people"))
    copies = [replace(follower(n, credit("people"), seen=100), duplicate_of=one.id) for n in (2, 3)]
    found = analyse_coverage("c", [one, *copies], outlets)
    assert [edge.target for edge in found.edges if edge.kind == "copies"] == [one.id, one.id]
    assert found.origin.reason == "People had it first; f1 credits it"
    assert [entry.copy_of for entry in found.timeline] == [None, one.id, one.id]


def test_a_copy_that_dates_itself_surely_earlier_is_the_original(outlets: Outlets) -> None:
    seen = story("https://a.example/", "", OWN, seen=0, dated=-10)
    dated = replace(story("https://b.example/", "", OWN, seen=60, dated=-90), duplicate_of=seen.id)
    found = analyse_coverage("c", [seen, dated], outlets)
    assert found.origin.earliest == found.first_dated == dated.id
    assert found.first_seen == seen.id
    assert [edge.target for edge in found.edges] == [dated.id]


def test_an_excerpt_repeats_and_an_update_follows_if_it_adds_something(outlets: Outlets) -> None:
    first = people()
    more = "The boat was made from the roof of a bus shelter. It leaked at two of its eleven seams until a plumber of "
    texts = {"excerpt": OWN, "update": f"{OWN} {more}Lindholm closed them with tar and a hymn. It is for sale now."}
    copies = [
        replace(follower(n, body=texts.get(kind, OWN), seen=60 + n), duplicate_of=first.id, duplicate_kind=kind)
        for n, kind in enumerate(KINDS)
    ]
    found = analyse_coverage("c", [first, *copies], outlets)
    assert [entry.role for entry in found.timeline] == ["undecided", "repeats", "repeats", "follows"]
    assert [entry.reason.partition(";")[0] for entry in found.timeline[1:]] == [
        "has the same text as People",
        "is an excerpt of People",
        "updates People",
    ]


def test_links_between_copies_that_go_round_in_a_circle_or_out_of_the_cluster_are_survived(outlets: Outlets) -> None:
    one, two, three = (story(f"https://{name}.example/", "", OWN, seen=n) for n, name in enumerate("abc"))
    ring = [replace(one, duplicate_of=two.id), replace(two, duplicate_of=one.id), replace(three, duplicate_of="gone")]
    found = analyse_coverage("c", ring, outlets)
    assert [entry.role for entry in found.timeline] == ["repeats"] * 3
    assert "has the same text as a story outside this event" in {entry.reason for entry in found.timeline}


def test_what_is_new_is_said_once(outlets: Outlets) -> None:
    first = follower(1, credit("people"))
    second = follower(2, credit("people", stance="denied"), credit("tmz", "TMZ"), seen=120)
    found = analyse_coverage("c", [first, second], outlets)
    assert [entry.news for entry in found.timeline] == [("credits People",), ("credits TMZ",)]


def test_outlets_that_credit_each_other_do_not_go_round_for_ever(outlets: Outlets) -> None:
    one = people(attributions=(credit("tmz", "TMZ"),))
    other = replace(story("https://www.tmz.com/a/", "", OWN, seen=60), attributions=(credit("people"),))
    assert analyse_coverage("c", [one, other], outlets).origin.story == one.id


def test_insiders_count_in_full_wherever_they_are_credited_and_an_old_interview_at_the_end_does_not(
    attributor: Attributor, outlets: Outlets
) -> None:
    told = f"{OWN * 12} “She tips over a lot,” an insider told PEOPLE. In 2019, she told Vogue that she hated water."
    (entry,) = analyse_coverage("c", [story("https://a.example/", "", told, attributor)], outlets).timeline
    assert [(one.outlet, one.leads) for one in entry.credits] == [("people", True), ("vogue", False)]


def test_what_an_outlet_previously_reported_is_no_source_of_its_own(attributor: Attributor, outlets: Outlets) -> None:
    told = "As Us Weekly previously reported, Quill owns a boat. TMZ reports that she rowed across the lake of Ober."
    later = story("https://www.usmagazine.com/a/", "", told, attributor, seen=60)
    (entry,) = analyse_coverage("c", [later], outlets).timeline
    assert [one.outlet for one in entry.credits] == ["tmz"]
    assert entry.role == "repeats"


def test_a_listed_outlet_is_not_the_publisher_of_a_strangers_story_whatever_it_told_exclusively(
    attributor: Attributor, outlets: Outlets
) -> None:
    told = "Zora Quill rowed across the lake of Ober, an insider tells PEOPLE exclusively."
    (entry,) = analyse_coverage("c", [story("https://a.example/", "", told, attributor)], outlets).timeline
    assert [one.outlet for one in entry.credits] == ["people"]
    assert entry.role == "repeats"


def test_all_of_it_survives_json(outlets: Outlets) -> None:
    found = analyse_coverage("c", [people(), follower(1, credit("people"))], outlets)
    assert from_dict(type(found), to_dict(found)) == found


def test_five_hundred_stories_are_weighed_at_a_bounded_cost(outlets: Outlets) -> None:
    many = [follower(n, credit("people"), seen=n, body=f"{OWN} " * 3 + f"number {n}") for n in range(500)]
    found = analyse_coverage("c", many, outlets)
    assert len(found.timeline) == 500
    assert found.origin.outlet == "people"


def test_a_credit_finds_the_story_of_an_outlet_by_the_name_that_its_page_gives(outlets: Outlets) -> None:
    first = story("https://www.lanternpost.example/1", "A", OWN, dated=0, publisher="The Evening Lantern")
    later = follower(1, credit("", "Evening Lantern", kind="insider"))
    assert analyse_coverage("c", [first, later], outlets).origin.story == first.id


def test_a_story_in_another_language_is_not_called_new(outlets: Outlets) -> None:
    spanish = (
        "La cantante cruzó el lago en una barca de hojalata y nadie lo creyó. Remó durante tres horas con el viento en "
        "contra. Una multitud la esperaba en la orilla con mantas, café caliente y una banda de música."
    )
    found = analyse_coverage("c", [people(), follower(1, body=spanish)], outlets)
    assert found.timeline[1].reason == "came later, without a source of its own"
