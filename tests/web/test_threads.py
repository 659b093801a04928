"""The page, the API and the feed of a thread."""

import pytest

from aggregator.index.thread_corrections import merge_threads
from aggregator.web.requests import api_keys
from tests.support.backends import put_and_group
from tests.support.threads import DIVORCE, get_threads, make_thread_stories, make_thread_story
from tests.support.web import API, HOSTILE, NOW, get_json, get_page, get_text, list_headlines, make_app, make_client

SHIFT_DAYS = -21  # the last story is on the day of NOW


@pytest.fixture
def threads(index):
    return get_threads(index, put_and_group(index, make_thread_stories(SHIFT_DAYS)))


@pytest.fixture
def client(index, threads):
    return make_client(make_app(index))


def test_the_page_lists_the_turning_points_with_credited_headlines(client, threads):
    page = get_page(client, f"/threads/{threads['divorce0']}")
    assert get_text(page.cssselect("h1")[0]) == DIVORCE[0][1]
    assert "Headline by tattle" in get_text(page)
    points = page.cssselect(".rail > article")
    assert [get_text(point.cssselect("h3")[0]) for point in (points[0], points[-1])] == [DIVORCE[5][1], DIVORCE[0][1]]
    assert [link.get("href") for link in points[0].cssselect("a")] == [
        "https://news.example/divorce5",
        "/stories/divorce5",
    ]
    assert len(page.cssselect(".rail details article")) == 1
    assert page.cssselect("svg.bars rect")
    assert not page.cssselect("#corrections")
    assert get_page(client, "/clusters/divorce0").cssselect(f"a[href='/threads/{threads['divorce0']}']")
    assert "no thread" in get_text(get_page(client, "/threads/nowhere", 404))


def test_markup_in_a_headline_is_escaped(index):
    index.load([make_thread_story(key, 0, HOSTILE, cluster=key, thread="t") for key in "ab"])
    index.refresh()
    page = get_page(make_client(make_app(index)), "/threads/t")
    assert get_text(page.cssselect("h1")[0]) == HOSTILE
    assert not page.cssselect("main script, main img")


def test_the_api_and_the_feed_follow_a_merge(index, threads):
    divorce, lawsuit = threads["divorce0"], threads["lawsuit0"]
    assert [thread["id"] for thread in get_json(make_client(make_app(index)), "/threads")] == [divorce, lawsuit]
    merge_threads(index, lawsuit, divorce)
    client = make_client(make_app(index))
    assert get_json(client, f"/threads/{lawsuit}")["size"] == 10
    assert get_json(client, "/stories/lawsuit1")["story"]["thread"] == divorce
    assert get_json(client, "/stories/lawsuit0")["story"]["happenings"] == ["law", "lawsuit"]
    assert client.get(f"/threads/{lawsuit}").headers["location"] == f"/threads/{divorce}"
    assert len(client.get(f"/feeds/threads/{lawsuit}.json").json()["items"]) == 10


def test_a_reader_follows_and_mutes_a_thread(client, threads):
    path = f"/threads/{threads['divorce0']}"

    def press(label):
        (button,) = [button for button in get_page(client, path).cssselect("form button") if get_text(button) == label]
        assert client.post("/reader", data={button.get("name"): button.get("value")}).status_code == 303

    assert list_headlines(get_page(client, "/")) == [DIVORCE[5][1]]
    press("On the front page")
    assert get_page(client, "/").cssselect(f"aside a[href='{path}']")
    press("Mute this story")
    assert list_headlines(get_page(client, "/")) == []
    press("Unmute this story")
    assert list_headlines(get_page(client, "/")) == [DIVORCE[5][1]]


def test_only_a_reviewer_moves_events(index, client, threads):
    events = f"{API}/threads/{threads['divorce0']}/events"
    key = api_keys.add(index, "desk", ("review",), NOW.now.date())
    reviewer = {"Authorization": f"Bearer {key}"}
    assert client.delete(f"{events}/divorce2").status_code == 401
    assert client.delete(f"{events}/alone0", headers=reviewer).status_code == 404
    assert client.delete(f"{events}/divorce2", headers=reviewer).json() == {"event": "divorce2", "thread": None}
    assert client.put(f"{events}/alone0", headers=reviewer).json()["thread"] == threads["divorce0"]
    assert index.get(["alone0"])[0].thread == threads["divorce0"]


def test_a_signed_in_editor_can_remove_an_event_on_the_page(index, client, threads):
    path = f"/threads/{threads['divorce0']}"
    assert client.post(f"{path}/remove", data={"event": "divorce5"}).status_code == 403
    client.post("/sign-in", data={"key": api_keys.add(index, "desk", ("review",), NOW.now.date())})
    token = get_page(client, path).cssselect("#corrections input")[0].value
    assert client.post(f"{path}/remove", data={"event": "divorce5", "csrf_token": "other"}).status_code == 403
    assert client.post(f"{path}/remove", data={"event": "divorce5", "csrf_token": token}).status_code == 303
    assert DIVORCE[5][1] not in get_text(get_page(client, path))
