from dataclasses import replace
from datetime import timedelta

from aggregator.attribution import Attributor, Outlets
from aggregator.model import CopyKind
from aggregator.search.sourcing import GraphEdge, analyse_coverage
from aggregator.serialization import from_dict, to_dict
from tests.support.coverage import BODY, NOON, make_credit, make_follow_up, make_people_com_story, make_story_at_url

KINDS: tuple[CopyKind, ...] = ("copy", "excerpt", "update")


def test_a_credit_links_to_the_outlet_and_to_its_earlier_story(outlets: Outlets) -> None:
    first, later = make_people_com_story(), make_follow_up(1, make_credit("people", kind="insider", stance="denied"))
    coverage = analyse_coverage("c", [later, first], outlets)
    assert coverage.edges == (
        GraphEdge(later.id, "outlet:people", "credits", ("insider",), "denied"),
        GraphEdge(later.id, first.id, "credits", ("insider",), "denied"),
    )
    assert [(node.id, node.kind, node.name) for node in coverage.nodes] == [
        (first.id, "story", "People"),
        (later.id, "story", "f1"),
        ("outlet:people", "outlet", "People"),
    ]


def test_a_credit_does_not_link_to_a_story_that_was_published_later(outlets: Outlets) -> None:
    late = replace(
        make_people_com_story(fetched_min=300), published=NOON + timedelta(hours=4), published_confidence=0.95
    )
    coverage = analyse_coverage("c", [late, make_follow_up(1, make_credit("people"))], outlets)
    assert [edge.target for edge in coverage.edges] == ["outlet:people"]
    assert coverage.origin.story is None
    assert coverage.origin.outlet == "people"


def test_a_credit_links_to_an_undated_story_that_was_fetched_later(outlets: Outlets) -> None:
    late, early = make_people_com_story(fetched_min=300), make_follow_up(1, make_credit("people"))
    coverage = analyse_coverage("c", [late, early], outlets)
    assert coverage.edges[-1].target == coverage.origin.story == late.id
    assert coverage.first_seen == early.id


def test_a_self_credit_adds_no_edge(outlets: Outlets) -> None:
    self_credits = make_credit("people", kind="insider", self_credit=True), make_credit("people")
    coverage = analyse_coverage("c", [make_people_com_story(attributions=self_credits)], outlets)
    assert coverage.edges == ()
    assert coverage.timeline[0].credits == ()


def test_an_unlisted_outlet_is_matched_by_its_site_name_or_domain(outlets: Outlets) -> None:
    original = make_story_at_url("https://www.thegrimwoldpost.example/a/", "", BODY)
    for name in ("The Grimwold Post", "thegrimwoldpost.example"):
        coverage = analyse_coverage("c", [original, make_follow_up(1, make_credit("", name))], outlets)
        assert coverage.origin.story == coverage.edges[-1].target == original.id


def test_a_copy_links_to_its_original_and_adds_no_credit(outlets: Outlets) -> None:
    original = make_follow_up(1, make_credit("people"))
    copies = [
        replace(make_follow_up(n, make_credit("people"), fetched_min=100), duplicate_of=original.id) for n in (2, 3)
    ]
    coverage = analyse_coverage("c", [original, *copies], outlets)
    assert [edge.target for edge in coverage.edges if edge.kind == "copies"] == [original.id, original.id]
    assert coverage.origin.reason == "f1 credits People"
    assert [entry.copy_of for entry in coverage.timeline] == [None, original.id, original.id]


def test_a_copy_with_a_clearly_earlier_date_is_the_original(outlets: Outlets) -> None:
    seen_first = make_story_at_url("https://a.example/", "", BODY, fetched_min=0, published_min=-10)
    dated_first = replace(
        make_story_at_url("https://b.example/", "", BODY, fetched_min=60, published_min=-90), duplicate_of=seen_first.id
    )
    coverage = analyse_coverage("c", [seen_first, dated_first], outlets)
    assert coverage.origin.earliest == coverage.first_dated == dated_first.id
    assert coverage.first_seen == seen_first.id
    assert [edge.target for edge in coverage.edges] == [dated_first.id]


def test_an_excerpt_repeats_and_an_update_follows_if_it_adds_something(outlets: Outlets) -> None:
    first = make_people_com_story()
    added_text = (
        "The boat was made from the roof of a bus shelter. It leaked at two of its eleven seams until a plumber of "
    )
    texts = {
        "excerpt": BODY,
        "update": f"{BODY} {added_text}Lindholm closed them with tar and a hymn. It is for sale now.",
    }
    copies = [
        replace(
            make_follow_up(n, body=texts.get(kind, BODY), fetched_min=60 + n),
            duplicate_of=first.id,
            duplicate_kind=kind,
        )
        for n, kind in enumerate(KINDS)
    ]
    coverage = analyse_coverage("c", [first, *copies], outlets)
    assert [entry.role for entry in coverage.timeline] == ["undecided", "repeats", "repeats", "follows"]
    assert [entry.reason for entry in coverage.timeline[1:]] == [
        "shares text with People",
        "is an excerpt of People",
        "shares text with People",
    ]


def test_circular_and_dangling_duplicate_links_are_handled(outlets: Outlets) -> None:
    first, second, third = (
        make_story_at_url(f"https://{name}.example/", "", BODY, fetched_min=n) for n, name in enumerate("abc")
    )
    ring = [
        replace(first, duplicate_of=second.id),
        replace(second, duplicate_of=first.id),
        replace(third, duplicate_of="gone"),
    ]
    coverage = analyse_coverage("c", ring, outlets)
    assert [entry.role for entry in coverage.timeline] == ["repeats"] * 3
    assert "shares text with a story outside this event" in {entry.reason for entry in coverage.timeline}


def test_each_new_credit_is_reported_once(outlets: Outlets) -> None:
    first = make_follow_up(1, make_credit("people"))
    second = make_follow_up(2, make_credit("people", stance="denied"), make_credit("tmz", "TMZ"), fetched_min=120)
    coverage = analyse_coverage("c", [first, second], outlets)
    assert [entry.news for entry in coverage.timeline] == [("credits People",), ("credits TMZ",)]


def test_outlets_that_credit_each_other_do_not_cause_a_loop(outlets: Outlets) -> None:
    first = make_people_com_story(attributions=(make_credit("tmz", "TMZ"),))
    second = replace(
        make_story_at_url("https://www.tmz.com/a/", "", BODY, fetched_min=60), attributions=(make_credit("people"),)
    )
    assert analyse_coverage("c", [first, second], outlets).origin.story == first.id


def test_credits_below_the_lead_are_for_background(attributor: Attributor, outlets: Outlets) -> None:
    body = f"{BODY * 12} “She tips over a lot,” an insider told PEOPLE. In 2019, she told Vogue that she hated water."
    (entry,) = analyse_coverage("c", [make_story_at_url("https://a.example/", "", body, attributor)], outlets).timeline
    assert [(credit.outlet, credit.leads) for credit in entry.credits] == [("people", False), ("vogue", False)]


def test_previously_reported_is_not_a_source_of_its_own(attributor: Attributor, outlets: Outlets) -> None:
    body = "As Us Weekly previously reported, Quill owns a boat. TMZ reports that she rowed across the lake of Ober."
    later = make_story_at_url("https://www.usmagazine.com/a/", "", body, attributor, fetched_min=60)
    (entry,) = analyse_coverage("c", [later], outlets).timeline
    assert [credit.outlet for credit in entry.credits] == ["tmz"]
    assert entry.role == "repeats"


def test_an_exclusive_quoted_on_an_unknown_site_is_a_credit(attributor: Attributor, outlets: Outlets) -> None:
    body = "Zora Quill rowed across the lake of Ober, an insider tells PEOPLE exclusively."
    (entry,) = analyse_coverage("c", [make_story_at_url("https://a.example/", "", body, attributor)], outlets).timeline
    assert [credit.outlet for credit in entry.credits] == ["people"]
    assert entry.role == "repeats"


def test_coverage_round_trips_through_json(outlets: Outlets) -> None:
    coverage = analyse_coverage("c", [make_people_com_story(), make_follow_up(1, make_credit("people"))], outlets)
    assert from_dict(type(coverage), to_dict(coverage)) == coverage


def test_five_hundred_stories_can_be_analysed(outlets: Outlets) -> None:
    stories = [
        make_follow_up(n, make_credit("people"), fetched_min=n, body=f"{BODY} " * 3 + f"number {n}") for n in range(500)
    ]
    coverage = analyse_coverage("c", stories, outlets)
    assert len(coverage.timeline) == 500
    assert coverage.origin.outlet == "people"


def test_a_credit_is_matched_by_the_publisher_name_on_the_page(outlets: Outlets) -> None:
    first = make_story_at_url(
        "https://www.lanternpost.example/1", "A", BODY, published_min=0, publisher="The Evening Lantern"
    )
    later = make_follow_up(1, make_credit("", "Evening Lantern", kind="insider"))
    assert analyse_coverage("c", [first, later], outlets).origin.story == first.id


def test_a_translation_does_not_count_as_new_material(outlets: Outlets) -> None:
    spanish = (
        "La cantante cruzó el lago en una barca de hojalata y nadie lo creyó. Remó durante tres horas con el viento en "
        "contra. Una multitud la esperaba en la orilla con mantas, café caliente y una banda de música."
    )
    coverage = analyse_coverage("c", [make_people_com_story(), make_follow_up(1, body=spanish)], outlets)
    assert (coverage.timeline[1].role, coverage.timeline[1].reason) == ("follows", "")
