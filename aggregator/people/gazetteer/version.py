"""The version of a gazetteer: a hash of its content, independent of the files that it was read from."""

from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256

from aggregator.errors import BadInput
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.people.gazetteer.notation import format_alias, format_link
from aggregator.people.gazetteer.rows import Rows
from aggregator.utils.files import save

VERSION_DIGITS = 12  # hexadecimal digits of a SHA-256 hash


def version(gazetteer: Gazetteer) -> str:
    """Return a hash of the gazetteer's people, names, links and groups.

    It is cached, because it takes a second to compute.
    """
    if cached := _read_sidecar(gazetteer, ".version"):
        return cached
    digest = _hash(gazetteer)
    _write_sidecar(gazetteer, ".version", digest)
    return digest


def has_passed_check(gazetteer: Gazetteer, year: int) -> bool:
    """Return whether the gazetteer's files, as they are now, passed `people check` in this year."""
    return _read_sidecar(gazetteer, ".checked") == str(year)


def record_passed_check(gazetteer: Gazetteer, year: int) -> None:
    """Remember that `people check` found no problem. The year matters, because no birth may lie in the future."""
    _write_sidecar(gazetteer, ".checked", str(year))


def _read_sidecar(gazetteer: Gazetteer, suffix: str) -> str:
    """Return the line in a small file beside the gazetteer's cache file, or "" if it is missing or incomplete."""
    if path := gazetteer.derived.cache_file:
        with suppress(OSError, ValueError):
            text = path.with_suffix(suffix).read_text(encoding="utf-8")
            return text.strip() if text.endswith("\n") else ""
    return ""


def _write_sidecar(gazetteer: Gazetteer, suffix: str, text: str) -> None:
    if path := gazetteer.derived.cache_file:
        with suppress(BadInput):  # the cache is read-only
            save(path.with_suffix(suffix), [f"{text}\n"])


def _hash(gazetteer: Gazetteer) -> str:
    digest = sha256()
    for part in _content_to_hash(gazetteer):
        digest.update(repr(part).encode("utf-8", "backslashreplace"))
    return digest.hexdigest()[:VERSION_DIGITS]


def _content_to_hash(gazetteer: Gazetteer) -> Iterator[object]:
    entries = gazetteer.entries
    for slug in sorted(entries):
        entry = entries.get_uncached(slug) if isinstance(entries, Rows) else entries[slug]
        yield from _entry_content(slug, entry)
    yield sorted((couple.name, couple.people) for couple in gazetteer.couples)
    yield sorted((group.id, group.kind, _format_aliases(group.aliases), group.members) for group in gazetteer.groups)
    yield sorted(gazetteer.phrases)
    yield sorted(gazetteer.retired), sorted(gazetteer.merged.items()), sorted(gazetteer.rejected)
    yield sorted(gazetteer.met)
    for slug, rules in sorted(gazetteer.spelling_rules.items()):
        yield slug, sorted((name, rule.use) for name, rule in rules.items())


def _entry_content(slug: str, entry: Entry) -> tuple[object, object]:
    person = entry.person
    facts = slug, person.name, person.occupations, person.born, person.qid, entry.fame, entry.died
    return facts, (_format_aliases(entry.aliases), [format_link(link) for link in entry.links])


def describe_version(gazetteer: Gazetteer) -> str:
    """Return a line with the size and version of the gazetteer, for display."""
    return f"{len(gazetteer.entries)} people, {len(gazetteer.groups)} groups, version {version(gazetteer)}"


def _format_aliases(aliases: tuple[Alias, ...]) -> list[str]:
    return [format_alias(alias) for alias in aliases]
