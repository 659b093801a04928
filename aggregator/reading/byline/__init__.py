"""Extracts the authors of a story."""

from aggregator.reading.byline.printed import PRINTED_SOURCES, BylineCandidate, printed_bylines

__all__ = ["PRINTED_SOURCES", "BylineCandidate", "printed_bylines"]
