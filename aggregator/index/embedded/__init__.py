"""The backend that needs no server: SQLite holds the data, and tantivy provides the full-text index."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.index.embedded.index import EmbeddedIndex as EmbeddedIndex
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.index.embedded.index")
