"""Builds an edition from the stories of a day: its events, sections, people, trends and updates."""
