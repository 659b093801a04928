"""Parses JSON-LD, including the broken kind that many sites publish."""

import json
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from html import unescape
from typing import Any

from aggregator.reading.charset import fix_mojibake
from aggregator.reading.markup.brackets import remove_cdata_marks, remove_tags

MAX_BLOCK_CHARS = 1_000_000  # longer blocks are product lists
MAX_BODY_CHARS = 400_000
MAX_NODES = 400
MAX_DEPTH = 6
MAX_AUTHORS = 30
MAX_NAME_CHARS = 500

ARTICLE_TYPE = re.compile(r"(?:Article|BlogPosting|LiveBlogPosting|Report|Review|AnalysisNewsArticle|Posting)$")
NOT_ARTICLE_TYPE = re.compile(r"(?:JobPosting|ClaimReview|DiscussionForumPosting)$")
THREAD_TYPE = re.compile(r"(?:DiscussionForumPosting|Question|QAPage)$")
# Keys that may hold the page's own description. Others, such as itemListElement and hasPart, describe other stories.
NESTING_KEYS = ("@graph", "mainEntity", "mainEntityOfPage")
# Keys that are salvaged from a block that can't be parsed.
SALVAGED_KEYS = (
    "headline", "datePublished", "dateModified", "dateCreated", "articleSection", "inLanguage", "isAccessibleForFree",
)  # fmt: skip
BODY_KEY = "articleBody"
NAME_KEYS = ("name", "displayName", "fullName", "full_name", "display_name")
NAME_PART_KEYS = ("givenName", "familyName")
PICTURE_JOB = re.compile(r"photo|fotogra|illustrat", re.IGNORECASE)
_ESCAPE_OR_QUOTE = re.compile(r'(\\.)|"')
DECODER = json.JSONDecoder(strict=False)

Node = dict[str, Any]


def parse_nodes(blocks: Iterable[str]) -> list[Node]:
    """Parse JSON-LD blocks and return all their nodes, outer ones first."""
    nodes: list[Node] = []
    for block in blocks:
        if 2 < len(block) <= MAX_BLOCK_CHARS:
            _collect_nodes(_parse_block(block), nodes, 0)
    return nodes[:MAX_NODES]


def node_types(node: Node) -> tuple[str, ...]:
    """Return the type names of a node, without their namespace."""
    names = _as_list(node.get("@type") or node.get("type"))
    return tuple(str(name).rsplit("/", 1)[-1].rsplit(":", 1)[-1] for name in names if name)


def is_article(node: Node) -> bool:
    """Return whether a node's type is that of a story."""
    return any(ARTICLE_TYPE.search(name) and not NOT_ARTICLE_TYPE.search(name) for name in node_types(node))


def plain_text(value: Any) -> str:
    """Convert a JSON-LD value to one line of text without tags and entities.

    For a node, its name is used, and for a list, its first item with text.
    """
    if isinstance(value, list):
        return next(filter(None, map(plain_text, value)), "")
    if isinstance(value, dict):
        return plain_text(value.get("name") or value.get("@value") or value.get("url") or "")
    if value is None or isinstance(value, bool):
        return ""
    text = fix_mojibake(unescape(unescape(str(value))))
    if "<" in text:
        text = remove_tags(remove_cdata_marks(text))
    return " ".join(text.split())


def article_body(node: Node) -> str:
    """Return the text of a story's node. For a live blog, that is the headline and text of each update."""
    body = node.get(BODY_KEY)
    if not body and isinstance(updates := node.get("liveBlogUpdate"), list):
        parts = (update.get(key) for update in updates if isinstance(update, dict) for key in ("headline", BODY_KEY))
        body = "\n\n".join(filter(None, map(plain_text, parts)))
    return _decode_again(body) if isinstance(body, str) and len(body) < MAX_BODY_CHARS else ""


def _decode_again(text: str) -> str:
    """Read a text that a site has escaped twice. It stays as it is unless each backslash begins an escape of JSON."""
    if "\\" not in text:
        return text
    escaped = _ESCAPE_OR_QUOTE.sub(lambda match: match[1] or '\\"', text)
    try:
        return str(DECODER.decode(f'"{escaped}"'))
    except ValueError:
        return text


def url_of(value: Any) -> str:
    """Return the URL of a node, or of the first node in a list, or else an empty string."""
    if isinstance(value, list):
        value = value[0] if value else None
    if isinstance(value, dict):
        value = value.get("url") or value.get("contentUrl") or value.get("@id")
    return value if isinstance(value, str) else ""


def image_url(node: Node, nodes: list[Node]) -> str:
    """Return the URL of a node's first image.

    nodes: all nodes of the page, in which a reference is looked up.
    """
    image = resolve_reference(next(iter(_as_list(node.get("image"))), None), nodes, "url")
    has_url = isinstance(image, str) or (isinstance(image, dict) and (image.get("url") or image.get("contentUrl")))
    return url_of(image if has_url else node.get("thumbnailUrl"))


def logo_urls(nodes: Iterable[Node]) -> set[str]:
    """Return the URLs of the logos of the site and its publisher."""
    owners = (owner for node in nodes for owner in (node, node.get("publisher")) if isinstance(owner, dict))
    return {url_of(owner["logo"]) for owner in owners if owner.get("logo")}


def resolve_reference(value: Any, nodes: list[Node], field: str) -> Any:
    """Return the node that a value refers to by its @id, if the value lacks *field* and that node has it.

    Otherwise return the value itself.
    """
    if not isinstance(value, dict) or field in value or "@id" not in value:
        return value
    return next((node for node in nodes if node.get("@id") == value["@id"] and field in node), value)


def author_entries(value: Any, nodes: list[Node]) -> Iterator[tuple[str, str, str]]:
    """Yield the name, type and URL of each author in a field, leaving out photographers.

    If a name is missing, the URL takes its place.
    """
    for entry in _as_list(value)[:MAX_AUTHORS]:
        is_role = isinstance(entry, dict) and isinstance(entry.get("author"), dict)  # a Role wraps the person
        author = resolve_reference(entry["author"] if is_role else entry, nodes, "name")
        if not isinstance(author, dict):
            yield from ((name, "", "") for name in _name_texts(author))
        elif not PICTURE_JOB.search(plain_text(author.get("jobTitle"))):
            url = url_of(author.get("url") or author.get("@id") or author.get("sameAs"))
            author_type = next(iter(node_types(author)), "")
            yield from ((name, author_type, url) for name in _name_texts(_author_name(author, url)))


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _author_name(author: Node, url: str) -> Any:
    for key in NAME_KEYS:
        if author.get(key):
            return author[key]
    if name := " ".join(filter(None, (plain_text(author.get(key)) for key in NAME_PART_KEYS))):
        return name
    return url if "/" in url else None


def _name_texts(names: Any) -> Iterator[str]:
    return (name for name in map(plain_text, _as_list(names)) if 0 < len(name) < MAX_NAME_CHARS)


def _collect_nodes(value: Any, nodes: list[Node], depth: int) -> None:
    if depth > MAX_DEPTH or len(nodes) >= MAX_NODES:
        return
    if isinstance(value, list):
        for item in value:
            _collect_nodes(item, nodes, depth + 1)
    elif isinstance(value, dict):
        nodes.append(value)
        for key in NESTING_KEYS:
            if key in value:
                _collect_nodes(value[key], nodes, depth + 1)


def _parse_block(block: str) -> Any:
    for parse in (DECODER.decode, _parse_repaired):
        with suppress(ValueError, RecursionError):
            return parse(block)
    return _salvage_keys(block)


def _parse_repaired(block: str) -> Any:
    """Parse JSON with HTML escapes, comment or CDATA markers, a final semicolon, stray commas or several objects."""
    text = block.strip()
    if "&quot;" in text[:200]:
        text = unescape(text)
    text = re.sub(r"^\s*(?://)?\s*(?:<!--|<!\[CDATA\[)|(?:(?://)?\s*(?:-->|\]\]>))\s*$", "", text).rstrip("; \n\t")
    text = re.sub(r",(\s*[}\]])", r"\1", text)
    text = re.sub(r"}(\s*){", r"},\1{", text)
    return DECODER.decode(f"[{text}]")


def _salvage_keys(block: str) -> Node:
    """Recover a node from a JSON-LD block that can't be parsed.

    The node has the first string value of each useful key, and the first name after "author".
    """
    node: Node = {}
    for key in ("@type", *SALVAGED_KEYS, BODY_KEY):
        if match := re.search(rf'"{key}"\s*:\s*(?=")', block):
            with suppress(ValueError):
                node[key] = DECODER.raw_decode(block, match.end())[0]
    if author := re.search(r'"author"\s*:[^}]{0,300}?"name"\s*:\s*"([^"\\]{1,120})"', block):
        node["author"] = {"name": author[1]}
    return node
