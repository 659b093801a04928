"""Only another source confirms a date."""

from tests.support.pages import extract_story, make_article, utc


def test_the_date_in_the_url_does_not_confirm_itself_against_an_earlier_update() -> None:
    markup = make_article(before="<p class='date'>Updated November 10, 2026</p>")
    story = extract_story(markup, "https://www.glitterpost.example/2026/11/20/mira-sails")
    assert story.published == utc(2026, 11, 10)
