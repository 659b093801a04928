"""The record of what `forget` was asked for."""

from aggregator.index.takedowns import Takedown
from aggregator.operations.takedown.requested import REQUESTS, discard_requested, load_requested, record_request
from tests.support.stories import day

URL = "https://news.example/boat"


def test_requests_of_any_length_keep_exactly_the_urls_that_were_not_discarded(index, rng):
    urls = [f"{URL}-{number}-{'x' * rng.randrange(4000)}" for number in range(100)]
    for _ in range(3):
        record_request(index, [Takedown(url, False, day(0), "ada", "é" * 2000) for url in urls])
    discarded = rng.sample(urls, 40)
    discard_requested(index, discarded)
    assert {takedown.what for takedown in load_requested(index).values()} == set(urls) - set(discarded)
    discard_requested(index, urls)
    assert REQUESTS.read(index) == {}


def test_a_list_of_ordinary_length_is_one_entry(index):
    record_request(index, [Takedown(f"{URL}-{number:070}", False, day(0), "ada") for number in range(500)])
    assert len(REQUESTS.read(index)) == 1


def test_a_repeat_keeps_the_date_the_user_and_the_reason(index):
    first = Takedown(URL, False, day(0), "ada", "a letter")
    record_request(index, [first])
    assert record_request(index, [Takedown(URL, False, day(1), "bo")]) == [first]
