"""Four invented outlets with invented celebrities, for running a complete crawl offline."""

from pathlib import Path
from typing import Final

PEOPLE: Final = Path(__file__).with_name("people.toml")  # the celebrities, in the format of settings/people.toml
