import json
from html import escape

import pytest

from aggregator.drops import Drop
from aggregator.reading import page_data
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story, make_article

MARKUP = "".join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS)
STORY_JSON = json.dumps({"story": {"html": MARKUP}})
ARTICLE_META = "<meta property='og:type' content='article'>"


def make_app_shell(*scripts: str, head: str = ARTICLE_META) -> str:
    """Return a page whose body is empty until a browser runs its scripts."""
    return (
        f"<html lang='en'><head><title>{TITLE}</title>{head}</head><body><h1>{TITLE}</h1><div id='app'></div>"
        f"{''.join(scripts)}</body></html>"
    )


def make_json_ld(**fields: object) -> str:
    node = {"@type": "NewsArticle", "headline": TITLE, **fields}
    return f"<script type='application/ld+json'>{json.dumps(node)}</script>"


def make_state_script(**fields: object) -> str:
    return f"<script>window.__STATE__ = {json.dumps(fields)};</script>"


def escape_angle_brackets(text: str) -> str:
    return text.replace("<", "\\u003c").replace(">", "\\u003e")


@pytest.mark.parametrize(
    "markup",
    [
        make_app_shell(make_json_ld(articleBody="\n\n".join(PARAGRAPHS))),
        make_app_shell(make_json_ld(articleBody=MARKUP)),
        make_app_shell(
            make_json_ld(articleBody="\n\n".join(PARAGRAPHS)).replace('"headline"', '"broken": "a "quote"", "headline"')
        ),
        make_app_shell(make_json_ld(articleBody=MARKUP.replace("<", "&lt;").replace(">", "&gt;"))),
        make_app_shell(make_state_script(article={"id": 4, "content": MARKUP, "summary": "A short one."})),
        make_app_shell(f"<script type='application/json'>{escape_angle_brackets(STORY_JSON)}</script>"),
        make_app_shell(f"<script>self.push([1, {escape_angle_brackets(json.dumps(STORY_JSON))}])</script>"),
        make_app_shell(
            make_state_script(article={"content": MARKUP}, preview={"content": "".join(MARKUP.partition("</p>")[:2])})
        ),
    ],
    ids=["text", "markup", "broken", "entities", "state", "json", "json in a string", "with a preview"],
)
def test_the_body_of_a_client_rendered_page_is_extracted_from_its_data(markup: str) -> None:
    story = extract_story(markup)
    assert story.title == TITLE
    assert story.body.split("\n\n") == list(PARAGRAPHS)


@pytest.mark.parametrize(
    "markup",
    [
        make_app_shell(make_json_ld(articleBody="\n".join(PARAGRAPHS), isAccessibleForFree=False), head=""),
        make_app_shell(make_state_script(content=MARKUP), head=""),
        make_app_shell(
            make_state_script(stories=[{"content": MARKUP}, {"content": MARKUP.replace("lighthouse", "windmill")}])
        ),
        make_app_shell(make_state_script(caption=f"<p>{PARAGRAPHS[0] * 3}</p>")),
        make_app_shell('<script>x = "' + "<p>" * 400 + "\\</script>"),
        make_app_shell("<script>" * 70_000, "<p>"),
        make_app_shell("<script>" + '\\"' * 250_000 + "<p></script>"),
    ],
    ids=[
        "paywall",
        "not declared as an article",
        "several stories",
        "one paragraph",
        "broken",
        "unclosed scripts",
        "many escaped quotes",
    ],
)
def test_a_page_with_paywalled_ambiguous_or_broken_data_is_dropped(markup: str) -> None:
    with pytest.raises(Drop):
        extract_story(markup)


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
def test_the_body_next_to_the_title_is_found_in_any_block_format(blocks: object) -> None:
    teasers = [{"title": f"Teo Brandt paints wall {n}", "teaser": PARAGRAPHS[n].upper()} for n in range(3)]
    story = extract_story(
        make_app_shell(make_state_script(page={"post": {"name": TITLE, "parts": blocks}, "more": teasers}), head="")
    )
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_text_in_json_nested_in_a_string_is_found() -> None:
    blocks = json.dumps({"root": {"children": [{"text": paragraph} for paragraph in PARAGRAPHS]}})
    assert page_data.longest_text({"title": TITLE, "content": blocks}) == list(PARAGRAPHS)


def test_data_in_several_chunks_is_joined() -> None:
    data = "1:" + json.dumps({"title": TITLE, "body": "\n\n".join(PARAGRAPHS)})
    chunks = (data[start : start + 100] for start in range(0, len(data), 100))
    push_calls = "".join(f"self.__next_f.push({json.dumps([1, chunk])});" for chunk in chunks)
    assert extract_story(make_app_shell(f"<script>{push_calls}</script>")).body.split("\n\n") == list(PARAGRAPHS)


def test_the_updates_of_a_live_blog_become_its_body() -> None:
    updates = [{"@type": "BlogPosting", "articleBody": paragraph} for paragraph in PARAGRAPHS]
    markup = make_json_ld(liveBlogUpdate=updates).replace("NewsArticle", "LiveBlogPosting")
    story = extract_story(make_app_shell(f"<p>{PARAGRAPHS[0]}</p>", markup))
    assert story.kind == "live"
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_visible_text_is_preferred_to_json_ld() -> None:
    visible_text = "".join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS[:4])
    story = extract_story(make_app_shell(visible_text, make_json_ld(articleBody=MARKUP)))
    assert story.body.split("\n\n") == list(PARAGRAPHS[:4])


@pytest.mark.parametrize(
    "data",
    [
        "<script>window.__NUXT__={{data:[{{title:{title},body:{body}}}]}}</script>",
        "<script>window.STATE=JSON.parse({encoded})</script>",
        "<x-app data-page='{attribute}'></x-app>",
        "<x-story text='{markup}'></x-story>",
        "<textarea>{markup}</textarea>",
        "<script type='text/template'>{body}</script>",
    ],
    ids=["code", "a string of JSON", "an attribute", "markup in an attribute", "in a textarea", "in a template"],
)
def test_a_story_is_found_in_javascript_strings_and_in_attributes(data: str) -> None:
    value = json.dumps({"title": TITLE, "body": BODY})
    body = data.format(
        title=json.dumps(TITLE),
        body=BODY if "template" in data else json.dumps(BODY),
        encoded=json.dumps(value),
        attribute=escape(value, quote=True),
        markup=escape(BODY, quote=True),
    )
    assert extract_story(make_article(body=body, head=ARTICLE_META)).body == "\n\n".join(PARAGRAPHS)
