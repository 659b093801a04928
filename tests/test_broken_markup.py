"""Property tests of extraction on broken markup."""

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from aggregator.drops import Drop
from aggregator.reading.body import region
from aggregator.reading.page import parse_html
from tests.support.pages import PARAGRAPHS, TITLE, extract_story

TAGS = st.sampled_from(
    ("p", "div", "span", "a", "article", "main", "section", "ul", "li", "h1", "h2", "table", "tr", "td",
     "blockquote", "figure", "br", "form", "aside", "nav", "svg", "script", "template", "noscript", "body",
     "html", "b", "textarea")
)  # fmt: skip
ATTRIBUTES = st.sampled_from(["", " class='related'", " id=comments", " href='/x'", " hidden", " class='a", ' x="'])
WORDS = st.sampled_from(
    [*PARAGRAPHS, TITLE, "Check Also", "Leave a Reply", "By Ida Falk", "<", "&#0;", "&", "]]>", "\x00"]
)
PIECE = st.one_of(
    st.builds("<{}{}>".format, TAGS, ATTRIBUTES),
    st.builds("</{}>".format, TAGS),
    WORDS,
    st.text(max_size=8),
    st.sampled_from(["<!--", "-->", "<![CDATA[", "<?x", "</", "<>"]),
)
MARKUP = st.lists(PIECE, max_size=60).map("".join)
SETTINGS = settings(
    max_examples=settings.default.max_examples,
    database=None,
    suppress_health_check=list(HealthCheck),
)


@SETTINGS
@given(MARKUP)
def test_any_markup_gives_a_story_or_raises_drop(markup: str) -> None:
    try:
        story = extract_story(markup)
    except Drop:
        return
    assert all(line.strip() for line in story.body.split("\n\n"))


@SETTINGS
@given(MARKUP)
def test_extracted_text_contains_only_text_from_the_page(markup: str) -> None:
    try:
        tree = parse_html(markup, "https://glitterpost.example/a")
    except Drop:
        return
    words = "".join("".join(tree.itertext()).split())
    assert all(
        cell in words
        for line in region.extract_region(tree)
        for cell in "".join(line.split()).removeprefix("-").split("|")
    )
