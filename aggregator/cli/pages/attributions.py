"""`aggregator attributions`."""

import sys

from aggregator.cli.terminal.output import data


def attributions() -> None:
    """Say whom texts credit, and on whose word they rest: JSON Lines {id, title, text, url?} on stdin.

    On stdout {id, attributions, status, basis, denied}: whether the main claim is a rumour, confirmed or denied.

    One line out for each line in, in order; a bad line gives {id, line, error}, and the rest goes on.

    Examples:

        aggregator attributions < stories.jsonl > credits.jsonl
    """
    from aggregator.attribution import Attributor, load
    from aggregator.attribution.jsonl import attribute_lines
    from aggregator.claims import main_claim

    attributor = Attributor(load())
    data(f"{line}\n" for line in attribute_lines(sys.stdin.buffer, attributor, main_claim))
