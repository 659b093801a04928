"""Builds the gazetteer from the shipped files, the user's people file and the journal, in that order."""

import logging
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer import people_toml, table
from aggregator.people.gazetteer.changes import imported, location, record
from aggregator.people.gazetteer.changes.draft import GazetteerDraft
from aggregator.people.gazetteer.changes.operations import Add, ChangeRoster, Import
from aggregator.people.gazetteer.changes.record import JournalContents, JournalEntry
from aggregator.people.gazetteer.contradictions import contradictions, find_duplicate_ids
from aggregator.people.gazetteer.entry import Couple, Entry, Group, Roster
from aggregator.people.gazetteer.gazetteer import Gazetteer, by_id
from aggregator.people.gazetteer.precedence import merge_entries, with_corrections
from aggregator.people.gazetteer.rows import Rows
from aggregator.people.spelling.fold import key
from aggregator.utils.folders import exists

log = logging.getLogger(__name__)
DATA = Path(__file__).parent.parent / "data"
_NON_PERSON_FILES = ("couples.csv", "groups.csv", "not_people.csv", "merged.csv")


def load(own: Path | None = None, folder: Path | None = None) -> Gazetteer:
    """Load the shipped gazetteer, extended by the user's people file *own* and its journal if they exist.

    folder: replaces the shipped data files. Journal entries that are damaged, or that conflict with a newer
    release, are skipped and logged. Raises BadGazetteer if a file cannot be read or conflicts with another. The
    shipped files alone are not validated here, because the tests do that before a release.
    """
    if folder is None and (own is None or not has_user_data(own)):
        return load_shipped(DATA)
    return build_with_journal(load_draft(own, folder), read_journal(own))


@cache
def load_shipped(folder: Path) -> Gazetteer:
    """Load the gazetteer of a data directory. People are parsed on first use. Raises BadGazetteer."""
    merged = table.read_merged_ids(folder / "merged.csv")
    return Gazetteer(Rows(_person_files(folder)), *_read_non_person_files(folder), merged=merged)


def load_draft(people_file: Path | None, folder: Path | None = None) -> GazetteerDraft:
    """Load the shipped files and the people file into a draft, without applying the journal. Raises BadGazetteer."""
    sources = _SourceData.read(people_file, folder)
    for problem in find_duplicate_ids(sources.entries):
        raise BadGazetteer(problem)
    return sources.to_draft(people_file)


def load_for_check(people_file: Path | None) -> tuple[tuple[str, ...], Gazetteer]:
    """Load the gazetteer as `load` does, but return (conflicts, gazetteer) instead of raising the first conflict.

    If there are conflicts, the gazetteer is empty.
    """
    sources = _SourceData.read(people_file, DATA)
    if conflicts := sources.find_conflicts():
        return (*sources.problems, *conflicts), Gazetteer()
    return (), build_with_journal(sources.to_draft(people_file), read_journal(people_file))


def file_signature(people_file: Path | None = None) -> Hashable:
    """Return a value that changes when the people file or the journal does."""
    paths = () if people_file is None else (people_file, record.journal_path(people_file))
    stats = (path.stat() for path in paths if exists(path))
    return DATA, *((stat.st_mtime_ns, stat.st_size) for stat in stats)


def has_user_data(people_file: Path) -> bool:
    """Return whether a journal exists or the people file defines anything. Raises BadGazetteer."""
    return exists(record.journal_path(people_file)) or has_own_tables(people_file)


def has_own_tables(people_file: Path) -> bool:
    """Return whether the people file defines anything. Raises BadGazetteer."""
    return exists(people_file) and people_toml.has_tables(people_file)


def apply_journal(draft: GazetteerDraft, entries: Iterable[JournalEntry]) -> tuple[str, ...]:
    """Apply the entries to the draft. Returns a message for each entry that had to be skipped."""
    problems: list[str] = []
    for entry in entries:
        source = f"journal entry {entry.number} of {entry.at:%Y-%m-%d}"
        try:
            entry.operation.apply_to(draft, source)
        except BadGazetteer as error:
            problems.append(f"journal entry {entry.number} ({entry.operation.describe()}): {error}")
            if isinstance(entry.operation, Add):
                with suppress(BadGazetteer):
                    draft.merge_into_shipped(entry.operation.to_entry(source))
            if isinstance(entry.operation, Import) and entry.operation.roster:  # as in `build_rosters`
                entry.operation.roster.apply_to(draft, source)
    return tuple(problems)


def build_rosters(entries: Iterable[JournalEntry]) -> dict[str, Roster]:
    """Return the rosters that these entries make, by folded name. They don't depend on the list of people."""
    draft = GazetteerDraft({}, (), (), ())
    for entry in entries:
        change = entry.operation.roster if isinstance(entry.operation, Import) else entry.operation
        if isinstance(change, ChangeRoster):
            change.apply_to(draft, "")
    return draft.rosters


def read_journal(people_file: Path | None) -> JournalContents:
    """Return the journal of a people file. Its errors also tell of changes to a copy that is no longer used."""
    if people_file is None:
        return JournalContents()
    journal = record.read(record.journal_path(people_file))
    return JournalContents(journal.entries, (*location.find_ignored_changes(people_file), *journal.errors))


def build_with_journal(draft: GazetteerDraft, journal: JournalContents) -> Gazetteer:
    """Apply the journal to the draft, and return the gazetteer. Whatever had to be ignored is logged."""
    problems = (*draft.problems, *journal.errors, *apply_journal(draft, journal.active_entries))
    for problem in problems:
        log.warning("Ignored while loading the gazetteer: %s", problem)
    return draft.build(problems)


@dataclass(frozen=True, slots=True)
class _SourceData:
    """The contents of the shipped files, followed by those of the people file.

    merged: the current id for ids of earlier releases, and for the user's people who are shipped under another id.
    problems: messages about ignored parts of the people file.
    """

    entries: tuple[Entry, ...]
    couples: tuple[Couple, ...]
    phrases: tuple[str, ...]
    groups: tuple[Group, ...]
    merged: Mapping[str, str]
    problems: tuple[str, ...]

    @classmethod
    def read(cls, people_file: Path | None, folder: Path | None) -> _SourceData:
        """Read the shipped data files and the user's people file, and combine them.

        Raises BadGazetteer at the first row that cannot be read.
        """
        if folder:
            people = list(table.read_people(*_person_files(folder)))
        else:
            people = list(load_shipped(DATA).entries.values())
        couples, phrases, groups = _read_non_person_files(folder or DATA)
        old_ids = table.read_merged_ids((folder or DATA) / "merged.csv")
        if people_file is None or not has_own_tables(people_file):
            return cls(tuple(people), couples, phrases, groups, old_ids, ())

        user_people, user_couples, user_groups = people_toml.read(people_file)
        people, merged, problems = _combine_people(people, user_people, old_ids)
        overridden = {(group.id, key(group.name)) for group in user_groups}
        shipped_groups = (group for group in groups if (group.id, key(group.name)) not in overridden)
        groups = (*shipped_groups, *user_groups)
        return cls(tuple(people), (*couples, *user_couples), phrases, groups, merged, tuple(problems))

    def find_conflicts(self) -> tuple[str, ...]:
        entries, couples, groups = self.to_draft(None).resolve_references()
        return (*find_duplicate_ids(self.entries), *contradictions(by_id(entries), couples, groups))

    def to_draft(self, people_file: Path | None) -> GazetteerDraft:
        imports = Path() if people_file is None else imported.imports_directory(people_file)
        draft = GazetteerDraft(by_id(self.entries), self.couples, self.phrases, self.groups, imports, self.problems)
        draft.merged.update(self.merged)
        return draft


def _combine_people(
    shipped: Sequence[Entry], user_people: Sequence[Entry], old_ids: Mapping[str, str]
) -> tuple[list[Entry], dict[str, str], list[str]]:
    """Combine the shipped people with the user's, and return them with the `merged` and `problems` of `_SourceData`.

    The shipped people come first. A later release may ship a person whom the user has added, or give one of their
    names to someone else. So entries with the same canonical name are merged under the shipped id, and the user's
    facts win. A user's alias wins over a shipped alias, but is ignored if it is a shipped person's canonical name.
    """
    shipped_by_id = by_id(shipped)
    user_names = _unconditional_names(user_people)
    canonical_names = ((key(entry.person.name), entry.person.id) for entry in shipped if not entry.aliases[0].needs)
    shipped_id_by_name = {name: slug for name, slug in canonical_names if name in user_names}

    extended: dict[str, Entry] = {}
    seen_ids: set[str] = set()
    added: list[Entry] = []
    merged = dict(old_ids)
    problems: list[str] = []
    for entry in user_people:
        slug = entry.person.id
        shipped_id = old_ids.get(slug) or _find_shipped_id(entry, shipped_by_id, shipped_id_by_name)
        reserved = {name for name, owner in shipped_id_by_name.items() if owner not in (slug, shipped_id)}
        accepted = _without_aliases(entry, reserved)
        problems.extend(
            f"{entry.source}: the alias {alias.text!r} of {entry.person.name!r} is the name of a shipped person. "
            "Remove it, or add a {topic} condition"
            for alias in entry.aliases
            if alias not in accepted.aliases
        )
        # A file may have an entry for each of two ids that a later release merged.
        if shipped_id and slug not in seen_ids and (shipped_id not in extended or shipped_id in old_ids.values()):
            base = extended.get(shipped_id) or shipped_by_id[shipped_id]
            extended[shipped_id] = with_corrections(merge_entries(base, accepted), accepted)
            seen_ids.add(slug)
            if shipped_id != slug:
                merged[slug] = shipped_id
        else:
            added.append(accepted)

    claimed = _unconditional_names((*extended.values(), *added))
    updated = [extended.get(entry.person.id) or _without_aliases(entry, claimed) for entry in shipped]
    return updated + added, merged, problems


def _unconditional_names(entries: Iterable[Entry]) -> set[str]:
    return {key(alias.text) for entry in entries for alias in entry.aliases if not alias.needs}


def _find_shipped_id(entry: Entry, shipped_by_id: Mapping[str, Entry], shipped_id_by_name: Mapping[str, str]) -> str:
    """Return the id under which one of the user's people is also in the shipped list, or an empty string."""
    slug, name = entry.person.id, key(entry.person.name)
    if slug in shipped_by_id:
        shipped = shipped_by_id[slug]
        # An alias counts, because it may have been the person's name in an earlier release.
        names = {key(shipped.person.name), *_unconditional_names([shipped])}
        return slug if name in names else ""
    if entry.aliases[0].needs:
        return ""
    return shipped_id_by_name.get(name, "")


def _without_aliases(entry: Entry, names: Collection[str]) -> Entry:
    """Return the entry without the aliases that have these folded names.

    The canonical name and aliases with a condition stay.
    """
    aliases = entry.aliases[1:]
    remaining = tuple(alias for alias in aliases if alias.needs or key(alias.text) not in names)
    if len(remaining) == len(aliases):
        return entry
    return entry.with_aliases((entry.aliases[0], *remaining))


def _person_files(folder: Path) -> list[Path]:
    return [path for path in sorted(folder.glob("*.csv")) if path.name not in _NON_PERSON_FILES]


def _read_non_person_files(folder: Path) -> tuple[tuple[Couple, ...], tuple[str, ...], tuple[Group, ...]]:
    return (
        tuple(table.read_couples(folder / "couples.csv")),
        table.read_phrases(folder / "not_people.csv"),
        tuple(table.read_groups(folder / "groups.csv")),
    )
