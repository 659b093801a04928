"""Gives archived pages the values of a spider's present selectors, for `aggregator replay --reselect`."""
