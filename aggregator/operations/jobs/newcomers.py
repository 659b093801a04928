"""Writes the daily list of new names into DIGEST_DIR."""

from itertools import islice

from aggregator.config import Config
from aggregator.index.base import Index
from aggregator.people import load
from aggregator.search.analytics.newcomers import Proposals
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.files import save

NEWCOMERS_FILE = "newcomers.jsonl"
MAX_NEWCOMERS = 100


def write_newcomers(index: Index, config: Config) -> int:
    """Write the output of `aggregator people newcomers --format jsonl` to a file. Returns the number of names."""
    index.refresh()
    gazetteer = load(config.people_file)
    proposals = list(islice(Proposals(index, gazetteer), MAX_NEWCOMERS))
    lines = (f"{jsonlines.dump(to_dict(proposal))}\n" for proposal in proposals)
    save(config.digest_dir / NEWCOMERS_FILE, lines)
    return len(proposals)
