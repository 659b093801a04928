"""Lists the sites in SPIDER_MODULES with their attributes. This imports Scrapy and every spider."""

import inspect
import warnings
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields
from importlib import invalidate_caches
from traceback import walk_tb

from aggregator.errors import BadSetting


@dataclass(frozen=True, slots=True)
class Spec:
    """The class attributes of a spider. `aggregator.spiders.discovery.site.Site` describes them.

    title: the first paragraph of its docstring, or its name. is_news: whether it is a `NewsSpider`.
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
    disabled_because: str = ""


def load_specs(modules: Sequence[str]) -> dict[str, Spec]:
    """The spec of each spider, by name. Raises BadSetting if a module cannot be imported."""
    return {name: _describe(name, spider, modules) for name, spider in load_spiders(modules).items()}


def disabled_by_default(specs: Mapping[str, Spec]) -> frozenset[str]:
    """The sites that are disabled until the user enables them."""
    return frozenset(name for name, spec in specs.items() if spec.disabled_because)


def load_spiders(modules: Sequence[str]) -> dict[str, type]:
    """The spider classes in these modules and packages, by name. If two have the same name, the later one wins.

    Raises BadSetting if a module cannot be imported.
    """
    from scrapy.settings import Settings
    from scrapy.spiderloader import SpiderLoader

    invalidate_caches()  # a running scheduler must see sites that were added
    spiders: dict[str, type] = {}
    for module in modules:
        try:
            with warnings.catch_warnings():
                warnings.filterwarnings("ignore", "There are several spiders with the same name")  # a crawl warns
                loader = SpiderLoader(Settings({"SPIDER_MODULES": [module]}))
        except Exception as error:  # a spider module can run any code
            raise BadSetting(
                f"SPIDER_MODULES: {_failed_module(module, error)!r} cannot be imported ({error}). Fix or remove it"
            ) from error
        spiders.update((name, loader.load(name)) for name in loader.list())
    return spiders


def _failed_module(package: str, error: Exception) -> str:
    """The module of the package that raised the error. A SyntaxError names its file itself."""
    modules = (str(frame.f_globals.get("__name__")) for frame, _ in walk_tb(error.__traceback__))
    return next((module for module in modules if module.startswith(f"{package}.")), package)


def _describe(name: str, spider: type, modules: Sequence[str]) -> Spec:
    attributes = {field.name: getattr(spider, field.name) for field in fields(Spec) if hasattr(spider, field.name)}
    first_paragraph = inspect.cleandoc(spider.__doc__ or "").partition("\n\n")[0]
    attributes["title"] = " ".join(first_paragraph.split()) or name
    attributes["is_news"] = hasattr(spider, "closed_since")
    if spider.__module__ in modules:  # the project asks for this very site
        attributes["disabled_because"] = ""
    return Spec(**attributes)
