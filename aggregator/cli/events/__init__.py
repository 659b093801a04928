"""The commands that list and show events and threads."""
