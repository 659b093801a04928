"""Runs the searches that users type. People are recognised in the words, and each hit can explain its score.

Searcher(index, gazetteer, lookup).find(SearchRequest("jlo divorce"))
"""

from aggregator.search.searcher import Searcher, SearchRequest, SearchResult

__all__ = ["SearchRequest", "SearchResult", "Searcher"]
