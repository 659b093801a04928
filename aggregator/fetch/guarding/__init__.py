"""Keeps requests away from private addresses (protection against server-side request forgery)."""
