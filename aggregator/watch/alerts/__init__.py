"""Finds the alerts of a watch, decides which are urgent, renders them, and keeps stored ones right."""
