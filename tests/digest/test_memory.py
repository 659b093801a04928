"""The index remembers what each digest has reported."""

from datetime import date

from aggregator.digest.memory import IDS_PER_ENTRY, DigestMemory
from aggregator.index import Index


def test_several_days_load_together_as_they_do_alone(index: Index) -> None:
    memory = DigestMemory(index, "series")
    short, missing, long = (date(2026, 11, number) for number in (17, 18, 19))
    many = {f"story{number}": "omitted" for number in range(2 * IDS_PER_ENTRY + 1)}
    memory.save(short, {"boat": "shown"})
    memory.save(long, many)
    expected = {short: {"boat": "shown"}, missing: None, long: many}
    assert memory.load_days([short, missing, long]) == expected
    assert {day: memory.load(day) for day in expected} == expected
