"""The spiders of the demo's outlets."""
