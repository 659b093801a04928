import pytest

from aggregator.reading import Reading
from aggregator.reading.kind.features import non_story_markers, page_features, visible_text
from aggregator.reading.markup.blocks import count_words
from tests.pages import PARAGRAPHS, TITLE, article, page

TEXT = "\n\n".join(PARAGRAPHS)


def found(
    markup: str = "", url: str = "https://www.glitterpost.example/a", title: str = TITLE, body: str = TEXT
) -> dict[str, float]:
    """The signs of a page that has not the value 0."""
    reading = Reading.open(page(markup or article(), url=url))
    return {
        name: value for name, value in page_features(reading, title, body, visible_text(reading.tree)).items() if value
    }


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("/", "home path"),
        ("/tag/mira-solano/", "listing path"),
        ("/news/page/3", "listing path"),
        ("/news?page=3", "listing path"),
        ("/impressum", "legal path"),
        ("/docs/knots", "documentation path"),
        ("/threads/knots.17/", "forum path"),
        ("/about-us/", "service path"),
    ],
)
def test_an_address_says_what_its_page_is(path: str, name: str) -> None:
    assert non_story_markers(Reading.open(page(article(), url=f"https://www.glitterpost.example{path}"))) == [name]


def test_the_name_of_a_story_has_several_words_or_a_number() -> None:
    assert found(url="https://www.glitterpost.example/2026/11/a")["story path"] == 1.0
    for path in ("/showbiz/", "/showbiz?from=home"):
        assert found(url=f"https://www.glitterpost.example{path}")["short slug"] == 1.0
    for path in ("/mira-solano-buys-a-lighthouse", "/p/88123", "/view.php?id=88123"):
        assert "short slug" not in found(url=f"https://www.glitterpost.example{path}")


@pytest.mark.parametrize(
    "path",
    [
        "/category/music/mira-solano-buys-a-lighthouse",
        "/mira-solano-buys-a-lighthouse?page=2",
        "/music/page-turner",
        "/rubrik/88123",
    ],
)
def test_a_story_below_a_section_is_no_listing(path: str) -> None:
    assert "another kind" not in found(url=f"https://www.glitterpost.example{path}")


def test_a_file_has_no_address() -> None:
    assert not {"short slug", "other path", "other host"} & set(found(url="index.html"))


def test_what_a_page_calls_itself_is_read() -> None:
    linked = '<script type="application/ld+json">{"@type": "Product"}</script>'
    head = f"<meta property='og:type' content='website'>{linked}"
    assert {"website type", "another kind"} <= set(found(article(head=head)))


def test_who_speaks_is_counted() -> None:
    told = found(body="I think that you should see our boats. " * 20)
    assert told["addresses the reader"] == 1.0
    assert told["first person"] == 0.3
    assert not {"addresses the reader", "first person"} & set(found(body="The boat was seen again. " * 20))


def test_a_text_without_spaces_has_a_size() -> None:
    assert count_words("歌手は北の海岸にある灯台を買い、冬が終わる前に船の操り方を学ぶと語った。") == 18
    assert count_words("four words are here") == 4


def test_a_list_of_stories_is_known_though_each_link_holds_a_headline_and_its_summary() -> None:
    titles = [f"The gulls of quay {n} are back" for n in range(4)]
    summary = "It took a ladder and all the patience of the village."
    links = "".join(f"<a href='/{n}'><h2>{title}</h2><p>{summary}</p></a>" for n, title in enumerate(titles))
    assert "linked headlines" in found(article(links), body="\n\n".join(f"{title}\n\n{summary}" for title in titles))
