"""Labels the main claim of a story, with the sentence that justifies the label.

The stage is in `aggregator/claims/stage.py`. To change it, define a subclass named `Claims` here.
"""

from aggregator.claims.stage import Claims

__all__ = ["Claims"]
