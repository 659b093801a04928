import pytest

from aggregator.reading import Reading
from aggregator.reading.titles import extract_title, find_headline
from tests.pages import BODY, PARAGRAPHS, TITLE, article, page
from tests.pages import read as story_of


def read(head: str, body: str) -> Reading:
    return Reading.open(page(f"<html><head>{head}</head><body>{body}{BODY}</body></html>"))


def linked(line: str) -> str:
    return f'<script type="application/ld+json">{{"@type": "NewsArticle", "headline": "{line}"}}</script>'


@pytest.mark.parametrize("logo", ["Glitter Post", "The Harbour Blog", "Menu", "Our BLOG"])
def test_the_heading_of_the_story_is_told_from_that_of_the_site(logo: str) -> None:
    reading = read("<title>A Lamp Is Sold | Glitter Post</title>", f"<h1>{logo}</h1><h1>A Lamp Is Sold</h1>")
    assert extract_title(reading) == "A Lamp Is Sold"
    heading = find_headline(reading)
    assert heading is not None
    assert heading.text == "A Lamp Is Sold"


def test_a_heading_that_shares_no_word_with_the_declared_title_is_not_the_story_s() -> None:
    reading = read(
        "<meta property='og:title' content='A Lamp Is Sold'><title>A Lamp Is Sold</title>", "<h1>Pulse!</h1>"
    )
    assert extract_title(reading) == "A Lamp Is Sold"


def test_the_heading_beats_a_title_written_for_search_engines() -> None:
    head = "<meta property='og:title' content='Sold: Lamp at 7 Quays'><title>Sold: Lamp at 7 Quays</title>"
    heading = "<h1>The Lamp at the Quays Is Sold</h1>"
    assert extract_title(read(head, heading)) == "The Lamp at the Quays Is Sold"
    assert extract_title(read(head + linked("Sold: Lamp at 7 Quays"), heading)) == "The Lamp at the Quays Is Sold"


@pytest.mark.parametrize("heading", ["A Lamp Is Sold", "Harbour: A Lamp Is Sold at Night"])
def test_a_declared_title_with_its_kicker_is_kept(heading: str) -> None:
    head = f"{linked('Harbour: A Lamp Is Sold')}<title>Harbour: A Lamp Is Sold</title>"
    assert extract_title(read(head, f"<h1>{heading}</h1>")) == "Harbour: A Lamp Is Sold"


@pytest.mark.parametrize("cut", ["A Lamp Is So", "A Lamp Is…", "A Lamp Is ...", "A Lamp Is Sold at "])
def test_a_declared_title_that_was_cut_gives_way_to_the_heading(cut: str) -> None:
    heading = 'A Lamp Is Sold at "Night"'
    assert extract_title(read(linked(cut), f"<h1>{heading}</h1>")) == heading
    assert extract_title(read(f"{linked(cut)}<title>{cut}</title>", f"<h1>{heading}</h1>")) == heading


def test_a_section_after_a_bar_is_no_part_of_the_title() -> None:
    head = f"{linked('A Lamp Is Sold | Opinion')}<title>A Lamp Is Sold | Opinion</title>"
    assert extract_title(read(head, "<h1>A Lamp Is Sold</h1>")) == "A Lamp Is Sold"


def test_the_host_s_name_after_a_bar_is_no_part_of_the_title() -> None:
    assert (
        extract_title(read("<meta property='og:title' content='A Lamp Is Sold | GlitterPost'>", "")) == "A Lamp Is Sold"
    )
    assert extract_title(read("<title>A Lamp | Two Quays</title>", "")) == "A Lamp | Two Quays"


def test_a_page_without_any_heading_or_title_has_none() -> None:
    assert extract_title(read("", "")) == ""
    assert find_headline(read("", "")) is None


@pytest.mark.parametrize("logo", ["", "<h1>Glitter Post</h1>", "<h1></h1>", "<h1>Pulse!</h1>"])
def test_where_no_first_heading_is_the_storys_what_has_its_title_is(logo: str) -> None:
    head = "<title>A Lamp Is Sold | Glitter Post</title><meta property='og:site_name' content='Glitter Post'>"
    for tag in ("h3", "span"):
        heading = find_headline(read(head, f"{logo}<h2>Most Read</h2><{tag}>A Lamp Is Sold</{tag}>"))
        assert heading is not None
        assert heading.tag == tag
        assert heading.text == "A Lamp Is Sold"


@pytest.mark.parametrize(
    "heading",
    [
        "Mira Solano Buys a Lighthouse<br>and Learns to Sail",
        f"<span class='kicker'>Exclusive</span><span>{TITLE}</span>",
        f"<span class='wide'>{TITLE}</span><span class='narrow'>{TITLE}</span>",
        f"{TITLE}<button>Share</button>",
        f"<span class='sr-only'>For subscribers:</span>{TITLE}",
        f"<span>{TITLE}</span><small>The singer paid in coins</small>",
    ],
)
def test_a_headline_is_read_as_people_see_it(heading: str) -> None:
    story = story_of(article().replace(f"<h1>{TITLE}</h1>", f"<h1>{heading}</h1>"))
    assert story.title == TITLE
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_a_heading_with_the_name_that_the_address_spells_out_is_the_sites() -> None:
    markup = f"<title>{TITLE}</title><body><h1>Lamp &amp; Lantern</h1><h2>{TITLE}</h2>{BODY}</body>"
    assert story_of(markup, "https://www.lampandlantern.example/sails").title == TITLE


def test_a_title_in_capitals_gives_way_to_the_same_in_small_letters() -> None:
    head = "<title>A LAMP IS SOLD</title><meta property='og:title' content='A LAMP IS SOLD'>"
    assert extract_title(read(head, "<h1>A Lamp Is Sold</h1>")) == "A Lamp Is Sold"
    assert (
        extract_title(read(head.replace("A LAMP IS SOLD", "A Lamp Is Sold"), "<h1>A LAMP IS SOLD</h1>"))
        == "A Lamp Is Sold"
    )


def test_where_the_window_names_the_site_alone_the_second_heading_is_the_story_s() -> None:
    reading = read("<title>Glitter Post</title>", "<h1>Glitter Post</h1><h1>A Lamp Is Sold</h1>")
    assert extract_title(reading) == "A Lamp Is Sold"


def test_markup_in_a_declared_title_leaves_no_blank_before_a_comma() -> None:
    declared = "<meta property='og:title' content='The &lt;em&gt;Lamp&lt;/em&gt;, Sold'>"
    assert extract_title(read(declared, "<h1>The <em>Lamp</em>, Sold</h1>")) == "The Lamp, Sold"


def test_the_name_of_a_site_in_chinese_needs_no_blank_before_it() -> None:
    head = "<title>米拉买下灯塔-星光网</title><meta property='og:site_name' content='星光网'>"
    assert extract_title(read(head, "")) == "米拉买下灯塔"
