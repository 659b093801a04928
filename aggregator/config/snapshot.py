"""Passes the values of the settings to a child process, which uses them in place of the files in settings/."""

import pickle
import sys
from base64 import b64decode, b64encode
from collections.abc import Mapping
from contextlib import suppress
from types import ModuleType
from typing import Any

from aggregator.config import project

SettingsSnapshot = Mapping[str, str]  # each value is pickled, in base 64, so that the whole can be sent as JSON


def take_snapshot(values: Mapping[str, Any]) -> SettingsSnapshot:
    """Serialise the settings. A value that cannot be pickled, such as a lambda, is left out."""
    snapshot = {}
    for name, value in values.items():
        with suppress(Exception):
            snapshot[name] = b64encode(pickle.dumps(value)).decode()
    return snapshot


def use_snapshot(snapshot: SettingsSnapshot) -> None:
    """Make `import settings` give these values, for Scrapy too. They must come from our own parent process."""
    module = ModuleType("settings")
    module.__path__ = [str(project.activate() / "settings")]
    sys.modules["settings"] = module
    for name, pickled in snapshot.items():
        with suppress(Exception):  # it is a class or a function in the very file that is broken
            setattr(module, name, pickle.loads(b64decode(pickled)))
