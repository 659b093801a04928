"""Keeps settings that list "pipelines.fingerprint.Fingerprint" working. The stage is in `pipelines/dedupe.py`."""

from pipelines.dedupe import Dedupe


class Fingerprint(Dedupe):
    """The `Dedupe` stage under its other name."""
