"""Decides which post a page is, also when the outlet has moved it or published it again."""
