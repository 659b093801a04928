"""Stores the date of each site's last successful check in var/sites.json, since bundled spiders are read-only."""

import json
from collections.abc import Mapping
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.utils.files import open_replacement


def verified_dates_path(home: Path) -> Path:
    """Return the path of the file with the dates of successful site checks, for the project in *home*."""
    return home / "var" / "sites.json"


def load_verified_dates(home: Path) -> Mapping[str, str]:
    """Return the date ("2026-11-23") of each site's last successful check. Raises BadInput if the file is corrupt."""
    path = verified_dates_path(home)
    try:
        dates = json.loads(path.read_text(encoding="utf-8"))["verified"]
        return {str(site): str(date) for site, date in dates.items()}
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        raise BadInput(f"cannot read {str(path)!r} ({error}); delete it and check the sites again") from error


def save_verified_dates(home: Path, dates: Mapping[str, str]) -> None:
    """Merge *dates* into the stored ones. Raises BadInput if the file cannot be written."""
    path = verified_dates_path(home)
    text = json.dumps({"verified": {**load_verified_dates(home), **dates}}, indent=1, sort_keys=True) + "\n"
    try:
        with open_replacement(path) as file:
            file.write(text.encode())
    except OSError as error:
        raise BadInput(f"cannot write {str(path)!r} ({error.strerror}); make its directory writable") from error
