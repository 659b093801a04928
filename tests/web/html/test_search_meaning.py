"""What a search page says about its words is true of its results, and its links keep what was chosen."""

import re
from datetime import timedelta
from io import BytesIO
from urllib.parse import parse_qs, unquote_plus, urlencode, urlsplit
from zipfile import ZipFile

import pytest

from aggregator.config import Config
from aggregator.model import TaggedPerson
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.web.context import AppContext
from aggregator.web.readers import ReaderState
from aggregator.web.views.followed import followed_searches
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import make_story, unique_body
from tests.support.web import (
    NOW,
    SHIPPED,
    get_page,
    get_text,
    list_headlines,
    list_menu,
    make_app_from_context,
    make_client,
)

NAMES = {"ada-quillby": "Ada Quillby", "imelda-brackwater": "Imelda Brackwater", "quenby": "Quenby"}
NAMES["wilbur-brackwater"] = "Wilbur Brackwater"
LIGHTHOUSE = "Ada Quillby buys a lighthouse"
REPORTS = (  # the headline, its tag, its outlet and its age in hours
    (LIGHTHOUSE, "ada-quillby", "quay", 2),
    ("Ada Quillby has changed her manager", "ada-quillby", "port", 30),
    ("Ada Quillby sells a boat", "ada-quillby", "quay", 7 * 24 + 6),
    ("Imelda Brackwater sings", "imelda-brackwater", "quay", 3),
    ("Ottilie Brackwater wins a prize", "", "quay", 4),
    ("The village of Brackwater floods", "", "port", 5),
    *((f"Wilbur Brackwater pulls tooth {number}", "wilbur-brackwater", "port", 6) for number in range(3)),
    ("Quenby cancels her tour", "quenby", "quay", 50),
    ("Sockless Quenby cheers at a regatta", "", "port", 51),
)


def make_report(number, title, person, site, age_hours):
    id, at = f"s{number}", NOW.now - timedelta(hours=age_hours)
    people = (TaggedPerson(person, NAMES[person], "about", 1.0),) if person else ()
    return make_story(id, title, unique_body(id), site=site, published=at, first_seen=at, people=people, cluster=id)


@pytest.fixture(scope="module", params=BACKENDS)
def context(request, tmp_path_factory):
    aliases, fame = {"ada-quillby": (Alias("Quillsy"),)}, {"wilbur-brackwater": 1}
    gazetteer = Gazetteer.of(
        [Entry.of(id, name, aliases.get(id, ()), fame=fame.get(id, 3), source=SHIPPED) for id, name in NAMES.items()]
    )
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    stories = [make_report(number, *report) for number, report in enumerate(REPORTS)]
    with open_filled_index(stories, request, tmp_path_factory) as index:
        yield AppContext(config, index, gazetteer, lambda: NOW)


@pytest.fixture(scope="module")
def client(context):
    return make_client(make_app_from_context(context))


def read_notes(page):
    return " ".join(map(get_text, page.cssselect(".understood")))


def read_count(page):
    return get_text(page.cssselect(".bar > .count")[0])


@pytest.mark.parametrize(
    ("words", "stories", "names"),
    [
        ("Brackwater", 6, "Wilbur Brackwater, Imelda Brackwater"),
        ("Quillby", 3, "Ada Quillby"),
        ("imelda", 1, "Imelda Brackwater"),
        ("Brackwater+sings", 1, "Imelda Brackwater"),
        ("Brackwater+site:quay", 2, "Imelda Brackwater"),
    ],
)
def test_a_first_name_or_a_surname_gets_no_heading_but_links_to_its_people(client, words, stories, names):
    page = get_page(client, f"/search?q={words}")
    assert read_count(page).split()[0] == str(stories)
    assert not page.cssselect("h1 a, .follow, a[href^='/report?celebrity']")
    before, linked = re.split("People of that name(?: in these stories)?: ", read_notes(page))
    assert linked == f"{names}."
    assert not any(name in before for name in NAMES.values())


@pytest.mark.parametrize(
    ("words", "name"), [("Ada+Quillby", "Ada Quillby"), ("Quenby", "Quenby"), ("Quillsy", "Ada Quillby")]
)
def test_a_main_name_and_a_nickname_keep_their_heading(client, words, name):
    assert get_page(client, f"/search?q={words}").xpath("//h1/a/text()") == [name]


def test_a_misspelt_surname_is_corrected_even_with_a_capital(client):
    assert {read_count(get_page(client, f"/search?q={word}")) for word in ("Ottilei", "ottilei")} == {"1 story"}


@pytest.mark.parametrize("words", ["lighthuose", "Ada+Quilby+lighthuose", "lighthuose+site:quay"])
def test_a_misspelt_word_is_named_counted_and_exported(client, words):
    page = get_page(client, f"/search?q={words}")
    assert "Showing results for lighthouse instead of 'lighthuose'." in read_notes(page)
    assert read_count(page) == "1 story"
    assert LIGHTHOUSE in client.get(list_menu(page, "Export")["CSV"]).text


def list_saved_queries(client, words):
    """Return the words of the watch, the feeds and the followed search that the page of a search offers."""
    (controls,) = get_page(client, f"/search?{urlencode({'q': words})}").cssselect(".controls")
    saved = controls.xpath(".//a/@href | .//button[@name='searches']/@value")
    return [unquote_plus(address.rpartition("=")[2]) for address in saved]


@pytest.mark.parametrize(
    ("words", "saved"),
    [
        ("lighthuose", "lighthuose OR lighthouse"),
        ("buys lighthuose", "(buys lighthuose) OR (buys lighthouse)"),
        ("lighthuose site:quay -boat", "(lighthuose OR lighthouse) site:quay -boat"),
        ("lighthuose this month", "(lighthuose OR lighthouse) this month"),
        ("buys AND lighthuose", "buys AND (lighthuose OR lighthouse)"),
        ("Ada Quilby", "(Ada Quilby) OR (Ada Quillby)"),
        ("Ada Quilby's boat", "(Ada Quilby's boat) OR (Ada Quillby's boat)"),
        ("#AdaQuillby", "Ada Quillby"),
    ],
)
def test_a_feed_a_watch_and_a_followed_search_get_both_the_typed_and_the_corrected_words(client, words, saved):
    assert list_saved_queries(client, words) == [saved] * 5
    assert list_saved_queries(client, saved) == [saved] * 5
    assert client.get("/feeds/search.json", params={"q": saved}).json()["items"]


def test_a_time_beside_a_correction_stays_a_time_in_a_watch_with_a_filter(client):
    (link,) = get_page(client, "/search?q=lighthuose+this+month&site=quay").xpath(
        "//@href[contains(., '/watches/new')]"
    )
    assert parse_qs(urlsplit(link).query)["query"] == ["(lighthuose OR lighthouse) this month site:quay"]


def test_a_stored_search_is_not_corrected(client):
    assert client.get("/feeds/search.json?q=lighthuose").json()["items"] == []


@pytest.mark.parametrize("words", ["charged", "%22lighthuose%22", "Lighthousy", "zzyzxq"])
def test_a_real_word_a_quoted_one_a_name_and_one_like_no_other_count_nothing(client, words):
    page = get_page(client, f"/search?q={words}")
    assert read_count(page) == "0 stories"
    assert "instead of" not in read_notes(page)


@pytest.mark.parametrize(("label", "stories"), [("Past 24 hours", 1), ("Past week", 2), ("Past month", 3)])
def test_a_period_is_as_long_as_its_label(client, label, stories):
    url = list_menu(get_page(client, "/search?q=Ada+Quillby"), "Any time")[label]
    assert len(list_headlines(get_page(client, url))) == stories


@pytest.mark.parametrize(("days", "stories"), [("", 1), ("&since=2026-11-01", 1), ("&until=2026-11-15", 0)])
def test_a_followed_search_counts_the_last_day(context, days, stories):
    (search,) = followed_searches(context, ReaderState(searches=(f"celebrity=ada-quillby{days}",)))
    assert search.stories == stories


@pytest.mark.parametrize("path", ["/", "/search", "/celebrities", "/celebrities/quenby", "/digests", "/report"])
def test_fields_for_days_name_their_time_zone(client, path):
    (form,) = get_page(client, path).xpath("//form[.//label/input[@name='since']]")
    assert "Days in UTC" in get_text(form)


@pytest.mark.parametrize(
    "path", ["/search?q=boat&site=quay&", "/?site=quay&", "/celebrities?", "/celebrities/quenby?", "/digests?"]
)
def test_swapped_days_give_a_message_above_the_filled_form(client, path):
    address = f"{path}since=2026-11-19&until=2026-11-12"
    (form,) = get_page(client, address, 400).xpath("//*[@role='alert']/following-sibling::form")
    assert form.get("action") == urlsplit(address).path
    assert {name: [value] for name, value in form.form_values()} == parse_qs(urlsplit(address).query)


@pytest.mark.parametrize(
    "search",
    [
        "q=Ada+Quillby&since=2026-11-10&until=2026-11-15",
        "q=Quillsy&site=port&since=past+month",
        "q=Ada+Quillby+site:port",
        "about=ada-quillby&since=past+24+hours",
        "q=%22Quillby+sells%22&since=2026-11-10&site=quay",
    ],
)
def test_the_report_of_a_search_has_its_days_and_filters(client, search):
    page = get_page(client, f"/search?{search}")
    report = get_page(client, list_menu(page, "Export")["Coverage report"])
    assert (read_count(page), report.cssselect(".totals td b")[0].text) == ("1 story", "1")


def test_the_filter_of_the_front_page_keeps_the_tab_and_the_filters_that_it_has_no_field_for(client):
    (form,) = get_page(client, "/?show=unread&about=ada-quillby").cssselect(".filter form")
    assert {("show", "unread"), ("about", "ada-quillby")} <= set(form.form_values())


def test_a_report_says_what_it_counts_and_what_it_leaves_out(client):
    text = get_text(get_page(client, "/report?celebrity=quenby"))
    assert "stories that are tagged with the person" in text
    assert "1 further headline has the name Quenby" in text


def test_the_workbook_of_a_report_has_the_number_of_untagged_headlines(client):
    with ZipFile(BytesIO(client.get("/report.xlsx?celebrity=quenby").content)) as workbook:
        assert any(b"but not the tag" in workbook.read(name) for name in workbook.namelist())


@pytest.mark.parametrize("condition", ["since=2026-11-19", "q=site:quay"])
def test_a_report_tells_only_of_untagged_headlines_that_meet_its_conditions(client, condition):
    assert "further headline" not in get_text(get_page(client, f"/report?celebrity=quenby&{condition}"))
