"""The commands that read single pages without storing them."""
