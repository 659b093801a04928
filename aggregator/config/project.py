"""Finds the project whose settings and pipelines are in use, and creates new projects."""

import importlib
import json
import os
import re
import shutil
import sys
from collections.abc import Sequence
from contextlib import suppress
from importlib.machinery import PathFinder
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from aggregator.errors import BadInput, BadSetting

PARTS = ("scrapy.cfg", "settings", "pipelines")  # what makes a directory a project
PACKAGE_DIR = Path(__file__).parent.parent
_WHEEL_PROJECT = PACKAGE_DIR / "_project"
SHIPPED = _WHEEL_PROJECT if _WHEEL_PROJECT.is_dir() else PACKAGE_DIR.parent  # the default project
SITES = ("aggregator.spiders",)  # the package of the built-in spiders
RENEWAL_STEPS = (
    "If the project was created before 0.7, save your own edits, run `aggregator init ../new --empty` and "
    "`cp ../new/pipelines/*.py pipelines/`, and end READ_STAGES with pipelines.claims.Claims and "
    "pipelines.dedupe.Dedupe, without pipelines.fingerprint.Fingerprint"
)

_TEMPLATE = Path(__file__).parent / "template"  # the files that a new project has and the default one lacks
_TEMPLATE_SUFFIX = ".tmpl"  # keeps tools from taking such a file for one of the program's; a copy loses it
_SPIDER_MODULES_LINE = re.compile(r"^SPIDER_MODULES = .*?(?=  #|$)", re.MULTILINE)
_MAX_MODULES_ON_ONE_LINE = 3
_SPIDERS_INIT = """'''Your own spiders, one file per site. `aggregator sites add URL` generates one.

For example, `aggregator crawl example` runs this spiders/example.py:

    from aggregator.spiders.base import NewsSpider


    class Example(NewsSpider):
        "Example News: celebrity section, English, US."

        name = "example"
        feeds = ("https://news.example/celebrity/rss",)
'''
"""
_README = """# A celebrity-news aggregator

    aggregator doctor   # check the setup
    aggregator crawl    # fetch the stories of all sites; or: aggregator crawl NAME
    aggregator search   # list the newest stories; add a name or other words to narrow the list
    aggregator digest   # write the daily digest
    aggregator run      # keep crawling, and write the digest every morning
    aggregator serve    # read the stories in a browser

`aggregator sites list` shows the sites, and `aggregator sites add URL` adds another.

- `settings/` contains the settings. CONTACT in `settings/crawl.py` is sent to the sites you crawl.
- `settings/people.toml` adds your own people to the list of people.
- `settings/synonyms.txt` teaches searches and watches your own words.
- `spiders/` contains your own spiders. To crawl only these, remove "aggregator.spiders" from SPIDER_MODULES.
- `pipelines/` contains the stages that each page goes through.
- `tests/` contains a test of a spider on a saved page, as a model for yours. Run `pip install pytest`, then `pytest`.
- `var/` is created by the first crawl. It contains the archive and the digests, and the index unless INDEX in
  `settings/index.py` names a server.

`aggregator --help` lists all commands.
"""


def find(start: Path) -> Path:
    """Return the folder of the nearest project at or above *start*, or of the default project if there is none."""
    return next((folder for folder in (start, *start.parents) if is_project(folder)), SHIPPED)


def is_project(folder: Path) -> bool:
    """Return whether the directory has scrapy.cfg, settings/ and pipelines/."""
    return all((folder / part).exists() for part in PARTS)


def is_inside_project(folder: Path) -> bool:
    """Return whether the directory or one of its parents is a project."""
    return any(is_project(candidate) for candidate in (folder, *folder.parents))


def home(start: Path | None = None) -> Path:
    """Return the base directory for relative paths in settings.

    This is the project's folder. For the default project of a wheel it is *start*, so that nothing is written into
    the package.
    """
    start = (start or Path.cwd()).resolve()
    folder = find(start)
    return start if folder == SHIPPED and folder.name == _WHEEL_PROJECT.name else folder


def uses_default_settings() -> bool:
    """Return whether the settings in use are those that come with the program, rather than a project's own."""
    settings_module = sys.modules.get(os.environ.get("SCRAPY_SETTINGS_MODULE", "settings"))
    settings_file = getattr(settings_module, "__file__", None)
    return settings_file is not None and Path(settings_file).parent == SHIPPED / "settings"


def activate(start: Path | None = None) -> Path:
    """Make the project's `settings` and `pipelines` importable, as Scrapy does. Returns its directory."""
    folder = find((start or Path.cwd()).resolve())
    if str(folder) not in sys.path[:1] and not runs_from_egg():  # the folder would hide the egg's packages
        sys.path.insert(0, str(folder))
    os.environ.setdefault("SCRAPY_SETTINGS_MODULE", "settings")
    return folder


def runs_from_egg() -> bool:
    """Return whether the project was deployed as an egg, as on Scrapyd."""
    eggs = [entry for entry in sys.path if str(entry).endswith(".egg")]
    return PathFinder.find_spec("pipelines", eggs) is not None


def load(path: str, setting: str) -> Any:
    """Import the class at "module.Class". Raises BadSetting, which names the *setting* that the path came from."""
    module, _, name = path.rpartition(".")
    try:
        return getattr(importlib.import_module(module), name)
    except (ImportError, AttributeError, ValueError, SyntaxError) as error:
        advice = _advise_on_import(module, error)
        raise BadSetting(f"{setting}: {path!r} cannot be imported ({error}); {advice}") from error


def _advise_on_import(module: str, error: Exception) -> str:
    """Return what the user should do about an error that importing a class from this module has raised."""
    spec = None
    with suppress(ImportError, AttributeError, ValueError, SyntaxError):  # it imports the module's package
        spec = find_spec(module)
    if spec is None or spec.origin is None:
        return "use the form module.Class"
    missing_module = error.name if isinstance(error, ImportError) else None
    if missing_module and missing_module.partition(".")[0] == "aggregator":
        return f"{spec.origin} imports a name that this version of the program lacks. {RENEWAL_STEPS}"
    return f"check {spec.origin}"


def write(
    folder: Path, sites: Sequence[str] = SITES, *, contact: str = "", timezone: str = "UTC", index: str = ""
) -> tuple[Path, ...]:
    """Create a project in a new or empty directory, and return its files, sorted. Raises BadInput.

    sites: the spider modules that it crawls in addition to its own `spiders` package.
    contact, timezone, index: the values of CONTACT, TIMEZONE and INDEX. An empty index keeps the default.
    """
    try:
        if folder.exists() and any(folder.iterdir()):
            raise BadInput(f"{str(folder)!r} is not empty; choose a new directory")
        folder.mkdir(parents=True, exist_ok=True)
        _write_files(folder, sites)
        _set_value(folder / "settings" / "digest.py", "TIMEZONE", json.dumps(timezone))
        if contact:
            _set_value(folder / "settings" / "crawl.py", "CONTACT", json.dumps(contact))
        if index:
            _set_index(folder, index)
    except OSError as error:
        raise BadInput(f"{str(folder)!r} cannot be written ({error.strerror}); choose another directory") from error
    return tuple(sorted(path for path in folder.rglob("*") if path.is_file()))


def has_password(index: str) -> bool:
    """Return whether the value of INDEX contains credentials."""
    return "@" in index and not index.startswith("embedded:")


def _set_index(folder: Path, address: str) -> None:
    """Set INDEX in a new project. If the address has a password, only the owner may then read the file."""
    settings_file = folder / "settings" / "index.py"
    if has_password(address):
        settings_file.chmod(0o600)
    _set_value(settings_file, "INDEX", json.dumps(address, ensure_ascii=False))


def _write_files(folder: Path, sites: Sequence[str]) -> None:
    for part in PARTS:
        _copy_contents(SHIPPED / part, folder / part)
    _copy_contents(_TEMPLATE, folder)
    _set_spider_modules(folder / "settings" / "crawl.py", (*sites, "spiders"))
    _set_value(folder / "settings" / "crawl.py", "NEWSPIDER_MODULE", '"spiders"  # Where `scrapy genspider` writes.')
    _set_value(folder / "settings" / "operations.py", "ARCHIVE_PACKING", "True")
    (folder / "spiders").mkdir()
    (folder / "spiders" / "__init__.py").write_text(_SPIDERS_INIT, encoding="utf-8")
    (folder / "README.md").write_text(_README, encoding="utf-8")
    (folder / ".gitignore").write_text("var/\n__pycache__/\n", encoding="utf-8")


def _copy_contents(source: Path, target: Path) -> None:
    """Copy a file or a tree without its permissions. `shutil.copytree` would copy those of a read-only installation."""
    if not source.is_dir():
        shutil.copyfile(source, target)
        return
    target.mkdir(exist_ok=True)
    for child in source.iterdir():
        if child.name != "__pycache__" and not child.name.startswith("."):
            _copy_contents(child, target / child.name.removesuffix(_TEMPLATE_SUFFIX))


def _set_value(settings_file: Path, name: str, literal: str) -> None:
    source = settings_file.read_text(encoding="utf-8")
    settings_file.write_text(re.sub(f"(?m)^{name} = .*$", lambda _: f"{name} = {literal}", source), encoding="utf-8")


def _set_spider_modules(settings_file: Path, modules: Sequence[str]) -> None:
    quoted = [f'"{module}"' for module in modules]
    if len(quoted) <= _MAX_MODULES_ON_ONE_LINE:
        items = ", ".join(quoted)
    else:
        items = "".join(f"\n    {module}," for module in quoted) + "\n"
    source = settings_file.read_text(encoding="utf-8")
    settings_file.write_text(_SPIDER_MODULES_LINE.sub(f"SPIDER_MODULES = [{items}]", source), encoding="utf-8")
