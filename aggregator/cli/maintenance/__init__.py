"""The commands that look after an installation and its stored data."""
