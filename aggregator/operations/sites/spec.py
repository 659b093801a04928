"""Generates the spider of a new site. The site's title and URLs are untrusted and are always escaped."""

import json
import keyword
import re
from collections.abc import Container, Iterable
from pathlib import Path

from aggregator.config import project
from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.crawl.discovery.platforms import SHARED_HOSTS, is_shared, outlet_domain
from aggregator.errors import BadInput
from aggregator.search.sites import normalise_name
from aggregator.utils.files import flush_to_disk
from aggregator.utils.urls import canonical, site_of

_NAME = re.compile(r"[a-z][a-z0-9]{1,30}")
_ACCOUNT = re.compile(r"/@([\w.-]+?)(?:\.rss)?(?:/|$)")
_LANGUAGE = re.compile(r"[a-z]{2,3}")
_COUNTRY = re.compile(r"[A-Z]{2}")
DEFAULT_LANGUAGE = "en"
DEFAULT_COUNTRY = "US"
MAX_SOURCES = 6  # feeds, sitemaps and listings together, so that the file has at most 25 lines
MAX_OUTLET_CHARS = 200
MAX_NAME_CHARS = 31
MAX_NUMBERED_NAME_CHARS = 27  # leaves room for the number
MAX_DOCSTRING_CHARS = 80
MAX_INLINE_TUPLE_CHARS = 90


def site_name_from_url(url: str) -> str:
    """Derive a site's name from its URL: the domain without its suffix, or its name on a platform. Raises BadUrl."""
    account = _ACCOUNT.search(canonical(url))
    label = account[1] if account else outlet_domain(url).removeprefix("www.").partition(":")[0].partition(".")[0]
    name = re.sub(r"[^a-z0-9]", "", label.lower())[:MAX_NAME_CHARS]
    if _NAME.fullmatch(name):
        return name
    return f"site{name}"[:MAX_NAME_CHARS]


def site_name_from_title(title: str, url: str) -> str:
    """Derive a site's name for a subscription from its URL or, if it is on a platform, from its title.

    The domain of a platform says nothing about the outlet.
    """
    if site_of(url) not in SHARED_HOSTS and not is_shared(url):
        return site_name_from_url(url)
    name = re.sub(r"[^a-z0-9]", "", normalise_name(title))[:MAX_NAME_CHARS]
    return name if _NAME.fullmatch(name) else site_name_from_url(url)


def unused_name(name: str, used_names: Container[str]) -> str:
    """Return the name, with a number appended if it is already in use."""
    candidate, number = name, 1
    while candidate in used_names:
        number += 1
        candidate = f"{name[:MAX_NUMBERED_NAME_CHARS]}{number}"
    return candidate


def validate_site(name: str, language: str, country: str) -> None:
    """Raise BadInput if the name, the language code or the country code is malformed."""
    _validate("name", name, _NAME, "justjared")
    _validate("language", language, _LANGUAGE, "en")
    _validate("country", country, _COUNTRY, "US")


def generate_spider(
    name: str, sources: SourceCandidates, language: str = DEFAULT_LANGUAGE, country: str = DEFAULT_COUNTRY
) -> str:
    """Return the Python source code of a spider for a new site.

    Raises BadInput if the name, language or country is malformed or there is no feed, sitemap or listing, and
    BadUrl for an invalid URL.
    """
    validate_site(name, language, country)
    kinds = [kind for kind in ("feeds", "sitemaps", "listings") if getattr(sources, kind)]
    if not kinds:
        raise BadInput(f"the site {name!r} has no feed, sitemap or listing; try another page of the site")
    docstring = _docstring_text(sources.title) or name
    lines = [
        f'"""{docstring}."""',
        "",
        "from aggregator.spiders.base import NewsSpider",
        "",
        "",
        f"class {class_name(name)}(NewsSpider):",
        f'    """{docstring}."""',
        "",
        f"    name = {_string_literal(name)}",
    ]
    if outlet := _printable_line(sources.title)[:MAX_OUTLET_CHARS]:
        lines.append(f"    outlet = {json.dumps(outlet, ensure_ascii=False)}")  # keeps any alphabet readable
    if sources.is_feed_title:
        lines.append(f"    feed_title = {json.dumps(docstring, ensure_ascii=False)}")
    if sources.home:
        lines.append(f"    home = {_string_literal(sources.home)}")
    for kind in kinds:
        urls = getattr(sources, kind)[: MAX_SOURCES // len(kinds)]
        lines.append(f"    {kind} = {_tuple_literal(urls)}")
    if sources.sections:
        lines.append(f"    sections = ({format_items(sources.sections)}{',' * (len(sources.sections) == 1)})")
    if language != DEFAULT_LANGUAGE:
        lines.append(f"    language = {_string_literal(language)}")
    if country != DEFAULT_COUNTRY:
        lines.append(f"    country = {_string_literal(country)}")
    return "\n".join(lines) + "\n"


def generate_subclass(name: str, spider: type) -> str:
    """Return the Python source code of a spider that replaces a shipped one, and inherits everything from it."""
    docstring = _printable_line(spider.__doc__ or "")
    lines = [
        f'"""Additions to the shipped spec of {spider.__name__}."""',
        "",
        f"import {spider.__module__} as shipped",
        "",
        "",
        f"class {spider.__name__}(shipped.{spider.__name__}):",
        f'    """{docstring}"""',
        "",
        f"    name = {_string_literal(name)}",
    ]
    return "\n".join(lines) + "\n"


def format_items(texts: Iterable[str]) -> str:
    """Format the texts as Python string literals, separated by commas."""
    return ", ".join(map(_string_literal, texts))


def spiders_directory(home: Path) -> Path:
    """Return the `spiders/` directory of the project at *home* or, if it has none, the package's."""
    directory = home / "spiders"
    return directory if directory.is_dir() else project.PACKAGE_DIR / "spiders"


def write_spider(folder: Path, name: str, source: str) -> Path:
    """Write a new spider and return its path. Raises BadInput if the file exists or cannot be written."""
    _validate("name", name, _NAME, "justjared")
    path = folder / f"{name}.py"
    try:
        with path.open("x", encoding="utf-8") as file:
            file.write(source)
        flush_to_disk(path)
        flush_to_disk(folder)
    except FileExistsError:
        raise BadInput(f"{str(path)!r} already exists; choose another name with --name, or edit the file") from None
    except OSError as error:
        raise BadInput(f"cannot write {str(path)!r} ({error.strerror}); choose another directory") from error
    return path


def _validate(label: str, value: str, pattern: re.Pattern[str], example: str) -> None:
    if not pattern.fullmatch(value):
        raise BadInput(f"the {label} {value!r} of the site is malformed; write it like {example!r}")


def _printable_line(text: str) -> str:
    """Replace unprintable characters with spaces and collapse whitespace."""
    printable = "".join(character if character.isprintable() else " " for character in text)
    return " ".join(printable.split())


def _docstring_text(title: str) -> str:
    """Return the title as safe text for a docstring, without the double quotes and backslashes that could end it."""
    return re.sub(r"[\"\\]", "'", _printable_line(title))[:MAX_DOCSTRING_CHARS].rstrip(". ")


def class_name(name: str) -> str:
    """Return the class name for the generated spider of the site with this name."""
    title = name.title()
    is_reserved = keyword.iskeyword(title) or title == "NewsSpider"
    return f"{title}Site" if is_reserved else title


def _tuple_literal(urls: Iterable[str]) -> str:
    literals = []
    for url in urls:
        canonical(url)  # raises BadUrl
        literals.append(_string_literal(url))
    inline = ", ".join(literals)
    if len(inline) > MAX_INLINE_TUPLE_CHARS:
        return "(\n" + "".join(f"        {literal},\n" for literal in literals) + "    )"
    if len(literals) == 1:
        return f"({inline},)"
    return f"({inline})"


def _string_literal(text: str) -> str:
    """Return the text as an ASCII-only Python string literal in double quotes."""
    return '"' + ascii(text)[1:-1].replace("\\'", "'").replace('"', '\\"') + '"'
