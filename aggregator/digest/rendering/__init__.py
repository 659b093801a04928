"""Renders a digest in each of its formats, with the shipped templates or with the project's own."""
