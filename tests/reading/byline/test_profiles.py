from collections.abc import Mapping

from aggregator.reading import Reading
from aggregator.reading.byline.profiles import find_profile_urls
from tests.support.pages import make_article, make_page

NAMES = ("Ida Falk", "Bo Lind")
SITE_URL = "https://glitterpost.example"


def extract_profile_urls(before: str = "", head: str = "", url: str = f"{SITE_URL}/bakery") -> Mapping[str, str]:
    return find_profile_urls(Reading.open(make_page(make_article(head=head, before=before), url=url)), NAMES)


def make_json_ld(url: str) -> str:
    person = f'{{"@type": "Person", "name": "Ida Falk", "url": "{url}"}}'
    return (
        f'<script type="application/ld+json">{{"@type": "NewsArticle", "headline": "H", "author": {person}}}</script>'
    )


def test_a_profile_url_comes_from_json_ld_or_from_a_link_on_the_name() -> None:
    link = "<a href='/author/bo-lind'>Bo Lind</a>"
    urls = extract_profile_urls(link, make_json_ld("/people/ida"))
    assert urls == {
        "Ida Falk": f"{SITE_URL}/people/ida",
        "Bo Lind": f"{SITE_URL}/author/bo-lind",
    }
    assert extract_profile_urls("<a rel='author' href='/u/7'>Ida <b>Falk</b></a>") == {"Ida Falk": f"{SITE_URL}/u/7"}


def test_external_invalid_and_self_links_are_ignored() -> None:
    for url in ("https://social.example/ida", "#ida", "javascript:alert(1)", "/", "//[x"):
        assert extract_profile_urls("", make_json_ld(url)) == {}


def test_a_link_with_other_text_or_to_a_tag_page_is_ignored() -> None:
    assert extract_profile_urls("<a href='/author/ida-falk'>More stories</a><a href='/tag/ida-falk'>Ida Falk</a>") == {}


def test_a_page_without_a_url_has_no_profile_urls() -> None:
    assert extract_profile_urls("<a href='/author/ida-falk'>Ida Falk</a>", url="") == {}


def test_a_profile_url_may_contain_only_a_first_name_or_a_username() -> None:
    assert extract_profile_urls("<a href='/author/ida7'>Ida Falk</a>") == {"Ida Falk": f"{SITE_URL}/author/ida7"}
    assert extract_profile_urls("<a class='byline-link' href='/u/bo'>Bo Lind</a>") == {"Bo Lind": f"{SITE_URL}/u/bo"}
