"""Writes each file of the general digest once, so that one which a user has edited, moved or deleted stays so."""

import json
import logging
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from hashlib import sha256
from pathlib import Path
from typing import Final, Literal, Self

from aggregator.digest.contents.edition import Edition
from aggregator.digest.formats import Format
from aggregator.digest.rendering.own_templates import list_own_formats
from aggregator.digest.rendering.render import file_name
from aggregator.digest.service import DigestService
from aggregator.digest.storage import StoredDigest
from aggregator.errors import BadInput
from aggregator.utils.files import save

log = logging.getLogger(__name__)
STATES_FILE = "files.state"  # beside the stored digests; it has the state of each recent file by its name, as JSON
DUE: Final = "due"
DONE: Final = "done"


@dataclass(frozen=True, slots=True)
class DailyFileState:
    """How far the work on one file is.

    step: "due" if it is to be written even if it exists, or "empty" if news may still replace its empty digest.
    checksum: that of a file with an empty digest, which shows whether a user has edited it.
    """

    step: Literal["due", "empty", "done"]
    checksum: str = ""

    @classmethod
    def from_stored(cls, text: str) -> Self:
        if text == DUE:
            return cls(DUE)
        if text == DONE:
            return cls(DONE)
        return cls("empty", checksum=text)

    def to_stored(self) -> str:
        return self.checksum if self.step == "empty" else self.step


class DailyFiles:
    """One run's work on the files in DIGEST_DIR. `names` lists those that it has written, and `errors` its failures."""

    def __init__(self, digests: DigestService) -> None:
        self.names: list[str] = []
        self.errors: list[str] = []
        self._digests = digests
        self._config = digests.config
        self._store = digests.store
        self._states_path = self._store.path(digests.now.date()).with_name(STATES_FILE)
        self._states = _load_states(self._states_path)

    def write(self, days: Sequence[date], new_days: Collection[date]) -> None:
        """Write HTML, and each format that has a template, for those of the days that are new or have a stored digest.

        new_days: their HTML replaces an existing file, which was written before the day's news was complete.
        """
        forms: list[Format] = ["html"]
        forms += [form for form in list_own_formats(self._config.templates_dir) if form != "html"]
        for day in sorted(days):
            if day in new_days:
                digest, _ = self._digests.load_uncorrected(day)
                edition = digest.edition
                self._states[file_name(edition, "html")] = DailyFileState(DUE)
                self._warn_of_previews(edition, forms)
                self._write_formats(edition, self._find_due(edition, forms))
            elif (stored := self._load_stored(day)) and (due := self._find_due(stored.edition, forms)):
                digest, _ = self._digests.load_uncorrected(day, retry_empty=False)
                self._write_formats(digest.edition, due)
        self._save_states(days)

    def _load_stored(self, day: date) -> StoredDigest | None:
        try:
            return self._store.load(day)
        except BadInput as error:  # this must not stop the digests of other days
            log.warning("%s", error)
            return None

    def _warn_of_previews(self, edition: Edition, forms: Sequence[Format]) -> None:
        for form in forms:
            name = file_name(edition, form)
            if name not in self._states and (self._store.folder / name).exists() and not edition.is_empty:
                command = f"aggregator digest --date {edition.day} --format {form}"
                log.warning("%s is older than its digest, and may lack news; replace it with `%s`", name, command)

    def _find_due(self, edition: Edition, forms: Sequence[Format]) -> list[Format]:
        return [form for form in forms if self._is_due(edition, file_name(edition, form))]

    def _is_due(self, edition: Edition, name: str) -> bool:
        path = self._store.folder / name
        state = self._states.get(name)
        if state is None:
            return not path.exists()
        if state.step != "empty":
            return state.step == DUE
        is_edited = _checksum(path) not in (state.checksum, None)
        return not edition.is_empty and not is_edited

    def _write_formats(self, edition: Edition, forms: Sequence[Format]) -> None:
        for form in forms:
            path = self._store.folder / file_name(edition, form)
            try:
                self._digests.write_file(path, edition, form)
            except BadInput as error:  # the other formats and the mail may still work
                self.errors.append(str(error))
                continue
            checksum = _checksum(path) if edition.is_empty else None
            self._states[path.name] = DailyFileState("empty", checksum) if checksum else DailyFileState(DONE)
            self.names.append(path.name)

    def _save_states(self, days: Sequence[date]) -> None:
        """Save the states of the files of these days, and forget older ones."""
        prefixes = tuple(f"digest-{day}" for day in days)
        states = {name: state for name, state in self._states.items() if name.startswith(prefixes)}
        if states == _load_states(self._states_path):
            return
        stored_states = {name: state.to_stored() for name, state in states.items()}
        try:
            save(self._states_path, [json.dumps(stored_states)])
        except BadInput as error:  # this must not stop the digest from being sent
            log.warning("%s", error)


def write_html(digests: DigestService, day: date) -> str:
    """Write the general digest of a day into DIGEST_DIR. Returns the name of the file."""
    digest, _ = digests.load_uncorrected(day)
    path = digests.config.digest_dir / file_name(digest.edition, "html")
    digests.write_file(path, digest.edition, "html")
    return path.name


def _load_states(path: Path) -> dict[str, DailyFileState]:
    """Return the saved states. Without them, only files that don't exist are written, so damage does no harm."""
    try:
        stored_states = dict(json.loads(path.read_bytes()))
    except OSError, TypeError, ValueError:
        return {}
    return {name: DailyFileState.from_stored(text) for name, text in stored_states.items()}


def _checksum(path: Path) -> str | None:
    try:
        return sha256(path.read_bytes()).hexdigest()
    except OSError:
        return None
