"""Which libraries the project depends on, and which of its modules may import them.

The order of our own packages is checked by import-linter, whose rules are in pyproject.toml.
"""

import re
import tomllib
from pathlib import Path

import grimp
import pytest

ROOT = Path(__file__).parent.parent
FORBIDDEN_IMPORTS = {
    "aggregator": {"pipelines", "settings", "tests", "benchmarks"},
    "pipelines": {"settings", "tests", "benchmarks"},
    "settings": {"aggregator", "pipelines", "tests", "benchmarks"},
}
# The modules and packages of `aggregator` that may import each big library.
ALLOWED_IMPORTERS = {
    "scrapy": (
        "cli.terminal.scrapy_summary",
        "crawl.backfill",
        "crawl.discovery",
        "crawl.launch",
        "crawl.offline_spiders",
        "crawl.pages",
        "crawl.specs.loading",
        "demo.spiders",
        "fetch",
        "item_processor",
        "pipeline.components.log_formatter",
        "pipeline.components.processor",
        "pipeline.components.scrapy_settings",
        "pipeline.components.scrapy_stats",
        "pipeline.components.stage",
        "pipeline.items.item",
        "pipeline.reprocess.pipelines",
        "pipeline.run",
        "runs",
        "spiders",
        "stage",
        "testing",
    ),
    "playwright": ("fetch.browser",),
    "scrapy_playwright": ("fetch.browser.chromium",),
    "twisted": ("crawl.backfill", "crawl.discovery", "crawl.pages", "fetch", "spiders"),
    "aiohttp": ("channels.webhook", "fetch"),
    "css_inline": ("channels.mail_styles",),
    "trafilatura": ("reading.trafilatura_adapter",),
    "dateparser": ("utils.date_parsing",),
    "elasticsearch": ("index.elastic",),
    "opensearchpy": ("index.elastic.opensearch",),
    "tantivy": ("index",),
    "luqum": ("index.query",),
    "warcio": ("pipeline.archive",),
    "celery": ("crawl.schedule.celery_app", "crawl.schedule.consumer", "crawl.schedule.tasks"),
    "kombu": ("crawl.schedule.tasks",),
    "cronsim": ("config.times",),
    "feedparser": ("crawl.discovery.feeds",),
    "fastapi": ("cli.services.web_app", "web"),
    "starlette": ("web",),
    "uvicorn": ("web",),
    "feedgenerator": ("web.feeds",),
    "prometheus_client": ("operations.metrics",),
    "openpyxl": ("utils.spreadsheet", "utils.workbook"),
    "typer": ("cli",),
    "rich": ("cli",),
}


@pytest.fixture(scope="module")
def graph():
    return grimp.build_graph(*FORBIDDEN_IMPORTS, include_external_packages=True, cache_dir=None)


def is_in(module, package):
    return f"{module}.".startswith(f"{package}.")


@pytest.mark.parametrize("package", FORBIDDEN_IMPORTS)
def test_top_level_packages_have_no_forbidden_imports(graph, package) -> None:
    modules = {package} | graph.find_descendants(package)
    imports = {(module, other) for module in modules for other in graph.find_modules_directly_imported_by(module)}
    assert {
        (module, other) for module, other in imports if other.partition(".")[0] in FORBIDDEN_IMPORTS[package]
    } == set()


@pytest.mark.parametrize("library", ALLOWED_IMPORTERS)
def test_a_big_library_is_imported_only_where_it_is_listed(graph, library) -> None:
    importers = graph.find_modules_that_directly_import(library)
    allowed = [f"aggregator.{name}" for name in ALLOWED_IMPORTERS[library]]
    assert importers
    assert {module for module in importers if not any(is_in(module, name) for name in allowed)} == set()


def test_every_dependency_is_explained() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    names = {re.split(r"[<>=; ]", dependency)[0] for dependency in project["dependencies"]}
    page = (ROOT / "docs" / "internals.md").read_text().partition("## Libraries")[2].casefold()
    assert not {name for name in names if name.casefold() not in page}


def test_every_dependency_has_an_upper_limit_unless_it_is_data() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    groups = [project["dependencies"], *project["optional-dependencies"].values()]
    requirements = [dependency.partition(";")[0] for group in groups for dependency in group]
    assert [text for text in requirements if "<" not in text and not text.startswith("tzdata")] == []
