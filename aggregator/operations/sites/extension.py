"""Adds the sources of a known outlet to the site that it already has."""

import ast
import inspect
from collections.abc import Iterable, Mapping
from pathlib import Path

from aggregator.config import project
from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.crawl.discovery.platforms import is_shared, outlet_domain
from aggregator.crawl.discovery.scope import outlet_host, section_of
from aggregator.crawl.discovery.site import Site
from aggregator.errors import BadInput
from aggregator.operations.sites import spec
from aggregator.operations.sites.opml import endpoint_key, feed_key

SOURCE_KINDS = ("feeds", "sitemaps", "listings")
Additions = Mapping[str, str | tuple[str, ...]]  # by attribute of a spec: its value, or further items of its tuple


def sites_by_source(sites: Iterable[Site]) -> dict[str | None, Site]:
    """Return the site that polls each feed, sitemap and listing, by the source's `feed_key`."""
    return {feed_key(source.url): site for site in sites for source in site.sources}


def sites_by_endpoint(sites: Iterable[Site]) -> dict[str | None, Site]:
    """Return the site that polls each source, by the source's `endpoint_key`."""
    return {endpoint_key(source.url): site for site in sites for source in site.sources}


def is_same_outlet(site: Site, url: str) -> bool:
    """Return whether a home page or feed is on one of the site's hosts, or on the domain that it is named after."""
    if is_shared(url):
        return False
    if outlet_host(url) in site.url_scope.hosts:
        return True
    return site.is_ours(url) and site.name == spec.site_name_from_url(url)


def plan_additions(site: Site, new: SourceCandidates) -> Additions | None:
    """Return what must be added to a site's spec so that it also takes the stories of these sources.

    The result may be empty. It is None if one spec cannot describe both, because the filters of one would reject
    the stories of the other.
    """
    known = sites_by_source([site])
    additions: dict[str, str | tuple[str, ...]] = {}
    for kind in SOURCE_KINDS:
        if unknown := tuple(url for url in getattr(new, kind) if feed_key(url) not in known):
            additions[kind] = unknown
    endpoints = sites_by_endpoint([site])  # the site's filters already suit another feed of these
    urls = [url for kind in SOURCE_KINDS for url in additions.get(kind, ()) if endpoint_key(url) not in endpoints]
    sections = new.sections or tuple(dict.fromkeys(filter(None, map(_own_section, urls))))
    if site.sections:
        if missing := tuple(section for section in sections if section not in site.sections):
            additions["sections"] = missing
    elif new.sections and site.url_scope.sections is not None:
        return None
    if sections and _has_other_filters(site) and not all(map(site.is_story, urls)):
        return None
    if new.home and not site.home and any(outlet_domain(url) != outlet_domain(new.home) for url in urls):
        additions["home"] = new.home
    return additions


def extend_spider(site: type[Site], additions: Additions, folder: Path) -> tuple[Path, str]:
    """Return the path of a site's spec and its source code with the additions made, without writing anything.

    A shipped spec gets a subclass in *folder*, the project's own spiders, so that an upgrade does not undo the
    change. Raises BadInput.
    """
    path = Path(inspect.getfile(site))
    if path.is_relative_to(project.PACKAGE_DIR) and not folder.is_relative_to(project.PACKAGE_DIR):
        path = folder / f"{site.name}.py"
        if path.exists():
            raise BadInput(f"{str(path)!r} already exists, but is not the spec of {site.name!r}; rename the file")
        source = spec.generate_subclass(site.name, site)
    else:
        source = _read_source(path)
    for attribute, value in additions.items():
        source = add_to_spec(source, site.__name__, attribute, value, is_inherited=bool(getattr(site, attribute)))
    return path, source


def add_to_spec(
    source: str, class_name: str, attribute: str, value: str | tuple[str, ...], *, is_inherited: bool = False
) -> str:
    """Set an attribute of a class to a string, or append items to it. All other text stays as it is.

    is_inherited: if the class does not assign the attribute, its base class has items in it.
    Raises BadInput if the source has no ordinary definition of the class.
    """
    text = spec.format_items(value) if isinstance(value, tuple) else spec.format_items([value])
    definition = _find_class(source, class_name)
    if definition is None:
        raise BadInput(f"the spec {class_name} is not an ordinary class; edit it, and add to its `{attribute}`")
    old = _assigned_value(definition, attribute)
    if old is None or isinstance(value, str):
        if isinstance(value, tuple):
            inherited = f"*{ast.unparse(definition.bases[-1])}.{attribute}, " if is_inherited else ""
            text = f"({inherited}{text},)" if len(value) == 1 and not inherited else f"({inherited}{text})"
        return _append_statement(source, definition, f"{attribute} = {text}")
    if isinstance(old, ast.Tuple | ast.List) and old.elts:
        last = old.elts[-1]
        separator = " " if last.lineno == old.lineno else f"\n{_indent(source, last)}"
        edited = _replace(source, last, f"{ast.get_source_segment(source, last)},{separator}{text}")
        if _count_items(edited, class_name, attribute) > len(old.elts):  # unless the last item has its own brackets
            return edited
    return _replace(source, old, f"(*({ast.get_source_segment(source, old)}), {text})")


def _own_section(url: str) -> str:
    return "" if is_shared(url) else section_of(url)


def _has_other_filters(site: Site) -> bool:
    return bool(site.allow) or any(path != "/" for _, path in site.url_scope.prefixes)


def _read_source(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8-sig")
    except (OSError, UnicodeError) as error:
        raise BadInput(f"cannot read the spec {str(path)!r} ({error}); add the source to it by hand") from error


def _find_class(source: str, name: str) -> ast.ClassDef | None:
    """Return the last top-level class of this name whose body starts on a line of its own, or None."""
    classes = (node for node in reversed(ast.parse(source).body) if isinstance(node, ast.ClassDef))
    return next((node for node in classes if node.name == name and node.body[0].lineno > node.lineno), None)


def _assigned_value(definition: ast.ClassDef, attribute: str) -> ast.expr | None:
    for node in reversed(definition.body):
        if isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            if attribute in map(ast.unparse, targets):
                return node.value
    return None


def _count_items(source: str, class_name: str, attribute: str) -> int:
    definition = _find_class(source, class_name)
    value = definition and _assigned_value(definition, attribute)
    return len(value.elts) if isinstance(value, ast.Tuple | ast.List) else 0


def _append_statement(source: str, definition: ast.ClassDef, statement: str) -> str:
    """Insert a line after the last assignment of a class."""
    assignments = [node for node in definition.body if isinstance(node, ast.Assign | ast.AnnAssign)]
    last = (assignments or definition.body)[-1]
    lines = source.split("\n")
    lines.insert(last.end_lineno or last.lineno, _indent(source, last) + statement)
    return "\n".join(lines)


def _indent(source: str, node: ast.stmt | ast.expr) -> str:
    line = source.split("\n")[node.lineno - 1]
    return line.removesuffix(line.lstrip())


def _replace(source: str, node: ast.expr, text: str) -> str:
    lines = source.encode().split(b"\n")  # the columns of a node count bytes
    end_line = node.end_lineno or node.lineno
    edited = lines[node.lineno - 1][: node.col_offset] + text.encode() + lines[end_line - 1][node.end_col_offset :]
    return b"\n".join([*lines[: node.lineno - 1], edited, *lines[end_line:]]).decode()
