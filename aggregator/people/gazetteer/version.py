"""The version of a gazetteer: a hash of its content, independent of the files that it was read from."""

from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256

from aggregator.errors import BadInput
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.people.gazetteer.notation import written_alias, written_link
from aggregator.people.gazetteer.rows import Rows
from aggregator.text.files import save

DIGITS = 12  # hexadecimal, of SHA-256


def version(gazetteer: Gazetteer) -> str:
    """A hash of the people, names, links and groups. It is cached, because it takes a second to compute."""
    if cached := _read_note(gazetteer, ".version"):
        return cached
    digest = _hash(gazetteer)
    _write_note(gazetteer, ".version", digest)
    return digest


def is_sound(gazetteer: Gazetteer, year: int) -> bool:
    """Whether the same files passed `people check` in this year."""
    return _read_note(gazetteer, ".checked") == str(year)


def note_sound(gazetteer: Gazetteer, year: int) -> None:
    """Remember that `people check` found no problem. The year matters, because no birth may lie in the future."""
    _write_note(gazetteer, ".checked", str(year))


def _read_note(gazetteer: Gazetteer, suffix: str) -> str:
    """The line in a small file beside the gazetteer's cache file. Empty if it is missing or incomplete."""
    if path := gazetteer.derived.cache_file:
        with suppress(OSError, ValueError):
            text = path.with_suffix(suffix).read_text(encoding="utf-8")
            return text.strip() if text.endswith("\n") else ""
    return ""


def _write_note(gazetteer: Gazetteer, suffix: str, text: str) -> None:
    if path := gazetteer.derived.cache_file:
        with suppress(BadInput):  # the cache is read-only
            save(path.with_suffix(suffix), [f"{text}\n"])


def _hash(gazetteer: Gazetteer) -> str:
    text = sha256()
    for part in _parts(gazetteer):
        text.update(repr(part).encode("utf-8", "backslashreplace"))
    return text.hexdigest()[:DIGITS]


def _parts(gazetteer: Gazetteer) -> Iterator[object]:
    entries = gazetteer.entries
    for slug in sorted(entries):
        yield from _told(slug, entries.once(slug) if isinstance(entries, Rows) else entries[slug])
    yield sorted((couple.name, couple.people) for couple in gazetteer.couples)
    yield sorted((group.id, group.kind, _written(group.aliases), group.members) for group in gazetteer.groups)
    yield sorted(gazetteer.phrases)
    yield sorted(gazetteer.retired), sorted(gazetteer.merged.items()), sorted(gazetteer.rejected)
    yield sorted(gazetteer.met)


def _told(slug: str, entry: Entry) -> tuple[object, object]:
    person = entry.person
    facts = slug, person.name, person.occupations, person.born, person.qid, entry.fame
    return facts, (_written(entry.aliases), [written_link(link) for link in entry.links])


def told(gazetteer: Gazetteer) -> str:
    """The version with what is in it, for people."""
    counts = [f"{len(gazetteer.entries)} people", f"{len(gazetteer.groups)} groups"]
    return f"{', '.join(counts)}, version {version(gazetteer)}"


def _written(aliases: tuple[Alias, ...]) -> list[str]:
    return [written_alias(alias) for alias in aliases]
