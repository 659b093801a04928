"""Keeps a running scheduler and its jobs on the same settings while somebody edits them.

Each job imports the settings when it starts, so the scheduler reloads them too. If the edited settings cannot be used,
the scheduler passes the values that it is still using to each job.
"""

import logging
from collections.abc import Callable
from threading import Lock

from aggregator.config import Config
from aggregator.config.components import check_imports, list_imports
from aggregator.config.settings import reload_settings
from aggregator.config.snapshot import SettingsSnapshot, take_snapshot
from aggregator.errors import describe_error

log = logging.getLogger(__name__)
NEED_RESTART = (  # a running process has opened or started something with these values
    "INDEX",
    "INDEX_API_KEY",
    "INDEX_CA_CERTS",
    "INDEX_CA_FINGERPRINT",
    "ARCHIVE_DIR",
    "BROKER",
    "CRAWLS_AT_ONCE",
    "CRAWL_LIMIT_S",
    "WEB_ORIGINS",
    "WEB_PRIVATE",
)


class LiveSettings:
    """Holds the last good settings of the project. This class is thread-safe.

    config: the settings as they were last read.
    check: raises an error for edited settings that are valid in themselves, but cannot be used.
    """

    def __init__(self, config: Config, check: Callable[[Config], object] = lambda config: None) -> None:
        self.config = config
        self._check = check
        self._lock = Lock()
        values = reload_settings()
        self._snapshot = take_snapshot(values)
        self._imports = list_imports(values)
        self._difference = ""  # why the files are not used as they are; empty if they are

    def reload(self) -> Config:
        """Read the settings again, and return those that are in force."""
        with self._lock:
            try:
                difference = self._apply_edits()
            except Exception as error:  # noqa: BLE001 - the settings can run any code
                difference = f"the edited settings are invalid, so the last good ones stay: {describe_error(error)}"
            if difference and difference != self._difference:
                log.error("%s", difference)
            self._difference = difference
            return self.config

    def snapshot_for_job(self) -> SettingsSnapshot | None:
        """Return the values that a job must use in place of the files, or None if it can import the files."""
        self.reload()
        with self._lock:
            return self._snapshot if self._difference else None

    def _apply_edits(self) -> str:
        """Start to use the values in the files. Return a message if some of them have to wait for a restart.

        If the values cannot be used, this raises an error and changes nothing.
        """
        values = reload_settings()
        config = Config.load(values)
        postponed = [name for name in _changed_names(self.config, config) if name in NEED_RESTART]
        old_values = {name: getattr(self.config, name.lower()) for name in postponed}
        if postponed:
            config = Config.load(values | old_values)

        imports = list_imports(values)
        check_imports(imports - self._imports)
        if changed := _changed_names(self.config, config):
            self._check(config)
            log.info("the scheduled jobs now use the new value of %s", ", ".join(changed))

        self.config = config
        self._snapshot = take_snapshot(values | old_values)
        self._imports = imports
        if not postponed:
            return ""
        names = ", ".join(postponed)
        return f"restart this process to apply the edit of {names}; until then, its jobs use the old value"


def _changed_names(old: Config, new: Config) -> list[str]:
    """Return the names of the settings whose values differ, in capitals as in the files."""
    return [name.upper() for name in Config.model_fields if getattr(old, name) != getattr(new, name)]
