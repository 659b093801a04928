"""The outlets under each headline, the events in one line, and what an editor sees."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.model import Evidence, Notice, Story
from aggregator.web.views.front import EVENTS_PER_PAGE
from tests.support.forms import FormUser
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_story
from tests.support.web import HOSTILE, get_page, get_text, list_headlines, make_app, make_client

TITLE = "Odalys Merrowick opens a bakery in the harbour"


def make_report(site: str, event: str = "quay", title: str = TITLE, minutes: int = 0, **fields: Any) -> Story:
    id = fields.pop("id", site)
    defaults = {"url": f"https://{site}.example/{id}", "people": (ODALYS,), "language": "en"}
    published = NOON + timedelta(minutes=minutes)
    return make_story(
        id, title, site=site, cluster=event, published=published, first_seen=published, **(defaults | fields)
    )


def make_top_events() -> list[Story]:
    """Return enough events of four outlets to fill the cards of the first page."""
    return [
        make_report(
            f"big{site}",
            f"top{n}-0",
            f"Singer number {n} buys a house by the sea",
            id=f"top{n}-{site}",
            people=(replace(ODALYS, id=f"singer-{n}"),),
        )
        for n in range(EVENTS_PER_PAGE)
        for site in range(4)
    ]


def load(index: Index, *stories: Story) -> TestClient:
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


def list_links(client: TestClient, selector: str) -> list[tuple[str, str]]:
    return [(get_text(link), link.get("href")) for link in get_page(client, "/").cssselect(selector)]


def test_the_menu_of_a_card_links_to_the_newest_story_that_still_stands(index: Index) -> None:
    teaser = "Guess who opens a bakery?"
    client = load(
        index,
        make_report("quay"),
        make_report("port", title=teaser, minutes=1),
        make_report("pier", title=teaser, minutes=2),
        make_report("port", title=teaser, minutes=3, id="update"),
        make_report("dock", title=teaser, minutes=4, notices=(Notice("retraction", "We retract this."),)),
    )
    assert [url for _, url in list_links(client, ".panel a[data-event]")] == ["https://port.example/update"]
    client.post("/reader", data={"hidden": "+port"})
    assert [url for _, url in list_links(client, ".panel a[data-event]")] == ["https://pier.example/pier"]


def test_two_sites_of_one_outlet_are_not_two_outlets(index: Index) -> None:
    client = load(
        index, make_report("quay", url="https://www.bbc.com/a"), make_report("port", url="https://www.bbc.co.uk/b")
    )
    assert get_text(get_page(client, "/").cssselect(".outlet")[0]) == "BBC"
    assert get_page(client, "/").cssselect(".ours")[0].text == "2 stories"


def test_a_card_counts_its_outlets(index: Index) -> None:
    client = load(index, make_report("quay"), *(make_report(f"site{n}", minutes=n) for n in range(1, 12)))
    assert [link.text for link in get_page(client, "/").cssselect(".ours")] == ["12 outlets"]


def test_a_line_has_its_outlets_and_the_denial_of_its_headline(index: Index) -> None:
    denial = Evidence("denial", "Odalys Merrowick denied that she opens a bakery.", "body")
    answer = make_report("port", title="Guess who opens no bakery?", minutes=5, evidence=denial)
    client = load(index, *make_top_events(), make_report("quay"), answer)
    (line,) = get_page(client, "/").cssselect(".rest article")
    assert [link.get("href") for link in line.cssselect("a")][:3] == [
        "https://quay.example/quay",
        answer.url,
        "/clusters/quay?story=quay",
    ]
    assert denial.sentence in get_text(line.cssselect(".denial")[0])


def test_on_a_slow_day_stories_about_nobody_are_lines_and_not_cards(index: Index) -> None:
    others = [make_report(f"site{n}", f"site{n}", f"A walk along old canal {n}", people=()) for n in range(14)]
    page = get_page(load(index, make_report("quay"), *others), "/")
    assert (list_headlines(page), len(page.cssselect(".rest article"))) == ([TITLE], 14)


def test_a_line_is_in_the_readers_language_and_its_text_stays_text(index: Index) -> None:
    french = make_report("quai", title=HOSTILE, minutes=5, language="fr", url="javascript:alert(1)")
    client = load(index, *make_top_events(), make_report("quay"), french)
    client.headers["accept-language"] = "fr"
    assert list_links(client, ".rest a")[0] == (HOSTILE, "/stories/quai")


def test_marking_the_page_as_read_includes_its_lines(index: Index) -> None:
    client = load(index, *make_top_events(), make_report("quay"))
    values = [field.get("value") for field in get_page(client, "/").cssselect(".pages input[name=read]")]
    client.post("/reader", data={"read": values})
    assert list_links(client, ".rest .read h3 a") == [(TITLE, "https://quay.example/quay")]


def test_tabs_appear_only_when_there_is_a_choice(index: Index) -> None:
    client = load(index, make_report("quay"), make_report("port", "port", "A ferry sinks in the old harbour"))
    assert not list_links(client, "main .tabs a")
    client.post("/reader", data={"starred": "+quay"})
    assert [name for name, _ in list_links(client, "main .tabs a")] == ["All 2", "Starred 1"]


def test_only_an_editor_can_correct_each_card_line_and_page(index: Index) -> None:
    client = load(index, *make_top_events(), make_report("quay"))
    assert not list_links(client, "a[href$='/correct']")
    FormUser(client, index).sign_in("watch", name="watcher")
    assert not list_links(client, "a[href$='/correct']")
    FormUser(client, index).sign_in("review", name="reviewer")
    paths = [path for _, path in list_links(client, "a[href$='/correct']")]
    assert (len(paths), paths[-1]) == (EVENTS_PER_PAGE + 1, "/clusters/quay/correct")
    assert get_page(client, "/digests/2026-11-20").cssselect("article a.correct")
    for path in ("/clusters/top0-0", "/stories/quay"):
        (link,) = get_page(client, path).cssselect("a[href$='/correct']")
        assert link.get("href") == f"{path}/correct"
        get_page(client, link.get("href"))
