"""The docs cover every command and setting, and name only commands, options, files and headings that exist."""

import importlib
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from aggregator.config import Config
from aggregator.crawl.discovery.site import Site
from docs import python_reference, reference

ROOT = Path(__file__).parent.parent
PAGES = {
    str(path.relative_to(ROOT)): path.read_text(encoding="utf-8")
    for path in sorted([*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")])
}
# A line after a prompt, a line of an indented code block, or a command in backquotes.
CODE = re.compile(r"^ *\$ (.+)$|^(?: {4}|\t)(.+)$|`(aggregator [^`]+)`", re.MULTILINE)
# Lines of a console block without a prompt are output, which may look like a command.
CONSOLE_BLOCK = re.compile(r"^```console\n.*?^```$", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)")
SETTING_ROW = re.compile(r"^\| `([A-Z_]+)` \| `(.+?)` \| (.+) \|$", re.MULTILINE)
FIGURE = re.compile(r"(?<![\w.])0?(\.\d+)\b(?!\.\d)")  # a score such as .978 or 0.978
COMMANDS = {"aggregator": reference.root(), **reference.commands()}
DEFAULT_SETTINGS = {name: value for name, value in vars(importlib.import_module("settings")).items() if name.isupper()}


def list_options(command: Any) -> set[str]:
    """Return every spelling of the command's options."""
    names = (name for parameter in command.params for name in (*parameter.opts, *parameter.secondary_opts))
    return {name for name in names if name.startswith("-")}


def find_command_lines(text: str) -> Iterator[list[str]]:
    """Yield the words of each `aggregator` command in the text. A quoted argument counts as one word."""
    text = CONSOLE_BLOCK.sub(lambda block: re.sub(r"(?m)^(?!\$ ).*", "", block[0]), text)
    for groups in CODE.findall(text):
        line = re.sub(r"'[^']*'|\"[^\"]*\"", "QUOTED", "".join(groups)).partition("  #")[0]
        for part in re.split(r"&&|[|;<>()]", line):
            if match := re.match(r"\s*(?:[A-Z_]+=\S+ )*(aggregator .+)", part):
                yield match[1].split()


def list_anchors(text: str) -> set[str]:
    """Return the anchors that GitHub generates for the headings."""
    headings = re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("name", ["cli.md", "settings.md", "python-reference.md"])
def test_generated_pages_are_up_to_date(name: str) -> None:
    assert PAGES[f"docs/{name}"] == reference.pages()[name], f"docs/{name} is out of date; run `make docs`"


def test_every_command_has_a_section_with_its_options() -> None:
    sections = dict(re.findall(r"^#+ (aggregator .+)\n((?:(?!#).*\n)*)", PAGES["docs/cli.md"], re.MULTILINE))
    assert ["aggregator", *sections] == list(COMMANDS)
    for path, section in sections.items():
        assert not {option for option in list_options(COMMANDS[path]) if option not in section}, path


def test_every_setting_is_documented_with_its_default_and_a_description() -> None:
    rows = SETTING_ROW.findall(PAGES["docs/settings.md"])
    defaults = {name: value for name, value, description in rows if description.strip()}
    assert defaults == {name: repr(value) for name, value in DEFAULT_SETTINGS.items()}
    assert {name.upper() for name in Config.model_fields} <= defaults.keys()


def test_every_site_attribute_is_documented() -> None:
    spec_section = PAGES["docs/sites-reference.md"].partition("## The spec of a site")[2].partition("\n#")[0]
    rows = [line for line in spec_section.splitlines() if line.startswith("| `")]
    first_column = "\n".join(row.split(" | ")[0] for row in rows)
    assert set(re.findall(r"`([a-z_]+)`", first_column)) == {"name", *Site.__annotations__}


@pytest.mark.parametrize("page", PAGES)
def test_examples_use_only_existing_commands_and_options(page: str) -> None:
    for line in find_command_lines(PAGES[page]):
        path, words = "aggregator", line[1:]
        while words and f"{path} {words[0]}" in COMMANDS:
            path = f"{path} {words.pop(0)}"
        if hasattr(COMMANDS[path], "commands") and words:
            assert words[0].startswith("-"), f"unknown subcommand in {line}"
        options = {word.partition("=")[0] for word in words if re.match(r"--?[a-z]", word)}
        assert options <= list_options(COMMANDS[path]) | {"--help"}, line


def test_examples_import_only_supported_names() -> None:
    imports = re.findall(r"^ *from (aggregator[\w.]*) import (.+)$", "\n".join(PAGES.values()), re.MULTILINE)
    names = {f"{module}:{name}" for module, name_list in imports for name in name_list.split(", ")}
    assert names
    assert names <= python_reference.NAMES.keys()


@pytest.mark.parametrize("page", PAGES)
def test_links_point_to_existing_files_and_headings(page: str) -> None:
    for file, anchor in LINK.findall(PAGES[page]):
        target = (ROOT / page).parent / file if file else ROOT / page
        assert target.exists(), file
        if anchor:
            assert anchor in list_anchors(target.read_text(encoding="utf-8")), f"{file}#{anchor}"


def test_the_navigation_lists_every_page_once() -> None:
    """Zensical builds a page that the navigation lacks without a warning."""
    navigation = yaml.safe_load((ROOT / "mkdocs.yml").read_text(encoding="utf-8"))["nav"]
    listed_pages = [f"docs/{page}" for page in re.findall(r"[\w/-]+\.md", str(navigation))]
    assert sorted(listed_pages) == sorted(page for page in PAGES if page.startswith("docs/"))


def test_source_paths_in_the_docs_exist() -> None:
    text = "\n".join(PAGES.values())
    paths = re.findall(r"`((?:aggregator|benchmarks|deploy|tests)/[\w/.]*)`", text)
    assert paths
    assert [path for path in paths if not (ROOT / path).exists()] == []


def test_paths_in_the_design_table_exist() -> None:
    section = PAGES["docs/design.md"].partition("## To change X, edit Y")[2].partition("\n## ")[0]
    paths = re.findall(r"`(\S*/\S*)`", "\n".join(line for line in section.splitlines() if line.startswith("|")))
    assert paths
    for path in paths:
        folder = ROOT if path.startswith("/") else ROOT / "aggregator"
        assert (folder / path.lstrip("/")).exists(), path


def test_pages_named_in_the_program_exist() -> None:
    files = [file for folder in ("aggregator", "pipelines", "settings") for file in (ROOT / folder).rglob("*.py")]
    pages = {page for file in files for page in re.findall(r"docs/[\w/-]+\.md", file.read_text(encoding="utf-8"))}
    assert pages
    assert pages <= PAGES.keys()


def test_the_scores_in_the_readme_are_on_the_benchmarks_page() -> None:
    scores = set(FIGURE.findall(CONSOLE_BLOCK.sub("", PAGES["README.md"])))
    assert scores
    assert scores <= set(FIGURE.findall(PAGES["docs/benchmarks.md"]))
