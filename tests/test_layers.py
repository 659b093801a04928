"""Import rules for the top-level packages, the layers of the program and the big libraries."""

import ast
import re
import tomllib
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path

ROOT = Path(__file__).parent.parent
FORBIDDEN_IMPORTS = {
    "aggregator": {"pipelines", "settings", "tests", "benchmarks"},
    "pipelines": {"settings", "tests", "benchmarks"},
    "settings": {"aggregator", "pipelines", "tests", "benchmarks"},
}
ALLOWED_IMPORTERS = {
    "scrapy": (
        "aggregator/spiders/",
        "aggregator/fetch/",
        "aggregator/demo/spiders/",
        "aggregator/pipeline/spider_modules.py",
        "aggregator/pipeline/item.py",
        "aggregator/pipeline/stage.py",
        "aggregator/testing.py",
        "aggregator/pipeline/run.py",
        "aggregator/crawl/launch.py",
        "aggregator/pipeline/processor.py",
        "aggregator/pipeline/log_formatter.py",
        "aggregator/pipeline/plain_spiders.py",
        "aggregator/pipeline/scrapy_stats.py",
        "aggregator/cli/terminal/scrapy_summary.py",
        "aggregator/pipeline/scrapy_settings.py",
        "aggregator/pipeline/reprocess/pipelines.py",
    ),
    "playwright": ("aggregator/fetch/browser/",),
    "scrapy_playwright": ("aggregator/fetch/browser/chromium.py",),
    "twisted": ("aggregator/fetch/", "aggregator/spiders/"),
    "aiohttp": ("aggregator/fetch/", "aggregator/channels/webhook.py"),
    "css_inline": ("aggregator/channels/mail_styles.py",),
    "trafilatura": ("aggregator/reading/trafilatura_adapter.py",),
    "dateparser": ("aggregator/utils/date_parsing.py",),
    "elasticsearch": ("aggregator/index/elastic",),
    "opensearchpy": ("aggregator/index/elastic/opensearch.py",),
    "tantivy": ("aggregator/index/", "aggregator/index/query/"),
    "luqum": ("aggregator/index/query/",),
    "warcio": ("aggregator/pipeline/archive/",),
    "celery": (
        "aggregator/crawl/schedule/tasks.py",
        "aggregator/crawl/schedule/consumer.py",
        "aggregator/crawl/schedule/celery_app.py",
    ),
    "kombu": ("aggregator/crawl/schedule/tasks.py",),
    "cronsim": ("aggregator/config/times.py",),
    "feedparser": ("aggregator/crawl/discovery/feeds.py",),
    "fastapi": ("aggregator/web/",),
    "starlette": ("aggregator/web/",),
    "uvicorn": ("aggregator/web/",),
    "feedgenerator": ("aggregator/web/feeds.py",),
    "prometheus_client": ("aggregator/operations/metrics/",),
    "openpyxl": ("aggregator/utils/spreadsheet.py", "aggregator/utils/workbook.py"),
    "typer": ("aggregator/cli/",),
    "rich": ("aggregator/cli/",),
}
PATHS = sorted(str(path.relative_to(ROOT)) for package in FORBIDDEN_IMPORTS for path in (ROOT / package).rglob("*.py"))
TABLE = re.compile(r"^\| (\d+) \| (`.+`) \| .+ \|$", re.MULTILINE)  # in docs/design.md, lowest layer first
LAYER = {
    package.strip("`/"): int(layer)
    for layer, names in TABLE.findall((ROOT / "docs" / "design.md").read_text(encoding="utf-8"))
    for package in names.split()
}
FILES = {
    path.removesuffix(".py").replace("/", "."): path for path in PATHS if path.startswith("aggregator/")
}  # by module name
BLOCKS = ("body", "orelse", "finalbody", "handlers", "cases")  # the AST fields that contain statements


@cache
def read_imports(path: str) -> frozenset[tuple[str, str]]:
    """Return (module, name) for each import anywhere in a file. The name is empty for `import module`."""
    imports = set()
    for statement in walk_imports(ast.parse((ROOT / path).read_text(encoding="utf-8")).body):
        module = statement.module if isinstance(statement, ast.ImportFrom) else None
        imports |= {(module, alias.name) if module else (alias.name, "") for alias in statement.names}
    return frozenset(imports)


def walk_imports(block: Iterable[ast.AST]) -> Iterator[ast.Import | ast.ImportFrom]:
    """Yield the import statements of a block, including nested ones."""
    for statement in block:
        if isinstance(statement, (ast.Import, ast.ImportFrom)):
            yield statement
        else:
            for name in BLOCKS:
                yield from walk_imports(getattr(statement, name, ()))


def imported_packages(path: str) -> set[str]:
    """Return the top-level packages that a file imports."""
    return {module.partition(".")[0] for module, _ in read_imports(path)}


def imported_modules(file: str) -> set[str]:
    """Return the modules of the program that a file imports."""
    names = {
        f"{module}.{name}" if is_module(f"{module}.{name}") else module for module, name in read_imports(FILES[file])
    }
    return {name if name in FILES else f"{name}.__init__" for name in names if is_module(name)}


def is_module(name: str) -> bool:
    """Return whether a dotted name is a module or package of the program."""
    return name in FILES or f"{name}.__init__" in FILES


def package_of(file: str) -> str:
    """Return the direct child of `aggregator` that contains a module."""
    return file.split(".")[1]


def test_top_level_packages_have_no_forbidden_imports() -> None:
    violations = {path: imported_packages(path) & FORBIDDEN_IMPORTS[path.partition("/")[0]] for path in PATHS}
    assert not {path: names for path, names in violations.items() if names}


def test_a_big_library_is_imported_only_where_it_is_listed() -> None:
    violations = [
        f"{path} imports {library}; go through {ALLOWED_IMPORTERS[library]}"
        for path in PATHS
        for library in imported_packages(path) & ALLOWED_IMPORTERS.keys()
        if not path.startswith(ALLOWED_IMPORTERS[library])
    ]
    assert not violations


def test_nested_imports_are_found() -> None:
    assert {"aggregator/pipeline/archive/runs.py", "pipelines/read.py", "settings/crawl.py"} <= set(PATHS)
    sources = (
        "try:\n  import a\nexcept E:\n  import b\nelse:\n  import c\nfinally:\n  import d",
        "class A:\n def f(self):\n  with x:\n   if y: pass\n   else: import e",
        "match z:\n case 1:\n  while y: import f",
    )
    assert {node.names[0].name for node in walk_imports(ast.parse("\n".join(sources)).body)} == set("abcdef")


def test_a_file_imports_only_from_layers_below() -> None:
    violations = [
        f"{file} (layer {LAYER[package_of(file)]}) imports {dependency}, which is not below it"
        for file in FILES.keys() - {"aggregator.__init__"}
        for dependency in imported_modules(file)
        if package_of(dependency) not in (package_of(file), "__init__")
        and LAYER[package_of(dependency)] >= LAYER[package_of(file)]
    ]
    assert not violations


def test_no_package_has_an_import_cycle() -> None:
    graphs: dict[str, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    for file in FILES:
        for dependency in imported_modules(file):
            importer_parts, dependency_parts = file.split("."), dependency.split(".")
            depth = next(
                (
                    at
                    for at, pair in enumerate(zip(importer_parts, dependency_parts, strict=False))
                    if pair[0] != pair[1]
                ),
                None,
            )
            if depth is not None and "__init__" not in (importer_parts[depth], dependency_parts[depth]):
                graphs[".".join(importer_parts[:depth])][importer_parts[depth]].add(dependency_parts[depth])
    for graph in graphs.values():
        TopologicalSorter(graph).prepare()  # raises CycleError, which names them


def test_the_table_lists_every_package() -> None:
    assert {package_of(file) for file in FILES} - {"__init__"} == set(LAYER)


def test_every_dependency_is_explained() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    names = {re.split(r"[<>=; ]", dependency)[0] for dependency in project["dependencies"]}
    page = (ROOT / "docs" / "why.md").read_text().casefold()
    assert not {name for name in names if name.casefold() not in page}


def test_every_dependency_has_an_upper_limit_unless_it_is_data() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    groups = [project["dependencies"], *project["optional-dependencies"].values()]
    requirements = [dependency.partition(";")[0] for group in groups for dependency in group]
    assert [text for text in requirements if "<" not in text and not text.startswith("tzdata")] == []
