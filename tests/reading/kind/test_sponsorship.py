"""The label of an advertisement in a story is not the story's."""

import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

LEAD = f"<p>{PARAGRAPHS[0]}</p>"
CARD = "<div><b>SPONSORED</b><p>Our water comes from a rock.</p><a href='https://shop.example/'>Shop</a></div>"


@pytest.mark.parametrize(
    "markup",
    [
        make_article(LEAD + CARD + BODY),
        make_article(f"<p>She <a href='/x'>did it</a>.</p><p>Sponsored</p>{BODY}"),
        make_article("", before=LEAD + CARD + BODY),
        make_article(f"<div class='kg-card kg-cta-card'>{CARD}</div>{BODY}"),
        make_article(CARD + BODY),
        make_article("", before=f"{LEAD}<div class='byline'><p>Sponsored by Rock</p><p>Try our water</p></div>{BODY}"),
        make_article(f"{LEAD}<div>Sponsored by Rock<a href='https://shop.example/'><img src='/a.png'></a></div>{BODY}"),
        make_article(f"{LEAD}<aside><p>Sponsored content</p><ins class='slot'></ins></aside>{BODY}"),
    ],
    ids=["card", "bare label", "no container", "call to action", "opening card", "text", "link", "slot"],
)
def test_an_advertisement_does_not_make_the_story_sponsored(markup: str) -> None:
    assert extract_story(markup).promotion is None


@pytest.mark.parametrize(
    "markup",
    [
        make_article(f"<p>Sponsored</p>{BODY}"),
        make_article(before=f"<div>{LEAD}<span>Sponsored</span><p>By Ida Falk</p></div>"),
        make_article("", before=f"{LEAD}<p>Sponsored</p>{BODY}"),
        make_article("", before=f"{LEAD}<div class='byline'><p>Sponsored by Dozewell</p></div>{BODY}"),
        make_article("", before=f"{LEAD}<aside>Paid content</aside><p>By Ida Falk.</p>{BODY}"),
        make_article("", before=f"{LEAD}<div><b>Paid content</b><p>By Ida Falk</p><p>2 May 2026</p></div>{BODY}"),
        make_article(f"<p class='standfirst'>She sleeps well.</p><div>Sponsored</div>{BODY}"),
        make_article(f"<p>Sponsored</p>{BODY}<p>It is <a href='https://shop.example/'>on sale</a>.</p>", after=LEAD),
        make_article(before=f"{LEAD}<p class='disclosure'>This post is sponsored by Dozewell.</p>"),
    ],
    ids=["first line", "header", "line", "box", "aside", "with a byline", "standfirst", "link in text", "sentence"],
)
def test_a_label_above_the_text_does(markup: str) -> None:
    assert extract_story(markup).promotion == "sponsored"


@pytest.mark.parametrize(
    "content",
    [
        "<p>Sponsored Content</p><div id='slot'></div>",
        "<p>Sponsored Content</p><iframe src='https://ads.example/'></iframe>",
        "<script src='https://ads.example/a.js'></script><p>Sponsored Content</p>",
        "<p>Sponsored Content</p><amp-ad type='doubleclick'></amp-ad>",
        "<p><strong>Sponsored Content</strong></p><!-- tag --><script src='https://ads.example/a.js'></script>",
        "<p>Sponsored by Rock</p><a href='/out/1'><img src='/banner.png'></a>",
        "<p>Sponsored by Rock</p><p>Best water of 2027</p>",
        "<p>This content is sponsored by Rock.</p><p>Drink it today.</p>",
    ],
)
def test_any_content_beside_a_label_in_the_text_is_an_advertisement(content: str) -> None:
    assert extract_story(make_article("", before=f"{LEAD}<div>{content}</div>{BODY}")).promotion is None


@pytest.mark.parametrize(
    ("beside", "promotion"),
    [
        ("<i class='icon'></i> <a href='https://social.example/'>Share</a>", "sponsored"),
        ("<a href='https://shop.example/'><img src='/banner.png'></a>", None),
        ("<ins></ins>", None),
        ("<p>Drink it today.</p>", None),
        ("<a href='https://shop.example/'>Shop now</a>", None),
    ],
)
def test_an_advertisement_may_also_follow_a_standfirst(beside: str, promotion: str | None) -> None:
    top = f"<p class='standfirst'>She sleeps well.</p><div><b>Sponsored by Rock</b>{beside}</div>"
    assert extract_story(make_article("", before=top + BODY)).promotion == promotion


@pytest.mark.parametrize("first", [LEAD, "<p class='lead'>She sleeps well.</p>"])
@pytest.mark.parametrize(
    "advertisement",
    [
        "<div id='slot'></div>",
        "<p><ins></ins></p>",
        "<p><a href='/go/rock'>Try our water.</a></p>",
        "<figure><a href='https://shop.example/'><img src='/banner.png'></a></figure>",
        "<p>Our water comes from a rock. <a href='https://shop.example/'>Try it</a></p>",
    ],
)
def test_an_advertisement_need_not_share_a_box_with_its_label(first: str, advertisement: str) -> None:
    assert extract_story(make_article(f"{first}<p>Sponsored Content</p>{advertisement}{BODY}")).promotion is None


def test_a_byline_in_a_header_is_no_text_that_a_label_interrupts() -> None:
    header = f"<div>{LEAD}<div>Sponsored by Dozewell</div><p>By Ida Falk.</p></div>"
    assert extract_story(make_article(before=header)).promotion == "sponsored"


@pytest.mark.parametrize(
    "slot",
    [
        "<div class='ad-container'><span>Sponsored</span></div>",
        "<div id='div-gpt-1'>Sponsored</div>",
        "<div data-slot='inline'><p>Sponsored content</p></div>",
        "<aside><span class='adLabel'>Sponsored</span></aside>",
    ],
)
def test_an_empty_slot_below_the_lead_does_not_make_the_story_sponsored(slot: str) -> None:
    top = f"<p class='lead'>She sleeps well.</p>{slot}"
    assert extract_story(make_article(top + BODY)).promotion is None
    assert extract_story(make_article("", before=top + BODY)).promotion is None


@pytest.mark.parametrize(
    "quotation",
    [
        f"{LEAD}<blockquote><p>This post is sponsored by Rock.</p></blockquote>",
        "<p>She was fined for a post that ended thus:</p><p><i>This post is sponsored by Rock.</i></p>",
        "<p>She was fined, because the words <i>This post is sponsored by Rock</i> were too small.</p>",
        "<p>She was fined for a post that ended thus:<br>This post is sponsored by Rock.</p>",
    ],
)
def test_a_quoted_disclosure_does_not_make_the_story_sponsored(quotation: str) -> None:
    assert extract_story(make_article(quotation + BODY)).promotion is None


def test_a_disclosure_may_have_a_label_of_its_own() -> None:
    disclosure = "<p><b>Disclosure:</b> This post is sponsored by Rock.</p>"
    assert extract_story(make_article(LEAD + disclosure + BODY)).promotion == "sponsored"


@pytest.mark.parametrize(
    "opening",
    [
        "<p class='lead'>She sleeps well.</p><p class='ad-disclaimer'>This post is sponsored by Rock.</p>",
        "<p class='lead'>She sleeps well.</p><div class='ad-disclosure'>Sponsored</div>",
        "<p>A quick note before we begin: <em>This post is sponsored by Rock.</em></p>",
    ],
)
def test_the_outlets_own_disclosure_is_no_slot_and_no_quotation(opening: str) -> None:
    assert extract_story(make_article(opening + BODY)).promotion == "sponsored"
