"""The index: stories, the page log and a key-value store behind one protocol, with two backends."""

from aggregator.index.base import Facet, Hit, Index, IndexResponse, Search
from aggregator.index.open import open_configured_index, open_index
from aggregator.utils.store.entries import StoreEntry

__all__ = ["Facet", "Hit", "Index", "IndexResponse", "Search", "StoreEntry", "open_configured_index", "open_index"]
