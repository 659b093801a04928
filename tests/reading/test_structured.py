import pytest
from lxml import html

from aggregator.reading.structured import StructuredData, read_structured_data
from tests.support.pages import make_article


def parse_metadata(head: str, body: str = "") -> StructuredData:
    return read_structured_data(
        html.document_fromstring(f"<html lang='en-GB'><head>{head}</head><body>{body}<p>Words</p></body></html>")
    )


def make_script(text: str) -> str:
    return f"<script type='application/ld+json'>{text}</script>"


NODE = '{"@type": "NewsArticle", "headline": "A \\"Big\\" Day", "author": {"@type": "Person", "name": "Ida Falk"}}'


@pytest.mark.parametrize(
    "text",
    [
        NODE,
        f"[{NODE}]",
        f'{{"@graph": [{{"@type": "WebSite", "name": "Post"}}, {NODE}]}}',
        f'{{"@type": "WebPage", "mainEntity": {NODE}}}',
        f"<!-- {NODE} -->",
        f"//<![CDATA[\n{NODE}\n//]]>",
        f"{NODE};",
        NODE.replace("}}", "},}"),
        NODE.replace('"', "&quot;").replace("\\&quot;", "\\&quot;"),
        f"{NODE}{NODE}",
        f"{NODE} trailing words",
        NODE[:-1].replace("}", "}, "),
    ],
)
def test_an_article_is_found_in_wrapped_or_malformed_json_ld(text: str) -> None:
    data = parse_metadata(make_script(text))
    assert [title.value for title in data.titles] == ['A "Big" Day']
    assert [author.value for author in data.authors] == ["Ida Falk"]


@pytest.mark.parametrize(
    "text", ["", "{}", "not json at all", "[" * 100_000, "{" * 5000, '{"@type": "NewsArticle"', "null", "3"]
)
def test_unparsable_json_ld_is_ignored(text: str) -> None:
    assert parse_metadata(make_script(text)).titles == ()


def test_authors_by_reference_by_list_and_by_name_are_all_found() -> None:
    data = parse_metadata(
        make_script(
            '{"@graph": [{"@type": "Article", "headline": "H", '
            '"author": [{"@id": "#ida"}, "Bo Lind", {"name": ["Cy Ng", "Di Oh"]}]},'
            '{"@type": "Person", "@id": "#ida", "name": "Ida Falk"}]}'
        )
    )
    assert [(author.value, author.kind) for author in data.authors] == [
        ("Ida Falk", "Person"),
        ("Bo Lind", ""),
        ("Cy Ng", ""),
        ("Di Oh", ""),
    ]


@pytest.mark.parametrize("title", ["<meta property='og:title' content='Mine'>", "<h1></h1><h1> Mine </h1>"])
def test_the_main_article_is_chosen_by_the_page_title(title: str) -> None:
    related = '{"@type": "NewsArticle", "headline": "Other", "datePublished": "2020-01-01"}'
    main = '{"@type": "NewsArticle", "headline": "Mine", "datePublished": "2026-01-01"}'
    data = parse_metadata(title + make_script(f"[{related}, {main}]"))
    assert data.published[0].value == "2026-01-01"
    assert all(published.value != "2020-01-01" for published in data.published)


def test_articles_in_an_item_list_are_ignored() -> None:
    data = parse_metadata(
        make_script('{"@type": "ItemList", "itemListElement": [{"@type": "NewsArticle", "headline": "Other"}]}')
    )
    assert data.titles == ()
    assert [kind.value for kind in data.types] == ["ItemList"]


def test_meta_tags_are_ordered_by_priority() -> None:
    data = parse_metadata(
        "<meta name='date' content='2019-01-01'><meta property='article:published_time' content='2026-02-03'>"
        "<meta name='parsely-author' content='Ida Falk'><meta name='dc.creator' content='Desk'>"
        "<meta property='article:section' content='Music'><meta name='description' content='Short'>"
    )
    assert [published.value for published in data.published] == ["2026-02-03", "2019-01-01"]
    assert [author.source for author in data.authors] == ["meta parsely-author", "meta dc.creator"]
    assert data.sections[0].value == "Music"
    assert data.summaries[0].value == "Short"


def test_microdata_is_read_from_the_article_and_not_from_comments() -> None:
    data = parse_metadata(
        "",
        "<div itemscope itemtype='https://schema.org/NewsArticle'><h2 itemprop='headline'>The Day</h2>"
        "<span itemprop='author' itemscope itemtype='https://schema.org/Person'><b itemprop='name'>Ida Falk</b></span>"
        "<time itemprop='datePublished' datetime='2026-03-04'>4 March</time>"
        "<div itemscope itemtype='https://schema.org/Comment'><i itemprop='author'>troll99</i></div></div>"
        "<i itemprop='author'>nobody</i>",
    )
    assert data.titles[0].value == "The Day"
    assert [author.value for author in data.authors] == ["Ida Falk"]
    assert data.published[0].value == "2026-03-04"


def test_microdata_of_teaser_cards_is_ignored() -> None:
    card = "<div itemscope itemtype='https://schema.org/Article'>{}<time itemprop='datePublished'>{}</time></div>"
    cards = [card.format("<h3>Another</h3>", day) for day in ("2026-03-13", "2026-03-12")]
    cards_only, with_story = (
        parse_metadata("", "".join(cards)),
        parse_metadata("", "".join((*cards, card.format("<h1>The Day</h1>", "2025-03-27")))),
    )
    assert cards_only.published == ()
    assert [published.value for published in with_story.published] == ["2025-03-27"]


def test_language_canonical_paywall_and_robots_are_read() -> None:
    data = parse_metadata(
        "<link rel='canonical' href=' https://a.example/x '><meta name='robots' content='NOINDEX, follow'>"
        + make_script('{"@type": "NewsArticle", "headline": "H", "isAccessibleForFree": "False", "inLanguage": "de"}')
    )
    assert data.canonicals[0].value == "https://a.example/x"
    assert data.languages[0].value == "en-GB"
    assert data.is_free is False
    assert data.has_noindex


def test_a_page_without_metadata_gives_empty_fields() -> None:
    data = read_structured_data(html.document_fromstring("<p>Words</p>"))
    assert data.is_free is None
    assert not data.has_noindex
    assert data.titles == ()
    assert data.authors == ()
    assert data.published == ()


def test_tags_and_entities_in_values_become_plain_text() -> None:
    data = parse_metadata(make_script('{"@type": "Article", "headline": "<b>Mira</b> &amp;amp; Teo"}'))
    assert data.titles[0].value == "Mira & Teo"


def test_the_image_may_be_a_url_a_list_or_an_object() -> None:
    for value in (
        '"https://a.example/1.jpg"',
        '["https://a.example/1.jpg", "b"]',
        '{"url": "https://a.example/1.jpg"}',
    ):
        data = parse_metadata(make_script(f'{{"@type": "Article", "image": {value}}}'))
        assert data.images[0].value == "https://a.example/1.jpg"


def test_an_image_reference_is_resolved() -> None:
    article_node = '{"@type": "Article", "image": {"@id": "/x#main"}, "thumbnailUrl": "/small.jpg"}'
    image = '{"@type": "ImageObject", "@id": "/x#main", "url": "/1.jpg"}'
    assert parse_metadata(make_script(f'{{"@graph": [{article_node}, {image}]}}')).images[0].value == "/1.jpg"
    assert parse_metadata(make_script(article_node)).images[0].value == "/small.jpg"


def test_the_site_name_is_read_from_open_graph() -> None:
    data = read_structured_data(html.document_fromstring(make_article()))
    assert data.sites[0].value == "Glitter Post"
