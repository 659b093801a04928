import pytest

from aggregator.utils.counts import pluralize, sparkline


@pytest.mark.parametrize(("count", "expected"), [(0, "0 stories"), (1, "1 story"), (1200, "1,200 stories")])
def test_the_noun_agrees_with_the_count(count, expected):
    assert pluralize(count, "story", "stories") == expected


def test_the_default_plural_adds_an_s():
    assert pluralize(2, "outlet") == "2 outlets"


def test_the_thousands_separator_can_be_omitted():
    assert pluralize(1200, "page", separator="") == "1200 pages"


@pytest.mark.parametrize(("counts", "expected"), [([], ""), ([0, 0], "··"), ([1, 0, 50, 100], "▁·▄█")])
def test_a_sparkline_is_scaled_to_the_largest_count(counts, expected):
    assert sparkline(counts) == expected
