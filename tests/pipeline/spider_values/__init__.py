"""Tests of the values that a spider sets."""
