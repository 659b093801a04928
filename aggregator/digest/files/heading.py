"""Reads the language and the watch's title from the heading of a digest's file, if no checksum proves its source."""

import html
import json
import re
from collections.abc import Mapping
from contextlib import suppress

from aggregator.config.settings import list_digest_languages
from aggregator.config.translation import format_full_date, use_language
from aggregator.digest.files.sources import FileSource
from aggregator.digest.formats import Format

# Where each format prints the title of a watch. A stored digest has only the latest one.
_TITLES: Mapping[Format, str] = {
    "html": r'<h1 class="day">(?P<title>.+?), {day}',
    "markdown": r"\A# .+?: (?P<title>.+?), {day}",
    "text": r"\A.+?: (?P<title>.+)\n{day}",
    "json": r'"watch_title": (?P<title>".*")',
    "atom": r"<title>.+?: (?P<title>.+?), {day}",
}


def read_language(text: str, source: FileSource) -> str:
    """Return the language in which a file names its day, or that of its source if this is not exactly one."""
    patterns = _make_day_patterns(source)
    languages = [language for language, pattern in patterns.items() if re.search(pattern, text, re.IGNORECASE)]
    return languages[0] if len(languages) == 1 else source.language


def read_title(text: str, source: FileSource) -> str:
    """Return the title of the watch as a file has it, or else as its source has it."""
    edition = source.edition
    if not edition.watch or source.form not in _TITLES:
        return edition.watch_title
    spellings = "|".join(_make_day_patterns(source).values())
    match = re.search(_TITLES[source.form].format(day=f"(?i:{spellings})"), text)
    if match is None:
        return edition.watch_title
    title = _unescape(match["title"], source.form)
    is_same = f": {title}".upper().endswith(f": {edition.watch_label}".upper())  # WEB_NAME may have a colon too
    return edition.watch_title if is_same else title


def _make_day_patterns(source: FileSource) -> dict[str, str]:
    """Return a pattern for the day with which the heading begins, by language. Earlier releases wrote no ordinals."""
    day = source.edition.start.date()
    patterns = {}
    for language in list_digest_languages():
        with use_language(language):
            spellings = (format_full_date(day), format_full_date(day, with_ordinal=False))
        patterns[language] = "|".join(map(re.escape, spellings))
    return patterns


def _unescape(printed: str, form: Format) -> str:
    if form == "json":
        with suppress(ValueError):
            return str(json.loads(printed))
    if form == "markdown":
        return re.sub(r"\\(.)", r"\1", printed)
    return html.unescape(printed)
