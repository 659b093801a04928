"""Maps the column names that other programs use to the fields of a story."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from aggregator.index.query.keywords import PLAIN_FIELDS
from aggregator.operations.importing.values import flatten_list, is_missing, unwrap_value
from aggregator.utils import tables

_SPANISH_NAMES = {"language": ("idioma",), "section": ("sección",)}
FIELD_NAMES: Mapping[str, tuple[str, ...]] = {  # our field → its names in other programs, the best first
    "url": ("canonical_url", "url", "link", "address", "web_url", "canonical", "alternate", "enlace"),
    "title": ("title", "headline", "web_title", "name", "título", "titular"),
    "body": (
        "body",
        "text",
        "full_text",
        "content",
        "content_text",
        "content_html",
        "article",
        "maintext",
        "description",
        "summary",
        "texto",
        "contenido",
    ),
    "snippet": ("snippet", "excerpt"),
    "published": (
        "published",
        "date_gmt",  # WordPress, whose `date` is local time
        "published_at",
        "date_published",
        "date_publish",
        "publish_date",
        "published_date",
        "web_publication_date",
        "date",
        "datetime",
        "pub_date",
        "fecha",
    ),
    "authors": ("authors", "author", "byline", "published_by", "autores", "autor"),
    "site": ("site", "source", "outlet", "publisher", "domain", "medio"),
    "image": ("image", "image_url", "urltoimage", "thumbnail", "picture", "imagen"),
    "extra_text": ("extra_text",),
    "id": ("id",),
    "fetched": ("fetched",),
    "removed": ("removed",),
    "promotion": ("promotion",),
    "custom": ("custom",),
    **{name: (name, *field.aliases, *_SPANISH_NAMES.get(name, ())) for name, field in PLAIN_FIELDS.items()},
}
REQUIRED_FIELDS = ("url", "title")
_WEB_ADDRESS = re.compile(r"https?://", re.IGNORECASE)
FULL_URL = re.compile(r"https?://[^/\s]+/\S+(?<!…)(?<!\.\.\.)", re.IGNORECASE)  # with a path, and not shortened
_FIELD_BY_NAME = {tables.normalize_column_name(name): field for field, names in FIELD_NAMES.items() for name in names}


def find_field(column: str) -> str | None:
    """Return the field that a column of this name has, or None if the name is unknown."""
    return _FIELD_BY_NAME.get(tables.normalize_column_name(column))


def map_fields(fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of a record under our field names. The value of a missing field is None."""
    columns = {}
    for name, value in fields.items():
        column = tables.normalize_column_name(str(name))
        content = unwrap_value(value)
        if isinstance(content, list):
            content = flatten_list(_FIELD_BY_NAME.get(column), content)
        if not is_missing(content):
            columns[column] = content
    values = {field: _first_value(columns, names) for field, names in FIELD_NAMES.items()}

    embedded = fields.get("_embedded")  # the API of WordPress names the authors here, if it is called with ?_embed
    if isinstance(embedded, Mapping) and embedded.get("author"):
        values["authors"] = unwrap_value(embedded["author"])

    site = str(values["site"])
    if _WEB_ADDRESS.match(site):  # trafilatura's `source` is the address of the page, and not the name of a site
        if not values["url"] and FULL_URL.fullmatch(site):
            values["url"] = values["site"]
        values["site"] = None
    return values


def _first_value(columns: Mapping[str, Any], names: Iterable[str]) -> Any:
    """Return the value of the first of these columns that a record has, or None."""
    for name in names:
        column = tables.normalize_column_name(name)
        if column in columns:
            return columns[column]
    return None
