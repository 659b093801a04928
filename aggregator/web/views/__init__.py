"""Loads what each page and each response of the API shows."""
