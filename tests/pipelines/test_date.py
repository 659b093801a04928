from pipelines.date import Date
from tests.support.pages import make_article, utc
from tests.support.stages import read_markup


def test_a_declared_time_is_converted_to_utc() -> None:
    head = '<meta property="article:published_time" content="2026-11-20T10:00:00-05:00">'
    assert read_markup(make_article(head=head), Date).published == utc(2026, 11, 20, 15)


def test_a_printed_date_is_parsed() -> None:
    markup = make_article(before='<p class="date">Published 20 November 2026</p>')
    assert read_markup(markup, Date).published == utc(2026, 11, 20)
