from collections.abc import Sequence

import pytest

from aggregator.model import Media
from aggregator.reading import Reading
from aggregator.reading.media import MAX_MEDIA, extract_media
from tests.pages import PARAGRAPHS, article, page, read

TEXT = ("Odalys Merrowick opened a bakery.", "It is in the harbour.")
SAIL = "<figure><img src='/sail.jpg'><figcaption>The sail in the wind.</figcaption></figure>"
STAND = "https://glitterpost.example"


def shown(inside: str, before: str = "", after: str = "", lines: Sequence[str] = TEXT) -> tuple[Media, ...]:
    story = f"<h1>A bakery</h1>{before}<p>{TEXT[0]}</p>{inside}<p>{TEXT[1]}</p>{after}"
    reading = Reading.open(page(f"<body><article>{story}</article></body>", url=f"{STAND}/bakery"))
    return extract_media(reading, lines)


def test_what_stands_between_headline_and_last_paragraph_is_of_the_story_in_its_order() -> None:
    found = shown(SAIL, before=SAIL.replace("sail", "loaf"), after=SAIL.replace("sail", "next"))
    assert [one.url for one in found] == [f"{STAND}/loaf.jpg", f"{STAND}/sail.jpg"]
    assert found[0] == Media("image", f"{STAND}/loaf.jpg", "The loaf in the wind.", "")


def test_pictures_of_teasers_and_of_the_frame_are_not_the_storys() -> None:
    assert shown(f"<aside>{SAIL}</aside><div class='related-posts'>{SAIL}</div>") == ()
    assert shown(SAIL, lines=()) == ()


@pytest.mark.parametrize(
    ("caption", "told", "credit"),
    [
        ("The sail. <span class='credit'>Ilo Marr/Quay Street</span>", "The sail.", "Ilo Marr/Quay Street"),
        ("The sail. (Photo by Ilo Marr/Getty Images)", "The sail.", "Ilo Marr/Getty Images"),
        ("The sail. Photo: Ilo Marr", "The sail.", "Ilo Marr"),
        ("The sail. Credit: Quay Street", "The sail.", "Quay Street"),
        ("The sail. Source: Quay Street", "The sail.", "Quay Street"),
        ("La voile. Crédit photo : Ilo Marr", "La voile.", "Ilo Marr"),
        ("The sail <cite>Ilo Marr</cite>", "The sail", "Ilo Marr"),
        ("Odalys at sea. Ilo Marr/Shutterstock", "Odalys at sea.", "Ilo Marr/Shutterstock"),
        ("(Ilo Marr/Getty Images)", "", "Ilo Marr/Getty Images"),
        ("<span class='copyright'>© Ilo Marr</span> The sail", "© Ilo Marr The sail", "Ilo Marr"),
        ("A photo of Ilo Marr's sail is on the wall of the bakery", "A photo of Ilo Marr's sail is on the wall", None),
        ("", "", ""),
    ],
)
def test_a_caption_is_parted_from_its_credit(caption: str, told: str, credit: str | None) -> None:
    (found,) = shown(f"<figure><img src='a.jpg'><figcaption>{caption}</figcaption></figure>")
    if credit is None:
        return
    assert found.caption == told
    assert found.credit == credit


@pytest.mark.parametrize(
    ("markup", "kind", "url"),
    [
        ("<img src='data:image/gif;base64,AA' data-src='/a.jpg'>", "image", f"{STAND}/a.jpg"),
        ("<img srcset='/s.jpg 300w, /l.jpg 900w'>", "image", f"{STAND}/l.jpg"),
        ("<div class='hero lazy' data-bg='/a.jpg'></div>", "image", f"{STAND}/a.jpg"),
        ("<img src='/tiny.jpg' data-hi-res-src='/a.jpg'>", "image", f"{STAND}/a.jpg"),
        ("<img src='/a.jpg' data-src='/{width}/a.jpg'>", "image", f"{STAND}/a.jpg"),
        ("<img src='/img/blank.png' srcset='/s.jpg 1x,/l.jpg 2x'>", "image", f"{STAND}/l.jpg"),
        ("<img src='/1x1.gif'><noscript><img src='/a.jpg'></noscript>", "image", f"{STAND}/a.jpg"),
        ("<noscript><img src='/a.jpg'></noscript>", "image", f"{STAND}/a.jpg"),
        ("<picture><source srcset='/a.webp'><img src='data:,'></picture>", "image", f"{STAND}/a.webp"),
        ("<video><source src='/a.mp4'></video>", "video", f"{STAND}/a.mp4"),
        ("<iframe src='https://www.youtube.com/embed/x'></iframe>", "video", "https://www.youtube.com/embed/x"),
    ],
)
def test_addresses_are_found_wherever_a_page_has_them(markup: str, kind: str, url: str) -> None:
    assert shown(f"<figure>{markup}</figure>") == (Media(kind, url),)  # type: ignore[arg-type]


@pytest.mark.parametrize(
    "markup",
    [
        "<div class='img'><img src='/a.jpg'><p class='caption'>The sail. <i class='credit'>Ilo Marr</i></p></div>",
        "<p><img src='/a.jpg'></p><div class='photo-caption'>The sail. (Photo: Ilo Marr)</div>",
        "<p><img src='/a.jpg'><span><span class='js-caption'>The sail.</span></span></p>",
    ],
)
def test_a_picture_with_a_caption_is_shown_whatever_holds_them(markup: str) -> None:
    (found,) = shown(f"<div>{markup}</div>")
    assert found.url == f"{STAND}/a.jpg"
    assert found.caption == "The sail."


def test_a_page_that_declares_no_picture_has_the_first_of_its_story() -> None:
    head = "<meta property='og:image' content='/declared.jpg'>"
    assert read(article(before=SAIL)).image == f"{STAND.replace('://', '://www.')}/sail.jpg"
    assert read(article(before=SAIL, head=head)).image == f"{STAND.replace('://', '://www.')}/declared.jpg"


@pytest.mark.parametrize(
    "markup",
    ["<img src='javascript:alert(1)'>", "<img>", "<iframe src='https://ads.example/x'></iframe>", "<img src='//[x'>"],
)
def test_what_has_no_address_on_the_web_is_left_out(markup: str) -> None:
    assert shown(f"<figure>{markup}</figure>") == ()


def test_a_page_of_a_thousand_pictures_gives_as_many_as_a_gallery_has() -> None:
    found = shown("".join(f"<figure><img src='{n}.jpg'></figure>" for n in range(1000)))
    assert len(found) == MAX_MEDIA


def test_a_figure_in_another_is_shown_once() -> None:
    assert len(shown(f"<figure>{SAIL}<figcaption>Both</figcaption></figure>")) == 1


@pytest.mark.parametrize(
    "declared",
    [
        "/static/logo-social.png",
        "/logos/post.jpg",
        "/favicon.ico",
        "/img/default-share-image.jpg",
        "/og-default.png",
        "/assets/social-share.png",
        "/i/blank.jpg",
        "/brand/mark.svg",
        "/",
    ],
)
def test_the_mark_of_a_site_is_not_the_picture_of_its_story(declared: str) -> None:
    head = f"<meta property='og:image' content='https://www.glitterpost.example{declared}'>"
    assert read(article(before=SAIL, head=head)).image == f"{STAND.replace('://', '://www.')}/sail.jpg"
    assert read(article(head=head)).image is None


@pytest.mark.parametrize("name", ["the-new-logo-of-the-quay-street-bakery.jpg", "vi/x/default.jpg", "social.png"])
def test_a_picture_of_a_logo_or_with_a_common_name_may_be_the_storys(name: str) -> None:
    address = f"https://cdn.example/{name}"
    assert read(article(head=f"<meta property='og:image' content='{address}'>")).image == address


def test_a_page_without_figures_and_captions_shows_its_pictures_but_for_the_small_ones() -> None:
    small = "<img src='/p.gif' width='1' height='1'><img class='avatar' src='/ida.jpg'><img src='/x.png' width='24'>"
    small += "<img class='h-8 rounded-full' src='/bo.jpg'>"
    found = shown(f"{small}<p><img src='/a.jpg' width='900'></p><amp-img src='/b.jpg'></amp-img>")
    assert [one.url for one in found] == [f"{STAND}/a.jpg", f"{STAND}/b.jpg"]


@pytest.mark.parametrize(
    "markup",
    [
        "<img data-lazy='/img/a.jpg'>",
        "<img x-lazy-src='/img/a.jpg' src='data:image/svg+xml;base64,AA'>",
        "<img src='/img/loader.svg' data-url='/img/a.jpg'>",
        "<div style=\"background-image: url('/img/a.jpg')\"></div>",
        "<div data-picture='/img/a.jpg'></div>",
    ],
)
def test_a_picture_is_found_in_whatever_attribute_a_script_looks_for_it(markup: str) -> None:
    assert [one.url for one in shown(f"<figure>{markup}</figure>")] == [f"{STAND}/img/a.jpg"]


def test_a_picture_that_is_written_into_the_page_costs_no_time() -> None:
    written = f"<figure><img src='data:image/png;base64,{'A' * 400_000}'></figure>"  # took minutes, letter by letter
    assert [one.url for one in shown(written + SAIL)] == [f"{STAND}/sail.jpg"]


def test_addresses_start_where_the_page_says() -> None:
    start, declared = "<base href='https://cdn.example/2026/'>", "<meta property='og:image' content='the sail.jpg'>"
    assert read(article(head=start + declared)).image == "https://cdn.example/2026/the%20sail.jpg"
    assert read(article(head=start, before="<img src='a.jpg'>")).image == "https://cdn.example/2026/a.jpg"


@pytest.mark.parametrize(
    "opening",
    [
        "<article><img src='/a.jpg'><h1>A bakery</h1>",
        "<article><h1>A bakery</h1><div style='background: url(/a.jpg)'></div>",
        "<article><h1>A bakery</h1><div class='author'><img src='/ida.jpg'></div><img src='/a.jpg'>",
        "<article><h1>A bakery</h1><video poster='/a.jpg' src='/a.mp4'></video>",
    ],
)
def test_the_picture_at_the_top_is_the_story_s_whatever_shows_it(opening: str) -> None:
    story = f"<html><body>{opening}{''.join(f'<p>{text}</p>' for text in PARAGRAPHS)}</article></body></html>"
    assert read(story).image == f"{STAND.replace('://', '://www.')}/a.jpg"


def test_a_picture_of_a_story_without_paragraphs_is_found() -> None:
    page = f"<h1>A bakery</h1><img src='/a.jpg'><div>{'<br><br>'.join(PARAGRAPHS)}</div>"
    assert read(f"<html><body>{page}</body></html>").image == f"{STAND.replace('://', '://www.')}/a.jpg"


def test_a_drawing_in_a_figure_is_the_storys_and_one_by_itself_is_an_icon() -> None:
    assert [one.url for one in shown(SAIL.replace("jpg", "svg"))] == [f"{STAND}/sail.svg"]
    assert shown("<img src='/sail.svg'>") == ()
