"""Names the zone of a command's times once, below its output."""

import sys
from datetime import tzinfo

from aggregator.cli.terminal.output import print_message
from aggregator.utils.machine_zone import is_machine_zone

used_zones: set[tzinfo] = set()  # of the times that the running command has formatted


def print_zone_note() -> None:
    """Print a note that names the time zone of the times that the command has printed.

    The note appears only on a terminal, and only for a zone that is not the machine's.
    """
    while used_zones:
        zone = used_zones.pop()
        if sys.stdout.isatty() and not is_machine_zone(zone):
            print_message(f"times are in {zone}")
