"""Lists the sites in SPIDER_MODULES with their attributes. This imports Scrapy and every spider."""

import inspect
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields
from typing import Any

from aggregator.errors import BadSetting
from aggregator.pipeline.spec_checks import TEXTS, check_interval
from aggregator.pipeline.spider_modules import load_working_spiders, scan_spiders


@dataclass(frozen=True, slots=True)
class Spec:
    """The class attributes of a spider. `aggregator.crawl.discovery.site.Site` describes them.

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


def is_news_spider(spider_class: type) -> bool:
    """Return whether a class is a `NewsSpider`, which this layer cannot import, rather than a plain Scrapy spider."""
    return hasattr(spider_class, "closed_since")


def is_own_plain_spider(spider_class: type) -> bool:
    """Return whether a class is a user's plain spider, and not the one of `scrapy fetch` or of a site check."""
    is_built_in = spider_class.__module__.startswith("scrapy.")
    return hasattr(spider_class, "name") and not is_built_in and not is_news_spider(spider_class)


def load_working_specs(modules: Sequence[str]) -> dict[str, Spec]:
    """Return the spec of each spider whose file is not broken, by name. The others are logged."""
    return describe_spiders(load_working_spiders(modules), modules)


def describe_spiders(spiders: Mapping[str, type], modules: Sequence[str]) -> dict[str, Spec]:
    """Return the spec of each of these spiders, by name. modules: the entries of SPIDER_MODULES that they are from."""
    return {name: _describe(name, spider, modules) for name, spider in spiders.items()}


def disabled_by_default(specs: Mapping[str, Spec]) -> frozenset[str]:
    """Return the sites that are disabled until the user enables them."""
    return frozenset(name for name, spec in specs.items() if spec.disabled_because)


def load_spiders(modules: Sequence[str]) -> dict[str, type]:
    """Return the spider classes in these modules and packages, by name. Of two with one name, the later one wins.

    Raises BadSetting if the file of any site is broken. `load_working_spiders` leaves such a site out instead.
    """
    scan = scan_spiders(modules)
    if scan.faults:
        raise BadSetting("\n".join(scan.faults.values()))
    return scan.spiders


def _describe(name: str, spider: type, modules: Sequence[str]) -> Spec:
    """Return the spec of a spider class. modules: the entries of SPIDER_MODULES."""
    attributes: dict[str, Any] = {}
    for field in fields(Spec):
        if not hasattr(spider, field.name):
            continue
        value = getattr(spider, field.name)
        if not hasattr(value, "__get__"):  # a property can only be evaluated in a crawl
            attributes[field.name] = str(value) if value and field.name in TEXTS else value
    if check_interval(attributes.get("every")):
        del attributes["every"]
    first_paragraph = inspect.cleandoc(spider.__doc__ or "").partition("\n\n")[0]
    attributes["title"] = " ".join(first_paragraph.split()) or name
    attributes["is_news"] = is_news_spider(spider)
    if spider.__module__ in modules:  # SPIDER_MODULES names this very site, and not only its package
        attributes["disabled_because"] = ""
    return Spec(**attributes)
