"""How far a scheduled job is overdue."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Lag:
    """seconds: since the job became due; 0 if it is running or not due. failures: consecutive failed runs."""

    job: str
    seconds: float
    failures: int = 0
