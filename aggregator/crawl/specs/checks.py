"""Makes the attributes of a spider usable, or says why they are not, before they reach code that all sites share.

A site is refused only if it is not clear what it is called or which URLs it means. Any other mistake gets a warning at
most, because a site that is not crawled loses news.
"""

import logging
import re
from collections.abc import Collection, Iterable, Iterator
from functools import cache
from typing import Any

from aggregator.config.times import Recurrence
from aggregator.pipeline.plain_spiders import is_news_spider

log = logging.getLogger(__name__)
TEXTS = ("outlet", "feed_title", "home", "language", "country", "verified", "closed_since", "disabled_because")
LISTS = ("feeds", "sitemaps", "listings", "scope", "sections", "allow", "deny", "allowed_domains")
NUMBERS = ("listing_depth", "max_age_days")
PATTERN_LISTS = ("allow", "deny")


def repair_and_warn(spider: type) -> None:
    """Make the attributes of a spider class usable, and warn once of each that is ignored."""
    for mistake in _repair_spec(spider):
        _warn_once(f"SPIDER_MODULES: {spider.__module__!r} has an invalid value ({mistake}). The default is used")


@cache
def _warn_once(message: str) -> None:
    log.warning("%s", message)


def _repair_spec(spider: type) -> list[str]:
    """Give the lists and numbers of a spider class the types that a crawl needs, and return what is worth a warning."""
    warnings = []
    if problem := check_interval(_plain_value(spider, "every")):
        warnings.append(problem)
    if not is_news_spider(spider):  # a plain spider may use the other attributes' names for anything
        return warnings
    for name in LISTS:
        _repair_list(spider, name)
    for name in NUMBERS:
        value = _plain_value(spider, name, 0)
        if not _is_number(value):
            warnings.append(_wrong_type(name, value, "a number"))
            setattr(spider, name, _inherited_number(spider, name))
    return warnings


def find_spec_problem(spider: type) -> str:
    """Say why a spider cannot be crawled, even after `repair_and_warn`. Returns an empty string if it can."""
    return next(_list_problems(spider), "")


def check_interval(every: object) -> str:
    """Return what is wrong with the attribute `every`, or "" if nothing is."""
    if not every:
        return ""
    if not isinstance(every, str):
        return _wrong_type("every", every, 'a string such as "30m"')
    try:
        Recurrence.parse(every)
    except ValueError as error:
        return f"every: {error}"
    return ""


def _repair_list(spider: type, name: str) -> None:
    """Make a tuple of one string or pattern, as Scrapy's link extractor does, and of None or a generator."""
    value = _plain_value(spider, name)
    if isinstance(value, Collection) and not isinstance(value, str):
        return
    if not value:
        setattr(spider, name, ())
    elif isinstance(value, str | re.Pattern):
        setattr(spider, name, (value,))
    elif isinstance(value, Iterable):
        setattr(spider, name, tuple(value))


def _is_number(value: object) -> bool:
    return isinstance(value, int | float)


def _inherited_number(spider: type, name: str) -> Any:
    values = (getattr(base, name, None) for base in spider.__mro__)
    return next(filter(_is_number, values), 0)


def _list_problems(spider: Any) -> Iterator[str]:
    """Yield a message for each attribute of a spider class that cannot work."""
    if not isinstance(spider.name, str):
        yield _wrong_type("name", spider.name, "a string")
    if not is_news_spider(spider):
        return
    home = _plain_value(spider, "home")
    if home and not isinstance(home, str):
        yield _wrong_type("home", home, "a string")
    for name in LISTS:
        if problem := _check_list(name, _plain_value(spider, name)):
            yield problem


def _plain_value(spider: type, name: str, default: object = ()) -> Any:
    """Return an attribute, or the default if it is missing or is a property, which only a crawl can evaluate."""
    value = getattr(spider, name, default)
    return default if hasattr(value, "__get__") else value


def _check_list(name: str, values: object) -> str:
    """Return what is wrong with an attribute that lists strings or patterns, or "" if nothing is."""
    if not isinstance(values, Collection):
        return _wrong_type(name, values, "a tuple of strings")
    for value in values:
        if name in PATTERN_LISTS:
            try:
                re.compile(value)
            except (re.error, TypeError) as error:
                return f"{name}: {value!r} is not a regular expression: {error}"
        elif not isinstance(value, str) and name != "sections":  # a section that is no string only matches nothing
            return _wrong_type(f"an item of {name}", value, "a string")
    return ""


def _wrong_type(name: str, value: object, expected: str) -> str:
    """Return the message for a value of the wrong type. It leaves out the value, as a feed's URL may have a secret."""
    return f"{name} is of type {type(value).__name__}, but must be {expected}"
