"""Chooses the pages that a spider requests, and turns their responses into items."""
