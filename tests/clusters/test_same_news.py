"""A copy is told from a follow-up by its headline and opening."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.clusters.same_news import StoryText, has_same_news
from tests.support.follow_ups import BACKGROUND, DEATH, HOSPITAL

TITLE, OPENING = HOSPITAL
CAPTION = (
    "The performer waves to a crowd outside a cinema in a picture that was taken last summer, on a tour of the isles."
)
COPIES = {
    "another headline": ("Shock as stage favourite tumbles", OPENING),
    "the same headline": (TITLE.upper(), CAPTION),
    "a caption on top": ("Gull Street performer Odalys Merrowick treated in hospital", f"{CAPTION}\n\n{OPENING}"),
    "a long summary on top": ("Odalys Merrowick comfortable after fall", f"{CAPTION}\n\n" * 5 + OPENING),
    "labels on top": ("Shock for a favourite", "Share this with your friends\n\n" * 6 + OPENING),
}
FOLLOW_UPS = {
    "its own opening": DEATH,
    "above all of the earlier story": ("Odalys Merrowick quits Gull Street", f"{CAPTION}\n\n{OPENING}"),
    "a negation": ("Odalys Merrowick is not in hospital", f"Her agent was wrong.\n\n{OPENING}"),
    "a death in the same words": (DEATH[0], OPENING.replace("is being treated", "has died")),
    "news below the same opening": ("Odalys Merrowick hires a nurse", f"{OPENING} She hires a nurse today."),
    "another person": tuple(text.replace("Odalys Merrowick", "Tavian Roke") for text in HOSPITAL),
}


@pytest.mark.parametrize("case", [*COPIES, *FOLLOW_UPS])
def test_only_a_copy_has_the_same_news(case):
    title, opening = (COPIES | FOLLOW_UPS)[case]
    first, second = StoryText(f"{OPENING}\n\n{BACKGROUND}", TITLE), StoryText(f"{opening}\n\n{BACKGROUND}", title)
    assert has_same_news(first, second) == has_same_news(second, first) == (case in COPIES)


@settings(max_examples=50)
@given(st.text(), st.text(), st.text())
def test_the_same_text_has_the_same_news_under_any_headline(top, title, other_title):
    body = f"{OPENING} {top}\n\n{BACKGROUND}"
    assert has_same_news(StoryText(body, title), StoryText(body, other_title))
