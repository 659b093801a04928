"""Tells an outlet's edit of a stored story from a change that only our extraction or a redesign has made."""
