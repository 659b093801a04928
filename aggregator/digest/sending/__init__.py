"""Turns a digest into messages for its recipients."""
