"""A simple attribution baseline: cue patterns and a list of outlets.

`python -m benchmarks.peers.cues OUTLETS.json IN.jsonl OUT.jsonl`
OUTLETS.json: {spelling: canonical name}. Writes {id, attributions} for each story, and prints {build_s, tag_s} in CPU
seconds.
"""

import json
import re
import sys
import time
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

PASSES = 3  # the fastest counts
BEFORE = r"\b(?:told|tells|according to|per|via|spoke to|speaking to|interview with|reported by)\s+(?:the\s+)?"
AFTER = r"(?:\s+magazine)?\s+(?:reports|reported|claims|claimed|says|said|has learned|revealed|writes|wrote)\b"
INSIDER = re.compile(r"\b(?:source|insider|pal|friend)s?\b[^.]{0,60}$")


def compile_cues(names: Mapping[str, str]) -> re.Pattern[str]:
    """Return a pattern for any outlet name after or before a cue."""
    alternatives = "|".join(re.escape(name) for name in sorted(names, key=len, reverse=True))
    return re.compile(rf"{BEFORE}(?P<after_cue>{alternatives})\b|\b(?P<before_cue>{alternatives}){AFTER}")


def find_attributions(cues: re.Pattern[str], names: Mapping[str, str], text: str) -> Iterator[dict[str, Any]]:
    """Yield the attributions in a text."""
    for match in cues.finditer(text):
        group = "after_cue" if match["after_cue"] else "before_cue"
        is_insider = group == "after_cue" and INSIDER.search(text, max(0, match.start() - 80), match.start())
        if is_insider:
            kind = "insider"
        elif group == "after_cue":
            kind = "named_person"
        else:
            kind = "outlet_itself"
        start, end = match.span(group)
        yield {"field": "text", "start": start, "end": end, "outlet": names[match[group]], "kind": kind}


def main() -> None:
    """Run the baseline and print its timings."""
    outlets_file, stories_file = (Path(argument) for argument in sys.argv[1:3])
    outlets = json.loads(outlets_file.read_text())
    rows = [json.loads(line) for line in stories_file.read_text().splitlines()]
    started_s = time.process_time()
    cues = compile_cues(outlets)
    build_s = time.process_time() - started_s
    passes = []
    for _ in range(PASSES):
        started_s = time.process_time()
        answers = [
            {"id": row["id"], "attributions": list(find_attributions(cues, outlets, row["text"] or ""))} for row in rows
        ]
        passes.append(time.process_time() - started_s)
    Path(sys.argv[3]).write_text("".join(json.dumps(answer) + "\n" for answer in answers))
    print(json.dumps({"build_s": build_s, "tag_s": min(passes)}))


if __name__ == "__main__":
    main()
