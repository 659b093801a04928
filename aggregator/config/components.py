"""Checks the settings that name modules and classes, which only a crawl would otherwise try to import."""

import sys
from collections.abc import Iterable, Mapping
from importlib.util import find_spec
from typing import Any, NamedTuple

from aggregator.config import project
from aggregator.errors import BadSetting

IMPORT_SETTINGS = (
    "ADDONS",
    "DOWNLOADER_MIDDLEWARES",
    "EXTENSIONS",
    "ITEM_PIPELINES",
    "READ_STAGES",
    "SPIDER_MIDDLEWARES",
    "SPIDER_MODULES",
)


class ImportPath(NamedTuple):
    setting: str
    path: str


def list_imports(settings: Mapping[str, Any]) -> set[ImportPath]:
    """Return the paths in these settings. A component that is turned off with None is left out."""
    imports: set[ImportPath] = set()
    for name in IMPORT_SETTINGS:
        paths = settings.get(name)
        if isinstance(paths, Mapping):
            paths = [path for path, order in paths.items() if order is not None]
        if isinstance(paths, list | tuple):
            imports.update(ImportPath(name, path) for path in paths if isinstance(path, str))
    return imports


def check_imports(imports: Iterable[ImportPath]) -> None:
    """Raise BadSetting for a class that cannot be imported, or a module of spiders that doesn't exist."""
    for setting, path in sorted(imports):
        if setting == "SPIDER_MODULES":  # an error inside the module stops only its own sites
            if find_spec(path) is None:
                raise BadSetting(f"SPIDER_MODULES: there is no module {path!r}; check its spelling")
            continue
        try:
            project.load(path, setting)
        except BadSetting:
            if path.startswith("pipelines."):  # the class may be added to the file before the next check
                sys.modules.pop(path.rpartition(".")[0], None)
            raise
