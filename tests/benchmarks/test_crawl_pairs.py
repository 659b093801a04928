"""The speed of a crawl is the median of ratios within pairs."""

from types import SimpleNamespace

from benchmarks.crawl import measure_pair, report_ratios
from benchmarks.results import Results


def test_the_two_crawlers_take_turns_at_going_first():
    next_position = iter(range(4)).__next__
    assert [measure_pair(next_position, next_position, number) for number in range(2)] == [(1, 0), (2, 3)]


def test_each_crawl_is_compared_with_its_own_baseline(capsys):
    seconds = [(10, 5), (20, 20), (100, 80)]
    pairs = [[SimpleNamespace(wall_s=time_s, cpu_s=time_s) for time_s in pair] for pair in seconds]
    results = Results()
    report_ratios(results, "embedded", pairs)
    assert results.figures == {"rate_ratio_embedded": 0.8, "cpu_ratio_embedded": 1.25}
    assert "0.50 to 1.00 in 3 pairs" in capsys.readouterr().out
