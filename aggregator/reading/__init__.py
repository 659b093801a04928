"""Extraction: turns the bytes of a page into a story."""

import warnings
from typing import TYPE_CHECKING

# Importing trafilatura triggers this warning about SOCKS proxies, but it never downloads anything here.
warnings.filterwarnings("ignore", message="SOCKS support in urllib3")

if TYPE_CHECKING:
    from aggregator.reading.page import Note as Note
    from aggregator.reading.page import Reading as Reading
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.reading.page")
