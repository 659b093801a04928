import json

import pytest

from aggregator.reading.body.nextjs import render_pushed_data
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story


def make_element(tag: str, children: object) -> list[object]:
    return ["$", tag, None, {"children": children}]


def make_push_calls(stream: str) -> list[str]:
    chunks = (stream[start : start + 200] for start in range(0, len(stream), 200))
    return [f"self.__next_f.push({json.dumps([1, chunk])})".replace("<", "\\u003c") for chunk in chunks]


HEADLINE = make_element("h1", TITLE)
PARAGRAPH_ELEMENTS = [make_element("p", text) for text in PARAGRAPHS]
INNER_HTML = ["$", "div", None, {"dangerouslySetInnerHTML": {"__html": "$1a"}}]
STREAMS = {
    "elements": f"5:{json.dumps(make_element('article', [HEADLINE, PARAGRAPH_ELEMENTS]))}\n",
    "text row": f"1a:T{len(BODY.encode()):x},{BODY}5:{json.dumps(make_element('article', [HEADLINE, INNER_HTML]))}\n",
}


@pytest.mark.parametrize("stream", STREAMS.values(), ids=STREAMS)
def test_a_story_is_extracted_from_server_components(stream: str) -> None:
    scripts = "".join(f"<script>{push}</script>" for push in make_push_calls(f'1:I[42,[],""]\n{stream}'))
    story = extract_story(f"<html><title>{TITLE}</title><body><main><p>Loading…</p></main>{scripts}</body></html>")
    assert story.body == "\n\n".join(PARAGRAPHS)


def test_circular_references_are_rendered_once() -> None:
    rows = {"0": make_element("div", "$L1"), "1": make_element("p", ["$$5 <each>", "$L1", "$undefined"])}
    stream = "".join(f"{key}:{json.dumps(row)}\n" for key, row in rows.items())
    assert render_pushed_data(make_push_calls(stream)) == "<div><p>$5 &lt;each&gt;</p></div>"


@pytest.mark.parametrize(
    "code", ["window.slots = window.slots || [];", "(function(w){w.q=[]})(self)", '{"@type": "WebSite"}', "track('a');"]
)
@pytest.mark.parametrize("is_inner_html", [False, True])
def test_the_code_of_a_script_component_is_not_text(code, is_inner_html):
    content = {"dangerouslySetInnerHTML": {"__html": code}} if is_inner_html else {"children": code}
    row = [["$", "$L9", None, {"id": "slots", **content}], HEADLINE]
    assert render_pushed_data(make_push_calls(f"5:{json.dumps(row)}\n")) == f"<h1>{TITLE}</h1>"


@pytest.mark.parametrize(
    "text", [PARAGRAPHS[0], "She sang for her friend(s); he left by the window. Nobody said {sic} why."]
)
def test_a_component_with_an_id_keeps_its_prose(text):
    row = ["$", "$L9", None, {"id": "lead", "children": text}]
    assert render_pushed_data(make_push_calls(f"5:{json.dumps(row)}\n")) == text


def test_a_story_that_embeds_a_script_is_no_script():
    markup = f"{PARAGRAPHS[0]}<br><script>window.ads.push({{}});</script>{PARAGRAPHS[1]} (Glitter Post)"
    row = ["$", "$L9", None, {"dangerouslySetInnerHTML": {"__html": markup}}]
    assert render_pushed_data(make_push_calls(f"5:{json.dumps(row)}\n")) == markup
