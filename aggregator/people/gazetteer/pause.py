"""Deprecated: the gazetteer no longer touches the garbage collector."""

from contextlib import nullcontext

collector_paused = nullcontext
