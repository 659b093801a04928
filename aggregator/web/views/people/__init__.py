"""Builds a celebrity's page and the page of people."""
