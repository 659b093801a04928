import json

import pytest

from aggregator.reading.body.nextjs import render_pushed_data
from tests.pages import BODY, PARAGRAPHS, TITLE, read


def element(tag: str, children: object) -> list[object]:
    return ["$", tag, None, {"children": children}]


def pushes(stream: str) -> list[str]:
    chunks = (stream[start : start + 200] for start in range(0, len(stream), 200))
    return [f"self.__next_f.push({json.dumps([1, chunk])})".replace("<", "\\u003c") for chunk in chunks]


HEADLINE = element("h1", TITLE)
INNER_HTML = ["$", "div", None, {"dangerouslySetInnerHTML": {"__html": "$1a"}}]
STREAMS = {
    "elements": f"5:{json.dumps(element('article', [HEADLINE, [element('p', text) for text in PARAGRAPHS]]))}\n",
    "text row": f"1a:T{len(BODY.encode()):x},{BODY}5:{json.dumps(element('article', [HEADLINE, INNER_HTML]))}\n",
}


@pytest.mark.parametrize("stream", STREAMS.values(), ids=STREAMS)
def test_a_story_is_read_from_the_pushed_components(stream: str) -> None:
    scripts = "".join(f"<script>{push}</script>" for push in pushes(f'1:I[42,[],""]\n{stream}'))
    story = read(f"<html><title>{TITLE}</title><body><main><p>Loading…</p></main>{scripts}</body></html>")
    assert story.body == "\n\n".join(PARAGRAPHS)


def test_references_that_loop_are_rendered_once() -> None:
    rows = {"0": element("div", "$L1"), "1": element("p", ["$$5 <each>", "$L1", "$undefined"])}
    stream = "".join(f"{key}:{json.dumps(row)}\n" for key, row in rows.items())
    assert render_pushed_data(pushes(stream)) == "<div><p>$5 &lt;each&gt;</p></div>"
