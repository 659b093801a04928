"""Detects misspelled settings and turns validation errors into readable messages."""

import logging
from collections.abc import Collection
from difflib import get_close_matches
from functools import cache
from typing import Any

from aggregator.config.environment import PREFIX
from aggregator.errors import BadSetting

log = logging.getLogger(__name__)

# A name this similar to a setting is a typo: ARCHIVE scores 0.78 against ARCHIVE_DIR, WEB_PORT 0.75 against WEB_RATE.
MIN_SIMILARITY = 0.77
SETTINGS_WITH_PASSWORDS = {"BROKER", "HEARTBEAT_URL", "PROXY"}
SIMILAR_SCRAPY_SETTINGS = {  # valid Scrapy settings that look like typos of ours
    "AUTOTHROTTLE_DEBUG",
    "DOWNLOAD_DELAY_JITTER",
    "DOWNLOAD_WARNSIZE",
    "ITEM_PIPELINES_BASE",
    "LOG_LEVELS",
    "MAIL_PASS",
    "NEWSPIDER_MODULE",
    "UPLOAD_TIMEOUT",
}
EXAMPLE_URLS = {
    "HEARTBEAT_URL": "https://monitor.example/ping/TOKEN",
    "PROXY": "http://proxy.example:3128",
    "WEB_ADDRESS": "https://news.example",
}
MESSAGES = {  # by pydantic's error type
    "int_parsing": "expected a whole number without a unit",
    "int_from_float": "expected a whole number",
    "float_parsing": "expected a number without a unit, such as 1.5",
    "bool_parsing": "expected True or False",
}


def reject_misspelled_variables(variables: Collection[str], valid_names: Collection[str]) -> None:
    """Raise BadSetting if an environment variable (given without its prefix) looks like a misspelled setting."""
    for name in set(variables) - set(valid_names):
        if matches := get_close_matches(name, valid_names, 1, MIN_SIMILARITY):
            raise BadSetting(f"unknown setting {PREFIX}{name}; did you mean {PREFIX}{matches[0]}?")


def find_misspelled_settings(settings: Collection[str], valid_names: Collection[str]) -> dict[str, str]:
    """Map each unknown name in settings/ to a setting that is one letter away, or a missing one that it resembles.

    This is only grounds for a warning, because a project may define settings of its own.
    """
    missing = [name for name in valid_names if name not in settings]
    misspelled = {}
    for name in set(settings) - set(valid_names) - SIMILAR_SCRAPY_SETTINGS:
        matches = [valid for valid in valid_names if _is_one_letter_away(name, valid)]
        matches += get_close_matches(name, missing, 1, MIN_SIMILARITY)
        if matches and not _has_own_prefix(name, matches[0]):
            misspelled[name] = matches[0]
    return misspelled


def _is_one_letter_away(name: str, other: str) -> bool:
    """Return whether two names differ at most by one letter that is wrong, added, missing or swapped with the next.

    RapidFuzz is not used, because it would slow down every start.
    """
    while name and name[:1] == other[:1]:
        name, other = name[1:], other[1:]
    is_swapped = name[:2] == other[:2][::-1] and name[2:] == other[2:]
    return is_swapped or name[1:] in (other, other[1:]) or name == other[1:]


def _has_own_prefix(name: str, setting: str) -> bool:
    """Return whether a name is a setting's name with a prefix of the project's own, such as MY_TIMEZONE.

    The prefix AGGREGATOR_ does not count, because it belongs only in the environment.
    """
    return name.endswith(f"_{setting}") and not name.startswith(PREFIX)


@cache
def warn_misspelled(name: str, intended: str) -> None:
    """Log the warning once per process."""
    log.warning("Unknown setting %s in settings/; did you mean %s?", name, intended)


def format_validation_error(error: Any) -> str:
    """Return the message for one item of pydantic's `ValidationError.errors()`. It never includes a secret."""
    message = MESSAGES.get(error["type"], error["msg"].removeprefix("Value error, "))
    if not error["loc"]:  # a conflict between two settings: the input holds all settings, including passwords
        return f"{message}; change one of them in settings/ or the environment"
    name = str(error["loc"][0]).upper()
    if error["type"] == "missing":
        return f"{name} is not set; set it in settings/ or as {PREFIX}{name}"
    if error["type"] == "string_pattern_mismatch":
        message = f"expected a URL such as {EXAMPLE_URLS[name]}"
    value = repr(error["input"])
    if not _is_secret(name) and value not in message:
        message += f" (got {value})"
    return f"{name}: {message}; change it in settings/ or {PREFIX}{name}"


def _is_secret(name: str) -> bool:
    return name in SETTINGS_WITH_PASSWORDS or "KEY" in name or "PASSWORD" in name
