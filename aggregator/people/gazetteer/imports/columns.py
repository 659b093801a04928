"""The column headers of imported files: Wikidata's, Pantheon's, and common ones in several languages."""

from collections.abc import Mapping
from pathlib import Path

from aggregator.utils.wordlists import read_sections

COLUMNS: Mapping[str, tuple[str, ...]] = read_sections(Path(__file__).with_suffix(".txt"))
"""The accepted headers for each field, the preferred one first. "person" holds names or Wikidata items."""
