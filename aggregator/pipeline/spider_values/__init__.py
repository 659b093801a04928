"""Checks the values that a spider sets on an item, archives them with the page, and puts them into the story."""
