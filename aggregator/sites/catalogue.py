"""All sites of a project, as their specs say."""

import importlib
import inspect
import pkgutil
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from types import ModuleType
from typing import TYPE_CHECKING

from aggregator.errors import BadSetting
from aggregator.pipeline import specs as written
from aggregator.search.sites import name_from_docstring

if TYPE_CHECKING:
    from aggregator.spiders.base import NewsSpider


@dataclass(frozen=True, slots=True)
class SiteInfo:
    """title: the first line of its docstring. verified: the day when it was last seen live; None if it never was.

    closed_since: the month since which the outlet publishes nothing; empty if it does publish.
    outlet: the exact name of the outlet, as feed readers show it; empty if the spec has none.
    """

    name: str
    title: str
    language: str
    country: str
    feeds: tuple[str, ...]
    sitemaps: tuple[str, ...]
    listings: tuple[str, ...]
    verified: str | None
    closed_since: str = ""
    outlet: str = ""


def catalogue(modules: Sequence[str], verified: Mapping[str, str]) -> tuple[SiteInfo, ...]:
    """The sites in packages of specs (SPIDER_MODULES), by name. verified: days of this user's own good checks.

    Raises BadSetting if a module cannot be imported.
    """
    return tuple(_info(spec, verified) for _, spec in sorted(written.specs(modules).items()) if spec.is_news)


def specs(modules: Sequence[str]) -> "dict[str, type[NewsSpider]]":
    """The spec of every site by its name; of two of one name the later module's."""
    return {spec.name: spec for name in modules for module in _walk(name) for spec in _specs(module)}


def outlet_names(modules: Sequence[str]) -> dict[str, str]:
    """The names of the outlets as people know them, by site: the titles of the specs up to the colon.

    Raises BadSetting if a module cannot be imported.
    """
    return {site.name: name_from_docstring(site.title) for site in catalogue(modules, {})}


def _walk(name: str) -> Iterator[ModuleType]:
    try:
        module = importlib.import_module(name)
        yield module
        for found in pkgutil.iter_modules(getattr(module, "__path__", ())):
            yield from _walk(f"{name}.{found.name}")
    except (ImportError, SyntaxError) as error:
        raise BadSetting(f"SPIDER_MODULES: {name!r} cannot be imported ({error}); mend it or take it out") from error


def _specs(module: ModuleType) -> "Iterator[type[NewsSpider]]":
    from aggregator.spiders.base import NewsSpider  # imports Scrapy

    for kind in vars(module).values():
        is_spec = inspect.isclass(kind) and issubclass(kind, NewsSpider) and kind.__module__ == module.__name__
        if is_spec and getattr(kind, "name", None):
            yield kind


def _info(spec: written.Spec, verified: Mapping[str, str]) -> SiteInfo:
    seen = max(filter(None, (spec.verified, verified.get(spec.name))), default=None)
    return SiteInfo(
        spec.name,
        spec.title,
        spec.language,
        spec.country,
        spec.feeds,
        spec.sitemaps,
        spec.listings,
        seen,
        spec.closed_since,
        spec.outlet,
    )
