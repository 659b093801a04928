"""The canonical URL of a page, and the id of the story at it."""

import re
from functools import lru_cache
from hashlib import sha256
from ipaddress import ip_address
from urllib.parse import SplitResult, quote, unquote, urljoin, urlsplit, urlunsplit

import idna

from aggregator.errors import BadInput
from aggregator.utils.suffixes import registered_domain
from aggregator.utils.trackers import is_tracker, may_choose_feed
from aggregator.utils.url_paths import (
    are_different_stories,
    has_story_id,
    identifies_page,
    is_gallery,
    is_listing,
    is_shop,
    is_story,
)

MAX_LENGTH = 4096  # characters; longer URLs are traps or embedded data
_DEFAULT_PORTS = {"http": 80, "https": 443}
_AMP_CACHE = re.compile(  # an AMP cache appends the URL of the page to its own; "s" means https
    r"(?P<host>(?:[\w-]+\.)?cdn\.ampproject\.org|(?:www\.)?google\.[a-z.]+|(?:www\.)?bing\.com)"
    r"/(?P<kind>[civr]|wp|amp)/(?P<secure>s/)?(?P<page>[^/]+\.[^/]+.*)",
    re.IGNORECASE,
)
_VIEW_LABEL = re.compile(
    r"www\d*|m|mobile|mobi|touch|wap|pda|amp|amphtml", re.IGNORECASE
)  # labels of a host that serve the same pages
_INDEX_FILE = re.compile(r"(?:index|default)\.(?:html?|php\d?|aspx?|jsp|shtml|cfm)", re.IGNORECASE)
_AMP_NAME = re.compile(r"(?<=[^.])(?:[.-]amp(?=(?:\.[a-z]{3,5})?$)|\.amphtml$)", re.IGNORECASE)
_AMP_SEGMENT = re.compile(r"amp|amphtml|amp\.html?|amp\.php", re.IGNORECASE)
_SUBJECT_FOLDERS = frozenset(
    {"tag", "tags", "topic", "topics", "category", "search", "wiki", "brand", "artist", "product"}
)
_SESSION = re.compile(r";(?:jsessionid|phpsessid|sid)=[^/;?]*", re.IGNORECASE)
_ESCAPED = re.compile(r"%([0-9a-f]{2})", re.IGNORECASE)
_UNRESERVED = frozenset("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~")
_INVISIBLE = str.maketrans("", "", "".join(map(chr, (*range(0x20), 0x7F, 0x200B, 0x2060, 0xFEFF))))
_STORY_PARAMETER = re.compile(r"(?:p|slug|title|\w*(?:id|story|article|post|news))=.", re.IGNORECASE)
_ID_LIKE_PARAMETER = re.compile(r"\w+=(?:\d+|\w+(?:-\w+){2,})")  # its value may identify a story
_VIEW_SEGMENT = re.compile(
    r"\d{1,3}|page|amp|print|comments?|all", re.IGNORECASE
)  # last segments of views of one story
# A URL without a scheme, or with that of feed readers: "feed://news.example/rss".
_BARE_HOST = re.compile(r"(?:feed:(?://)?(?!https?:))(?=.)|(?=www\.[\w-]+\.[\w.-]+(?:[/?:]|$))", re.IGNORECASE)
_FEED_SCHEME = re.compile(r"feed:(?://)?(?=https?:)", re.IGNORECASE)  # before a complete URL


class BadUrl(BadInput):
    """Not the URL of a web page."""


def canonical(url: str, declared: str | None = None) -> str:
    """Return the URL that identifies a page, which is the same for all URLs that lead to that page.

    AMP and mobile versions, trackers, fragments, index files, default ports, "www." and the scheme make no
    difference; hosts with a port or without a domain name keep their scheme. The result is ASCII, and
    canonical(canonical(url)) equals canonical(url). It may not be fetchable, so request the URL that was
    discovered.
    declared: the page's rel=canonical or og:url, absolute or relative to *url*. It is ignored if it is on another
    site, is the home page or a listing above *url*, or lacks the story's key in the query ("/story.php?id=5").
    Raises BadUrl, and nothing else, if *url* is not an absolute http or https URL of up to 4096 characters.
    """
    fetched = _normalize(url)
    if not declared:
        return fetched
    try:
        declared = _normalize(_resolve(url, declared))
    except BadUrl, ValueError:  # urljoin raises ValueError for a broken IPv6 literal
        return fetched
    return declared if _is_plausible_canonical(declared, fetched) else fetched


def canonical_source(url: str) -> str:
    """Return the URL that identifies a feed, sitemap or listing. Raises BadUrl.

    Unlike the canonical URL of a story, it keeps a parameter such as "source=royals".
    """
    query = _normalize_query(_split(url).query, keeps_choices=True)
    return urlunsplit(urlsplit(canonical(url))._replace(query=query))


def story_id(canonical_url: str) -> str:
    """Return a story's id: a hash of its canonical URL in 32 hex characters, which is equal on every machine."""
    return sha256(canonical_url.encode("utf-8", "surrogatepass")).hexdigest()[:32]


def site_of(url: str) -> str:
    """Return the registered domain of a URL, such as "bbc.co.uk".

    For an IP address or a single-label name, return the host with its port. Raises BadUrl as `canonical` does.
    """
    parts = _split(url)
    return registered_domain(parts.hostname or "") or parts.netloc


def find_domain(url: str) -> str:
    """Return the registered domain of a URL as `site_of` does, or an empty string if the URL is invalid."""
    try:
        return site_of(url)
    except BadUrl:
        return ""


def join_url(base: str, link: str) -> str:
    """Return the absolute http or https URL of a link on the page *base*, or an empty string if it is not one."""
    try:
        url = _resolve(base, link) if link.strip() else ""
    except ValueError:  # a broken IPv6 literal
        return ""
    return url if url.lower().startswith(("http://", "https://")) else ""


def leads_off_site(base: str, link: str) -> bool:
    """Return whether a link on the page *base* leads to another registered domain."""
    return find_domain(join_url(base, link)) not in ("", find_domain(base))


def strip_trackers(url: str) -> str:
    """Return the URL to request, without its fragment and tracking parameters.

    Unlike the canonical URL, it keeps the host and the path.
    """
    parts = urlsplit(url)
    pairs = [pair for pair in parts.query.split("&") if pair and not _is_tracking(pair)]
    fragment = parts.fragment if _is_route_fragment(parts.fragment) else ""
    return urlunsplit(parts._replace(query="&".join(pairs), fragment=fragment))


def is_home(url: str) -> bool:
    """Return whether a URL has nothing after its host."""
    return not url.partition("://")[2].partition("/")[2].strip("/")


def is_story_like(url: str) -> bool:
    """Return whether a URL looks like that of a story rather than of a listing, a file, a shop or an account page."""
    try:
        parts = urlsplit(canonical(url))
    except BadUrl:
        return False
    if is_shop(parts.hostname or ""):
        return False
    return is_story(parts.path) or (parts.path == "/" and has_story_id(parts.query))


def is_listing_like(url: str) -> bool:
    """Return whether a URL is certainly not a story's: the home page, an asset, a section, a tag or a shop."""
    try:
        parts = urlsplit(canonical(url))
    except BadUrl:
        return True
    if is_shop(parts.hostname or ""):
        return True
    return is_listing(parts.path) and not (parts.path == "/" and has_story_id(parts.query))


def is_gallery_like(url: str) -> bool:
    """Return whether a URL looks like a photo gallery's, which is one reason for `is_listing_like` to be true."""
    try:
        return is_gallery(urlsplit(canonical(url)).path)
    except BadUrl:
        return False


def _resolve(base: str, link: str) -> str:
    """Return the absolute form of a link on the page *base*. Raises ValueError if it has a broken IPv6 literal."""
    link = _FEED_SCHEME.sub("", link.translate(_INVISIBLE).strip(), count=1)
    if bare_host := _BARE_HOST.match(link):
        return urljoin(base or "http:", f"//{link[bare_host.end() :]}")
    return urljoin(base, link)


@lru_cache(maxsize=4096)  # a URL is normalised ten times on its way from a feed to the index
def _normalize(url: str) -> str:
    parts = _unwrap_amp_cache(_split(url))
    scheme, host, port = parts.scheme, parts.hostname or "", parts.port
    domain = registered_domain(host)
    if domain:
        host = _main_host(host, domain)
    if port is None and domain:
        scheme = "https"
    netloc = f"[{host}]" if ":" in host else host
    return urlunsplit(
        (
            scheme,
            netloc if port is None else f"{netloc}:{port}",
            _normalize_path(parts.path),
            _normalize_query(parts.query),
            _escape(parts.fragment) if _is_route_fragment(parts.fragment) else "",
        )
    )


def _split(url: str) -> SplitResult:
    """Split a URL into its parts, with scheme and host in lower case and ASCII, and no default port or user.

    Raises BadUrl if it is not a valid http or https URL.
    """
    text = url.translate(_INVISIBLE).strip()
    text = text.replace("&amp;", "&").replace("&#038;", "&").replace("&#38;", "&")
    if len(text) > MAX_LENGTH:
        raise BadUrl(f"{text[:80]!r}...: {len(text)} characters; a URL may have at most {MAX_LENGTH}")
    try:
        parts = urlsplit(text)
        scheme, port = parts.scheme.lower(), parts.port
        host = _ascii_host(parts.hostname or "")
    except ValueError as error:
        raise BadUrl(f"{text[:200]!r} is not a valid URL ({error}); write https://HOST/PATH") from error
    if scheme not in _DEFAULT_PORTS or not host:
        raise BadUrl(f"{text[:200]!r} is not the URL of a web page; write https://HOST/PATH")
    netloc = f"[{host}]" if ":" in host else host
    if port is not None and port != _DEFAULT_PORTS[scheme]:
        netloc = f"{netloc}:{port}"
    return parts._replace(scheme=scheme, netloc=netloc)


def _ascii_host(host: str) -> str:
    host = host.rstrip(".").lower()
    if ":" in host:
        return str(ip_address(host.partition("%")[0]))
    if not host.isascii():
        host = idna.encode(host, uts46=True).decode("ascii")
    if not re.fullmatch(r"[a-z0-9_-]+(?:\.[a-z0-9_-]+)*|", host):
        raise ValueError("its host has an invalid character")
    return host


def _unwrap_amp_cache(parts: SplitResult) -> SplitResult:
    """Return the URL of the page behind an AMP cache or a search engine's viewer. Any other URL is unchanged."""
    for _ in range(3):  # caches may be nested, but not endlessly
        match = _AMP_CACHE.fullmatch(parts.netloc + parts.path)
        if match is None or (match["kind"] == "amp") == match["host"].lower().endswith("ampproject.org"):
            return parts
        scheme = "https" if match["secure"] else "http"
        inner = f"{scheme}://{unquote(match['page'].partition('/')[0])}/{match['page'].partition('/')[2]}"
        try:
            parts = _split(urlunsplit(urlsplit(inner)._replace(query=parts.query)))
        except BadUrl, ValueError:
            return parts
    return parts


def _main_host(host: str, domain: str) -> str:
    """Return the host without labels such as "www", "m" and "amp"."""
    labels = (re.sub(r"^(?:amp-)+(?=.)", "", label) for label in host.removesuffix(domain).split("."))
    subdomains = [label for label in labels if label and not _VIEW_LABEL.fullmatch(label)]
    return ".".join((*subdomains, domain))


def _normalize_path(path: str) -> str:
    segments: list[str] = []
    for segment in _SESSION.sub("", _escape(path)).split("/"):
        if segment == "..":
            del segments[-1:]
        elif segment not in ("", "."):
            segments.append(segment)
    segments = _strip_amp(segments)
    while segments and _INDEX_FILE.fullmatch(segments[-1]):
        segments.pop()
    return "/" + "/".join(segments)


def _strip_amp(segments: list[str]) -> list[str]:
    """Return the path segments without those that select the AMP version.

    In "/tag/amp", "amp" is a subject and stays.
    """
    if [segment.lower() for segment in segments[:2]] == ["platform", "amp"]:  # of a widely used publishing system
        segments = segments[2:]
    result: list[str] = []
    for segment in segments:
        if not _AMP_SEGMENT.fullmatch(segment) or (result and result[-1].lower() in _SUBJECT_FOLDERS):
            result.append(segment)
    while result and (shorter := _AMP_NAME.sub("", result[-1])) != result[-1]:
        result[-1] = shorter
    return result


def _normalize_query(query: str, *, keeps_choices: bool = False) -> str:
    parameters = []
    for pair in query.split("&"):
        name, equals, value = pair.partition("=")
        is_choice = keeps_choices and bool(value) and may_choose_feed(unquote(name))
        if pair and (is_choice or not _is_tracking(pair)):
            parameters.append((_escape(name, "?"), equals, _escape(value, "?")))
    parameters.sort(key=lambda parameter: parameter[0])
    return "&".join("".join(parameter) for parameter in parameters)


def _is_tracking(pair: str) -> bool:
    name, _, value = pair.partition("=")
    return is_tracker(unquote(name), unquote(value))


def _is_route_fragment(fragment: str) -> bool:
    return fragment.startswith(("!", "/"))  # read by the page's script, which then shows another page


def _escape(text: str, safe: str = "") -> str:
    """Normalise percent-encoding. safe: further characters that stay unescaped."""

    def normalize(match: re.Match[str]) -> str:
        character = chr(int(match[1], 16))
        return character if character in _UNRESERVED else match[0].upper()

    text = re.sub(r"%(?![0-9A-Fa-f]{2})", "%25", text)
    return quote(_ESCAPED.sub(normalize, text), safe="%/:@!$'()*,;=+" + safe, errors="replace")


def _lacks_story_key(declared: SplitResult, fetched: SplitResult) -> bool:
    """Return whether a declared URL lacks the query parameter or fragment that selects the story.

    Templates declare "/story.php" for "/story.php?id=5", and the home page for "/?p=5".
    """
    if identifies_page(declared.path):
        return False
    if fetched.fragment and not declared.fragment:
        return True
    missing = set(fetched.query.split("&")) - set(declared.query.split("&"))
    is_script = declared.path != "/"
    return any(_STORY_PARAMETER.match(pair) or (is_script and _ID_LIKE_PARAMETER.fullmatch(pair)) for pair in missing)


def _is_plausible_canonical(declared: str, fetched: str) -> bool:
    """Return whether the declared URL can be that of the fetched page. Both must be normalised."""
    if declared == fetched:
        return True
    declared_parts, fetched_parts = urlsplit(declared), urlsplit(fetched)
    if site_of(declared) != site_of(fetched) or _lacks_story_key(declared_parts, fetched_parts):
        return False
    if are_different_stories(declared_parts.path, fetched_parts.path):  # a template may declare one story everywhere
        return False
    declared_segments = [segment for segment in declared_parts.path.split("/") if segment]
    fetched_segments = [segment for segment in fetched_parts.path.split("/") if segment]
    if not declared_segments:
        return not fetched_segments  # only the home page may declare the home page
    if is_story_like(fetched) and not is_story_like(declared):
        return False
    depth = len(declared_segments)
    if declared_segments != fetched_segments[:depth]:
        return True
    return all(_VIEW_SEGMENT.fullmatch(segment) for segment in fetched_segments[depth:])
