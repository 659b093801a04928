"""What a page says about itself for machines: JSON-LD, meta tags, microdata, as candidates with their source."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache
from typing import cast

from lxml import etree, html

from aggregator.reading import jsonld, page_data
from aggregator.text.printable import letters

# Which field a name stands for, in meta tags and in a page's data, and how much that is worth; the best first.
# Signs are left out of the name, as each system has its own ("article:published_time", "prism.publicationDate").
META = (
    ("titles", 0.8, r"(?:og|twitter|parsely|sailthru|dc|dcterms|citation)title|headline"),
    ("authors", 0.8, r"(?:parsely|sailthru|og|ogarticle|cxenseparse|citation|dable|bc)?authors?(?:names?)?"),
    ("authors", 0.8, r"(?:article|page|post|story)?(?:authors?|bylines?|writers?)(?:names?)?|byl"),
    ("authors", 0.8, r"dc(?:terms)?creator|dccontributorauthor|twitterdata1"),
    ("sections", 0.8, r"(?:article|parsely|cxenseparse|ogarticle)?section"),
    ("images", 0.8, r"ogimage(?:url|secureurl)?"),
    ("images", 0.8, r"twitterimage(?:src)?|(?:parsely)?imageurl|thumbnail|image"),
    ("languages", 0.8, r"oglocale|(?:content|dc|dcterms)?language"),
    ("sites", 0.8, r"ogsitename|applicationname|twittersite|(?:dc|article)?publisher|copyright|applemobilewebapptitle"),
    ("summaries", 0.8, r"(?:og|twitter)?description"),
    ("types", 0.8, r"(?:og|parsely)type"),
    ("updated", 0.8, r".*(?:modif|updat|revis(?!it)|last(?:mod|publi)).*"),
    ("published", 0.8, r".*(?:(?<!un)publi[sc](?!her)|pubdate|pubtime|issued|original|sailthrudate).*"),
    ("published", 0.79, r".*(?:created|creation|upload|available|online|postdate|dateposted|livedate|daterelease).*"),
    ("published", 0.79, r"(?:(?:og|article)?(?:release|reg)date|ptime|pdate).*"),
    ("published", 0.58, r"(?:dc|dcterms|page|content|news|article|story)?date(?:time)?"),  # often of the last change
)
DATES = frozenset({"published", "updated"})
LINKS = {"canonical": "canonicals", "image_src": "images"}
LABEL, LABELLED = "twitter:label1", "twitter:data1"  # a card of one fact: who wrote it, or something else
NO_WRITER = re.compile(r"categ|section|rubri|topic|price|time|zeit|temps|tiempo", re.I)
PAID = frozenset({"false", "no", "0", "locked", "metered"})  # what says that a story is not free for all
MAX_DATE = 60  # characters
# Properties of schema.org, in linked data and in microdata.
SCHEMA = {
    "headline": "titles", "author": "authors", "datePublished": "published", "dateModified": "updated",
    "articleSection": "sections",
}  # fmt: skip
ITEMS = etree.XPath("descendant::*/@itemprop/parent::*[not(self::meta)]")
# Nodes that may speak of the story besides the article's own.
PAGES = frozenset({"WebPage", "VideoObject", "ItemPage", "HowTo", "Recipe", "CreativeWork"})


@dataclass(frozen=True, slots=True)
class Candidate:
    """One value for one field. source: "json-ld", "meta og:title", "microdata"...

    kind: of an author, "Person" or "Organization"; url: of the author's own page.
    """

    value: str
    source: str
    confidence: float
    kind: str = ""
    url: str = ""


@dataclass(frozen=True, slots=True)
class Structured:
    """Candidates of a page by field, the most trustworthy first.

    sites: names of the site or publisher. types: what the page says it is ("NewsArticle", "article", "Product"...).
    is_free: False if the page says that it is behind a paywall, None if it does not say.
    has_noindex: the page asks robots not to index it.
    """

    titles: tuple[Candidate, ...] = ()
    authors: tuple[Candidate, ...] = ()
    published: tuple[Candidate, ...] = ()
    updated: tuple[Candidate, ...] = ()
    sections: tuple[Candidate, ...] = ()
    images: tuple[Candidate, ...] = ()
    languages: tuple[Candidate, ...] = ()
    sites: tuple[Candidate, ...] = ()
    summaries: tuple[Candidate, ...] = ()
    bodies: tuple[Candidate, ...] = ()
    canonicals: tuple[Candidate, ...] = ()
    types: tuple[Candidate, ...] = ()
    is_free: bool | None = None
    has_noindex: bool = False


Found = defaultdict[str, list[Candidate]]


def read(tree: html.HtmlElement, scripts: Iterable[str] = ()) -> Structured:
    """Everything that a page says about itself in its markup, and in the data of its scripts."""
    parts: defaultdict[str, list[html.HtmlElement]] = defaultdict(list)
    for element in tree.iter("meta", "script", "link", "h1"):
        parts[str(element.tag)].append(element)
    metas = list(_metas(parts["meta"]))
    linked = jsonld.nodes(one.text or "" for one in parts["script"] if "ld+json" in one.get("type", "").lower())
    found: Found = defaultdict(list)
    if language := tree.get("lang") or tree.get("xml:lang"):
        found["languages"].append(Candidate(language, "html lang", 0.95))
    titles = [value for name, value in metas if name == "og:title"]
    _read_linked(linked, [*titles, *(heading.text_content() for heading in parts["h1"])], found)
    _read_metas(metas, found)
    _read_microdata(tree, found)
    if not (found["authors"] and found["published"]):
        _read_page_data(tree, scripts, found)
    for link in parts["link"]:
        for name in set((link.get("rel") or "").lower().split()) & LINKS.keys() if link.get("href") else ():
            found[LINKS[name]].append(Candidate(link.get("href", "").strip(), f"link {name}", 0.9))
    marks = jsonld.marks(linked)
    found["images"] = [said for said in found["images"] if said.value not in marks]
    robots = " ".join(value for name, value in metas if name in ("robots", "googlebot"))
    return Structured(
        **{field: tuple(candidates) for field, candidates in found.items()},
        is_free=_is_free(linked, metas),
        has_noindex=bool(re.search(r"\b(noindex|none)\b", robots, re.I)),
    )


def _metas(elements: Iterable[html.HtmlElement]) -> Iterator[tuple[str, str]]:
    for meta in elements:
        name = meta.get("property") or meta.get("name") or meta.get("itemprop") or meta.get("http-equiv")
        value = jsonld.text(meta.get("content") or meta.get("value"))
        if name and value and len(value) < 5000:
            yield name.strip().lower(), value


def _read_metas(metas: Iterable[tuple[str, str]], found: Found) -> None:
    """The fields that meta tags give, the most trustworthy first."""
    is_writer = not any(name == LABEL and NO_WRITER.search(value) for name, value in metas)
    for name, value in sorted(metas, key=lambda meta: _meant(meta[0])[2]):
        field, trust, _ = _meant(name)
        is_odd = not is_writer if name == LABELLED else field in DATES and (len(value) > MAX_DATE or "://" in value)
        if field and not is_odd:
            found[field].append(Candidate(value, f"meta {name}", trust))


@lru_cache(maxsize=20_000)
def _meant(name: str) -> tuple[str, float, int]:
    """Which field a name stands for, how much that is worth, and its rank; ("", 0, 0) if none."""
    key = letters(name)
    found = ((field, trust, rank) for rank, (field, trust, names) in enumerate(META) if re.fullmatch(names, key))
    return next(found, ("", 0.0, 0))


def _read_linked(linked: list[jsonld.Node], titles: Iterable[str], found: Found) -> None:
    """The fields that linked data gives, or the author of the thread that it describes.

    The node of the story itself is the one with a title of the page, else the first.
    """
    articles = [node for node in linked if jsonld.is_article(node)]
    wanted = set(map(letters, titles)) - {""}
    named = [node for node in articles if letters(jsonld.text(node.get("headline") or node.get("name"))) in wanted]
    main = next(iter(named or articles), None)
    for node in linked:
        _read_node(node, node is main, linked, found)
    if main is None:
        threads = (node for node in linked if "author" in node and any(map(jsonld.THREAD.search, jsonld.types(node))))
        found["authors"].extend(_people(next(threads, {}).get("author"), linked, "json-ld thread", 0.95))


def _read_node(node: jsonld.Node, is_main: bool, linked: list[jsonld.Node], found: Found) -> None:
    """Take a node's fields: all of the story's own, the less certain ones of the page's, none of the others'."""
    names = jsonld.types(node)
    found["types"].extend(Candidate(name, "json-ld", 0.9) for name in names)
    if any(name.endswith("Organization") or name == "WebSite" for name in names):
        _add(found["sites"], node.get("name"), "json-ld", 0.9)
    if not is_main and PAGES.isdisjoint(names):
        return
    source, trust = ("json-ld", 0.95) if is_main else ("json-ld webpage", 0.6)
    for key, field in SCHEMA.items():
        if field == "authors":
            found[field].extend(_people(node.get(key), linked, source, trust))
        elif is_main or field not in ("titles", "sections"):
            _add(found[field], node.get(key), source, trust)
    _add(found["published"], node.get("dateCreated"), f"{source} created", 0.6)
    _add(found["images"], jsonld.picture(node, linked), source, trust)
    _add(found["languages"], node.get("inLanguage"), source, trust)
    if is_main:
        _add(found["titles"], None if node.get("headline") else node.get("name"), source, trust)
        if body := jsonld.body(node):
            found["bodies"].append(Candidate(body, source, trust))
        _add(found["sites"], node.get("publisher"), source, trust)
        found["authors"].extend(_people(node.get("creator"), linked, f"{source} creator", 0.7))


def _add(candidates: list[Candidate], value: object, source: str, confidence: float) -> None:
    line = jsonld.text(value)
    if line and len(line) < 2000:
        candidates.append(Candidate(line, source, confidence))


def _people(value: object, linked: list[jsonld.Node], source: str, confidence: float) -> Iterator[Candidate]:
    """The authors of a node."""
    for name, kind, url in jsonld.people(value, linked):
        yield Candidate(name, source, confidence, kind, url)


def _is_free(linked: Iterable[jsonld.Node], metas: Iterable[tuple[str, str]]) -> bool | None:
    flags = [str(node["isAccessibleForFree"]) for node in linked if "isAccessibleForFree" in node]
    flags += [value for name, value in metas if name == "article:content_tier"]
    return not any(flag.lower() in PAID for flag in flags) if flags else None


def _read_page_data(tree: html.HtmlElement, scripts: Iterable[str], found: Found) -> None:
    """Who wrote the story and when, out of the data of which a browser makes the page."""
    titles = [said.value for said in found["titles"]] + [heading.text_content() for heading in tree.iter("h1")]
    probes = {max(re.split(r"[^\w ]", title), key=len) for title in titles} - {""}
    told = [script for script in scripts if any(map(script.__contains__, probes))]
    nodes = page_data.titled((value for script in told for value in page_data.values(script)), titles)
    for name, value in (field for node in nodes for field in node.items()):
        field = _meant(name)[0]
        if field == "authors":
            found[field].extend(_people(value, [], "page data", 0.8))
        elif field in DATES and isinstance(value, str | int):
            _add(found[field], value, "page data", 0.79)


def _read_microdata(tree: html.HtmlElement, found: Found) -> None:
    """Fields of the articles in microdata, and who began a thread; those of comments and of other items are left.

    The story is the article with the first heading, or with the title of the page. The others tell of other pages.
    """
    items: defaultdict[html.HtmlElement, list[tuple[str, str]]] = defaultdict(list)
    for element in cast(list[html.HtmlElement], ITEMS(tree)):
        field = next((SCHEMA[name] for name in element.get("itemprop", "").split() if name in SCHEMA), None)
        around = ((one, one.get("itemtype")) for one in element.iterancestors() if field)
        # The innermost item that is no person or organization: a story, a comment, a product.
        item = next((one for one, kind in around if kind and not kind.endswith(("Person", "Organization"))), None)
        if field and item is not None:
            items[item].append((field, _said(element, field)))
    threads = (told for item, told in items.items() if jsonld.THREAD.search(item.get("itemtype", "")))
    posts = ([value for field, value in told if field == "authors"] for told in threads)
    for author in next(filter(None, posts), ()):
        _add(found["authors"], author, "microdata thread", 0.95)
    articles = {item: told for item, told in items.items() if jsonld.ARTICLE.search(item.get("itemtype", ""))}
    head = letters(tree.findtext(".//title") or "")
    for item, told in articles.items():
        titles = [letters(value) for field, value in told if field == "titles"]
        is_titled = any(title in head for title in titles) if titles and head else len(articles) == 1
        for field, value in told if is_titled or next(item.iter("h1"), None) is not None else ():
            _add(found[field], value, "microdata", 0.7)


def _said(element: html.HtmlElement, field: str) -> str:
    """The value of a field in microdata; empty if it is too long for one."""
    name = element if field != "authors" else next(iter(element.xpath(".//*[@itemprop='name']")), element)
    spelled = name.get("title") if name.tag == "abbr" else None
    value = name.get("content") or name.get("datetime") or spelled or " ".join(name.text_content().split())
    return value if len(value) < 300 else ""
