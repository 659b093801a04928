"""A headline is out of date only if the news has changed."""

from dataclasses import replace

import pytest

from aggregator.model import Story
from aggregator.search.turns.aftermaths import judge_aftermath
from tests.support.digests import with_evidence
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.overnight import NIGHT, make_report


def make_story(words: str, site: str = "quay", at=NOON) -> Story:
    story = make_report(site, f"{ODALYS.name} {words}", at, cluster="event")
    return with_evidence(story, "denial", story.title) if "denies" in words else story


def is_overtaken(shown: Story, later_words: str, *earlier: Story) -> bool:
    later = make_story(later_words, "port", NIGHT)
    return judge_aftermath(shown, [*earlier, shown, later]).overtaking == later


@pytest.mark.parametrize(
    ("shown", "later"),
    [
        ("announces a winter tour", "postpones winter tour"),
        ("announces a winter tour", "forced to cancel winter tour"),
        ("will host the awards", "pulls out of hosting the awards"),
        ("to host the awards", "will no longer host the awards"),
        ("joins the cast of Harbour Lights", "pulls out of Harbour Lights"),
        ("residency opens on Friday", "cancels residency"),
        ("confirms a winter tour", "cancels winter tour"),
        ("cast in Harbour Lights", "pulls out of Harbour Lights"),
        ("to make West End return", "pulls out of West End return"),
        ("drops winter tour dates", "cancels winter tour dates"),
        ("announces a winter tour", "announces that winter tour is cancelled"),
        ("sues a roofer", "drops her $4 million slate damage lawsuit"),
        ("announces a winter tour", "tells fans that winter tour is postponed"),
        ("refuses to drop out of harbour festival", "pulls out of harbour festival"),
        ("charged with assault", "found not guilty of assault"),
        ("sued by a roofer over slates", "agrees to settle with roofer"),
        ("sued by a roofer over slates", "and roofer settle for $2 million"),
        ("is engaged to a brewer", "and her brewer call off wedding"),
        ("files for divorce", "withdraws divorce petition hours after filing"),
        ("sued by a roofer over slates", "settles with roofer"),
        ("sues a roofer", "drops lawsuit against roofer"),
        ("announces a winter tour", "says winter tour will be postponed"),
        ("sued by a roofer over slates", "and Will Rell settle lawsuit"),
        ("charged with assault", "assault charges to be dropped"),
        ("charged with assault", "assault charges get dismissed"),
        ("sues a roofer over slates", "will drop lawsuit"),
        ("is back out on winter tour", "cancels winter tour"),
        ("pulls huge crowds on winter tour", "cancels winter tour"),
        ("pushes back at critics of winter tour", "cancels winter tour"),
        ("is missing at sea", "found safe on an island"),
        ("dies at 70", "is not dead, says her sister"),
        ("arrested at the harbour", "was never arrested, police say"),
        ("and her brewer split", "and her brewer have not split"),
        ("denies buying a ferry", "admits buying a ferry"),
        ("is in hospital after a fall", "dies at 70"),
        ("is pregnant", "gives birth to a girl"),
    ],
)
def test_news_that_has_changed_overtakes_a_headline(shown: str, later: str) -> None:
    assert is_overtaken(make_story(shown), later)


@pytest.mark.parametrize(
    ("shown", "later"),
    [
        ("and her husband split and call off party", "splits from her husband and calls off party"),
        ("is calling off her winter tour", "cancels winter tour"),
        ("hosts the awards show", "pulled off the awards show in style"),
        ("has knee surgery and leaves the winter tour", "cancels winter tour for knee surgery"),
        ("sketch removed from a video service", "sketch pulled from a video service"),
        ("announces the end of her radio show", "radio show cancelled"),
        ("quarrels with her co-star", "is pregnant"),
        ("faces harbour noise complaints", "shows postponed after harbour noise complaints"),
        ("sued by dancers", "settled a pay dispute months ago"),
        ("says she will not resume her talk show", "postpones her talk show"),
        ("joins a ferry club", "joins a ferry club, Ivo Rell cancels show"),
        ("death case: police rule out suicide", "death ruled not a suicide"),
        ("owes tax, say the harbour's officials", "charged with tax evasion"),
        ("denies a quarrel over the prenup in her divorce", "admits feeling lonely and tired since divorce"),
        ("celebrates her birthday", "birthday harbour boat parade is cancelled"),
        ("announces a winter tour", "thanks the crew after cancelling winter tour"),
        ("sued by a roofer over slates", "refuses to settle with roofer"),
        ("sued by a roofer over slates", "wants lawsuit dismissed"),
        ("sued by a roofer over slates", "dropped from her label amid slate damage lawsuit"),
        ("files for divorce", "drops jaws in a plunging white suit"),
        ("is engaged to a brewer", "laughs off rumours that they called off wedding"),
        ("sued by a roofer over slates", "drops her new album amid slate damage lawsuit"),
        ("and her husband finalize divorce", "reaches divorce settlement"),
        ("doubts that the baker is guilty", "says the baker is not guilty"),
        ("accused of sinking a ferry", "sued for sinking a ferry"),
        ("arrested at the harbour", "charged with theft at the harbour"),
        ("sued by a roofer over slates", "will settle lawsuit, expert says"),
        ("sued by a roofer over slates", "will likely reach a settlement"),
        ("sued by a roofer over slates", "lawsuit will be dismissed, her lawyer says"),
        ("sued by a roofer over slates", "lawsuit could be dropped"),
        ("charged with assault", "charges likely to be dropped"),
        ("charged with assault", "charges won't be dropped"),
        ("charged with assault", "hopes charges will be dropped"),
        ("charged with assault", "files motion for charges to be dropped"),
        ("charged with assault", "charges yet to be dropped"),
        ("winter tour abandoned", "cancels winter tour"),
        ("sued by a roofer over slates", "settlement is likely"),
        ("charged with assault", "will be acquitted, says her sister"),
        ("is missing at sea", "will be found safe, says her sister"),
        ("announces a winter tour", "will cancel winter tour, promoter predicts"),
        ("pulls remaining winter concerts", "calls off remaining winter concerts"),
        ("puts winter tour on hold", "postpones winter tour"),
        ("marries a brewer", "is engaged to a brewer"),
        ("is seen with a ring", "sparks engagement rumours"),
    ],
)
def test_other_words_and_side_matters_overtake_nothing(shown: str, later: str) -> None:
    assert not is_overtaken(make_story(shown), later)


@pytest.mark.parametrize(
    ("shown", "news"), [("was loved by all", "dies at 70"), ("announces her tour", "cancels her tour")]
)
def test_news_that_was_known_when_the_headline_was_written_overtakes_nothing(shown: str, news: str) -> None:
    story = make_story(shown)
    assert is_overtaken(story, news)
    assert not is_overtaken(story, news, make_story(news, "dock", NOON - HOUR))
    assert not is_overtaken(replace(story, body=f"{ODALYS.name} {news}."), news)
