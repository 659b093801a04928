"""`python -m aggregator.python_api.fetching URL` writes the page, or an error message, to stdout as a pickle."""

import pickle
import sys

from aggregator.config import Config
from aggregator.crawl.pages import single_fetch
from aggregator.errors import AggregatorError
from aggregator.model import Page


def fetch_page(url: str) -> Page | str:
    """Fetch a URL by the rules of a crawl. Returns an error message if that fails."""
    result: Page | str = "the download was interrupted"

    async def download(request: single_fetch.FetchPage) -> None:
        nonlocal result
        try:
            result = await request(url)
        except single_fetch.PageUnavailable as error:
            result = str(error)

    try:
        single_fetch.run_visits(Config.load(), [download])
    except AggregatorError as error:
        return str(error)
    return result


if __name__ == "__main__":
    sys.stdout.buffer.write(pickle.dumps(fetch_page(sys.argv[1])))
