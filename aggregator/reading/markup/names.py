"""What the markup of a page calls its parts: the story, or something else."""

import re
from collections.abc import Container
from functools import lru_cache

from lxml import html

from aggregator.text.printable import letters

# Words of a class or an id, in small letters. The first group is for comments, other stories and the frame of a page:
# nothing in them speaks of the story. The others are for parts that may tell who wrote it or when, but not its text.
OTHER = re.compile(
    r"(?<![^\W_])(?:(related\w*|recommend\w*|read-?(?:more|next)|up-?next|also-?(?:like|read)|more-?(?:from|stories|news|"
    r"articles|on)|newsletter|promo\w*|taboola|outbrain|comment(?!ary)\w*|disqus|dsq|respond|reply|popular|trending|latest|"
    r"upcoming|most-?(?:read|popular|viewed)|teaser|sidebar|carousel|menu|"
    r"copyright|infinite-?scroll|mvp-post-add)|sign-?up|subscri(?:be|ption)|share|sharedaddy|sharing|social|follow-?us|"
    r"author-?(?:bio|box|info|card|description|about)|about-?author|bio|saboxplugin|breadcrumb|cookie\w*|consent|onetrust|"
    r"instagram-media|tiktok-embed|reddit-card|fb-post|embed-?(?:tweet|twitter|instagram|facebook|tiktok)|"
    r"sponsor\w*|advert\w*|ad-?(?:slot|container|wrapper|unit)|toc|table-of-contents|print-?only|"
    r"(?:sr|a11y|visually|accessibly)-?(?:only|hidden)|hidden-?visually|screen-reader\w*|off-?screen|assistive-?text|"
    r"tool-?tip-?(?:text|content)|(?:image-?|photo-?)?credit(?!-?cards?)|(?:img|image|photo|picture|pic)-?(?:desc\w*|"
    r"legend|source)|poll|survey|tag-?list|tags-links|(?:post|entry|article)-?tags|skip-?link|jump-?link|pagination|"
    r"slideshow-?nav|video-?(?:js|player|title|description)|audio-?player|(?:info|fact)-?box|disclaimer|"
    r"disclosure(?!s?-(?:panel|button))|cta|call-?to-?action|abh_box)(?:s?(?![^\W\d_]))|caption|modal|pop-?up|lightbox"
)
# Comments, boxes of facts and of the author, requests for consent, and the stories that a page adds while one scrolls:
# never the story, however much text they hold.
NEVER = re.compile(
    r"^(?:comment(?!ary)|disqus_thread|dsq-comments)|(?:article|post)-comments|fact-?box|saboxplugin|"
    r"cookie-?(?:consent|law|banner|notice)|cli-modal|onetrust|mvp-post-add-(?:box|wrap)|infinite-?scroll"
)
STORY = re.compile(
    r"(?:article|story|post|entry|blog|single)[_-]*(?:body|content|text|copy|inner|main|detail)|entry\b|rich-?text"
)
WHOLE = frozenset({"body", "html", "article", "main"})  # around the story; no box, and no part of the frame
FRAMES = frozenset({"aside", "footer", "nav"})
LISTS = frozenset({"article", "div", "section", "details", "ol", "ul"})
HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
ITEMS = frozenset({"li", "td", "th", "dd", "dt"})
NAMELESS = ITEMS | {"body", "html", "main", "h1", "tr", "a"}  # whatever their class says
# What a page tells screen readers of a part. A dialog is never the story.
DIALOGS = frozenset({"dialog", "alertdialog"})
ROLES = frozenset({"complementary", "contentinfo", "menu", "menubar", "navigation", "search", "toolbar", "tooltip"})
UNSEEN = re.compile(
    r"display\s*:\s*none|visibility\s*:\s*hidden|font-size\s*:\s*0(?![.\d])|"
    r"(?:(?<![\w-])(?:left|top)|text-indent)\s*:\s*-(?:999|\d{4})"
)
ANCHOR = 3  # words of an id that repeats a heading; one of fewer ("related-stories") names the part, too
HUMP = re.compile("(?<=[a-z])(?=[A-Z])")  # between two words, as in "NewsletterSignup"


def name(element: html.HtmlElement) -> str:
    """What an element is called, if that is something else than the story: "never" the story, "hidden", or a word."""
    tag = str(element.tag)
    if tag in NAMELESS or tag == "figcaption":
        return "caption" if tag == "figcaption" else ""
    said = dict(element.items())  # takes as long as to ask for two of them
    if not said and "-" not in tag:
        return ""
    classes, key, role = said.get("class", ""), said.get("id", ""), said.get("role", "")
    if "-" in tag:
        classes = f"{tag} {classes}"  # an element of the page's own, as <amp-consent>
    other, is_never = _called(classes, "" if key and _is_anchor(element, key) else key)
    is_never = (is_never or role in DIALOGS or said.get("itemprop") == "comment") and (tag in LISTS or "-" in tag)
    if is_never and element.find(".//h1") is None:
        return "never"
    if tag == "article":
        return ""  # whatever else it is called
    is_hidden = "hidden" in said or said.get("aria-hidden") == "true" or ("style" in said and _hides(said["style"]))
    return other or (role if role in ROLES else "hidden" if is_hidden else "")


def _hides(style: str) -> bool:
    """Whether a style keeps an element from being seen."""
    return UNSEEN.search(style.lower()) is not None


def _is_anchor(element: html.HtmlElement, key: str) -> bool:
    """Whether an id was made of the words of a heading, to link to it: they speak of the story, not of its markup."""
    if element.tag in HEADINGS:
        return True
    if key.count("-") + key.count("_") + 1 < ANCHOR or not _called("", key)[0]:
        return False
    heading = next(element.iter(*HEADINGS), None)
    return heading is not None and letters(heading.text_content()) == letters(key)


def is_story(element: html.HtmlElement) -> bool:
    """Whether an element is called the story, or a part of it."""
    return element.tag == "article" or bool(STORY.search(_names(element)))


def is_outside(
    element: html.HtmlElement,
    story: Container[html.HtmlElement] = (),
    known: dict[html.HtmlElement, bool] | None = None,
) -> bool:
    """Whether an element stands in comments, in a list of other stories, or in the frame of the page.

    story: elements that are no frame whatever they are called ("with-sidebar"). known: the answers for a page so far.
    """
    known, path, found = {} if known is None else known, [], False
    for around in (element, *element.iterancestors()):
        if around in known:
            found = known[around]
            break
        path.append(around)
        if around in story or around.tag in WHOLE:
            break
        if around.tag == "footer" and next(around.iterancestors("article"), None) is not None:
            continue  # the foot of a story may name its author
        if around.tag in FRAMES or any(is_framed for _, is_framed in map(_other, _names(around).split())):
            found = True
            break
    known.update(dict.fromkeys(path, found))
    return found


def _names(element: html.HtmlElement) -> str:
    return f"{element.get('class') or ''} {element.get('id') or ''}".lower()


@lru_cache(maxsize=20_000)
def _called(classes: str, key: str) -> tuple[str, bool]:
    """What classes and an id name, if not the story; and whether that is never the story."""
    classes, key = _small(classes), _small(key)
    words = f"{classes} {key}".split()
    for other, _ in map(_other, words):
        if other:
            return other, bool(NEVER.search(classes) or NEVER.search(key))
    return "hidden" if "hidden" in words and ":" not in classes else "", False  # "md:block": on some screens it is seen


def _small(called: str) -> str:
    """A name in small letters, with a hyphen between its words."""
    small = called.lower()
    return small if small == called else HUMP.sub("-", called).lower()


@lru_cache(maxsize=50_000)
def _other(word: str) -> tuple[str, bool]:
    """What a class or an id names, if not the story; and whether nothing in that speaks of the story."""
    other = OTHER.search(word)
    return (other[0], other[1] is not None) if other else ("", False)
