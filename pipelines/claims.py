"""Labels the main claim of a story, with the sentence that justifies the label."""

from aggregator.claims.stage import Claims

__all__ = ["Claims"]
