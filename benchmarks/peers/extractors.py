"""Runs one extractor as a process: `PYTHON extractors.py NAME`.

Reads JSON Lines {id, url, file} from standard input, where file is a gzipped page. Answers each with
{id, title, authors, published, updated, body, cpu_s, peak_kib}, omitting fields that the extractor lacks. After an
error, the answer has no extracted fields.
"""

import gzip
import json
import re
import sys
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

Fields = Mapping[str, Any]
Extractor = Callable[[bytes, str], Fields]
META_CHARSET = re.compile(rb"""<meta[^>]{0,200}charset=["']?([\w-]+)""", re.I)


def ours() -> Extractor:
    """This project's extraction, date parsing and page classification."""
    from datetime import UTC, datetime

    import trafilatura  # noqa: F401 - we would import it during the first page, and no peer's imports are timed

    from aggregator.drops import Drop
    from aggregator.model import Page
    from aggregator.reading import Reading
    from aggregator.reading.dates import dates, utc_offset
    from aggregator.reading.extract import extract
    from aggregator.reading.kind import kinds

    def extract_fields(html: bytes, url: str) -> Fields:
        try:
            reading = Reading.open(Page(url=url, body=html, site="benchmark", fetched=datetime.now(UTC)))
        except Drop as drop:
            return {"kind": drop.kind, "dropped": drop.reason}
        reading.story = extract(reading)
        story = reading.story = dates.extract_dates(reading)
        published, updated = (
            utc_offset.to_local_time(moment, story.published_offset).isoformat() if moment else None
            for moment in (story.published, story.updated)
        )
        try:
            kind = {"kind": kinds.classify_page(reading)}
        except Drop as drop:
            kind = {"kind": drop.kind, "dropped": drop.reason}
        sources = [note.source for note in reading.notes if note.field == "body" and note.is_chosen]
        return {
            "body_source": sources[-1] if sources else "", "body_doubt": story.body_doubt,
            **kind, "title": story.title, "authors": list(story.authors), "published": published,
            "updated": updated, "body": story.body,
        }  # fmt: skip

    return extract_fields


def trafilatura(**options: Any) -> Extractor:
    """trafilatura with metadata extraction, to match the fields that we extract."""
    import logging

    from trafilatura import bare_extraction

    logging.disable(logging.CRITICAL)

    def extract_fields(html: bytes, url: str) -> Fields:
        document = bare_extraction(html, url=url, with_metadata=True, include_comments=False, **options)
        fields = document.as_dict() if document is not None and not isinstance(document, dict) else {}
        authors = [name.strip() for name in (fields.get("author") or "").split(";") if name.strip()]
        return {
            "title": fields.get("title"), "authors": authors, "published": fields.get("date"),
            "body": fields.get("text"),
        }  # fmt: skip

    return extract_fields


def newspaper4k() -> Extractor:
    """newspaper4k, without network access."""
    from newspaper import Article

    def extract_fields(html: bytes, url: str) -> Fields:
        article = Article(url, fetch_images=False)
        article.download(input_html=decode_html(html))
        article.parse()
        published = article.publish_date.isoformat() if article.publish_date else None
        return {"title": article.title, "authors": article.authors, "published": published, "body": article.text}

    return extract_fields


def news_please() -> Extractor:
    """news-please, which combines several extractors."""
    from newsplease import NewsPlease

    def extract_fields(html: bytes, url: str) -> Fields:
        article = NewsPlease.from_html(decode_html(html), url, fetch_images=False)
        published = article.date_publish.isoformat() if article.date_publish else None
        return {"title": article.title, "authors": article.authors, "published": published, "body": article.maintext}

    return extract_fields


def goose3() -> Extractor:
    """goose3, without fetching images."""
    from goose3 import Goose

    goose = Goose({"enable_image_fetching": False})

    def extract_fields(html: bytes, url: str) -> Fields:
        article = goose.extract(raw_html=decode_html(html))
        published = article.publish_datetime_utc
        return {
            "title": article.title, "authors": article.authors,
            "published": published.isoformat() if published else article.publish_date, "body": article.cleaned_text,
        }  # fmt: skip

    return extract_fields


def readability() -> Extractor:
    """readability-lxml, which extracts only the title and body."""
    from lxml.html import fromstring
    from readability import Document

    def extract_fields(html: bytes, url: str) -> Fields:
        document = Document(decode_html(html))
        tree: Any = fromstring(document.summary(html_partial=True))
        lines = (" ".join(line.split()) for line in tree.text_content().split("\n"))
        return {"title": document.short_title(), "body": "\n".join(line for line in lines if line)}

    return extract_fields


EXTRACTORS: Mapping[str, Callable[[], Extractor]] = {
    "ours": ours,
    "trafilatura": trafilatura,
    "precision": lambda: trafilatura(favor_precision=True),
    "fast": lambda: trafilatura(fast=True),
    "newspaper4k": newspaper4k,
    "news-please": news_please,
    "goose3": goose3,
    "readability": readability,
}


def decode_html(html: bytes) -> str:
    """Decode with the declared charset or UTF-8, for extractors that don't accept bytes."""
    declared = META_CHARSET.search(html[:4096])
    try:
        return html.decode(declared[1].decode() if declared else "utf-8", "replace")
    except LookupError:
        return html.decode("utf-8", "replace")


def read_peak_kib() -> int:
    """This program's peak memory. `getrusage` would include the process's memory before the exec."""
    lines = Path("/proc/self/status").read_text(encoding="utf-8").splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("VmHWM"))


def main() -> None:
    """Answer requests until standard input is closed."""
    out = sys.stdout
    sys.stdout = sys.stderr  # keeps an extractor's own output out of the answers
    extract_fields = EXTRACTORS[sys.argv[1]]()
    for line in sys.stdin:
        task = json.loads(line)
        html = gzip.decompress(Path(task["file"]).read_bytes())
        started_s = time.process_time()
        try:
            fields = extract_fields(html, task["url"])
        except Exception as error:  # noqa: BLE001 - its failures are counted as empty pages
            fields = {"error": repr(error)[:200]}
        cost = {
            "cpu_s": time.process_time() - started_s,
            "peak_kib": read_peak_kib(),
        }
        out.write(json.dumps({"id": task["id"], **fields, **cost}, default=str) + "\n")
        out.flush()


if __name__ == "__main__":
    main()
