"""How a story changes over time: revisions, edits, corrections and removal."""
