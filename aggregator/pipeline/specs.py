"""What the specs of sites say. Those that are only data are read as text, because importing Scrapy takes a while."""

import ast
import inspect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, fields
from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from pkgutil import iter_modules
from typing import Any, Final

from aggregator.errors import BadSetting

# Of the sites that are only data: the module that they import, and their class.
BASES: Final = {"aggregator.spiders.base": "NewsSpider", "aggregator.demo.spiders.base": "DemoSpider"}
SHIPPED: Final = ("aggregator.spiders.", "aggregator.demo.spiders.")  # packages that have other code beside the specs


@dataclass(frozen=True, slots=True)
class Spec:
    """A site. Its other fields and their defaults are those of `Site`.

    title: the first paragraph of its docstring. is_news: whether it is a `NewsSpider` and no other spider.
    """

    name: str
    title: str = ""
    outlet: str = ""
    language: str = "en"
    country: str = "US"
    feeds: tuple[str, ...] = ()
    sitemaps: tuple[str, ...] = ()
    listings: tuple[str, ...] = ()
    verified: str | None = None
    every: str = ""
    closed_since: str = ""
    is_news: bool = True


def specs(modules: Sequence[str]) -> dict[str, Spec]:
    """The spec of each site in modules and packages (SPIDER_MODULES), by name; of two of one name the later.

    Raises BadSetting if a module cannot be imported.
    """
    return {spec.name: spec for name in modules for module in _walk(name) for spec in _specs(module)}


def _walk(name: str) -> Iterator[ModuleSpec]:
    try:
        module = find_spec(name)
        if module is None:
            raise ImportError(f"No module named {name!r}")
    except (ImportError, SyntaxError, ValueError) as error:
        raise _unusable(name, error) from error
    yield module
    for found in iter_modules(module.submodule_search_locations or ()):
        yield from _walk(f"{name}.{found.name}")


def _specs(module: ModuleSpec) -> Iterator[Spec]:
    try:
        written = _written(module)
        yield from _imported(module.name) if written is None else written
    except Exception as error:  # a spec may hold any code
        raise _unusable(module.name, error) from error


def _unusable(name: str, error: Exception) -> BadSetting:
    return BadSetting(f"SPIDER_MODULES: {name!r} cannot be imported ({error}); mend it or take it out")


def _written(module: ModuleSpec) -> list[Spec] | None:
    """The specs in a file of nothing but data. None if it has anything else."""
    if not module.origin or not module.origin.endswith(".py"):
        return None
    with open(module.origin, "rb") as file:
        body = ast.parse(file.read()).body
    others = [line for line in body if not _is_text(line) and not _is_base(line)]
    try:
        found = [_attributes(line) for line in others]
    except ValueError:
        return [] if module.name.startswith(SHIPPED) and not any(map(_names_a_site, body)) else None
    return [_spec(one) for one in found if one.get("name")]


def _is_text(line: ast.stmt) -> bool:
    return isinstance(line, ast.Expr) and isinstance(line.value, ast.Constant)


def _is_base(line: ast.stmt) -> bool:
    return isinstance(line, ast.ImportFrom) and [one.name for one in line.names] == [BASES.get(line.module or "")]


def _is_site(line: ast.ClassDef) -> bool:
    bases = [*map(ast.unparse, line.bases)]
    return len(bases) == 1 and bases[0] in BASES.values() and not line.decorator_list


def _assigned(line: ast.stmt) -> str:
    """The name in `name = value`. Empty if the line is another one."""
    target = line.targets[0] if isinstance(line, ast.Assign) and len(line.targets) == 1 else None
    return target.id if isinstance(target, ast.Name) else ""


def _names_a_site(line: ast.stmt) -> bool:
    """Whether it is a class with a name for a spider."""
    return isinstance(line, ast.ClassDef) and "name" in map(_assigned, line.body)


def _attributes(line: ast.stmt) -> dict[str, Any]:
    """The attributes of a site's class. Raises ValueError if it has anything else."""
    if not isinstance(line, ast.ClassDef) or not _is_site(line):
        raise ValueError(f"line {line.lineno} is more than data")
    found: dict[str, Any] = {"title": _title(ast.get_docstring(line))}
    for inner in line.body:
        if isinstance(inner, ast.Assign) and (name := _assigned(inner)):
            found[name] = ast.literal_eval(inner.value)
        elif not _is_text(inner):
            raise ValueError(f"line {inner.lineno} is more than data")
    return found


def _imported(name: str) -> Iterator[Spec]:
    for kind in vars(import_module(name)).values():
        if not inspect.isclass(kind) or kind.__module__ != name or not getattr(kind, "name", None):
            continue
        if any((base.__module__, base.__name__) == ("scrapy.spiders", "Spider") for base in kind.__mro__):
            given = {field.name: getattr(kind, field.name) for field in fields(Spec) if hasattr(kind, field.name)}
            title = _title(inspect.cleandoc(kind.__doc__ or ""))
            yield _spec(given | {"title": title, "is_news": hasattr(kind, "closed_since")})


def _spec(given: dict[str, Any]) -> Spec:
    known = {field.name: given[field.name] for field in fields(Spec) if field.name in given}
    return Spec(**known | {"title": given["title"] or given["name"]})


def _title(docstring: str | None) -> str:
    return " ".join((docstring or "").partition("\n\n")[0].split())
