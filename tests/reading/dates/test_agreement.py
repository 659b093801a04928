"""Sources that agree on a date outvote a single one."""

from tests.pages import article, at, read

URL = "https://www.glitterpost.example/news/mira-solano-buys-a-lighthouse"
PRINTED = "<p class='date'>November 20, 2026</p>"


def meta(name: str, value: str) -> str:
    return f"<meta property='article:{name}_time' content='{value}'>"


def test_a_stale_attribute_loses_to_the_text_of_its_element() -> None:
    stale = "<time datetime='2022-09-03'>November 20, 2026</time>"
    assert read(article(head=meta("published", "2026-11-20T15:00Z"), before=stale), URL).published == at(
        2026, 11, 20, 15
    )
    assert read(article(before=stale), URL).published == at(2026, 11, 20)


def test_metadata_and_feed_outvote_an_earlier_printed_date() -> None:
    markup = article(head=meta("published", "2026-11-20T15:00Z"), before="<time datetime='2022-09-03'></time>")
    assert read(markup, URL, listed=at(2026, 11, 20, 15)).published == at(2026, 11, 20, 15)


def test_printed_date_and_feed_outvote_stale_metadata() -> None:
    markup = article(head=meta("published", "2022-09-03T08:00Z"), before=PRINTED)
    assert read(markup, URL, listed=at(2026, 11, 20, 15)).published.date() == at(2026, 11, 20).date()


def test_sources_that_agree_on_the_last_update_do_not_move_the_publication() -> None:
    markup = article(
        head=meta("published", "2022-09-03T08:00Z") + meta("modified", "2026-11-20T15:00Z"), before=PRINTED
    )
    story = read(markup, URL, listed=at(2026, 11, 20, 15))
    assert story.published == at(2022, 9, 3, 8)
    assert story.updated == at(2026, 11, 20, 15)


def test_the_month_in_the_url_decides_the_order_of_day_and_month() -> None:
    url = "https://www.glitterpost.example/2026/03/mira-sails"
    assert read(article(before="<p class='date'>01/03/2026</p>"), url).published == at(2026, 3, 1)
