"""Benchmarks install packages only on request."""

from argparse import ArgumentParser
from pathlib import Path

import pytest

from benchmarks import environments


@pytest.mark.parametrize(("arguments", "expected"), [([], False), (["--no-peers"], False), (["--peers"], True)])
def test_peers_run_only_on_request(arguments: list[str], expected: bool) -> None:
    parser = ArgumentParser()
    environments.add_peers_option(parser, "another tool")
    assert parser.parse_args(arguments).peers is expected


def test_a_missing_package_needs_permission(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(environments, "CACHE", tmp_path)
    with pytest.raises(SystemExit, match=r"needs tool==1\.0; add --install"):
        environments.require_package("tool==1.0", may_install=False)
    assert list(tmp_path.iterdir()) == []
