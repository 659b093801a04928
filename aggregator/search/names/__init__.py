"""Finds out whom the names in a query or a filter mean."""
