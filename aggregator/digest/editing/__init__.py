"""Applies what editors have changed to a digest: their edits of its draft, and their corrections of its stories."""
