"""Near-duplicate baselines, run in separate environments: `python sketches.py PEER DOCS PAIRS OUT` (JSON Lines).

PEER: rensa, datasketch (MinHash of 128 permutations over 2-word shingles) or simhash (64 bits).
Writes {a, b, score} for every pair, then {docs, cpu_s}, the cost of sketching all documents.
"""

import json
import re
import sys
import time
from collections.abc import Callable
from itertools import pairwise
from typing import Any

WORD = re.compile(r"\w+")
PERMUTATIONS = 128


def shingles(text: str) -> list[str]:
    """Return all pairs of consecutive words."""
    words = WORD.findall(text.lower())
    return [" ".join(pair) for pair in pairwise(words)] or words


def rensa(text: str) -> Any:
    """Return a MinHash in Rust."""
    from rensa import RMinHash

    sketch = RMinHash(num_perm=PERMUTATIONS, seed=1)
    sketch.update(shingles(text))
    return sketch


def datasketch(text: str) -> Any:
    """Return a MinHash in numpy."""
    from datasketch import MinHash

    sketch = MinHash(num_perm=PERMUTATIONS)
    sketch.update_batch([shingle.encode() for shingle in set(shingles(text))])
    return sketch


def simhash(text: str) -> Any:
    """Return a SimHash."""
    from simhash import Simhash

    return Simhash(shingles(text))


def jaccard(first: Any, second: Any) -> float:
    """Return the estimated Jaccard similarity of two MinHashes."""
    return float(first.jaccard(second))


def bit_similarity(first: Any, second: Any) -> float:
    """Return the share of equal bits."""
    return 1 - float(first.distance(second)) / 64


PEERS: dict[str, tuple[Callable[[str], Any], Callable[[Any, Any], float]]] = {
    "rensa": (rensa, jaccard),
    "datasketch": (datasketch, jaccard),
    "simhash": (simhash, bit_similarity),
}


def main(peer: str, docs: str, pairs: str, out: str) -> None:
    """Score all pairs."""
    sketch, score = PEERS[peer]
    with open(docs, encoding="utf-8") as file:
        texts = {line["id"]: line["text"] for line in map(json.loads, file)}
    sketch("the import is not what is measured")
    started_s = time.process_time()
    sketches = {key: sketch(text) for key, text in texts.items()}
    cost = {"docs": len(texts), "cpu_s": time.process_time() - started_s}
    with open(pairs, encoding="utf-8") as file, open(out, "w", encoding="utf-8") as scores:
        for pair in map(json.loads, file):
            similarity = score(sketches[pair["a"]], sketches[pair["b"]])
            scores.write(json.dumps({"a": pair["a"], "b": pair["b"], "score": similarity}) + "\n")
        scores.write(json.dumps(cost) + "\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
