"""Imports the spiders in SPIDER_MODULES, one file at a time, so that a broken file affects only its own site."""

import logging
import os
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cache
from importlib import import_module, invalidate_caches
from pkgutil import iter_modules
from threading import RLock
from types import ModuleType
from typing import NamedTuple

from aggregator.errors import describe_error
from aggregator.pipeline.spec_checks import find_spec_problem, repair_spec

log = logging.getLogger(__name__)

_lock = RLock()  # the scheduler and the web server's threads scan in one process
_logged_faults: set[str] = set()


class _ImportedFile(NamedTuple):
    """The file of one of the project's modules. stamp: its time and size when it was imported."""

    path: str
    stamp: tuple[int, int] | None


_imported_files: dict[str, _ImportedFile] = {}  # by module name


@dataclass(slots=True)
class SpiderScan:
    """What was found in SPIDER_MODULES.

    spiders: the classes that can be used, by name.
    faults: why each of the other sites cannot be crawled, and what to do. A file that cannot be imported counts as the
        site that it is named after.
    repeated: the names that several spiders in one entry of SPIDER_MODULES have, with the modules of those spiders.
    invalid: the classes that could be imported but have a fault, by name.
    """

    spiders: dict[str, type] = field(default_factory=dict)
    faults: dict[str, str] = field(default_factory=dict)
    repeated: dict[str, list[str]] = field(default_factory=dict)
    invalid: dict[str, type] = field(default_factory=dict)


def scan_spiders(modules: Sequence[str]) -> SpiderScan:
    """Import these modules and packages as they are now. A site replaces an earlier one of the same name."""
    scan = SpiderScan()
    with _lock:
        invalidate_caches()  # a running scheduler must see sites that were added
        _forget_edited_modules()
        for module in modules:
            _scan_entry(module, scan)
    return scan


def load_working_spiders(modules: Sequence[str]) -> dict[str, type]:
    """Return the spider classes that can be used, by name. Each of the others is logged when it is first found."""
    return scan_and_log_faults(modules).spiders


def scan_and_log_faults(modules: Sequence[str]) -> SpiderScan:
    """Like `scan_spiders`, but log each fault when it is first found."""
    scan = scan_spiders(modules)
    faults = set(scan.faults.values())
    for fault in sorted(faults - _logged_faults):
        log.error("%s. Sites that do not depend on it are still crawled", fault)
    _logged_faults.clear()
    _logged_faults.update(faults)
    return scan


def _scan_entry(entry: str, scan: SpiderScan) -> None:
    """Add the spiders and the faults of one entry of SPIDER_MODULES to the scan."""
    from scrapy.utils.spider import iter_spider_classes

    modules_by_site: dict[str, list[str]] = {}
    for module_name, module in _import_tree(entry):
        file_name = module_name.rpartition(".")[2]
        if isinstance(module, BaseException):
            reason = describe_error(module)
            _add_fault(scan, file_name, f"{module_name!r} cannot be imported ({reason}). Fix or remove it")
            continue
        for spider in iter_spider_classes(module):
            site = spider.name if isinstance(spider.name, str) else file_name
            repair_and_warn(spider)
            if problem := find_spec_problem(spider):
                _add_fault(scan, site, f"{module_name!r} has an invalid value ({problem}). Fix or remove it")
                scan.invalid[site] = spider
                continue
            scan.spiders[site] = spider
            modules_by_site.setdefault(site, []).append(module_name)
    for site, module_names in modules_by_site.items():
        if len(module_names) > 1:
            scan.repeated[site] = module_names


def repair_and_warn(spider: type) -> None:
    """Make the attributes of a spider class usable, and warn once of each that is ignored."""
    for mistake in repair_spec(spider):
        _warn_once(f"SPIDER_MODULES: {spider.__module__!r} has an invalid value ({mistake}). The default is used")


@cache
def _warn_once(message: str) -> None:
    log.warning("%s", message)


def _add_fault(scan: SpiderScan, site: str, problem: str) -> None:
    scan.spiders.pop(site, None)  # the shipped site that this one was to replace would crawl other sources
    scan.faults[site] = f"SPIDER_MODULES: {problem}"


def _import_tree(name: str) -> Iterator[tuple[str, ModuleType | BaseException]]:
    """Yield a module and all modules below it, each with its name. One that cannot be imported yields its error."""
    try:
        module = import_module(name)
    except (Exception, SystemExit) as error:  # noqa: BLE001 - a spider's module can run any code
        yield name, error
        return
    path = module.__spec__.origin if module.__spec__ else None
    if path and not name.startswith("aggregator."):  # the program's own spiders are not edited while it runs
        _imported_files.setdefault(name, _ImportedFile(path, _stamp(path)))
    yield name, module
    for child in iter_modules(getattr(module, "__path__", ())):
        yield from _import_tree(f"{name}.{child.name}")


def _forget_edited_modules() -> None:
    """Let the project's spiders be imported again if one of their files has changed. They may import each other."""
    for name in _imported_files.keys() - sys.modules.keys():
        del _imported_files[name]
    if all(_stamp(file.path) == file.stamp for file in _imported_files.values()):
        return
    for name in _imported_files:
        del sys.modules[name]
    _imported_files.clear()


def _stamp(path: str) -> tuple[int, int] | None:
    """Return the modification time and the size of a file, or None if it cannot be read."""
    try:
        stat = os.stat(path)
    except OSError:
        return None
    return stat.st_mtime_ns, stat.st_size
