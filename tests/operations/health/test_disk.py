"""The days until the disk is full, and the incident that warns of it."""

import json
from collections.abc import Iterable
from contextlib import closing
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.operations.health import check_and_notify
from aggregator.operations.health.disk import MIN_FREE_BYTES, forecast_disk
from tests.support.backups import make_config_in
from tests.support.stories import day, make_story

MIB = 1 << 20
NOW = day(60)


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return make_config_in(tmp_path).model_copy(update={"health_channel": f"file:{tmp_path}"})


@pytest.fixture(autouse=True)
def disk(monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    """100 MiB can still be used."""
    usage = SimpleNamespace(total=40 << 30, free=MIN_FREE_BYTES + 100 * MIB)
    monkeypatch.setattr("shutil.disk_usage", lambda _: usage)
    return usage


def write_days(config: Config, sizes_mib: Iterable[int]) -> None:
    """Sparse files, from today backwards."""
    (config.archive_dir / "done").mkdir(parents=True)
    for age, size_mib in enumerate(sizes_mib):
        with (config.archive_dir / "done" / f"{NOW - timedelta(days=age):%Y%m%d}T000000Z-a.warc.gz").open("wb") as file:
            file.truncate(size_mib * MIB)


@pytest.mark.parametrize(
    ("sizes_mib", "settings", "days_left"),
    [
        pytest.param([], {}, None, id="empty"),
        pytest.param([1, 10], {}, 10, id="one whole day"),
        pytest.param([1, 10, 900, 10, 10], {}, 10, id="an import"),
        pytest.param([10] * 8 + [1] * 30, {}, 10, id="more sites"),
        pytest.param([10] * 4 + [2], {"archive_packing": True}, 50, id="packed"),
        pytest.param([10] * 9, {"archive_packing": True}, 10, id="packing fails"),
        pytest.param([10] * 9, {"archive_days": 12}, None, id="retention starts in time"),
        pytest.param([10] * 9, {"archive_days": 30}, 10, id="retention starts too late"),
        pytest.param([10] * 30, {"archive_days": 12}, 10, id="retention does not run"),
        pytest.param([10] * 8 + [5] * 33, {"archive_days": 40}, 19, id="smaller days expire"),
    ],
)
def test_days_left(config: Config, sizes_mib: list[int], settings: dict[str, int], days_left: int | None) -> None:
    write_days(config, sizes_mib)
    assert forecast_disk(config.model_copy(update=settings), None, NOW).days_left == days_left


def test_a_full_disk_has_no_day_left_even_without_growth(config: Config, disk: SimpleNamespace) -> None:
    disk.free = 16 * MIB
    assert forecast_disk(config, None, NOW).days_left == 0


def test_the_embedded_index_grows_until_its_stories_expire(config: Config) -> None:
    with closing(open_index(config.index)) as index:
        index.put([make_story(f"s{n}", at=59.5 - n) for n in range(40)])
        index.refresh()
        assert forecast_disk(config, index, NOW).daily_bytes == pytest.approx(index.counts().size_bytes / 40, rel=0.2)
        assert forecast_disk(config.model_copy(update={"index_months": 1}), index, NOW).daily_bytes == 0


def test_the_incident_opens_two_weeks_ahead_and_does_not_flap(
    config: Config, disk: SimpleNamespace, tmp_path: Path
) -> None:
    write_days(config, [1] * 9)
    changes = []
    with closing(open_index(config.index)) as index:
        for days in (15, 14, 16, 13, 22):
            disk.free = MIN_FREE_BYTES + days * MIB
            report = check_and_notify(index, config, NOW)
            changes.append(len(report.opened) - len(report.resolved))
    assert changes == [0, 1, 0, 0, -1]
    opening, _ = map(json.loads, (tmp_path / "health.jsonl").read_text().splitlines())
    assert "14 days left" in str(opening)
    assert "ARCHIVE_PACKING" in str(opening)
