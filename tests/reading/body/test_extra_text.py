import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

POST = "After six years we have decided to part as friends, and we ask you to leave the gulls in peace."
TWEET = (
    f"<blockquote class='twitter-tweet'><p>{POST}</p>&mdash; Mira Solano (@mira) "
    "<a href='https://posts.example/1'>November 22, 2026</a></blockquote>"
)
INSTAGRAM = (
    "<blockquote class='instagram-media'><div><a href='/p'><div>View this post on Instagram</div></a>"
    f"<p><a href='/p'>{POST}</a></p><p>A post shared by <a href='/m'>Mira Solano</a> (@mira)</p></div></blockquote>"
)
CAPTIONS = (
    "Teo Brandt arrived by rowing boat in a silver oilskin that his grandmother wore on the herring fleet.",
    "Ada Quist chose a green velvet suit and carried the lantern of the lighthouse all evening.",
    "Ilo Marr wore a cape of knitted postcards and refused to turn round for the cameras.",
)


def make_figures(caption: str = "<figcaption>{} Photo: Pim Aalders</figcaption>") -> str:
    return "".join(f"<figure><img src='/{n}.jpg'>{caption.format(text)}</figure>" for n, text in enumerate(CAPTIONS))


@pytest.mark.parametrize("embed", [f"<div class='social-embed'>{TWEET}</div>", INSTAGRAM])
def test_an_embedded_post_is_kept_with_its_author(embed: str) -> None:
    story = extract_story(make_article(body=BODY + embed))
    assert story.body == "\n\n".join(PARAGRAPHS)
    assert story.extra_text == f"{POST}\n\nMira Solano (@mira)"


def test_a_post_in_the_body_is_not_stored_twice() -> None:
    story = extract_story(make_article(body=BODY + TWEET))
    assert f"{story.body}{story.extra_text}".count(POST) == 1


def test_a_post_in_the_sidebar_is_ignored() -> None:
    assert extract_story(make_article(after=f"<div class='sidebar'>{INSTAGRAM}</div>")).extra_text == ""


@pytest.mark.parametrize(
    "caption",
    [
        "<figcaption>{} Photo: Pim Aalders</figcaption>",
        "<figcaption><span class='caption-text'>{}</span> <span class='credit'>Pim Aalders</span></figcaption>",
        "<div class='slide-caption'><p>{}</p><p>Photo: Pim Aalders</p></div>",
    ],
)
@pytest.mark.parametrize("name", ["gallery", "carousel"])
def test_the_captions_of_a_gallery_are_kept_without_credits(caption: str, name: str) -> None:
    story = extract_story(make_article(after=f"<div class='{name}'>{make_figures(caption)}</div>"))
    assert story.extra_text == "\n\n".join(CAPTIONS)


def test_a_story_that_consists_of_captions_is_not_dropped() -> None:
    story = extract_story(
        make_article(body=f"<p>The island rolled out its only carpet on Saturday.</p>{make_figures()}")
    )
    assert story.extra_text == "\n\n".join(CAPTIONS)


def test_the_captions_of_an_ordinary_story_are_left_out() -> None:
    assert extract_story(make_article(body=BODY + make_figures())).extra_text == ""


def test_a_promoted_gallery_with_its_own_title_is_ignored() -> None:
    gallery = f"<div class='gallery'><h2 class='gallery-title'>Ten best coats</h2><p>{POST}</p>{make_figures()}</div>"
    story = extract_story(make_article(body=BODY + gallery))
    assert story.body == "\n\n".join(PARAGRAPHS)
    assert story.extra_text == ""


def test_the_text_of_embedded_posts_is_cut() -> None:
    long_post = f"{POST} " * 600
    story = extract_story(make_article(body=BODY + INSTAGRAM.replace(POST, long_post)))
    assert story.extra_text == long_post[:50_000]
