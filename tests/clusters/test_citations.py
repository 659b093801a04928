"""An event has no verdict: it has sentences, each credited to an outlet."""

from dataclasses import replace

from aggregator.clusters.citations import choose_citation, group_citations
from aggregator.model import Attribution, Claim, ClaimStatus, Cluster, Evidence, EvidenceLabel, Notice, Story
from aggregator.ranking.describe import Member, describe
from tests.clusters.coverage.clusters import NOON, story

STATUSES: dict[EvidenceLabel, ClaimStatus] = {"unnamed_source": "rumour", "denial": "denied", "on_record": "confirmed"}
RUMOUR = "Zora Quill has sold her tin boat, an insider says."
DENIAL = "A rep for Quill denied that the boat was sold."


def report(site: str, minute: int, label: EvidenceLabel, sentence: str, speaker: str = "") -> Story:
    start = sentence.find("Glimmer")
    credits = (Attribution("Glimmer", "insider", start, start + 7, "Glimmer"),) if start >= 0 else ()
    unlabelled = story(f"https://{site}.example/{minute}", "Boat sold", sentence, seen=minute, dated=minute)
    claim, evidence = Claim(STATUSES.get(label), "none"), Evidence(label, sentence, speaker=speaker)
    return replace(unlabelled, attributions=credits, main_claim=claim, evidence=evidence)


def summary(*stories: Story) -> Cluster:
    return describe("c", map(Member.from_story, stories), NOON)


def grouped_sites(*stories: Story) -> list[list[str]]:
    return [[group.citation.site, *(later.site for later in group.repeats)] for group in group_citations(stories)]


def test_a_list_shows_the_latest_denial_or_else_the_evidence_of_its_story() -> None:
    rumour = report("glimmer", 0, "unnamed_source", RUMOUR)
    denials = [report("gab", 5, "denial", DENIAL), report("quay", 9, "denial", DENIAL)]
    assert summary(rumour).citation == choose_citation([rumour], rumour)
    assert summary(rumour).citation.evidence.sentence == RUMOUR
    assert summary(rumour, *denials).citation.site == choose_citation(denials, rumour).site == "quay"


def test_a_story_that_was_taken_down_or_retracted_is_not_quoted() -> None:
    rumour, denial = report("glimmer", 0, "unnamed_source", RUMOUR), report("gab", 5, "denial", DENIAL)
    stories = rumour, replace(denial, removed=NOON)
    assert summary(*stories).citation.site == "glimmer"
    assert grouped_sites(*stories) == [["glimmer"]]
    retracted = replace(rumour, notices=(Notice("retraction", "We retract this story."),))
    assert summary(retracted).citation is None
    assert grouped_sites(retracted) == []


def test_repeats_of_a_sentence_or_of_a_credited_source_are_folded_into_the_earliest() -> None:
    assert grouped_sites(
        report("echo", 30, "denial", DENIAL),
        report("glimmer", 0, "unnamed_source", RUMOUR),
        report("gab", 5, "unnamed_source", RUMOUR.replace("says", "said")),
        report("quay", 9, "unnamed_source", "The vessel is gone, a pal told Glimmer."),
        report("lantern", 20, "unnamed_source", "Our own source saw a buyer row it away."),
    ) == [["glimmer", "gab", "quay"], ["lantern"], ["echo"]]


def test_different_speakers_and_new_statements_of_one_outlet_stay_apart() -> None:
    assert grouped_sites(
        report("glimmer", 0, "on_record", "“It is sold,” Quill said.", "Quill"),
        report("gab", 5, "on_record", "“I bought it,” Otto Vane told Glimmer.", "Otto Vane"),
        report("glimmer", 50, "on_record", "Quill wrote: “I want my boat back.”", "Quill"),
    ) == [["glimmer"], ["gab"], ["glimmer"]]


def test_every_turn_carries_its_sentence_and_a_denial_stays_the_latest() -> None:
    turns = summary(
        report("glimmer", 0, "unnamed_source", RUMOUR),
        report("gab", 90, "denial", DENIAL, "A rep"),
        report("quay", 99, "on_record", "“It is sold,” Otto Vane said."),
    ).turns
    assert [(turn.status, turn.sentence, turn.site, turn.hours_after) for turn in turns] == [
        ("denied", DENIAL, "gab", 1.5),
        ("rumour", RUMOUR, "glimmer", 0),
    ]


def test_a_stored_verdict_without_a_sentence_gives_no_turn_and_no_citation() -> None:
    event = summary(replace(story("https://gab.example/"), main_claim=Claim("confirmed", "seen")))
    assert event.turns == ()
    assert event.citation is None


def test_an_event_with_an_allegation_is_never_confirmed() -> None:
    accused = report("gab", 0, "allegation", "A lawsuit accuses Otto Vane of stealing the boat.")
    assert summary(accused, report("quay", 5, "on_record", "“He took it,” Quill said.")).turns == ()
