"""An event cites sentences, each credited to an outlet, and never gives a verdict."""

from dataclasses import replace

from aggregator.model import Attribution, Claim, ClaimStatus, Cluster, Evidence, EvidenceLabel, Notice, Story
from aggregator.search.headlines.member import Member
from aggregator.search.ranking.describe import describe
from aggregator.search.sourcing.citations import choose_citation, group_citations
from tests.support.coverage import NOON, make_story_at_url

STATUSES: dict[EvidenceLabel, ClaimStatus] = {"unnamed_source": "rumour", "denial": "denied", "on_record": "confirmed"}
RUMOUR = "Zora Quill has sold her tin boat, an insider says."
DENIAL = "A rep for Quill denied that the boat was sold."


def make_report(site: str, minute: int, label: EvidenceLabel, sentence: str, speaker: str = "") -> Story:
    start = sentence.find("Glimmer")
    credits = (Attribution("Glimmer", "insider", start, start + 7, "Glimmer"),) if start >= 0 else ()
    unlabelled = make_story_at_url(
        f"https://{site}.example/{minute}", "Boat sold", sentence, fetched_min=minute, published_min=minute
    )
    claim, evidence = Claim(STATUSES.get(label), "none"), Evidence(label, sentence, speaker=speaker)
    return replace(unlabelled, attributions=credits, main_claim=claim, evidence=evidence)


def describe_event(*stories: Story) -> Cluster:
    return describe("c", map(Member.from_story, stories), NOON)


def group_sites(*stories: Story) -> list[list[str]]:
    return [[group.citation.site, *(later.site for later in group.repeats)] for group in group_citations(stories)]


def test_the_citation_is_the_latest_denial_or_else_the_storys_own_evidence() -> None:
    rumour = make_report("glimmer", 0, "unnamed_source", RUMOUR)
    denials = [make_report("gab", 5, "denial", DENIAL), make_report("quay", 9, "denial", DENIAL)]
    assert describe_event(rumour).citation == choose_citation([rumour], rumour)
    assert describe_event(rumour).citation.evidence.sentence == RUMOUR
    assert describe_event(rumour, *denials).citation.site == choose_citation(denials, rumour).site == "quay"


def test_a_story_that_was_taken_down_or_retracted_is_not_quoted() -> None:
    rumour, denial = make_report("glimmer", 0, "unnamed_source", RUMOUR), make_report("gab", 5, "denial", DENIAL)
    stories = rumour, replace(denial, removed=NOON)
    assert describe_event(*stories).citation.site == "glimmer"
    assert group_sites(*stories) == [["glimmer"]]
    retracted = replace(rumour, notices=(Notice("retraction", "We retract this story."),))
    assert describe_event(retracted).citation is None
    assert group_sites(retracted) == []


def test_repeats_of_a_sentence_or_source_are_grouped_under_the_earliest() -> None:
    assert group_sites(
        make_report("echo", 30, "denial", DENIAL),
        make_report("glimmer", 0, "unnamed_source", RUMOUR),
        make_report("gab", 5, "unnamed_source", RUMOUR.replace("says", "said")),
        make_report("quay", 9, "unnamed_source", "The vessel is gone, a pal told Glimmer."),
        make_report("lantern", 20, "unnamed_source", "Our own source saw a buyer row it away."),
    ) == [["glimmer", "gab", "quay"], ["lantern"], ["echo"]]


def test_different_speakers_and_new_statements_are_not_grouped() -> None:
    assert group_sites(
        make_report("glimmer", 0, "on_record", "“It is sold,” Quill said.", "Quill"),
        make_report("gab", 5, "on_record", "“I bought it,” Otto Vane told Glimmer.", "Otto Vane"),
        make_report("glimmer", 50, "on_record", "Quill wrote: “I want my boat back.”", "Quill"),
    ) == [["glimmer"], ["gab"], ["glimmer"]]


def test_a_stored_verdict_without_a_sentence_gives_no_citation() -> None:
    event = describe_event(replace(make_story_at_url("https://gab.example/"), main_claim=Claim("confirmed", "seen")))
    assert event.citation is None
