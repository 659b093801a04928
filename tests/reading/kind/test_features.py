import pytest

from aggregator.reading import Reading
from aggregator.reading.kind.features import non_story_markers, page_features, visible_text
from aggregator.reading.markup.blocks import count_words
from tests.support.pages import PARAGRAPHS, TITLE, make_article, make_page

TEXT = "\n\n".join(PARAGRAPHS)


def extract_features(
    markup: str = "", url: str = "https://www.glitterpost.example/a", title: str = TITLE, body: str = TEXT
) -> dict[str, float]:
    """Return the page's non-zero features."""
    reading = Reading.open(make_page(markup or make_article(), url=url))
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
        ("/company/about-us/", "service path"),
    ],
)
def test_the_url_path_marks_a_non_story(path: str, name: str) -> None:
    assert non_story_markers(Reading.open(make_page(make_article(), url=f"https://www.glitterpost.example{path}"))) == [
        name
    ]


def test_a_slug_is_short_unless_it_has_several_words_or_a_number() -> None:
    assert extract_features(url="https://www.glitterpost.example/2026/11/a")["story path"] == 1.0
    for path in ("/showbiz/", "/showbiz?from=home"):
        assert extract_features(url=f"https://www.glitterpost.example{path}")["short slug"] == 1.0
    for path in ("/mira-solano-buys-a-lighthouse", "/p/88123", "/view.php?id=88123"):
        assert "short slug" not in extract_features(url=f"https://www.glitterpost.example{path}")


@pytest.mark.parametrize(
    "path",
    [
        "/category/music/mira-solano-buys-a-lighthouse",
        "/mira-solano-buys-a-lighthouse?page=2",
        "/music/page-turner",
        "/rubrik/88123",
    ],
)
def test_a_story_under_a_section_path_is_not_a_listing(path: str) -> None:
    assert "another kind" not in extract_features(url=f"https://www.glitterpost.example{path}")


def test_a_local_file_has_no_url_features() -> None:
    assert not {"short slug", "other path", "other host"} & set(extract_features(url="index.html"))


def test_declared_page_types_become_features() -> None:
    json_ld = '<script type="application/ld+json">{"@type": "Product"}</script>'
    head = f"<meta property='og:type' content='website'>{json_ld}"
    assert {"website type", "another kind"} <= set(extract_features(make_article(head=head)))


def test_first_and_second_person_pronouns_are_counted() -> None:
    features = extract_features(body="I think that you should see our boats. " * 20)
    assert features["addresses the reader"] == 1.0
    assert features["first person"] == 0.3
    assert not {"addresses the reader", "first person"} & set(extract_features(body="The boat was seen again. " * 20))


def test_words_are_counted_with_and_without_spaces() -> None:
    assert count_words("歌手は北の海岸にある灯台を買い、冬が終わる前に船の操り方を学ぶと語った。") == 18
    assert count_words("four words are here") == 4


def test_linked_headlines_are_detected_when_the_link_includes_the_summary() -> None:
    titles = [f"The gulls of quay {n} are back" for n in range(4)]
    summary = "It took a ladder and all the patience of the village."
    links = "".join(f"<a href='/{n}'><h2>{title}</h2><p>{summary}</p></a>" for n, title in enumerate(titles))
    assert "linked headlines" in extract_features(
        make_article(links), body="\n\n".join(f"{title}\n\n{summary}" for title in titles)
    )
