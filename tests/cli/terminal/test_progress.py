import io
from collections import Counter

import pytest
from rich.console import Console

from aggregator.cli.terminal import progress
from aggregator.pipeline.stats.counts import CrawlCounts


def make_counts() -> dict[str, CrawlCounts]:
    busy = CrawlCounts(discovered=1234, not_due=469, fetched=678, unchanged=250, new=320, changed=43)
    busy.failed["timeout"] = 87
    busy.dropped["listing"] = 65
    return {"bollywoodlife": busy, "hollywoodreporter": CrawlCounts(discovered=1, fetched=1, new=1)}


@pytest.mark.parametrize("width", [80, 60])
def test_no_number_of_the_report_is_cut_off_on_a_narrow_terminal(width: int) -> None:
    stream = io.StringIO()
    progress.print_report(Console(file=stream, width=width), make_counts())
    rows = {line.split()[0]: line.split()[1:] for line in stream.getvalue().splitlines() if line.count("123")}
    assert rows["bollywoodlife"] == ["1234", "469", "678", "250", "320", "43", "65", "87"]
    assert rows["all"] == ["1235", "469", "679", "250", "321", "43", "65", "87"]
    assert all(len(line) <= width for line in stream.getvalue().splitlines() if ":" not in line)
    assert width < 80 or "discovered" in stream.getvalue()


def test_the_report_says_why_pages_were_dropped_or_failed() -> None:
    assert list(progress.summary_lines(make_counts())) == [
        "bollywoodlife: dropped 65 listing",
        "bollywoodlife: failed 87 timeout",
    ]


def test_the_report_mentions_a_suspected_outage() -> None:
    (line,) = progress.summary_lines({"quaystreet": CrawlCounts(missing_in_outage=9)})
    assert line == "quaystreet: 9 stories disappeared at once, which looks like an outage; none was marked as removed"


def test_an_empty_report_prints_a_message_instead_of_a_table() -> None:
    stream = io.StringIO()
    progress.print_report(Console(file=stream), {})
    assert stream.getvalue() == "no pages were processed\n"


def test_the_report_explains_pages_dropped_for_noindex() -> None:
    lines = list(progress.summary_lines({"quaystreet": CrawlCounts(dropped=Counter(noindex=12, gallery=1))}))
    assert lines[0] == "quaystreet: dropped 1 gallery, 12 noindex"
    assert lines[1].startswith("quaystreet: 12 of the dropped pages are marked noindex")
    assert "OBEY_NOINDEX=False" in lines[1]


def test_the_table_counts_headline_stories() -> None:
    counts = CrawlCounts(discovered=5, fetched=5, new=1, headlines=Counter({"http 403": 4}))
    counts.headline_outcomes.update(new=3, unchanged=1)
    stream = io.StringIO()
    Console(file=stream, width=80).print(progress.counts_table({"quay": counts, "other": CrawlCounts()}))
    rows = [line.split()[1:] for line in stream.getvalue().splitlines() if line.startswith(("quay", "all"))]
    assert rows == [["5", "0", "5", "1", "4", "0", "0", "0"]] * 2


def test_the_headings_of_the_table_stay_on_one_line_beside_the_longest_name() -> None:
    stream = io.StringIO()
    Console(file=stream, width=80).print(progress.counts_table({"hollywoodreporter": CrawlCounts()}))
    assert stream.getvalue().splitlines()[0].split() == ["site", *progress.COLUMNS]


def test_the_report_says_why_a_forbidden_page_counts_as_failed() -> None:
    lines = progress.site_lines({"quay": CrawlCounts(failed=Counter(robots=1))})
    assert "robots.txt forbids some pages, so they were not requested" in " ".join(lines)
