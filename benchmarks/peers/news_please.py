"""news-please, in two processes, writing JSON lines: `PYTHON news_please.py OUT.jsonl URLS.json`."""

import json
import sys
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from newsplease import NewsPlease


def fetch_and_extract(url: str) -> str:
    """Fetch and extract one page, and return it as a JSON line."""
    try:
        article = NewsPlease.from_url(url, fetch_images=False)  # the images are on external hosts
        return json.dumps({"url": url, **article.get_serializable_dict()}, default=str)
    except Exception as error:  # noqa: BLE001 - its failures are counted
        return json.dumps({"url": url, "error": repr(error)})


if __name__ == "__main__":
    with ProcessPoolExecutor(2) as pool, Path(sys.argv[1]).open("w") as out:
        out.writelines(
            line + "\n" for line in pool.map(fetch_and_extract, json.loads(Path(sys.argv[2]).read_text()), chunksize=4)
        )
