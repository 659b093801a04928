"""A short text on a page that asks for consent replaces no longer one."""

from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.drops import Consent
from aggregator.model import HEADLINE, Page, Story
from aggregator.pipeline.error_pages import reject_consent_teaser
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from tests.support.pages import FETCHED, make_article, make_page

pytestmark = pytest.mark.usefixtures("small_gazetteer")
TEASER = "Mira Solano has bought a lighthouse, her manager told the Glitter Post on Thursday evening."
BRIEF = f"{TEASER} She will move in before the winter."
NOTICE = "<div class='consent'>We and our partners use cookies. <button>Accept all</button></div>"


def read(text: str, notice: str = "", hour: int = 0) -> tuple[Page, Story]:
    page = replace(make_page(make_article(f"<p>{text}</p>", after=notice)), fetched=FETCHED + timedelta(hours=hour))
    return page, ReadPipeline.of(Config.load()).read(page).story


def test_a_shorter_text_beside_a_consent_notice_is_rejected() -> None:
    _, stored = read(BRIEF)
    with pytest.raises(Consent, match="the stored text stays"):
        reject_consent_teaser(*read(TEASER, NOTICE, hour=1), stored)


@pytest.mark.parametrize(
    ("old", "new", "notice"), [(BRIEF, TEASER, ""), (TEASER, BRIEF, NOTICE), (BRIEF, BRIEF, NOTICE)]
)
def test_any_other_brief_is_accepted(old: str, new: str, notice: str) -> None:
    _, stored = read(old)
    reject_consent_teaser(*read(new, notice, hour=1), stored)


def test_a_brief_beside_a_banner_may_follow_a_headline_story() -> None:
    _, stored = read(BRIEF)
    reject_consent_teaser(*read(TEASER, NOTICE, hour=1), replace(stored, kind=HEADLINE))


def test_a_notice_that_demands_consent_is_a_wall_from_the_start() -> None:
    with pytest.raises(Consent):
        read(TEASER, NOTICE.replace("cookies.", "cookies. You must accept them to use this website."))
