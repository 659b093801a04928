"""The commands that search, show, correct and export stories, and that print digests and reports."""
