"""The crawl benchmark judges the event loop's delays in every repeat."""

from benchmarks.crawl import report_stalls
from benchmarks.results import Results


def test_one_slow_repeat_misses_the_floor():
    results = Results()
    report_stalls(results, {"embedded": [5000, 1, 1], "elasticsearch": [1, 1, 1]})
    [message] = results.missed_floors("crawl")
    assert message.startswith("stall_p99_ms_embedded_max: 5000")
