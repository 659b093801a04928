"""A person's page for a period."""

from dataclasses import replace
from io import BytesIO

import pytest
from openpyxl import load_workbook

from aggregator.claims.stage import label_claim
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.past_year import (
    CANCELLED,
    CHARGE,
    DEEDS,
    DIVORCE,
    DROPPED,
    HER,
    HIM,
    TOUR,
    YEAR,
    make_event,
    make_year,
    store,
    story_id,
)
from tests.support.stories import START
from tests.support.web import get_page, get_text, list_headlines, list_menu

HERS, HIS = "/celebrities/odalys-merrowick", "/celebrities/tavian-brightwater"


@pytest.fixture(scope="module", params=BACKENDS)
def year(request, tmp_path_factory):
    with open_filled_index([], request, tmp_path_factory) as index:
        yield store(index, make_year())


def read_lines(page):
    return {get_text(line.cssselect("h4, h5")[0]): line for line in page.cssselect(".chronology > article")}


def follow(client, element, text):
    link = next(link for link in element.iter("a") if get_text(link).startswith(text))
    return get_page(client, link.get("href"))


def test_the_page_links_to_the_years_with_stories(year):
    page = get_page(year, HIS)
    assert list(list_menu(page, "Timeline")) == ["Last 12 months", "2025"]
    this_month = follow(year, page, "This month")
    assert [get_text(menu) for menu in this_month.cssselect(".set > summary")] == ["This month"]


def test_a_year_has_the_news_in_order_without_reviews_and_round_ups(year):
    assert list(read_lines(follow(year, get_page(year, HERS), "2025"))) == [
        f"{HER} records her album 1974 again",
        DIVORCE,
        f"{HER} wears tweed to the 2025 gala",
        TOUR,
        *(f"{HER} {deed}" for deed in DEEDS),
    ]


def test_a_line_has_the_day_of_its_story_and_links_to_the_whole_event(year):
    (line,) = read_lines(get_page(year, f"{HERS}?since=2025-03-16&until=2025-03-31")).values()
    assert get_text(line).startswith(f"{HER} keeps the piano in her divorce outlet0, 17 March ")
    assert line.cssselect("a.ours")[0].get("href").startswith(f"/clusters/{story_id(DIVORCE)}?story=")


def test_an_outcome_inside_another_event_gets_a_line(year):
    assert list(read_lines(get_page(year, f"{HIS}?{YEAR}")))[-1] == DROPPED


def test_a_month_has_the_outcome_that_came_after_it(year):
    page = follow(year, get_page(year, f"{HIS}?{YEAR}"), "May 2025")
    assert list(read_lines(page)) == [CHARGE, DROPPED]
    assert list(map(get_text, page.cssselect(".month"))) == ["May 2025", "After this period"]


def test_a_legal_line_leads_to_later_legal_news(year):
    page = get_page(year, f"{HIS}?since=2025-05&until=2025-05")
    assert get_text(page).count("Later legal news") == 1
    assert DROPPED in list_headlines(follow(year, page, "Later legal news"))


def test_a_cancellation_stands_beneath_its_line(year):
    assert CANCELLED in get_text(read_lines(get_page(year, f"{HERS}?{YEAR}"))[TOUR])


def test_the_page_says_what_it_leaves_out(year):
    page = get_page(year, f"{HERS}?{YEAR}")
    assert "selection from 10 events" in get_text(page)
    assert len(list_headlines(follow(year, page, "Show all events"))) == 10
    assert "only 1 of 30 sites reach back" in get_text(page)
    later = get_text(get_page(year, f"{HERS}?since=2025-04"))
    assert "reach back" not in later
    assert "No site has a stored story after 10 January 2026." in later


def test_a_companions_count_leads_to_the_stories_about_both(year):
    page = follow(year, get_page(year, f"{HERS}?{YEAR}"), "30 stories about both")
    assert get_text(page.find(".//h1")) == f"Stories about both {HER} and {HIM}"
    assert list(read_lines(page)) == [DIVORCE]


@pytest.mark.parametrize(
    ("query", "status"),
    [
        *((query, 200) for query in ("until=2025", "since=2030", "since=1200-01-01", "until=1200-01-01")),
        *((query, 200) for query in ("since=&until=", "with=tavian-brightwater", "since=2025&until=2900-01-01")),
        ("since=nonsense", 400),
        ("since=2026&until=2024", 400),
        ("since=2025&with=nobody", 404),
    ],
)
def test_odd_periods_get_a_page_or_an_error(year, query, status):
    assert year.get(f"{HERS}?{query}").status_code == status


def test_a_typed_name_keeps_the_period(year):
    assert year.get(f"/celebrities/{HER}?{YEAR}").headers["location"] == f"{HERS}?{YEAR}"


def test_a_report_has_the_same_lines(year):
    lines = list(read_lines(get_page(year, f"{HIS}?{YEAR}")))
    report = get_page(year, f"/report?celebrity=tavian-brightwater&{YEAR}")
    assert list(read_lines(report)) == lines
    sheet = load_workbook(BytesIO(year.get(report.cssselect("a[download]")[0].get("href")).content))["Timeline"]
    assert [cell.value for cell in sheet["C"][1:-1]] == lines


def test_withdrawn_stories_are_neither_news_nor_outcomes(index):
    stories = [replace(story, removed=START) if story.title in (DIVORCE, DROPPED) else story for story in make_year()]
    text = get_text(get_page(store(index, stories), f"{HIS}?{YEAR}"))
    assert [title in text for title in (CHARGE, DIVORCE, DROPPED)] == [True, False, False]


def test_a_hidden_outlet_gives_no_line_but_its_denial_and_a_dropped_charge_stay(index):
    denial = f"{HER} denies that she files for divorce"
    stories = map(label_claim, make_event("2025-03-18", denial, event=DIVORCE))
    client = store(index, [*make_year(), *stories])
    client.post("/reader", data={"hidden": "+outlet0"})
    page = get_page(client, f"{HERS}?{YEAR}")
    assert list(read_lines(page)) == [DIVORCE, TOUR]
    assert denial in get_text(read_lines(page)[DIVORCE])
    assert "Left out here: 7 headlines" in get_text(page)
    assert DROPPED in read_lines(get_page(client, f"{HIS}?{YEAR}"))


def test_a_busy_year_has_its_largest_events(index):
    titles = {f"2025-{n // 2 + 1:02}-{n % 2 + 1}5": f"{HER} wins prize number {n} of the fair" for n in range(24)}
    events = [make_event(day, title, 35 - n) for n, (day, title) in enumerate(titles.items())]
    client = store(index, [story for event in events for story in event])
    assert list(read_lines(get_page(client, f"{HERS}?{YEAR}"))) == list(titles.values())[:14]


def test_an_accusation_without_the_topic_leads_to_later_legal_news(index):
    title = f"{HIM} behaviour was an open secret, says accuser"
    page = get_page(store(index, make_event("2025-03-01", title, 3)), f"{HIS}?{YEAR}")
    assert "Later legal news" in get_text(page)


def test_a_report_keeps_the_main_events_that_its_timeline_lacks(index):
    side_story = f"Why {HIM} sold his old boat to a lighthouse keeper"
    client = store(index, [*make_event("2025-05-05", CHARGE, 2), *make_event("2025-06-05", side_story)])
    page = get_page(client, f"/report?celebrity=tavian-brightwater&{YEAR}")
    assert list(read_lines(page)) == [CHARGE]
    assert list(map(get_text, page.cssselect(".columns > div > article h4"))) == [side_story]


def test_an_outcome_that_has_a_line_is_not_repeated_in_other_words(index):
    first_report = f"Prosecutors drop fraud charges against {HIM}"
    stories = [*make_event("2025-03-01", CHARGE, 2), *make_event("2025-09-01", first_report)]
    page = get_page(store(index, [*stories, *make_event("2025-09-02", DROPPED, 4)]), f"{HIS}?{YEAR}")
    assert list(read_lines(page)) == [CHARGE, DROPPED]
    assert first_report not in get_text(page)


def test_a_confirmed_death_does_not_end_with_the_line_that_took_it_back(index):
    death, confirmation = f"{HIM} dies at 61 in boat accident", f"{HIM} has died, police confirm"
    stories = make_event("2025-03-01", death, 3)
    stories += make_event("2025-03-03", f"{HIM} is alive, says his agent", event=death)
    stories += make_event("2025-03-05", confirmation, event=death)
    assert confirmation in get_text(get_page(store(index, stories), f"{HIS}?{YEAR}"))
