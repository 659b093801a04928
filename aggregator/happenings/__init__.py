"""Finds what a headline is about, such as a split or a lawsuit, even if that is only rumoured or denied."""
