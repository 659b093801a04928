from aggregator.attribution import Attributor, Outlets
from aggregator.search.sourcing.novelty import MAX_BODY_CHARS, Novelty, NoveltyTracker
from aggregator.search.sourcing.prepared_stories import OutletReport, build_reports
from tests.support.coverage import make_story_at_url

FIRST = (
    "Mara Quill has planted forty plum trees behind the blue house by the river. She dug the holes herself in March. "
    "The saplings came from a nursery in Ober on a cart, and the last of them was in the ground by sunset."
)


def make_report(body: str, attributor: Attributor, outlets: Outlets, url: str = "https://b.example/") -> OutletReport:
    (report,) = build_reports([make_story_at_url(url, "", body, attributor)], outlets)
    return report


def measure_novelty(body: str, attributor: Attributor, outlets: Outlets) -> Novelty:
    """Measure what the body adds to FIRST."""
    tracker, first = NoveltyTracker(), make_report(FIRST, attributor, outlets, "https://a.example/")
    tracker.add(first)
    return tracker.measure(make_report(body, attributor, outlets), [first])


def test_repeated_sentences_are_not_fresh(attributor: Attributor, outlets: Outlets) -> None:
    novelty = measure_novelty(FIRST, attributor, outlets)
    assert novelty.fresh == 0
    assert novelty.share == 0
    assert novelty.repeated_story
    assert novelty.is_negligible


def test_reordered_words_are_not_fresh(attributor: Attributor, outlets: Outlets) -> None:
    body = "By sunset in March, forty plum trees: the last of the saplings was in the ground by the river."
    assert measure_novelty(body, attributor, outlets).fresh == 0


def test_credited_sentences_and_their_continuations_are_not_fresh(attributor: Attributor, outlets: Outlets) -> None:
    body = (
        'Quill wants to sell jam, an insider told PEOPLE. "Eleven jars are ready," the insider said. '
        "The magazine adds that labels with a fox on them were ordered from a printer in Lindholm."
    )
    assert measure_novelty(body, attributor, outlets).fresh == 0


def test_ordinary_uses_of_site_paper_and_friend_do_not_continue_a_credit(
    attributor: Attributor, outlets: Outlets
) -> None:
    body = (
        "An insider told PEOPLE that Quill wants to sell jam. The site for the kitchen is a former stable with a lift. "
        "She folded a paper hat for a friend of the carpenter, who keeps eleven goats."
    )
    assert measure_novelty(body, attributor, outlets).fresh > 20


def test_a_self_credit_is_fresh(attributor: Attributor, outlets: Outlets) -> None:
    tracker = NoveltyTracker()
    body = "Quill wants to sell jam, an insider tells PEOPLE. Labels were ordered, with a fox on each and a number."
    report = make_report(body, attributor, outlets, "https://people.com/jam/")
    assert tracker.measure(report, []).share == 1
    assert report.own_sources == ("insider",)


def test_sources_are_named_only_where_they_are_fresh(attributor: Attributor, outlets: Outlets) -> None:
    body = (
        '"Plums are patient, and so am I," Quill told the crowd at the fence. '
        "According to court papers, the meadow was never part of the estate of the miller."
    )
    assert set(measure_novelty(body, attributor, outlets).sources) >= {"a quotation", "a document"}
    assert measure_novelty(FIRST, attributor, outlets).sources == ()


def test_a_text_without_a_word_adds_nothing(attributor: Attributor, outlets: Outlets) -> None:
    for empty in ("", " \n\n ", "… !?"):
        novelty = measure_novelty(empty, attributor, outlets)
        assert novelty.words == 0
        assert novelty.share == 0.0
        assert novelty.is_negligible is True


def test_only_the_start_of_a_very_long_text_is_measured(attributor: Attributor, outlets: Outlets) -> None:
    assert measure_novelty("so and so " * 50_000, attributor, outlets).words <= 6_000
    assert measure_novelty("We went there. " * 20_000, attributor, outlets).words <= 1_200


def test_only_the_start_of_a_very_long_text_is_remembered(attributor: Attributor, outlets: Outlets) -> None:
    long_report = make_report("and so. " * (MAX_BODY_CHARS // 8) + FIRST, attributor, outlets, "https://a.example/")
    tracker = NoveltyTracker()
    tracker.add(long_report)
    assert tracker.measure(make_report(FIRST, attributor, outlets), [long_report]).share == 1
