import pytest

from aggregator.reading import Reading
from aggregator.reading.titles import extract_title, find_headline
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story, make_article, make_page


def open_page(head: str, body: str) -> Reading:
    return Reading.open(make_page(f"<html><head>{head}</head><body>{body}{BODY}</body></html>"))


def make_json_ld(headline: str) -> str:
    return f'<script type="application/ld+json">{{"@type": "NewsArticle", "headline": "{headline}"}}</script>'


@pytest.mark.parametrize("logo", ["Glitter Post", "The Harbour Blog", "Menu", "Our BLOG"])
def test_the_headline_is_distinguished_from_the_site_heading(logo: str) -> None:
    reading = open_page("<title>A Lamp Is Sold | Glitter Post</title>", f"<h1>{logo}</h1><h1>A Lamp Is Sold</h1>")
    assert extract_title(reading) == "A Lamp Is Sold"
    heading = find_headline(reading)
    assert heading is not None
    assert heading.text == "A Lamp Is Sold"


def test_a_heading_that_shares_no_word_with_the_declared_title_is_ignored() -> None:
    reading = open_page(
        "<meta property='og:title' content='A Lamp Is Sold'><title>A Lamp Is Sold</title>", "<h1>Pulse!</h1>"
    )
    assert extract_title(reading) == "A Lamp Is Sold"


def test_the_heading_is_preferred_to_an_seo_title() -> None:
    head = "<meta property='og:title' content='Sold: Lamp at 7 Quays'><title>Sold: Lamp at 7 Quays</title>"
    heading = "<h1>The Lamp at the Quays Is Sold</h1>"
    assert extract_title(open_page(head, heading)) == "The Lamp at the Quays Is Sold"
    title = extract_title(open_page(head + make_json_ld("Sold: Lamp at 7 Quays"), heading))
    assert title == "The Lamp at the Quays Is Sold"


@pytest.mark.parametrize("heading", ["A Lamp Is Sold", "Harbour: A Lamp Is Sold at Night"])
def test_a_declared_title_with_its_kicker_is_kept(heading: str) -> None:
    head = f"{make_json_ld('Harbour: A Lamp Is Sold')}<title>Harbour: A Lamp Is Sold</title>"
    assert extract_title(open_page(head, f"<h1>{heading}</h1>")) == "Harbour: A Lamp Is Sold"


@pytest.mark.parametrize("truncated", ["A Lamp Is So", "A Lamp Is…", "A Lamp Is ...", "A Lamp Is Sold at "])
def test_the_heading_is_preferred_to_a_truncated_declared_title(truncated: str) -> None:
    heading = 'A Lamp Is Sold at "Night"'
    assert extract_title(open_page(make_json_ld(truncated), f"<h1>{heading}</h1>")) == heading
    title = extract_title(open_page(f"{make_json_ld(truncated)}<title>{truncated}</title>", f"<h1>{heading}</h1>"))
    assert title == heading


def test_a_section_after_a_pipe_is_removed_from_the_title() -> None:
    head = f"{make_json_ld('A Lamp Is Sold | Opinion')}<title>A Lamp Is Sold | Opinion</title>"
    assert extract_title(open_page(head, "<h1>A Lamp Is Sold</h1>")) == "A Lamp Is Sold"


def test_the_host_name_after_a_pipe_is_removed_from_the_title() -> None:
    title = extract_title(open_page("<meta property='og:title' content='A Lamp Is Sold | GlitterPost'>", ""))
    assert title == "A Lamp Is Sold"
    assert extract_title(open_page("<title>A Lamp | Two Quays</title>", "")) == "A Lamp | Two Quays"


def test_a_page_without_a_heading_or_title_element_has_no_title() -> None:
    assert extract_title(open_page("", "")) == ""
    assert find_headline(open_page("", "")) is None


@pytest.mark.parametrize("logo", ["", "<h1>Glitter Post</h1>", "<h1></h1>", "<h1>Pulse!</h1>"])
def test_the_headline_falls_back_to_any_element_that_matches_the_title(logo: str) -> None:
    head = "<title>A Lamp Is Sold | Glitter Post</title><meta property='og:site_name' content='Glitter Post'>"
    for tag in ("h3", "span"):
        heading = find_headline(open_page(head, f"{logo}<h2>Most Read</h2><{tag}>A Lamp Is Sold</{tag}>"))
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
def test_kickers_buttons_and_hidden_text_are_removed_from_the_headline(heading: str) -> None:
    story = extract_story(make_article().replace(f"<h1>{TITLE}</h1>", f"<h1>{heading}</h1>"))
    assert story.title == TITLE
    assert story.body.split("\n\n") == list(PARAGRAPHS)


def test_a_heading_that_matches_the_domain_name_is_ignored() -> None:
    markup = f"<title>{TITLE}</title><body><h1>Lamp &amp; Lantern</h1><h2>{TITLE}</h2>{BODY}</body>"
    assert extract_story(markup, "https://www.lampandlantern.example/sails").title == TITLE


def test_mixed_case_is_preferred_to_upper_case() -> None:
    head = "<title>A LAMP IS SOLD</title><meta property='og:title' content='A LAMP IS SOLD'>"
    assert extract_title(open_page(head, "<h1>A Lamp Is Sold</h1>")) == "A Lamp Is Sold"
    title = extract_title(open_page(head.replace("A LAMP IS SOLD", "A Lamp Is Sold"), "<h1>A LAMP IS SOLD</h1>"))
    assert title == "A Lamp Is Sold"


def test_the_second_heading_is_used_if_the_title_element_has_only_the_site_name() -> None:
    reading = open_page("<title>Glitter Post</title>", "<h1>Glitter Post</h1><h1>A Lamp Is Sold</h1>")
    assert extract_title(reading) == "A Lamp Is Sold"


def test_removing_markup_from_the_title_leaves_no_space_before_a_comma() -> None:
    declared = "<meta property='og:title' content='The &lt;em&gt;Lamp&lt;/em&gt;, Sold'>"
    assert extract_title(open_page(declared, "<h1>The <em>Lamp</em>, Sold</h1>")) == "The Lamp, Sold"


def test_a_chinese_site_name_is_removed_without_surrounding_spaces() -> None:
    head = "<title>米拉买下灯塔-星光网</title><meta property='og:site_name' content='星光网'>"
    assert extract_title(open_page(head, "")) == "米拉买下灯塔"


@pytest.mark.parametrize("banner", ["Blog", "The Lamp Blog", "News and gossip from the harbour"])
@pytest.mark.parametrize("headline", ["A Lamp Is Sold at Night", "Sold!"])
def test_a_heading_that_the_window_title_confirms_beats_a_banner(banner: str, headline: str) -> None:
    post = f"<article><h2 itemprop='headline'>{headline}</h2>{BODY}</article>"
    body = f"<main itemscope itemtype='https://schema.org/Article'><h1 itemprop='headline'>{banner}</h1>{post}</main>"
    assert extract_title(open_page(f"<title>{headline} – The Evening Lamp</title>", body)) == headline


@pytest.mark.parametrize(
    "body",
    [
        "<h1>Lamp Sold</h1><h2>{}</h2>",
        "<article><header><h1>Lamp Sold</h1></header><div><h2>{}</h2></div></article>",
        "<h1>Lamp Sold</h1><div class='related'><h2>{}</h2></div>",
        f"<h1>Lamp Sold</h1><article>{BODY}<h2>{{}}</h2></article>",
    ],
    ids=["standfirst", "in the article", "teaser", "subheading"],
)
def test_a_short_headline_is_no_banner(body: str) -> None:
    window = "The Oldest Lamp in the Harbour Has a New Owner"
    assert find_headline(open_page(f"<title>{window}</title>", body.format(window))).text == "Lamp Sold"
