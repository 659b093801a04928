"""Decides what a digest prints, in which order and under whose name, for all formats alike."""
