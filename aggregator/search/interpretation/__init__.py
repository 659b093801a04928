"""Turns a typed query into the attempts that are sent to the index, from the strictest to the loosest."""
