"""The routes for the front page, people, reports and digests give what their pages show, and guard the same."""

import json
from contextlib import closing
from dataclasses import replace
from unittest.mock import AsyncMock, patch

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.model import Mention
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry, Group
from aggregator.web.context import AppContext
from tests.support.past_year import HER, HIM, OTHERS, YEAR, make_event, make_year, story_id
from tests.support.stories import make_named_person, unique_body
from tests.support.web import (
    API,
    NOW,
    SHIPPED,
    get_json,
    get_page,
    get_text,
    list_titles,
    make_app_from_context,
    make_client,
)

TODAY, YESTERDAY = "2026-11-20", "2026-11-19"
CHILD, GUEST, HER_ID, CHILD_ID = OTHERS[-1], OTHERS[-2], "odalys-merrowick", make_named_person(OTHERS[-1]).id
GUEST_ID = make_named_person(GUEST).id
FERRY, PICNIC = f"{HER} buys a ferry", f"{HER} takes {CHILD} on a picnic"
RECENT = {"is_history": False, "fetched": NOW.now, "first_seen": NOW.now}


def make_stories():
    """Return a past year, fifty events of yesterday, and today's news of one person, in which a guest is mentioned."""
    yield from make_year()
    yield from make_event("2024-06-01", "A lighthouse is painted", 9)
    yield from make_event("2024-06-10", f"{HIM} rows across the bay", 9)
    for number, name in enumerate(OTHERS[:50]):
        yield from make_event(YESTERDAY, f"{name} wins prize {number}", 1 + number % 3, **RECENT)
    first, second = make_event(
        TODAY,
        FERRY,
        2,
        body=f"The ferry is blue. It has two decks and a brass bell. {GUEST} was on board. {unique_body('deck')}",
        **RECENT,
    )
    start = first.body.index(GUEST)
    mention = Mention(GUEST_ID, "body", start, start + len(GUEST), GUEST, "full name", 1.0)
    yield replace(
        first, people=(*first.people, make_named_person(GUEST, "mention")), mentions=(*first.mentions, mention)
    )
    yield replace(second, image="https://outlet1.example/ferry.png")
    yield from make_event(TODAY, PICNIC, body="They ate plums by the lighthouse.", **RECENT)
    for story in make_event(TODAY, "A hotel opens on the quay", 3, **RECENT):
        yield replace(story, people=(make_named_person(HER, "mention"),))


@pytest.fixture(scope="module")
def news_index(tmp_path_factory):
    with closing(open_index(f"embedded:{tmp_path_factory.mktemp('news')}")) as index:
        index.load(list(make_stories()))
        index.refresh()
        yield index


def serve(index, **settings):
    entries = [
        Entry.of(make_named_person(name).id, name, (), fame=2, born=2020 if name == CHILD else None, source=SHIPPED)
        for name in (HER, HIM, *OTHERS)
    ]
    family = Group.of("harbour-family", "Harbour Family", (), "family", (HER_ID, CHILD_ID), SHIPPED)
    config = Config.load().model_copy(update={"web_rate": 100_000.0, **settings})
    gazetteer = Gazetteer.of(entries, [], groups=[family])
    return make_client(
        make_app_from_context(
            AppContext(config, index, gazetteer, lambda: NOW, site_names={"outlet1": "The Daily Glint"})
        )
    )


@pytest.fixture(scope="module")
def client(news_index):
    return serve(news_index)


def list_printed(client, path):
    return [get_text(heading) for heading in get_page(client, path).cssselect("main .card > h2, main .card > h3")]


def list_headlines(events):
    return [event["headline"] for event in events]


@pytest.mark.parametrize(
    "query", ["", f"day={YESTERDAY}", f"day={YESTERDAY}&page=2", f"day={YESTERDAY}&site=outlet2", YEAR]
)
def test_the_front_route_has_the_headlines_of_the_front_page(client, query):
    events = client.get(f"{API}/front?{query}").json()["clusters"]
    assert events
    assert list_headlines(events) == list_printed(client, f"/?{query}")


def test_the_pages_of_the_front_route_have_each_event_once(client):
    first = get_json(client, "/front", day=YESTERDAY)
    second = get_json(client, "/front", day=YESTERDAY, page=first["next"])
    ids = [event["id"] for event in first["clusters"] + second["clusters"]]
    assert len(ids) == len(set(ids)) == first["total"] == 50
    assert second["next"] is None


@pytest.mark.parametrize("id", [HER_ID, GUEST_ID, "harbour-family"])
def test_the_news_of_a_person_or_a_group_are_those_of_their_page(client, id):
    news = get_json(client, f"/celebrities/{id}/news")
    titles = list_headlines(news["latest"] + news["earlier"]) + list_titles({"stories": news["appearances"]})
    assert titles
    assert titles == list_printed(client, f"/celebrities/{id}")


def test_the_year_of_a_person_is_that_of_their_page(client):
    lines = client.get(f"{API}/celebrities/{HER_ID}/chronology?{YEAR}").json()["chronology"]["lines"]
    assert lines
    printed = get_text(get_page(client, f"/celebrities/{HER_ID}?{YEAR}"))
    places = [printed.index(headline) for headline in list_headlines(lines)]
    assert places == sorted(places)


def test_the_most_covered_people_are_those_of_their_page(client):
    people = client.get(f"{API}/celebrities/covered?{YEAR}").json()
    links = get_page(client, f"/celebrities?{YEAR}").cssselect(".roster > li > p > a, .names a")
    assert [person["name"] for person in people] == list(map(get_text, links))
    assert people[0]["story"]["outlet"]


def test_trends_are_those_of_the_period(client):
    trending = get_json(client, "/celebrities/trending", since="2024-06-10", until="2024-06-10")
    assert {person["name"] for person in trending} == {HIM}


def test_the_stories_and_events_of_a_person_name_them_in_the_headline(client):
    assert set(list_titles(get_json(client, f"/celebrities/{HER_ID}/stories", limit=3))) == {FERRY, PICNIC}
    assert list_headlines(get_json(client, f"/celebrities/{HER_ID}/clusters", limit=2)) == [FERRY, PICNIC]


def test_mentions_are_added_on_request(client):
    hotel = "A hotel opens on the quay"
    assert hotel in list_titles(get_json(client, f"/celebrities/{HER_ID}/stories", mentions=True))
    assert hotel in list_headlines(get_json(client, f"/celebrities/{HER_ID}/clusters", mentions=True))


def test_an_empty_list_says_that_there_are_mentions(client):
    stories = get_json(client, f"/celebrities/{GUEST_ID}/stories")
    events = client.get(f"{API}/celebrities/{GUEST_ID}/clusters")
    assert (stories["stories"], stories["total"], events.json()) == ([], 0, [])
    assert "`mentions` to true for 1 story" in stories["notes"][0]
    (note,) = json.loads(events.headers["Search-Notes"])
    assert note == stories["notes"][0].replace("headline", "headline of this period")


def test_an_empty_list_without_mentions_has_no_note(client):
    assert get_json(client, f"/celebrities/{make_named_person(OTHERS[-3]).id}/stories")["notes"] == []


def test_a_minor_is_not_suggested(client):
    companions = [person["name"] for person in get_json(client, f"/celebrities/{HER_ID}/with")]
    assert GUEST in companions
    assert CHILD not in companions
    assert CHILD not in [person["name"] for person in get_json(client, "/celebrities/covered", since=TODAY)]


@pytest.mark.parametrize(("path", "parameter"), [("/celebrities", "name"), ("/report", "celebrity")])
def test_a_minor_is_not_offered_for_a_similar_name(client, path, parameter):
    def is_offered(name):
        return name in client.get(API + path, params={parameter: f"{name[:-2]} Junior"}).text

    assert is_offered(GUEST)
    assert not is_offered(CHILD)


def test_a_search_corrects_no_name_to_a_minors(client):
    def is_corrected(name):
        misspelt = " ".join(word[:2] + word[3:] for word in name.split())
        return name in " ".join(get_json(client, "/search", q=misspelt)["notes"])

    assert is_corrected(HER)
    assert not is_corrected(CHILD)


@pytest.mark.parametrize("parameters", [{}, {"since": YESTERDAY}, {"follow": HER_ID}])
def test_a_digest_has_no_section_for_a_minor(client, parameters):
    names = [section["name"] for section in get_json(client, f"/digests/{TODAY}", **parameters)["sections"]]
    assert HER in names
    assert CHILD not in names


def test_a_minor_has_no_profile_but_can_be_searched_for(client):
    assert get_json(client, f"/celebrities/{CHILD_ID}/with") == []
    assert get_json(client, f"/celebrities/{CHILD_ID}/terms") == []
    assert "minor" in get_json(client, f"/celebrities/{CHILD_ID}/chronology", 404, since="2026")["detail"]
    assert "minor" in get_json(client, f"/celebrities/{HER_ID}/chronology", 404, companion=CHILD_ID)["detail"]
    assert list_titles(get_json(client, "/search", celebrity=CHILD_ID)) == [PICNIC]


def test_a_report_has_no_timeline_of_a_minor(client):
    adult, child = get_json(client, "/report", celebrity=[HER_ID, CHILD_ID], since="2026-01-01")["people"]
    assert adult["chronology"]
    assert (child["chronology"], child["totals"]["stories"]) == (None, 1)


@pytest.mark.parametrize(
    "subject",
    [
        {"q": f"about:{CHILD_ID}"},
        {"q": CHILD},
        {"celebrity": HER_ID, "q": f"about:{CHILD_ID}"},
        {"celebrity": f'"{CHILD}"'},
        {"q": f'"{CHILD}"'},
        {"q": f'"{CHILD}" picnic'},
    ],
)
def test_a_query_gives_no_timeline_of_a_minor(client, subject):
    (section,) = get_json(client, "/report", since="2026-01-01", **subject)["people"]
    assert (section["chronology"], section["totals"]["stories"]) == (None, 1)


@pytest.mark.parametrize("subject", [{"celebrity": "harbour-family"}, {"q": "Harbour Family"}])
def test_a_report_on_a_group_does_not_list_a_minor(client, subject):
    (section,) = get_json(client, "/report", since="2026-01-01", **subject)["people"]
    assert section["name"] == HER
    assert section["chronology"]


def test_the_quoted_name_of_a_group_with_a_minor_keeps_its_timeline(client):
    (section,) = get_json(client, "/report", since="2026-01-01", celebrity=HER_ID, q='ferry OR "Harbour Family"')[
        "people"
    ]
    assert section["chronology"]


def test_a_report_needs_a_subject(client):
    assert "give a name" in get_json(client, "/report", 400)["detail"]


def test_an_event_credits_the_outlet_whose_picture_it_shows(client):
    detail = get_json(client, f"/clusters/{story_id(FERRY)}")
    id = story_id(FERRY, 1)
    picture = {"url": f"{API}/stories/{id}/picture", "story": id, "outlet": "The Daily Glint"}
    assert detail["cluster"]["picture"] == picture
    pictures = {story["outlet"]: story["picture"] for story in detail["stories"]}
    assert pictures == {"outlet0": None, "The Daily Glint": picture}


def test_the_url_of_a_picture_has_the_public_address_and_serves_it(news_index):
    client = serve(news_index, web_address="https://gossip.example/news")
    url = get_json(client, f"/stories/{story_id(FERRY, 1)}")["story"]["picture"]["url"]
    assert url.startswith("https://gossip.example/news/api/v1/")
    png = b"\x89PNG\r\n\x1a\n"
    with patch.object(client.app.state.pictures, "get", AsyncMock(return_value=png)):
        assert client.get(url.removeprefix("https://gossip.example")).content == png
    get_json(client, f"/stories/{story_id(FERRY)}/picture", 404)


@pytest.mark.parametrize("headers", [{}, {"Authorization": "Bearer key"}])
def test_a_picture_is_cached_no_longer_than_its_story(client, headers):
    path = f"{API}/stories/{story_id(FERRY, 1)}"
    with patch.object(client.app.state.pictures, "get", AsyncMock(return_value=b"\x89PNG\r\n\x1a\n")):
        picture = client.get(f"{path}/picture", headers=headers)
    assert picture.headers["Cache-Control"] == client.get(path, headers=headers).headers["Cache-Control"]


def test_a_digest_has_the_news_of_followed_people_and_names_unknown_ids(news_index):
    client = serve(news_index, digest_events=1)
    follow = [make_named_person(name).id for name in OTHERS[:49]]
    response = client.get(f"{API}/digests/{YESTERDAY}", params={"follow": [*follow, "nobody"]})
    assert response.json()["watched"]
    assert response.json() == get_json(client, f"/digests/{YESTERDAY}", follow=follow)
    assert "'nobody'" in json.loads(response.headers["Search-Notes"])[0]
    assert not get_json(client, f"/digests/{YESTERDAY}")["watched"]


@pytest.mark.usefixtures("frozen_rate_limits")
@pytest.mark.parametrize(
    ("path", "allowed"),
    [
        (f"{API}/report?celebrity={GUEST_ID}", 2),
        (f"{API}/report?celebrity={GUEST_ID},{HER_ID},{CHILD_ID}", 1),
        (f"/report?celebrity={GUEST_ID}", 2),
        (f"/report.xlsx?celebrity={GUEST_ID}", 2),
        (f"{API}/celebrities/{GUEST_ID}/chronology?since=2026", 2),
        (f"/celebrities/{GUEST_ID}?since=2026", 2),
        (f"{API}/digests/{TODAY}?follow={GUEST_ID}", 2),
        (f"{API}/digests/{TODAY}", 10),
        ("/report", 10),
    ],
)
def test_slow_answers_count_as_several_requests(news_index, path, allowed):
    client = serve(news_index, web_rate=1.0)
    assert [client.get(path).status_code for _ in range(allowed + 1)] == [200] * allowed + [429]
