"""Names that the digest, the watches and the pages still import. They produce no verdict."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from aggregator.model import ClaimStatus, Turn

STRONGEST: tuple[ClaimStatus, ...] = ("denied", "confirmed", "rumour", "opinion")


@dataclass(frozen=True, slots=True)
class Line:
    """No longer created."""

    word: str
    more: str
    status: ClaimStatus | str


def turns(told: Sequence[object]) -> tuple[Turn, ...]:
    """Always empty."""
    return ()


def line(turn: Turn, named: Callable[[str], str], outlets: int) -> Line | None:
    """Always None."""
    return None
