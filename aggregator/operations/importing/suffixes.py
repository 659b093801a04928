"""Removes what news APIs and feeds append to a story: the outlet after its headline, and the lines after its text."""

import re
from collections.abc import Callable
from pathlib import Path
from urllib.parse import urlsplit

from aggregator.attribution import outlets
from aggregator.model import Story
from aggregator.operations.importing.values import html_to_text, parse_body
from aggregator.people.tagger import tagger
from aggregator.reading.feed_summaries import remove_footer, remove_more_link
from aggregator.utils.printable import comparison_key
from aggregator.utils.urls import site_of

MAX_TITLE_CHARS = 2_000  # a longer one is a whole article in the wrong column
MAX_SUFFIX_CHARS = 150

_SEPARATOR = re.compile(r" [-–—|] ")
_MORE_LABEL = re.compile(r"Read [Mm]ore[.…]{0,3}\Z")
_OMITTED_CHARS = re.compile(r"\[\+?\d+ chars\]\Z")  # NewsAPI writes the plus sign, and GNews doesn't


def cut_title(title: str) -> str:
    """Return the start of a title that is too long."""
    return title[:MAX_TITLE_CHARS].rstrip()


def strip_outlet(title: str, story: Story, keep: Callable[[str], bool] = lambda name: False) -> str:
    """Return a title without the name of the story's own outlet at its end. Any other name is a part of the title.

    keep: says whether a name stays although it is the outlet's.
    """
    separators = list(_SEPARATOR.finditer(title, max(1, len(title) - MAX_SUFFIX_CHARS)))
    if not separators:
        return title
    names = _outlet_keys(story)
    for separator in reversed(separators):
        suffix = title[separator.end() :]
        if _name_key(suffix) in names and not keep(suffix):
            title = title[: separator.start()]
    return title


def names_person(outlet_name: str, story: Story, people_file: Path | None) -> bool:
    """Return whether the name of a story's outlet has that of a listed person, as a star's own site or channel does.

    A known outlet on its own domain doesn't count: a blog that is named after its author writes about other people.
    """
    if _name_key(outlet_name) in map(_name_key, _known_names(story)):
        return False
    people = tagger(people_file)
    if people.gazetteer.find(outlet_name):  # some names are tagged only with the rest of the story
        return True
    return bool(people.find_listed_people(outlet_name, "", story.language or "en"))


def clean_body(body: str, story: Story) -> str:
    """Return the plain text of another program's record, without what a feed or a news API has appended.

    A record lacks the title of its feed, so the names of its outlet stand in for that.
    """
    candidates = [remove_footer(body, story.url, story.title, name) for name in _outlet_keys(story)]
    shortest = min(candidates, key=len, default=body)
    footer = body[len(shortest) :]
    has_links = footer.count("<a ") == 2  # without them, it may be a sentence that credits the outlet
    if has_links and not html_to_text(footer).startswith(story.title):  # a footer begins "The post …" or the like
        body = shortest
    body = remove_more_link(body, story.url)
    text = strip_omitted_count(parse_body(body))
    return _strip_plain_footer(text, story.title)


def _strip_plain_footer(text: str, title: str) -> str:
    """Remove WordPress's footer from a summary that was saved without its markup, so that only its words show it."""
    summary, footer, site = text.rpartition(f"The post {title} appeared first on")
    if not footer or "\n" in site:
        return text
    if not summary.strip() and ". " in site:  # a site may put this line before its text
        return text
    return _MORE_LABEL.sub("", summary.rstrip()).rstrip()


def strip_omitted_count(body: str) -> str:
    """Return a text without a final "[+2345 chars]". The ellipsis before it stays, to show that the text goes on."""
    count = _OMITTED_CHARS.search(body)
    return body[: count.start()].rstrip() if count else body


def _outlet_keys(story: Story) -> set[str]:
    """Return the names of a story's outlet: the one in the record, its domain, and those that we know for that."""
    domain = site_of(story.canonical_url)
    host = urlsplit(story.url).hostname or ""
    names = [story.site, host, domain, domain.partition(".")[0], *_known_names(story)]
    return set(map(_name_key, names)) - {""}


def _known_names(story: Story) -> list[str]:
    outlet = outlets.load().find_by_url(story.canonical_url)
    return [name.text for name in outlet.names] if outlet else []


def _name_key(name: str) -> str:
    return comparison_key(name).removeprefix("the")
