"""The name of the run that this process does, for its log."""

_names: list[str] = []


def begin(run: str) -> None:
    """A run has begun."""
    _names.append(run)


def end(run: str) -> None:
    """The run has ended."""
    if run in _names:
        _names.remove(run)


def name() -> str:
    """The name of the run that began last. Empty if there is none."""
    return _names[-1] if _names else ""
