"""Generates the reference sections of docs/cli.md, docs/settings.md and docs/python-reference.md: `make docs`.

Each section lies between two marker comments in its page. The text around them is not generated.
"""

import ast
import importlib
import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import typer.main

from aggregator.cli import app
from aggregator.cli.commands import COMMANDS_BY_TASK
from docs.python_reference import generate_reference

DOCS = Path(__file__).parent
SETTINGS = DOCS.parent / "settings"
BEGIN, END = "<!-- `make docs` writes what follows -->", "<!-- end -->"
MAX_REPEATED_CHARS = 40
_CODE_OR_MARKUP = re.compile(r"(`[^`]*`)|([*|]|<(?=[a-zA-Z/]))")


def main() -> None:
    """Update the pages."""
    for name, text in pages().items():
        (DOCS / name).write_text(text, encoding="utf-8")


def pages() -> dict[str, str]:
    """The up-to-date text of each page, by file name."""
    sections = {
        "cli.md": _command_reference(),
        "settings.md": _settings_reference(),
        "python-reference.md": generate_reference(),
    }
    return {
        name: _replace_section((DOCS / name).read_text(encoding="utf-8"), "\n".join(lines))
        for name, lines in sections.items()
    }


def root() -> Any:
    """The top-level command, `aggregator`."""
    return typer.main.get_command(app)


def commands() -> dict[str, Any]:
    """All subcommands and groups by their full names, in the order of the help."""
    return dict(_walk_commands(root(), "aggregator"))


def _replace_section(page: str, section: str) -> str:
    before, _, rest = page.partition(BEGIN)
    _, _, after = rest.partition(END)
    return f"{before}{BEGIN}\n\n{section.strip()}\n\n{END}{after}"


def _walk_commands(group: Any, path: str) -> Iterator[tuple[str, Any]]:
    for name, command in getattr(group, "commands", {}).items():
        if not command.hidden:
            yield f"{path} {name}", command
            yield from _walk_commands(command, f"{path} {name}")


def _command_reference() -> Iterator[str]:
    all_commands = commands()
    described: dict[tuple[str, str], str] = {}
    for task, names in COMMANDS_BY_TASK.items():
        yield f"## {task}\n"
        for path, command in all_commands.items():
            if path.split()[1] in names:
                yield from _command_section(path, command, described)


def _command_section(path: str, command: Any, described: dict[tuple[str, str], str]) -> Iterator[str]:
    """described: by name and help, the first command with an option. Later ones link to it."""
    repeated = defaultdict(list)
    heading_marks = "#" * (len(path.split()) + 1)
    description = (command.help or "").partition("Examples:")[0].strip()
    yield f"{heading_marks} {path}\n\n{_escape_markdown(description)}\n"
    context = typer.Context(command)
    for parameter in command.params:
        name, help_text = parameter.get_help_record(context)
        if parameter.param_type_name == "argument":
            name = name.partition(" <")[0]
        elif len(help_text) > MAX_REPEATED_CHARS and (first := described.setdefault((name, help_text), path)) != path:
            repeated[first].append(f"`{name}`")
            continue
        yield f"- `{name}`: {_escape_markdown(help_text)}"
    for first, names in repeated.items():
        yield f"- {', '.join(names)}: See [{first.partition(' ')[2]}](#{first.replace(' ', '-')})."
    if command.params:
        yield ""


def _settings_reference() -> Iterator[str]:
    for statement in ast.parse((SETTINGS / "__init__.py").read_text(encoding="utf-8")).body:
        if isinstance(statement, ast.ImportFrom):
            yield from _settings_table(str(statement.module))


def _settings_table(module_name: str) -> Iterator[str]:
    """The settings of one module. Each is described by the comment above it or at the end of its line."""
    module = importlib.import_module(module_name)
    file_name = f"{module_name.partition('.')[2]}.py"
    yield f"## settings/{file_name}\n{module.__doc__}\n\n| setting | default | description |\n|---|---|---|"
    comments: list[str] = []
    for line in (SETTINGS / file_name).read_text(encoding="utf-8").splitlines():
        setting = re.match(r"([A-Z_]+)\b[^#]*", line)
        if line.startswith("# ") or setting:
            comments.append(line.partition("# ")[2])
        if setting:
            description = _escape_markdown(" ".join(comments).strip())
            yield f"| `{setting[1]}` | `{getattr(module, setting[1])!r}` | {description} |"
        if setting or not line:
            comments = []
    yield ""


def _escape_markdown(text: str) -> str:
    """Escape markup characters outside code spans."""
    return _CODE_OR_MARKUP.sub(lambda match: match[1] or f"\\{match[2]}", text)


if __name__ == "__main__":
    main()
