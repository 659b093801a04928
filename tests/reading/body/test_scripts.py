import json
from html import escape

import pytest

from aggregator.drops import Drop
from aggregator.reading import page_data
from tests.pages import BODY, PARAGRAPHS, TITLE, article, read

MARKUP = "".join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS)
OG = "<meta property='og:type' content='article'>"


def shell(*scripts: str, head: str = OG) -> str:
    """A page of which a browser makes the story."""
    return (
        f"<html lang='en'><head><title>{TITLE}</title>{head}</head><body><h1>{TITLE}</h1><div id='app'></div>"
        f"{''.join(scripts)}</body></html>"
    )


def linked(**fields: object) -> str:
    node = {"@type": "NewsArticle", "headline": TITLE, **fields}
    return f"<script type='application/ld+json'>{json.dumps(node)}</script>"


def state(**fields: object) -> str:
    return f"<script>window.__STATE__ = {json.dumps(fields)};</script>"


def safe(text: str) -> str:
    return text.replace("<", "\\u003c").replace(">", "\\u003e")


@pytest.mark.parametrize(
    "page",
    [
        shell(linked(articleBody="\n\n".join(PARAGRAPHS))),
        shell(linked(articleBody=MARKUP)),
        shell(linked(articleBody="\n\n".join(PARAGRAPHS)).replace('"headline"', '"broken": "a "quote"", "headline"')),
        shell(linked(articleBody=MARKUP.replace("<", "&lt;").replace(">", "&gt;"))),
        shell(state(article={"id": 4, "content": MARKUP, "summary": "A short one."})),
        shell(f"<script type='application/json'>{safe(json.dumps({'story': {'html': MARKUP}}))}</script>"),
        shell(f"<script>self.push([1, {safe(json.dumps(json.dumps({'story': {'html': MARKUP}})))}])</script>"),
        shell(state(article={"content": MARKUP}, preview={"content": "".join(MARKUP.partition("</p>")[:2])})),
    ],
    ids=["text", "markup", "broken", "entities", "state", "json", "string of json", "and its beginning"],
)
def test_a_story_that_a_browser_makes_of_data_is_read_out_of_the_data(page: str) -> None:
    story = read(page)
    assert story.title == TITLE
    assert story.body.split("\n\n") == list(PARAGRAPHS)


@pytest.mark.parametrize(
    "page",
    [
        shell(linked(articleBody="\n".join(PARAGRAPHS), isAccessibleForFree=False), head=""),
        shell(state(content=MARKUP), head=""),
        shell(state(stories=[{"content": MARKUP}, {"content": MARKUP.replace("lighthouse", "windmill")}])),
        shell(state(caption=f"<p>{PARAGRAPHS[0] * 3}</p>")),
        shell('<script>x = "' + "<p>" * 400 + "\\</script>"),
        shell("<script>" * 70_000, "<p>"),
        shell("<script>" + '\\"' * 250_000 + "<p></script>"),
    ],
    ids=[
        "paywall",
        "no story",
        "several",
        "one paragraph",
        "broken",
        "scripts without an end",
        "quotes without an end",
    ],
)
def test_what_is_not_the_page_s_own_story_or_not_free_is_left(page: str) -> None:
    with pytest.raises(Drop):
        read(page)


BLOCKS = {
    "spans": [
        {"type": "p", "children": [{"text": f"{start} "}, {"text": rest}]}
        for start, _, rest in (paragraph.partition(" ") for paragraph in PARAGRAPHS)
    ],
    "html": [{"kind": "text", "html": f"<p>{paragraph}</p>"} for paragraph in PARAGRAPHS],
    "plain": "\n\n".join(PARAGRAPHS),
    "react": [["$", "p", None, {"children": paragraph}] for paragraph in PARAGRAPHS],
}


@pytest.mark.parametrize("blocks", BLOCKS.values(), ids=BLOCKS)
def test_the_text_under_the_title_is_found_in_whatever_pieces_it_lies(blocks: object) -> None:
    others = [{"title": f"Teo Brandt paints wall {n}", "teaser": PARAGRAPHS[n].upper()} for n in range(3)]
    story = read(shell(state(page={"post": {"name": TITLE, "parts": blocks}, "more": others}), head=""))
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_a_text_may_be_written_in_the_data_as_data() -> None:
    blocks = json.dumps({"root": {"children": [{"text": paragraph} for paragraph in PARAGRAPHS]}})
    assert page_data.longest_text({"title": TITLE, "content": blocks}) == list(PARAGRAPHS)


def test_data_that_is_sent_in_pieces_is_put_together() -> None:
    data = "1:" + json.dumps({"title": TITLE, "body": "\n\n".join(PARAGRAPHS)})
    pieces = (data[start : start + 100] for start in range(0, len(data), 100))
    sent = "".join(f"self.__next_f.push({json.dumps([1, piece])});" for piece in pieces)
    assert read(shell(f"<script>{sent}</script>")).body.split("\n\n") == list(PARAGRAPHS)


def test_the_updates_of_a_live_blog_are_its_text() -> None:
    updates = [{"@type": "BlogPosting", "articleBody": paragraph} for paragraph in PARAGRAPHS]
    markup = linked(liveBlogUpdate=updates).replace("NewsArticle", "LiveBlogPosting")
    story = read(shell(f"<p>{PARAGRAPHS[0]}</p>", markup))
    assert story.kind == "live"
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_the_text_that_a_page_shows_is_read_before_the_one_that_it_carries() -> None:
    shown = "".join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS[:4])
    story = read(shell(shown, linked(articleBody=MARKUP)))
    assert story.body.split("\n\n") == list(PARAGRAPHS[:4])


@pytest.mark.parametrize(
    "data",
    [
        "<script>window.__NUXT__={{data:[{{title:{title},body:{body}}}]}}</script>",
        "<script>window.STATE=JSON.parse({coded})</script>",
        "<x-app data-page='{attribute}'></x-app>",
        "<x-story text='{markup}'></x-story>",
        "<textarea>{markup}</textarea>",
        "<script type='text/template'>{body}</script>",
    ],
    ids=["code", "a string of JSON", "an attribute", "markup in an attribute", "in a field", "in a template"],
)
def test_a_story_is_found_in_strings_of_code_and_in_attributes(data: str) -> None:
    value = json.dumps({"title": TITLE, "body": BODY})
    shown = data.format(
        title=json.dumps(TITLE),
        body=BODY if "template" in data else json.dumps(BODY),
        coded=json.dumps(value),
        attribute=escape(value, quote=True),
        markup=escape(BODY, quote=True),
    )
    head = "<meta property='og:type' content='article'>"
    assert read(article(body=shown, head=head)).body == "\n\n".join(PARAGRAPHS)
