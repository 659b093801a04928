"""Reads settings from environment variables named AGGREGATOR_<SETTING>."""

import os
from typing import Final

PREFIX: Final = "AGGREGATOR_"


def read_environment() -> dict[str, str]:
    """Return the settings in AGGREGATOR_ environment variables, by upper-case name. Empty variables are left out."""
    variables = ((name.upper(), text) for name, text in os.environ.items() if text)
    return {name.removeprefix(PREFIX): text for name, text in variables if name.startswith(PREFIX)}
