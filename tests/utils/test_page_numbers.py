"""Page numbers in URLs."""

import pytest

from aggregator.utils.page_numbers import find_page_number, is_further_page

URL = "https://news.example/news/nova-vale-buys-a-ferry"
FORMS = ("?page={}", "/{}/", "-{}", "/page/{}", "/seite-{}", "-p{}", "_{}")


def test_a_number_that_is_added_is_found_again(rng):
    for _ in range(100):
        first, number = f"{URL}-{rng.randrange(2000)}", rng.randint(2, 200)
        found = find_page_number(first + rng.choice(FORMS).format(number))
        assert (found.first_url, found.number) == (first, number)


@pytest.mark.parametrize(
    ("first", "second"),
    [(".html", "-2.html"), ("?id=7", "?id=7&page=2"), ("?via=mail", "?page=2"), ("?page=1", "?page=2")],
)
def test_a_further_page_adds_its_number_to_the_url(first, second):
    assert is_further_page(URL + second, URL + first, 2)


@pytest.mark.parametrize(
    ("first", "second"),
    [("-1", "-2"), ("?id=1", "?id=2"), ("/7", "/8"), ("", "/comment-page-2"), ("", "?cpage=2"), ("", "-part-2")],
)
def test_the_numbers_of_posts_and_comments_are_no_page_numbers(first, second):
    assert not is_further_page(URL + second, URL + first)
