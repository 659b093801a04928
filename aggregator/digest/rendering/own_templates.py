"""Renders a digest with a template from the project's folder `templates/`."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import lru_cache, partial
from pathlib import Path
from traceback import extract_tb
from typing import Any

import lxml.html
from jinja2 import (
    ChoiceLoader,
    Environment,
    FunctionLoader,
    PackageLoader,
    PrefixLoader,
    TemplateNotFound,
    TemplateSyntaxError,
    nodes,
)
from markupsafe import Markup

from aggregator.digest.formats import FILE_FORMATS, Format
from aggregator.digest.rendering.ignored_parts import find_ignored_parts
from aggregator.digest.rendering.line_ends import PLAIN_JINJA, keep_line_ends
from aggregator.errors import BadInput
from aggregator.utils.files import charset
from aggregator.utils.printable import sanitize

BLOCKS: Mapping[Format, tuple[str, ...]] = {  # programs read the other formats, so those can't be changed
    "html": ("title", "style", "header", "footer", "subject"),
    "markdown": ("header", "footer"),
    "text": ("header", "footer"),
}
SHIPPED = PrefixLoader({"": PackageLoader("aggregator.digest")}, delimiter="!")  # loads "!digest.html.jinja"
_PLAIN_LESS_THAN = re.compile(r"<(?![a-zA-Z/!])")  # in HTML, it does not begin a tag


class BadTemplate(BadInput):
    """A template of the project can't be rendered."""


def template_name(form: Format) -> str:
    return f"digest{FILE_FORMATS[form].suffix}.jinja"


def list_own_formats(folder: Path | None) -> list[Format]:
    """Return the formats for which the folder has a template now."""
    return [form for form in BLOCKS if folder and not _is_absent(folder / template_name(form))]


def render_own(base: Environment, folder: Path, form: Format, values: Mapping[str, Any]) -> str:
    """Render the folder's template of a format, with the filters of *base*. Raises BadTemplate."""
    name = template_name(form)
    with _reporting_errors(folder, name):
        template = _make_environment(base, folder, form).get_template(name)
        _check_parent(_parse(folder, form), name)
        text = template.render(values, is_own=True)
        if form == "html":
            _check_markup(text, name)
        return text.lstrip()  # front matter must begin in the first line


def render_own_subject(base: Environment, folder: Path, values: Mapping[str, Any]) -> str:
    """Return the block `subject` of the HTML template as one line of plain text, or "". Raises BadTemplate."""
    name = template_name("html")
    with _reporting_errors(folder, name):
        template = _make_environment(base, folder, "html").get_template(name)
        if "subject" not in template.blocks:
            return ""
        module = template.make_module({**values, "is_own": True})  # the block may use what the template defines
        subject_html = vars(module)["subject_of_mail"]
        escaped = _PLAIN_LESS_THAN.sub("&lt;", subject_html)
        return sanitize(Markup(escaped).striptags())


def list_template_warnings(folder: Path | None, forms: Collection[Format] = tuple(BLOCKS)) -> list[str]:
    """Return a warning for each ignored part of the templates of these formats. A broken template gives none."""
    if folder is None:
        return []
    warnings = []
    for form in list_own_formats(folder):
        if form not in forms:
            continue
        with suppress(BadTemplate, TemplateSyntaxError):  # rendering it reports the error
            for line, problem in find_ignored_parts(_parse(folder, form), BLOCKS[form]):
                warnings.append(f"templates/{template_name(form)}, line {line}: {problem}")
    return warnings


@contextmanager
def _reporting_errors(folder: Path, name: str) -> Iterator[None]:
    """Turn any error into a BadTemplate that names the file and the line, because a template can run any expression."""
    try:
        yield
    except BadTemplate:
        raise
    except Exception as error:
        place = _find_place(error, folder) or name
        problem = f"there is no file {error.name!r}" if isinstance(error, TemplateNotFound) else str(error).rstrip(".")
        raise BadTemplate(f"templates/{place}: {problem}; correct the template") from error


def _parse(folder: Path, form: Format) -> nodes.Template:
    return PLAIN_JINJA.parse(_read(folder, template_name(form)))


def _check_parent(template: nodes.Template, name: str) -> None:
    """Raise BadTemplate unless the template extends ours, which alone shows all the news with its denials."""
    extends = next((node for node in template.body if isinstance(node, nodes.Extends)), None)
    if extends and extends.template == nodes.Const(f"!{name}"):
        return
    line = extends.lineno if extends else 1
    advice = f'begin it with {{% extends "!{name}" %}}'
    raise BadTemplate(f"templates/{name}, line {line}: it does not extend the template that has the news; {advice}")


def _check_markup(page: str, name: str) -> None:
    """Raise BadTemplate if a block leaves something open that swallows the news."""
    if not lxml.html.fromstring(page.encode(errors="replace")).xpath("//h1[@class='day']"):
        raise BadTemplate(f"templates/{name}: an open comment, tag or quotation mark hides the news; close it")


def _find_place(error: Exception, folder: Path) -> str | None:
    """Return the project's file and line at which an error arose. Jinja puts them into the traceback."""
    for frame in reversed(extract_tb(error.__traceback__)):
        path = Path(frame.filename)
        if path.is_relative_to(folder):
            return f"{path.relative_to(folder)}, line {frame.lineno}"
    return None


@lru_cache
def _make_environment(base: Environment, folder: Path, form: Format) -> Environment:
    """Return an environment that escapes by the format, so that the name of an included file doesn't matter."""
    loader = ChoiceLoader([SHIPPED, FunctionLoader(partial(_load, folder))])
    environment = base.overlay(loader=loader, autoescape=FILE_FORMATS[form].markup is not None)
    # YAML rejects the surrogate pairs that `tojson` would write for an emoji. `default` lets it write a date.
    environment.policies = base.policies | {"json.dumps_kwargs": {"ensure_ascii": False, "default": str}}
    return environment


def _load(folder: Path, name: str) -> tuple[str, str, Callable[[], bool]] | None:
    """Return a file's text, its path, and a function that tells Jinja to read it again each time."""
    if _is_absent(folder / name):
        return None
    return keep_line_ends(_read(folder, name)), str(folder / name), lambda: False


def _read(folder: Path, name: str) -> str:
    path = folder / name
    try:
        return path.read_bytes().decode(charset(path))
    except OSError as error:
        raise BadTemplate(f"templates/{name} cannot be read ({error.strerror}); check the file") from error
    except UnicodeDecodeError as error:
        line = error.object[: error.start].count(b"\n") + 1
        raise BadTemplate(f"templates/{name}, line {line}: the text is not UTF-8; save the file as UTF-8") from error


def _is_absent(path: Path) -> bool:
    """Return whether a file is certainly not there. A dead link or a closed folder must not drop a legal footer."""
    try:
        path.lstat()
    except OSError as error:
        return isinstance(error, FileNotFoundError | NotADirectoryError)
    return False
