from aggregator.claims.stage import Claims
from aggregator.config import Config
from aggregator.model import Claim, Story
from tests.index.stories import story

ENGLISH = "Odalys Merrowick is leaving the series, and a source told the magazine that she had enough of it."
GERMAN = "Odalys Merrowick verlässt die Serie, und eine Quelle sagte dem Magazin, dass sie davon genug hat."


def judged(one: Story) -> Claim | None:
    return Claims(Config.load()).retag(one).main_claim


def test_a_story_in_english_is_judged() -> None:
    claim = judged(story("a", "Odalys Merrowick leaves", ENGLISH, language=None))
    assert claim
    assert (claim.status, claim.basis) == ("rumour", "insider")


def test_a_story_in_another_language_is_not_judged_whatever_its_page_declares() -> None:
    assert judged(story("a", "Odalys Merrowick geht", GERMAN)) is None
    assert judged(story("a", "Odalys Merrowick leaves", ENGLISH, language="nl")) is None


def test_a_horoscope_claims_nothing() -> None:
    assert judged(story("a", "The stars of today", ENGLISH, kind="horoscope")) == Claim("opinion", "none")
