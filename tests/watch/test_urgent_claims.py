"""Which allegations and denials are urgent."""

from dataclasses import replace

import pytest

from aggregator.model import Evidence, EvidenceLabel, Story
from aggregator.watch.alerts.grave_news import UrgencyJudge
from tests.support.happenings import tag_and_label
from tests.support.newsroom import ODALYS
from tests.support.watches import make_outlet_story


def make_claim(site: str, title: str, label: EvidenceLabel | None = None) -> Story:
    evidence = Evidence(label, title, "title") if label else None
    return tag_and_label(make_outlet_story(site, title=title, body="", evidence=evidence))


SPLIT = make_claim("quay", "Odalys files for divorce")
DENIED_SPLIT = replace(SPLIT, evidence=Evidence("denial", "Her publicist says that it is false."))


@pytest.mark.parametrize(
    ("title", "label", "urgency"),
    [
        ("Odalys accused of fraud", "allegation", "allegation"),
        ("Odalys faces assault allegations", "allegation", "allegation"),
        ("Odalys accused of fraud, singer denies it", "denial", "allegation"),
        ("Odalys accused of being rude to fans", "allegation", ""),
        ("Odalys accuses festival of fraud", "allegation", ""),
        ("Odalys denies fraud on third day of trial", "denial", ""),
        ("Odalys denies moving to the coast", "denial", ""),
    ],
)
def test_a_claim_waits_unless_the_person_is_accused_of_a_crime(title: str, label: EvidenceLabel, urgency: str) -> None:
    assert UrgencyJudge([ODALYS.id]).urgency(make_claim("quay", title, label)) == urgency


@pytest.mark.parametrize(("title", "urgency"), [("Chef accused of fraud", "allegation"), ("Chef accused of fibs", "")])
def test_a_watch_without_people_needs_only_the_crime(title: str, urgency: str) -> None:
    assert UrgencyJudge([]).urgency(make_claim("quay", title, "allegation")) == urgency


@pytest.mark.parametrize(
    ("title", "fields", "urgency"),
    [
        ("Odalys denies split", {}, "denial"),
        ("Odalys denies that any files exist", {}, "denial"),
        ("Odalys denies it all", {"cluster": SPLIT.event_id}, "denial"),
        ("Odalys denies it all", {"thread": "marriage"}, "denial"),
        ("Odalys denies moving to the coast", {}, ""),
    ],
)
def test_a_denial_is_urgent_if_it_concerns_urgent_news(title: str, fields: dict[str, str], urgency: str) -> None:
    judge = UrgencyJudge([ODALYS.id])
    judge.add([replace(SPLIT, thread="marriage")], is_urgent=True)
    assert judge.urgency(replace(make_claim("port", title, "denial"), **fields)) == urgency


def test_a_denial_of_news_from_the_morning_message_waits() -> None:
    assert UrgencyJudge([ODALYS.id], [SPLIT]).urgency(make_claim("port", "Odalys denies split", "denial")) == ""


def test_a_denial_that_is_added_to_an_urgent_story_is_urgent() -> None:
    assert UrgencyJudge([ODALYS.id], [DENIED_SPLIT], sent_urgent=[DENIED_SPLIT]).urgency(DENIED_SPLIT) == "denial"


def test_a_split_that_reports_its_own_denial_waits() -> None:
    assert UrgencyJudge([ODALYS.id]).urgency(DENIED_SPLIT) == ""


def test_a_denied_split_does_not_make_the_filing_a_repeat() -> None:
    filing = make_claim("port", "Odalys files for divorce")
    assert UrgencyJudge([ODALYS.id], [DENIED_SPLIT]).urgency(filing, same_event=[DENIED_SPLIT]) == "split"
