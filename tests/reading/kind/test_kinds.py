import tomllib

import pytest

from aggregator.drops import (
    Consent,
    Documentation,
    Drop,
    Forum,
    Gallery,
    Listing,
    LoginWall,
    NoIndex,
    NotAStory,
    NoText,
    NotFound,
    Product,
    SoftError,
    TakenDown,
    Video,
)
from aggregator.reading import Reading
from aggregator.reading.extract import extract
from aggregator.reading.kind.features import page_features
from aggregator.reading.kind.kinds import FIXED_WEIGHTS, STORY_THRESHOLD, WEIGHTS_FILE, classify_page, story_probability
from aggregator.reading.kind.stubs import NOT_FOUND, SERVER_ERROR, TAKEN_DOWN
from tests.support.pages import BODY, FETCHED, PARAGRAPHS, TITLE, extract_story, make_article, make_page

WEIGHTS = tomllib.loads(WEIGHTS_FILE.read_text(encoding="utf-8"))["weights"]
HOST = "https://www.glitterpost.example"
TEASERS = "".join(
    f"<div><h2><a href='/{n}'>Teaser number {n} about a singer and her {n} boats in the harbour</a></h2>"
    f"<p><a href='/{n}'>The singer was seen again with {n} boats and a friend from the village</a></p></div>"
    for n in range(30)
)


def make_json_ld(name: str) -> str:
    return f'<script type="application/ld+json">{{"@type": "{name}", "name": "A thing of the sea"}}</script>'


def make_simple_page(title: str, body: str, head: str = "") -> str:
    return f"<html><head><title>{title}</title>{head}</head><body><h1>{title}</h1>{body}</body></html>"


HEADLINES = "".join(
    f"<div><h2><a href='/{n}'>The singer number {n} and her {n} boats in the harbour</a></h2>"
    f"<p>She was seen with a friend from the village, and {n} people wondered why nobody said a word.</p></div>"
    for n in range(6)
)
LINKED_HEADLINES = "".join(
    f"<a href='/{n}'><h2>The gulls of quay {n} are back</h2><p>It took a ladder and the patience of {n} men.</p></a>"
    for n in range(6)
)
GUEST_BOOK = "".join(f"<p>I was on quay {n} last summer, and I still hear the gulls.</p>" for n in range(9))
SHOP = "<p>A lamp of brass that you will love</p><div class='price'>9</div><button>Add to cart</button>" * 9
TICKETS = (
    "<p>The singer comes home to the hall at the quay, and you can buy your tickets here until Friday at noon.</p>" * 3
)
NOT_FOUND_TEXT = "<p>Sorry, the page you are looking for could not be found. Try the search.</p>"
SHORT_TEXT = "<p>Nothing here but gulls, we are afraid. Go back to the start of the site.</p>"
TAKEDOWN_TEXT = "<p>This article has been removed at the request of the harbour master.</p>"
BOT_CHECK = "<p>Enable JavaScript and cookies to continue to the site that you want.</p>"
PAYWALL = "<p>Subscribe to continue reading this story. Already a subscriber? Sign in.</p>"
CONSENT = "<p>We and our partners use cookies and other means. Accept all to go on.</p>"
FIGURES = "<figure><img src='1.jpg'><figcaption>One</figcaption></figure>" * 8
VIDEO = "<p>Watch the film of the boat.</p><video src='b.mp4'></video>"

NON_STORIES = [
    (NotFound, make_simple_page("Page not found", NOT_FOUND_TEXT), "/x-y"),
    (NotFound, make_simple_page("Boats", NOT_FOUND_TEXT), "/category/boats"),
    (NotFound, make_simple_page("404", SHORT_TEXT), "/lost"),
    (
        NotFound,
        make_simple_page("Page not found", f"<p>We can’t find the page you’re after.</p>{HEADLINES}"),
        "/music/a-b-c-2231",
    ),
    (TakenDown, make_simple_page(TITLE, TAKEDOWN_TEXT), "/2026/11/watch-the-boat-of-mira-solano"),
    (TakenDown, make_simple_page(TITLE, f"{TAKEDOWN_TEXT}{SHORT_TEXT * 3}"), "/2026/11/watch-the-boat-of-mira-solano"),
    (SoftError, make_simple_page("Just a moment...", BOT_CHECK), "/a"),
    (LoginWall, make_simple_page(TITLE, PAYWALL), "/a-b-c-d-e"),
    (
        LoginWall,
        make_article(f"<p>{PARAGRAPHS[0]}</p><p>Her neighbours, however, say...</p><aside>{PAYWALL}</aside>"),
        "/a-b-c-d",
    ),
    (Consent, make_simple_page("Before you go on", CONSENT), "/a"),
    (Listing, make_simple_page("Music", TEASERS), "/category/music"),
    (Listing, make_simple_page("Glitter Post", TEASERS), "/"),
    (Listing, make_simple_page("Celebrity", HEADLINES), "/celebrity"),
    (Listing, make_simple_page("Celebrity", LINKED_HEADLINES), "/celebrity"),
    (Listing, make_simple_page("Celebrity", HEADLINES), "/celebrity?page=2"),
    (Listing, make_simple_page("Celebrity", HEADLINES), "/?page=2"),
    (Listing, make_simple_page("Famosos", SHORT_TEXT), "/famosos/pagina/2/"),
    (NotAStory, make_simple_page("About us", SHORT_TEXT), "/about/"),
    (Gallery, make_simple_page(TITLE, FIGURES), "/pictures-of-the-week-and-more"),
    (Video, make_simple_page(TITLE, VIDEO), "/2026/11/watch-the-boat-of-mira-solano"),
    (NoText, make_simple_page(TITLE, SHORT_TEXT), "/2026/11/the-gulls-that-mira-solano-feeds"),
    (Product, make_simple_page("A brass lamp", BODY, make_json_ld("ProductGroup")), "/products/lamp"),
    (Product, make_simple_page("A brass lamp", SHOP), "/products/lamp"),
    (NotAStory, make_simple_page("Our lamps", SHOP), "/lamps"),
    (NotAStory, make_simple_page("Mira Solano at the Quay", TICKETS, make_json_ld("MusicEvent")), "/p/88123"),
    (Forum, make_simple_page("How do I tie a knot?", BODY, make_json_ld("DiscussionForumPosting")), "/forums/knots"),
    (Forum, make_simple_page("Guest book", GUEST_BOOK), "/guestbook"),
    (
        Documentation,
        make_simple_page("Knots", BODY + "<pre><code>knot()</code></pre>" * 9, make_json_ld("TechArticle")),
        "/docs/knots",
    ),
]


@pytest.mark.parametrize(("drop", "markup", "path"), NON_STORIES, ids=lambda value: getattr(value, "__name__", "")[:12])
def test_a_non_story_is_dropped_with_the_matching_reason(drop: type[Drop], markup: str, path: str) -> None:
    with pytest.raises(drop, match="glitterpost"):
        extract_story(markup, url=HOST + path)


def test_a_story_with_a_few_links_is_not_a_listing() -> None:
    links = "".join(f"<p><a href='/{n}'>Teo Brandt sails with {n} gulls</a></p>" for n in range(4))
    assert extract_story(make_simple_page("Mira Sails", BODY + links), url=f"{HOST}/celebrity").kind == "story"


def test_a_list_of_headlines_with_an_author_is_a_story() -> None:
    head = "<meta name='author' content='Ida Falk'><meta property='og:type' content='article'>"
    story = extract_story(
        make_simple_page("Six Singers With Boats", HEADLINES, head), url=f"{HOST}/p/six-singers-with-boats"
    )
    assert story.kind == "story"


def test_a_story_with_faq_markup_is_not_a_forum() -> None:
    head = make_json_ld("FAQPage") + make_json_ld("Question")
    assert extract_story(make_simple_page("Mira Sails", BODY, head), url=f"{HOST}/p/how-to-sail").kind == "story"


def test_a_story_without_any_metadata_is_kept() -> None:
    assert extract_story(make_simple_page("Mira Sails", BODY), url=f"{HOST}/p/1").kind == "story"


def test_a_declared_article_at_the_site_root_is_kept() -> None:
    head = '<script type="application/ld+json">{"@type": "NewsArticle", "headline": "H"}</script>'
    assert extract_story(make_article(head=head), url=HOST + "/").kind == "story"


def test_a_local_file_is_not_classified_by_its_path() -> None:
    assert extract_story(make_simple_page("Mira Sails", BODY), url="index.html").kind == "story"


def test_a_story_with_404_in_its_title_is_not_an_error_page() -> None:
    assert extract_story(make_simple_page("404: The Song That Nobody Could Find", BODY * 2)).kind == "story"


SHORT_STORY = (
    "<p>The singer said so on Sunday in the harbour, where her boat lies beside that of the film's director, and where "
    "she and her band had to sign in and get a key before they could sail, as all who go to the island must do now.</p>"
)


@pytest.mark.parametrize(
    "title", ["Sorry, Says Mira Solano", "Forbidden Songs Return", "Oops! The Lamp Fell Down", "503 Days on a Boat"]
)
def test_a_short_story_with_a_byline_is_not_an_error_page(title: str) -> None:
    byline = "<p class='byline'>By Ida Falk</p><time datetime='2026-11-05T10:00:00Z'>5 Nov</time>"
    story = extract_story(
        make_simple_page(title, byline + SHORT_STORY), url=f"{HOST}/2026/11/what-mira-solano-says-now"
    )
    assert story.kind == "story"


@pytest.mark.parametrize(
    ("title", "path"),
    [
        ("Mira Solano Returns to Saturday Night Live", "/tv/saturday-night-live/mira-solano-returns"),
        ("Where the Stars Live", "/homes/where-the-stars-live"),
        ("Mira Solano Sings at the Quay", "/music/live/mira-solano-sings-at-the-quay"),
        ("Mira Solano Loses a Pub Quiz", "/quiz-night/mira-solano-loses-a-pub-quiz"),
    ],
)
def test_a_story_with_live_or_quiz_in_its_title_is_an_ordinary_story(title: str, path: str) -> None:
    assert extract_story(make_simple_page(title, BODY), url=HOST + path).kind == "story"


def test_live_blogs_and_galleries_get_their_own_kind() -> None:
    assert extract_story(make_article(head=make_json_ld("LiveBlogPosting"))).kind == "live"
    story = extract_story(make_article(), url=f"{HOST}/music/live-updates/mira-solano-sails-to-the-lighthouse")
    assert story.kind == "live"
    assert extract_story(make_article(head=make_json_ld("ImageGallery"))).kind == "gallery"


@pytest.mark.parametrize("timestamp", ["<time>{}:15</time>", "<span class='when'>{}.15 pm</span>", "<p>{}:15 GMT</p>"])
def test_a_story_with_a_timestamp_on_each_paragraph_is_a_live_blog(timestamp: str) -> None:
    entries = "".join(f"<div>{timestamp.format(n)}<p>{text}</p></div>" for n, text in enumerate(PARAGRAPHS, 2))
    assert extract_story(make_article(body=entries)).kind == "live"
    prices = "".join(f"<div><span>${n}.15</span><p>{text}</p></div>" for n, text in enumerate(PARAGRAPHS, 2))
    assert extract_story(make_article(body=prices)).kind == "story"
    latest = "".join(f"<div><time>{9 + n}:15</time><p>The gulls of quay {n} are back.</p></div>" for n in range(6))
    assert extract_story(make_article(after=f"<aside>{latest}</aside>")).kind == "story"


@pytest.mark.parametrize("head", ["", make_json_ld("Person")])
def test_a_celebrity_profile_is_dropped_unless_it_has_an_author(head: str) -> None:
    biography = f"<p>Mira Solano was born in a lighthouse and has not been quiet since.</p>{BODY}"
    with pytest.raises(NotAStory):
        extract_story(make_simple_page("Mira Solano", biography, head), url=f"{HOST}/stars/mira-solano-2231")
    byline = "<meta name='author' content='Ida Falk'>"
    story = extract_story(
        make_simple_page("Mira Solano", biography, head + byline), url=f"{HOST}/stars/mira-solano-2231"
    )
    assert story.kind == "story"


def test_noindex_is_honoured_only_when_enabled() -> None:
    reading = Reading.open(make_page(make_article(head="<meta name='robots' content='noindex'>")))
    assert extract(reading).title == TITLE
    with pytest.raises(NoIndex):
        extract(reading, honours_noindex=True)


def test_a_story_in_a_language_without_spaces_is_long_enough() -> None:
    line = "歌手は北の海岸にある灯台を買い、冬が終わる前に船の操り方を学ぶと語った。港の人々は驚いている。"
    markup = make_simple_page("灯台を買った歌手", "".join(f"<p>{line}{n}</p>" for n in range(6)))
    assert extract_story(markup, url=f"{HOST}/news/2026/11/23/article").kind == "story"


def test_quizzes_and_horoscopes_get_their_own_kind() -> None:
    quiz = make_simple_page("Quiz: Which Lighthouse Are You?", BODY)
    assert extract_story(quiz, url=f"{HOST}/quiz/which-lighthouse-are-you-really").kind == "quiz"
    horoscope = make_simple_page("Your Weekly Horoscope for All Who Sail", BODY)
    assert extract_story(horoscope, url=f"{HOST}/2026/11/your-weekly-horoscope-for-all").kind == "horoscope"


def test_the_strongest_features_are_recorded() -> None:
    reading = Reading.open(make_page(make_article()))
    reading.story = extract(reading)
    classify_page(reading)
    note = next(note for note in reading.notes if note.field == "kind")
    assert note.is_chosen
    assert note.confidence > STORY_THRESHOLD
    assert "story path +" in note.value


def test_being_listed_in_a_feed_raises_the_story_probability() -> None:
    features = dict.fromkeys(("other path", "short slug", "website type"), 1.0)
    unlisted, listed = (Reading.open(make_page(make_article(), listed=feed_date)) for feed_date in (None, FETCHED))
    assert story_probability(features, listed) > story_probability(features, unlisted)


def test_features_and_weights_have_the_same_names() -> None:
    reading = Reading.open(make_page(make_article()))
    assert set(page_features(reading, TITLE, BODY, "")) == set(WEIGHTS) | (set(FIXED_WEIGHTS) - {"in a feed"})


def test_a_very_short_story_is_kept_if_it_is_declared_with_a_date() -> None:
    brief = "<p>Mira Solano has bought a lighthouse, her manager told the Glitter Post on Thursday evening.</p>"
    head = '<script type="application/ld+json">{"@type": "NewsArticle", "datePublished": "2026-11-20"}</script>'
    assert extract_story(make_article(body=brief, head=head)).kind == "story"
    teaser = brief.replace(".<", "…<")
    assert extract_story(make_article(body=teaser, head=head)).kind == "story"
    with pytest.raises(NoText):
        extract_story(make_article(body=teaser))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("This story has been removed.", True),
        ("This article was withdrawn after a complaint.", True),
        ("Este artículo ha sido eliminado.", True),
        ("Dieser Artikel wurde gelöscht.", True),
        ("The post has been deleted, fans say.", False),
        ("This page could not be found.", False),
    ],
)
def test_a_takedown_notice_is_distinguished_from_a_missing_page(text: str, expected: bool) -> None:
    assert bool(TAKEN_DOWN.search(text)) is expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("404 - not here", True),
        ("Page not found", True),
        ("The page you are looking for could not be found.", True),
        ("Just a moment...", False),
        ("Access denied", False),
        ("Service unavailable", False),
    ],
)
def test_a_missing_page_is_distinguished_from_a_server_error(text: str, expected: bool) -> None:
    assert bool(NOT_FOUND.search(text)) is expected
    assert expected or SERVER_ERROR.search(text)


def test_a_film_review_with_movie_markup_is_a_story() -> None:
    story = extract_story(
        make_simple_page("The Quiet Ferry", BODY, make_json_ld("Movie")), url=f"{HOST}/film/the-quiet-ferry"
    )
    assert story.kind == "story"


INTRODUCTION = f"<p>Mira Solano is a singer from the northern coast. She has made six albums.</p>{HEADLINES}"


@pytest.mark.parametrize("title", ["Mira Solano", "Solano", "Mira Solano: latest news and pictures"])
@pytest.mark.parametrize("date", ["", "<meta property='article:published_time' content='2026-11-20T10:00:00Z'>"])
def test_a_topic_page_is_dropped_even_if_it_calls_itself_an_article(title, date):
    page = make_simple_page(title, INTRODUCTION, f"<meta property='og:type' content='article'>{date}")
    with pytest.raises(Drop):
        extract_story(page, f"{HOST}/news/mira-solano", listed=FETCHED)


@pytest.mark.parametrize(("title", "after"), [("Mira Solano", ""), ("Mira Solano Retires", HEADLINES)])
def test_a_story_with_a_short_headline_is_no_topic_page(title, after):
    page = make_simple_page(title, f"<article>{BODY}</article>{after}", "<meta property='og:type' content='article'>")
    assert extract_story(page, f"{HOST}/news/mira-solano", listed=FETCHED).kind == "story"
