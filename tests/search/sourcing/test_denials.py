"""A denial is shown only beside the claim that it denies."""

from dataclasses import replace

import pytest

from aggregator.model import Claim, Evidence, EvidenceLabel, Mention, Span, Story, TaggedPerson
from aggregator.search.headlines.member import Member
from aggregator.search.ranking.describe import describe
from aggregator.search.sourcing.citations import choose_citation
from aggregator.search.sourcing.denials import denies
from tests.support.coverage import NOON, make_story_at_url

NAME = "Zora Quill"


def make_headline(title: str, label: EvidenceLabel | None = None, minute: int = 0) -> Story:
    start = title.index(NAME)
    return replace(
        make_story_at_url(
            f"https://site{minute}.example/{len(title)}", title, "", fetched_min=minute, published_min=minute
        ),
        language="en",
        people=(TaggedPerson("zora-quill", NAME, "about", 1.0),),
        mentions=(Mention("zora-quill", "title", start, start + len(NAME), NAME, "full name", 1.0),),
        evidence=Evidence(label, title, "title") if label else None,
    )


DENIAL = make_headline("Zora Quill denies selling tin boat after harbour festival concert", "denial", minute=9)
OTHER_CLAIM = make_headline("Zora Quill sings three new songs at the harbour festival concert")


@pytest.mark.parametrize(
    "story",
    [
        DENIAL,
        make_headline("Zora Quill has sold her beloved tin boat to a collector from the north"),
        make_headline("Zora Quill sold her boat"),
        make_headline("Zora Quill accused of cheating a collector out of his savings", "allegation"),
        replace(make_headline("Zora Quill vende su barco de hojalata a un coleccionista"), language="es"),
    ],
    ids=["itself", "same words", "short headline", "accusation", "other language"],
)
def test_a_denial_matches_a_story_with_the_same_claim(story: Story) -> None:
    assert denies(DENIAL, story)


def test_a_shared_name_and_background_are_not_the_same_claim() -> None:
    assert not denies(DENIAL, OTHER_CLAIM)


def test_a_denial_of_another_claim_is_not_chosen_as_the_citation() -> None:
    assert choose_citation([OTHER_CLAIM, DENIAL], OTHER_CLAIM) is None


def test_an_event_cites_no_denial_of_another_claim() -> None:
    members = map(Member.from_story, [OTHER_CLAIM, replace(DENIAL, duplicate_of="elsewhere")])
    assert describe("event", members, NOON).citation is None


@pytest.mark.parametrize(("happening", "is_denied"), [("split", True), ("law", False), ("release", False)])
def test_one_shared_word_is_enough_for_the_same_major_happening(happening: str, is_denied: bool) -> None:
    claim = make_headline("Zora Quill splits from her boatman and calls off harbour wedding weeks before the day")
    denial = make_headline("Zora Quill denies split report", "denial", minute=9)
    assert denies(replace(denial, happenings=(happening,)), replace(claim, happenings=(happening,))) is is_denied


def test_the_denial_of_a_detail_does_not_deny_the_happening() -> None:
    claim = make_headline("Zora Quill and her boatman announce split in joint statement after three years together")
    denial = make_headline("Zora Quill denies that gambling caused her split", "denial", minute=9)
    assert not denies(replace(denial, happenings=("split",)), replace(claim, happenings=("split",)))


def test_a_rumour_keeps_its_denial_even_if_its_source_is_quoted_far_down() -> None:
    rumour = make_headline("Zora Quill expecting first child ahead of lavish summer wedding", "unnamed_source")
    rumour = replace(rumour, main_claim=Claim("rumour", "insider", evidence=Span(3000, 3050)))
    assert denies(make_headline("Zora Quill denies pregnancy rumours", "denial", minute=9), rumour)


@pytest.mark.parametrize(
    ("title", "happenings", "start", "is_denied"),
    [
        ("Zora Quill closes in on rival as harbour town prepares to vote", (), 3000, False),
        ("Zora Quill sleeps alone on houseboat during long cold winter", (), 100, True),
        ("Zora Quill heading for divorce following long cold winter", ("split",), 3000, True),
        ("Zora Quill fights to save marriage following long cold winter", (), 3000, True),
    ],
)
def test_gossip_far_down_brings_its_denial_only_to_a_headline_on_its_topic(title, happenings, start, is_denied):
    story = replace(
        make_headline(title),
        happenings=happenings,
        evidence=Evidence("unnamed_source", "The two have things to mend, an insider said.", "body"),
        main_claim=Claim("rumour", "insider", evidence=Span(start, start + 45)),
    )
    denial = replace(make_headline("Zora Quill denies trouble in marriage", "denial", minute=9), happenings=("split",))
    assert denies(denial, story) == is_denied
    assert denies(Member.from_story(denial), Member.from_story(story)) == is_denied
