"""Validated settings, and the project that they come from."""

from typing import TYPE_CHECKING

from aggregator.config.settings import Config as Config
from aggregator.moved import names_of

if not TYPE_CHECKING:
    __getattr__ = names_of("aggregator.config.settings")  # this package used to be that module
