"""`aggregator attributions`."""

import sys

from aggregator.attribution import Attributor
from aggregator.attribution import load as load_outlets
from aggregator.attribution.jsonl import attribute_lines
from aggregator.claims import label_text
from aggregator.cli.terminal.output import print_lines


def find_credits() -> None:
    """Find the outlets that texts credit, and label their claims.

    Reads JSON Lines {id, title, text, url?} from stdin, and prints {id, attributions, status, basis, denied, label,
    sentence, speaker} for each line, in order. A label describes what the quoted sentence says, not whether it is
    true; most texts get none. An invalid line produces {id, line, error} and does not stop the command.

    Examples:

        aggregator attributions < stories.jsonl > credits.jsonl
    """
    print_lines(attribute_lines(sys.stdin.buffer, Attributor(load_outlets()), labeller=label_text))
