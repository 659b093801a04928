"""Guesses the kind of a page from its URL, with rules that apply to any site."""

import re
from pathlib import Path
from urllib.parse import unquote

from aggregator.utils.wordlists import read_sections

WORDS = {
    kind: frozenset(words) for kind, words in read_sections(Path(__file__).parent / "data" / "url_words.txt").items()
}
_NO_STORY_FOLDERS = WORDS["listing_folders"] | WORDS["gallery_folders"]
_WORD = re.compile(r"[^\W_]+")
_ID = re.compile(r".*\d{5,}.*|[0-9a-f-]{20,}")
_DATE_IN_PATH = re.compile(r"/(?:19|20)\d\d(?:[/-]\d\d?){1,2}(?:/|$)")  # "/2026/11/", "/2026-11-20/"
_DATE_SEGMENT = re.compile(r"(?:19|20)\d\d(?:-\d\d?){0,2}|\d\d?")  # a segment that is a part of a date
_STORY_ID_PARAMETER = re.compile(r"(?:^|&)(?:p|id|\w*(?:article|story|news|post)\w*)=\d+(?:&|$)", re.IGNORECASE)
_NUMBER = re.compile(r"\d{4,}")  # long enough for the id of a story
NUMBERED_INDEX = re.compile(r"/index(?P<number>\d{1,3})\.html?$")  # Pelican's further pages: "/index2.html"
_FILE_EXTENSION = re.compile(
    r"\.(?:jpe?g|png|gif|webp|svg|css|js|xml|rss|json|pdf|mp[34]|zip|gz|ico|woff2?)$", re.IGNORECASE
)


def is_story(path: str) -> bool:
    """Return whether a URL path looks like a story's.

    Such a path has a headline, a number, a file name, a date, or a name that no section has.
    """
    if is_listing(path):
        return False
    *folders, last = _segments(path)
    parent = folders[-1] if folders else ""
    name, dot, _ = last.partition(".")
    words = _WORD.findall(name)
    if parent in WORDS["story_folders"]:
        return True
    if parent in WORDS["subject_folders"] and len(words) <= 3 and name.replace("-", "").isalpha():
        return False
    return (
        bool(dot or _DATE_IN_PATH.search(path))
        or _is_headline(name)
        or _is_headline(parent)  # a headline before a page number, or an id before a name
        or (bool(folders) and bool(re.search(r"\d", name)))
        or (not folders and len(words) > 1)
    )


def identifies_page(path: str) -> bool:
    """Return whether a path has a headline or a number, unlike a script that serves all stories ("/story.php")."""
    names = [segment.partition(".")[0] for segment in _segments(path)[-2:]]
    return any(_is_headline(name) or re.search(r"\d", name) for name in names)


def page_slug(canonical_url: str) -> str:
    """Return the last segment of a story's URL, which is the same in all sections of a site.

    It includes the query if the path alone doesn't identify the story.
    """
    path, _, query = canonical_url.partition("?")
    url = path if identifies_page(path) else f"{path}?{query}"
    _, _, slug = url.rpartition("/")
    return slug.casefold()


def are_different_stories(path: str, other: str) -> bool:
    """Return whether two URL paths belong to different stories.

    They do if they differ only in a number, or if their headlines share less than half of their words and no id.
    """
    if path != other and _NUMBER.sub("", path) == _NUMBER.sub("", other):
        return True
    shared_numbers = set(_NUMBER.findall(path)) & set(_NUMBER.findall(other))
    if any(len(number) > 4 for number in shared_numbers):  # an id, not a year
        return False
    words, others = _headline_words(path), _headline_words(other)
    return bool(words and others) and 2 * len(words & others) < min(len(words), len(others))


def _headline_words(path: str) -> set[str]:
    """Return the words of the last path segment that has more than two, or an empty set if there is none."""
    word_sets = (set(_WORD.findall(name)) for name in reversed(_segments(path)))
    return next((words for words in word_sets if len(words) > 2), set())


def is_listing(path: str) -> bool:
    """Return whether a path is certainly not a story's: the home page, an asset, a section, a tag or an account."""
    segments = _segments(path)
    if not segments or _FILE_EXTENSION.search(path):
        return True
    if index := NUMBERED_INDEX.search(path):  # in a story's folder, it is a page of that story
        return not is_story(path[: index.start()])
    last = segments[-1].partition(".")[0]
    if _NO_STORY_FOLDERS & {*segments[:-1], last} or WORDS["topic_folders"] & {*segments[-2:-1], last}:
        return True
    is_dated = bool(_DATE_IN_PATH.search(path))
    if _DATE_SEGMENT.fullmatch(last):  # the archive of a month or day, unless a headline precedes it
        return is_dated and not any(map(_is_headline, segments))
    return not is_dated and WORDS["sections"].issuperset(_WORD.findall(last))


def is_gallery(path: str) -> bool:
    """Return whether a path is that of a page in a folder of galleries, such as "/photos/"."""
    return not WORDS["gallery_folders"].isdisjoint(_segments(path)[:-1]) and not _FILE_EXTENSION.search(path)


def has_story_id(query: str) -> bool:
    """Return whether the query of a home page selects a story by its number, as "?p=5031" does."""
    return bool(_STORY_ID_PARAMETER.search(query))


def is_shop(host: str) -> bool:
    """Return whether a host is a site's shop or forum, judging by its first label."""
    return host.partition(".")[0] in WORDS["shop_hosts"]


def _is_headline(name: str) -> bool:
    """Return whether a path segment is a headline or has an id, which is rare for a section."""
    return not _DATE_SEGMENT.fullmatch(name) and (len(_WORD.findall(name)) > 2 or bool(_ID.fullmatch(name)))


def _segments(path: str) -> list[str]:
    return [unquote(segment).lower() for segment in path.split("/") if segment]
