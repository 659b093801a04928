"""What the front page and an event's page show first."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.model import Evidence, Mention, Story
from aggregator.web.views.events.languages import accepted_languages
from tests.support.newsroom import NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import make_named_person
from tests.support.web import NOW, get_page, get_text, list_headlines, list_menu, make_app, make_client

HOUR = timedelta(hours=1)
TITLE = "Odalys Merrowick opens a bakery in the harbour"
FRENCH = "Odalys Merrowick ouvre une boulangerie sur le port"
SENTENCE = "The singer cut the ribbon of her harbour bakery on Friday morning."


def make_event_story(site: str, title: str = TITLE, hours: int = 0, **fields: Any) -> Story:
    """Return a story that forms its own event, unless `cluster` is given."""
    at = NOON + hours * HOUR
    story = make_full_story(site=site, title=title, body="Savage!", published=at, fetched=at, people=[ODALYS])
    return replace(story, **{"cluster": story.id, **fields})


def make_client_with(index: Index, *stories: Story) -> TestClient:
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


def test_a_thread_has_two_cards_at_most_and_links_to_its_other_events(index: Index) -> None:
    trial = [
        make_event_story(f"site{n}", f"Witness number {n} speaks about the old bakery", -n, thread="t1")
        for n in range(7)
    ]
    client = make_client_with(index, *trial)
    page = get_page(client, "/")
    assert list_headlines(page) == [trial[0].title, trial[1].title]
    links = page.cssselect(".rail h3 a, .rail > a")
    assert [get_text(link) for link in links] == [*(story.title for story in trial[2:5]), "2 more events in this story"]
    assert links[-1].get("href") == "/threads/t1"
    assert get_page(client, f"/clusters/{trial[0].id}").cssselect("a[href='/threads/t1']")
    assert len(list_headlines(get_page(client, f"/?celebrity={ODALYS.id}"))) == 7


def test_major_news_comes_first_and_can_be_filtered_by_happening(index: Index) -> None:
    wedding = make_event_story("port", "Odalys Merrowick marries a baker in the harbour", -1, happenings=("married",))
    client = make_client_with(index, make_event_story("quay"), wedding)
    page = get_page(client, "/")
    assert list_headlines(page) == [wedding.title, TITLE]
    assert [get_text(option) for option in page.cssselect("[name=happening] option")] == ["All topics", "Wedding talk"]
    assert list_headlines(get_page(client, "/?happening=married&site=")) == [wedding.title]
    assert "Unknown happening 'wed'" in get_text(get_page(client, "/?happening=wed", 400))


def test_promotions_are_shown_only_on_request_and_imported_history_never(index: Index) -> None:
    advert = make_event_story("shop", "A new oven for every home this winter", promotion="sponsored")
    client = make_client_with(
        index, make_event_story("quay"), advert, make_event_story("past", "An old story", is_history=True)
    )
    assert list_headlines(get_page(client, "/")) == [TITLE]
    assert list_headlines(get_page(client, "/?promotions=on")) == [TITLE, advert.title]


def test_a_card_credits_a_summary_from_another_outlet_and_never_uses_an_exclamation(index: Index) -> None:
    lead = make_event_story("quay")
    second = make_event_story("port", "Guess who opens a bakery?", 1, body=SENTENCE, cluster=lead.id)
    client = make_client_with(
        index, lead, second, make_event_story("pier", "Odalys Merrowick sings at a school on Monday")
    )
    for path in ("/", f"/clusters/{lead.id}"):
        (excerpt,) = get_page(client, path).cssselect(".excerpt")
        assert get_text(excerpt) == f"{SENTENCE} port"
        assert excerpt.find("a").get("href") == second.url


def test_a_search_result_shows_the_matched_passage_unless_that_is_only_a_name(index: Index) -> None:
    rest = " ".join(f"Neighbour number {n} waited outside for a loaf." for n in range(30))
    client = make_client_with(
        index, make_event_story("quay", body=f"{SENTENCE} {rest} Then Merrowick played a harmonium.")
    )
    assert "harmonium" in get_text(get_page(client, "/search?q=harmonium").cssselect(".excerpt")[0])
    assert get_text(get_page(client, "/search?q=merrowick&literal=1").cssselect(".excerpt")[0]) == SENTENCE


@pytest.mark.parametrize("path", ["/", "/search?q=bakery", "/celebrities/odalys-merrowick", f"/digests/{NOON.date()}"])
@pytest.mark.parametrize(("label", "word"), [("reportedly", "Reportedly"), ("denial", "Denial")])
def test_a_headlines_label_is_a_word_in_the_line_of_sources(index: Index, path: str, label: Any, word: str) -> None:
    story = make_event_story("quay", body=SENTENCE, evidence=Evidence(label, TITLE, "title"))
    (card,) = get_page(make_client_with(index, story), path).cssselect("article.card:not(.brief)")
    assert get_text(card.cssselect(".sources > p")[0]).startswith(f"{word} quay")
    assert not card.cssselect(".evidence")


@pytest.mark.parametrize("author", ["Perpetua Lindgarth", 'Zoë "Z" O\'Fenn & <Co>'])
def test_a_byline_leads_to_the_authors_stories(index: Index, author: str) -> None:
    story = make_event_story("quay", authors=(author,))
    client = make_client_with(index, story, make_event_story("port", "A boat is sold", authors=("Al Quorn",)))
    (link,) = get_page(client, f"/stories/{story.id}").cssselect(".opener .sources a")
    assert [get_text(title) for title in get_page(client, link.get("href")).cssselect(".card h2")] == [TITLE]


def test_the_filters_of_a_search_begin_with_time_and_outlets(index: Index) -> None:
    stories = make_event_story("quay", f"{TITLE}, and is sued"), make_event_story("port", f"{TITLE} amid a feud")
    page = get_page(make_client_with(index, *stories), "/search?q=bakery")
    assert [get_text(heading) for heading in page.cssselect("#filters summary")][:3] == [
        "Any time",
        "All outlets",
        "More",
    ]
    assert list_menu(page, "Topics")


def test_followed_people_come_first_since_the_last_visit(index: Index) -> None:
    actor = (make_named_person(TAVIAN.name),)
    old = make_event_story("port", "Tavian Brightwater buys a boat in the harbour", -72, people=actor)
    new = make_event_story("pier", "Tavian Brightwater sells his film studio to a friend", people=actor)
    client = make_client_with(index, make_event_story("quay"), old, new)
    assert not get_page(client, "/").cssselect(".yours")
    assert not client.cookies
    client.post("/reader", data={"follows": f"+{TAVIAN.id}"})

    def list_followed_news(hours_away: int | None) -> list[str]:
        if hours_away is not None:
            client.cookies.delete("visit")
            client.get(
                "/", headers={"cookie": make_cookie_header(f"0-{int((NOW.now - hours_away * HOUR).timestamp())}")}
            )
        return [get_text(link) for link in get_page(client, "/").cssselect(".yours h3 a")]

    def make_cookie_header(visit: str) -> str:
        return f"reader={client.cookies['reader']}; visit={visit}"

    assert list_followed_news(None) == [new.title]
    assert list_followed_news(100) == [new.title, old.title]  # and reloading keeps them
    assert list_followed_news(1) == []
    assert client.get("/", headers={"cookie": make_cookie_header("9999999999-x")}).status_code == 200


def test_an_event_has_its_headline_in_the_readers_language_and_one_list_for_all_languages(index: Index) -> None:
    lead = make_event_story("quay")
    french = make_event_story("quai", FRENCH, 2, language="fr", cluster=lead.id)
    client = make_client_with(index, lead, make_event_story("port", hours=1, cluster=lead.id), french)
    for header, title, others in (("de,fr-CH;q=0.9,en;q=0.8", FRENCH, [TITLE, TITLE]), ("de", TITLE, [FRENCH, TITLE])):
        client.headers["accept-language"] = header
        page = get_page(client, f"/clusters/{lead.id}")
        assert get_text(page.cssselect("h1")[0]) == title
        assert [get_text(heading) for heading in page.cssselect(".rail h3")] == others
        assert list_headlines(get_page(client, "/")) == [title]
    assert "Accept-Language" in client.get("/").headers["vary"]


@pytest.mark.parametrize(
    ("header", "languages"),
    [("en;q=0.5, pt-BR, pt;q=0.9", ("pt", "en")), ("*", ()), ("fr;q=0,;;,de;q=x", ()), ("", ())],
)
def test_accept_language_is_parsed_in_order_of_preference(header: str, languages: tuple[str, ...]) -> None:
    assert accepted_languages(header) == languages


def test_a_death_without_a_language_leads_for_a_reader_of_english(index: Index) -> None:
    light = make_event_story("quay")
    name = Mention(ODALYS.id, "title", 0, len(ODALYS.name), ODALYS.name, "full name", 1.0)
    fields = {"language": None, "cluster": light.id, "mentions": (name,), "happenings": ("death",)}
    death = make_event_story("port", "Odalys Merrowick dies in Whitby", 1, **fields)
    client = make_client_with(index, light, death)
    client.headers["accept-language"] = "en-GB"
    assert list_headlines(get_page(client, "/")) == [death.title]
    assert get_text(get_page(client, f"/clusters/{light.id}").cssselect("h1")[0]) == death.title
