"""Notices changes of the project's people, and queues the stored stories that they concern.

The index holds a snapshot of how the project's gazetteer differs from the shipped one: a short hash for each person or
name that differs. Comparing with it finds every change, whether a command, an editor or a sync has made it.
"""

import zlib
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from datetime import datetime, timedelta
from hashlib import blake2b
from pathlib import Path

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.retag_queue import RetagTask, add_task, has_version_changed, list_tasks
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.changes.record import journal_path
from aggregator.people.gazetteer.entry import Entry
from aggregator.people.gazetteer.notation import format_alias, format_link
from aggregator.people.gazetteer.rows import serialize_entries
from aggregator.schedule.job import CRAWL
from aggregator.store.entries import update_entry
from aggregator.store.lease import active_leases

RETAG = "retag"  # the name of the job that works off the queue
KIND = "retag-people"  # of the entries with the snapshot
FILES_KEY = "files"  # the entry with the checksum of the files from which the snapshot was taken
SNAPSHOT_PARTS = 256  # an entry of the key-value store holds about 1,500 hashes
SUBJECTS_PER_TASK = 50
MAX_SUBJECTS = 2_000  # with more changes, all stories are tagged again
_PERSON, _NAME = "id:", "name:"  # the prefixes of a subject, which is a key of the snapshot


def have_people_changed(index: Index, config: Config) -> bool:
    """Whether the people file or its journal has changed since `queue_people_changes` last ran. This is fast."""
    entry = index.get_entry(KIND, FILES_KEY)
    return _checksum(config.people_file) != (entry.value["checksum"] if entry else "")


def next_retag_time(index: Index, config: Config, now: datetime) -> datetime | None:
    """When stored stories have to be tagged again. None if they are up to date."""
    if have_people_changed(index, config) or has_version_changed(index):
        return now
    return min((queued.task.not_before or now for queued in list_tasks(index)), default=None)


def is_retag_pending(index: Index, config: Config, person_id: str) -> bool:
    """Whether a change of the project's people may not have reached this person's stored stories yet."""
    if have_people_changed(index, config):
        return True
    return any(person_id in queued.task.people and not queued.task.not_before for queued in list_tasks(index))


def queue_people_changes(index: Index, config: Config, now: datetime) -> None:
    """Queue the stories that the changes since the last call concern. Raises BadGazetteer."""
    checksum = _checksum(config.people_file)  # before loading, so that a change in between is noticed next time
    gazetteer = load(config.people_file)
    stored = {entry.key: entry.value for entry in index.list_entries(KIND) if entry.key != FILES_KEY}
    old = {subject: digest for part in stored.values() for subject, digest in part.items()}
    new = _take_snapshot(gazetteer, load())
    changed = sorted(subject for subject in old.keys() | new.keys() if old.get(subject) != new.get(subject))
    is_crawling = any(name.startswith(CRAWL) for name in active_leases(index, now))
    for key, task in _plan_tasks(changed, gazetteer):
        add_task(index, key, task)
        if is_crawling:  # a running crawl goes on tagging with the people that it has loaded
            later = now + timedelta(seconds=config.crawl_limit_s)
            add_task(index, f"{key}-again", RetagTask(task.people, task.names, not_before=later))
    parts: dict[str, dict[str, str]] = defaultdict(dict, {key: {} for key in stored})
    for subject, digest in new.items():
        parts[str(zlib.crc32(subject.encode()) % SNAPSHOT_PARTS)][subject] = digest
    for key, part in parts.items():
        if part != stored.get(key):
            _save(index, key, part)
    _save(index, FILES_KEY, {"checksum": checksum})


def _save(index: Index, key: str, value: Mapping[str, str]) -> None:
    update_entry(index, KIND, key, lambda _: value)


def _checksum(people_file: Path) -> str:
    """Of the people file without its comments, and the journal. Empty if the project has no people of its own."""
    lines = [line for line in _read(people_file).splitlines() if line.strip() and not line.lstrip().startswith(b"#")]
    content = b"\n".join(lines) + _read(journal_path(people_file))
    return f"{len(content)}-{zlib.crc32(content):x}" if content else ""


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError:  # loading the gazetteer reports a file that exists but cannot be read
        return b""


def _plan_tasks(subjects: list[str], gazetteer: Gazetteer) -> Iterator[tuple[str, RetagTask]]:
    if len(subjects) > MAX_SUBJECTS:
        yield "all", RetagTask()
        return
    for start in range(0, len(subjects), SUBJECTS_PER_TASK):
        batch = subjects[start : start + SUBJECTS_PER_TASK]
        people = [subject.removeprefix(_PERSON) for subject in batch if subject.startswith(_PERSON)]
        names = {subject.removeprefix(_NAME) for subject in batch if subject.startswith(_NAME)}
        for person in people:
            if entry := gazetteer.entries.get(person):
                names.update(alias.text for alias in entry.aliases)
        yield _hash(batch), RetagTask(tuple(people), tuple(sorted(names)))


def _take_snapshot(gazetteer: Gazetteer, shipped: Gazetteer) -> dict[str, str]:
    """A hash for each person and name that the tagger treats differently with *gazetteer* than with *shipped*."""
    if gazetteer is shipped:
        return {}
    shipped_lines = dict(serialize_entries(shipped.entries).items())
    lines = serialize_entries(gazetteer.entries, shipped.entries)
    candidates = [person for person, line in lines.items() if line != shipped_lines.get(person)]
    differences: dict[str, list[str]] = defaultdict(list)
    for subject, fact in sorted(_facts(gazetteer, candidates) ^ _facts(shipped, candidates)):
        differences[subject].append(fact)
    return {subject: _hash(facts) for subject, facts in differences.items()}


def _facts(gazetteer: Gazetteer, people: Collection[str]) -> set[tuple[str, str]]:
    """Pairs of a subject and something that the tagger knows about it, for these people and all other names."""
    facts = {(_PERSON + id, _describe(gazetteer.entries[id])) for id in people if id in gazetteer.entries}
    facts |= {(_PERSON + id, "retired") for id in gazetteer.retired}
    facts |= {(_PERSON + id, f"merged into {target}") for id, target in gazetteer.merged.items()}
    facts |= {(_PERSON + id, f"met {pair}") for pair in gazetteer.met for id in pair}
    facts |= {(_NAME + name, "no person") for name in (*gazetteer.phrases, *gazetteer.rejected)}
    facts |= {(_NAME + couple.name, str(couple.people)) for couple in gazetteer.couples}
    for group in gazetteer.groups:
        facts |= {(_NAME + alias.text, f"{format_alias(alias)} {group.members}") for alias in group.aliases}
    for id, rules in gazetteer.spelling_rules.items():
        for rule in rules.values():  # the spelling is a subject too, so that an undo finds the stories that it lost
            facts |= {(_PERSON + id, rule.describe()), (_NAME + rule.text, f"{rule.use} for {id}")}
    return facts


def _describe(entry: Entry) -> str:
    """Leaves out where the facts come from, which changes with every sync."""
    person = entry.person
    aliases, links = list(map(format_alias, entry.aliases)), list(map(format_link, entry.links))
    return repr((person.name, person.occupations, person.born, person.qid, entry.died, entry.fame, aliases, links))


def _hash(texts: list[str]) -> str:
    return blake2b(repr(texts).encode(errors="replace"), digest_size=6).hexdigest()
