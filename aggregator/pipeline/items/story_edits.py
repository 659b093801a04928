"""Sets the fields of a story that a project's spiders and pipelines may edit."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from aggregator.index.query.keywords import PLAIN_FIELDS
from aggregator.model import Story
from aggregator.serialization import from_dict, to_dict
from aggregator.utils.calendars import to_utc

TEXT_FIELDS: Final = frozenset({"title", "body", "extra_text", "language", "authors"})  # the input of the analysis
EDITABLE_FIELDS: Final = TEXT_FIELDS | {
    "url", "site", "author_urls", "published", "published_precision", "published_source", "updated", "image", "media",
    "publisher", "is_free", "people", "attributions", "notices", *PLAIN_FIELDS,
}  # fmt: skip


def edit_story(story: Story, edits: Mapping[str, Any]) -> Story:
    """Return the story with these values. None stands for a field's default. Raises pydantic.ValidationError."""
    fields = to_dict(story) | dict(edits)
    if "people" in edits:
        fields |= _split_people(edits["people"] or (), fields["mentions"])
    given_fields = {name: value for name, value in fields.items() if value is not None}
    edited = from_dict(Story, given_fields)
    published = edited.published and to_utc(edited.published)
    return replace(edited, published=published, updated=edited.updated and to_utc(edited.updated))


def _split_people(listed: Sequence[Any], mentions: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the story's fields `people`, `names` and `mentions` for the one list of people that pipelines see.

    Those in the gazetteer have an id, and go into `people`. The others go into `names`. The mentions of a person who
    is no longer listed are removed.
    """
    names = [person for person in listed if isinstance(person, Mapping) and not person.get("id")]
    people = [person for person in listed if person not in names]
    ids = [person["id"] for person in people if isinstance(person, Mapping)]
    remaining_mentions = [mention for mention in mentions if mention["person"] in ids]
    return {"names": names, "people": people, "mentions": remaining_mentions}
