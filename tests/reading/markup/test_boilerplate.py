import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

EXPECTED_BODY = "\n\n".join(PARAGRAPHS)
REPLIES = "".join(
    f"<p>Reply {n}: I was on that coast last summer, and the gulls there never stop.</p>" for n in range(40)
)


@pytest.mark.parametrize(
    "block",
    [
        "<div class='related-posts'><p>Somebody else was seen in a town with a dog last week, friends say.</p></div>",
        "<div class='newsletter-signup'><p>Leave your address with us and get the gulls every morning.</p></div>",
        "<div class='NewsletterModule'><p>Leave your address with us and get the gulls every morning.</p></div>",
        "<aside class='author-bio'><p>She has written about music for eleven years in three towns.</p></aside>",
        "<div class='disclaimer'><p>The paper may be paid by a boatyard if you buy a boat from it today.</p></div>",
        "<div class='blog-cta'><p>Book a lesson on a boat of ours today, and sail with us tomorrow.</p></div>",
        "<amp-consent><div>We use cookies on this page. <button>Accept</button></div></amp-consent>",
        "<div class='form'><h4>The gulls by mail</h4><p>Every Friday.</p><input type='email'><button>Go</button></div>",
        "<div><p>Would you buy a lighthouse?</p><label><input type='radio'>Yes</label></div>",
        "<article class='comment-body'><p>I was on that coast last summer, and the gulls never stop.</p></article>",
        "<div itemprop='comment'><p>I was on that coast last summer, and the gulls there never stop.</p></div>",
        "<div class='hidden'><p>The film could not be loaded, so try it again later, friends.</p></div>",
        "<p style='position: absolute; left: -9999px'>Copied from the paper that has all the gulls.</p>",
        "<div aria-hidden='true'><p>What nobody sees is not a part of the story that everybody reads here.</p></div>",
    ],
)
def test_blocks_marked_as_boilerplate_are_removed(block: str) -> None:
    body = BODY.replace("</p>\n", f"</p>\n{block}", 1)
    assert extract_story(make_article(body=body)).body == EXPECTED_BODY


@pytest.mark.parametrize("attribute", ["class='hidden'", "aria-hidden='true'", "style='display:none'"])
def test_hidden_text_behind_a_read_more_button_is_kept(attribute: str) -> None:
    paragraphs = [f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS]
    body = f"{''.join(paragraphs[:3])}<div {attribute}>{''.join(paragraphs[3:])}</div><button>Read more</button>"
    assert extract_story(make_article(body=body)).body == EXPECTED_BODY


@pytest.mark.parametrize("text_in_div", [PARAGRAPHS[2], "We bet she will."])
def test_a_div_between_paragraphs_is_kept(text_in_div: str) -> None:
    paragraphs = [f"<p>{paragraph}" for paragraph in PARAGRAPHS]
    paragraphs[2] = f"<div class='txt'>{text_in_div}<br><br></div>"
    body = "\n".join(paragraphs)
    assert extract_story(make_article(body=body)).body.split("\n\n") == [*PARAGRAPHS[:2], text_in_div, *PARAGRAPHS[3:]]


@pytest.mark.parametrize(
    "teaser",
    [
        "<p><a href='/x'>ACTOR TEO BRANDT PAINTS A GALLERY</a></p>",
        "<p><strong><a href='/x'>ACTOR TEO BRANDT PAINTS A GALLERY</a></strong></p>",
        "<p>À lire aussi <a href='/x'>L’acteur Teo Brandt peint une galerie</a></p>",
        "<p class='rm'><b>MORE ON TEO BRANDT:</b> <a href='/x'>Actor paints a gallery in one night</a></p>",
    ],
)
def test_a_teaser_between_paragraphs_is_removed(teaser: str) -> None:
    assert extract_story(make_article(body=BODY.replace("</p>\n", f"</p>\n{teaser}", 1))).body == EXPECTED_BODY


@pytest.mark.parametrize(
    "line",
    [
        "THEY SAID THAT <a href='/x'>THE OLD LIGHTHOUSE IS HAUNTED</a> AND LAUGHED.",
        "<a href='/x'>The old lighthouse is haunted, say the neighbours.</a>",
    ],
)
def test_a_sentence_with_a_link_is_kept(line: str) -> None:
    body = BODY.replace("</p>\n", f"</p>\n<p>{line}</p>", 1)
    assert "LIGHTHOUSE IS HAUNTED" in extract_story(make_article(body=body)).body.upper()


@pytest.mark.parametrize(
    "initial",
    ["<span class='sr-only'>M</span>", "<span aria-hidden='true'>M</span><span class='visually-hidden'>M</span>"],
)
def test_a_drop_cap_appears_once(initial: str) -> None:
    assert extract_story(make_article(body=BODY.replace("Mira", f"{initial}ira", 1))).body == EXPECTED_BODY


def test_a_boilerplate_class_around_the_whole_story_is_ignored() -> None:
    assert extract_story(make_article(body=f"<div class='share-container social'>{BODY}</div>")).body == EXPECTED_BODY


def test_a_boilerplate_block_is_removed_even_if_the_page_wrapper_has_a_similar_class() -> None:
    block = "<div class='disclaimer'><p>The paper may be paid by a boatyard if you buy a boat today.</p></div>"
    markup = make_article(body=BODY.replace("</p>\n", f"</p>\n{block}", 1))
    assert extract_story(markup.replace("<body>", "<body><div class='with-disclaimer'>")).body == EXPECTED_BODY


def test_nested_boilerplate_blocks_are_counted_once_and_removed() -> None:
    text = "<p>The paper may be paid by a boatyard if you buy a boat today.</p>"
    block = "<div class='disclaimer'>" + "<div class='disclaimer-part'>" * 3 + text + "</div>" * 4
    assert extract_story(make_article(body=BODY.replace("</p>\n", f"</p>\n{block}", 1))).body == EXPECTED_BODY


@pytest.mark.parametrize(
    "block",
    [
        "<div id='comments'>",
        "<ol class='comment-list'>",
        "<div class='infinite-scroll'>",
        "<div class='fact-box'>",
        "<glitter-post class='factbox'>",
        "<div id='cookie-consent'>",
    ],
)
def test_long_comments_further_stories_and_boxes_are_removed(block: str) -> None:
    assert extract_story(make_article(after=f"{block}{REPLIES}</div></ol></glitter-post>")).body == EXPECTED_BODY


def test_a_container_with_the_headline_is_kept() -> None:
    markup = (
        make_article()
        .replace("<article>", "<div class='infinite-scroll'><article>")
        .replace("<footer>", "</div><footer>")
    )
    assert extract_story(markup).body == EXPECTED_BODY


@pytest.mark.parametrize("element", ["nav", "footer", "aside", "button", "label", "script", "select"])
def test_navigation_and_controls_are_removed(element: str) -> None:
    block = f"<{element}>Somebody else was seen in a town with a dog last week, friends say.</{element}>"
    assert extract_story(make_article(body=BODY.replace("</p>\n", f"</p>\n{block}", 1))).body == EXPECTED_BODY


@pytest.mark.parametrize("element_id", ["social-media-reacts", "comments_of_the_neighbours", "the-related-boats"])
def test_an_id_generated_from_a_heading_does_not_mark_boilerplate(element_id: str) -> None:
    heading = element_id.replace("-", " ").replace("_", " ").capitalize()
    part = f"<section id='{element_id}'><h2 id='{element_id}-2'>{heading}</h2><p>{PARAGRAPHS[1]}</p></section>"
    body = f"<p>{PARAGRAPHS[0]}</p>{part}" + "".join(f"<p>{text}</p>" for text in PARAGRAPHS[2:])
    assert extract_story(make_article(body=body)).body.split("\n\n") == [PARAGRAPHS[0], heading, *PARAGRAPHS[1:]]


@pytest.mark.parametrize("role", ["complementary", "navigation", "toolbar", "search"])
def test_blocks_with_a_boilerplate_aria_role_are_removed(role: str) -> None:
    block = f"<div role='{role}'><p>Somebody else was seen in a town with a dog last week, friends say.</p></div>"
    assert extract_story(make_article(body=BODY.replace("</p>\n", f"</p>\n{block}", 1))).body == EXPECTED_BODY


def test_a_long_dialog_is_removed() -> None:
    dialog = f"<div role='dialog'><h2>Your choice</h2>{REPLIES}</div>"
    assert extract_story(make_article().replace("<body>", f"<body>{dialog}")).body == EXPECTED_BODY


def test_hidden_text_is_removed_unless_it_is_most_of_the_story() -> None:
    block = "<div style='display: none'><p>What nobody sees is not a part of the story.</p></div>"
    assert extract_story(make_article(body=BODY.replace("</p>\n", f"</p>\n{block}", 1))).body == EXPECTED_BODY
    first, rest = BODY.split("\n", 1)
    assert extract_story(make_article(body=f"{first}<div style='display:none'>{rest}</div>")).body == EXPECTED_BODY


@pytest.mark.parametrize(
    "part",
    [
        "<div class='teaser-text'><p>{}</p></div>",
        "<div class='hidden md:block'><p>{}</p></div>",
        "<div style='margin-left: -150px'><p>{}</p></div>",
        "<p><span class='tooltip'>{}<span class='tooltiptext'>A house with a lamp</span></span></p>",
        "<p>{}<sup><a href='#note1'>1</a></sup></p>",
    ],
)
def test_the_first_paragraph_is_kept_without_tooltips_and_footnote_marks(part: str) -> None:
    _, rest = BODY.split("\n", 1)
    assert extract_story(make_article(body=part.format(PARAGRAPHS[0]) + rest)).body == EXPECTED_BODY


def test_paragraphs_with_a_subscriber_class_are_kept() -> None:
    first, second, rest = BODY.split("\n", 2)
    story = extract_story(make_article(body=f"<div class='subscribe-content'>{first}{second}</div>{rest}"))
    assert story.body == EXPECTED_BODY


@pytest.mark.parametrize(
    "wrapper", ["<noscript>{}</noscript>", "<x-story><template shadowrootmode='open'>{}</template></x-story>"]
)
def test_a_story_in_noscript_or_in_a_shadow_dom_is_extracted(wrapper: str) -> None:
    assert extract_story(make_article(body=wrapper.format(BODY))).body == EXPECTED_BODY


def test_a_heading_that_contains_a_button_is_kept() -> None:
    part = f"<h2><button aria-expanded='false'>Why a lighthouse</button></h2><div><p>{PARAGRAPHS[1]}</p></div>"
    body = f"<p>{PARAGRAPHS[0]}</p>{part}" + "".join(f"<p>{text}</p>" for text in PARAGRAPHS[2:])
    assert "Why a lighthouse" in extract_story(make_article(body=body)).body.split("\n\n")


@pytest.mark.parametrize(
    "card",
    [
        "<div><a href='/x'><img src='x.jpg'><b>Teo Brandt paints</b><span>He has a ladder and a pot.</span></a></div>",
        "<p><strong>PLUS: </strong><a href='/x'>Teo Brandt paints a gallery in one long night</a></p>",
    ],
)
def test_a_teaser_card_or_a_labelled_link_is_removed(card: str) -> None:
    assert extract_story(make_article(body=BODY.replace("</p>\n", f"</p>\n{card}", 1))).body == EXPECTED_BODY
