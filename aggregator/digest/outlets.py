"""The name of a story's outlet, as readers know it."""

from aggregator.model import Story
from aggregator.search.sites import load_outlets


def outlet_name(story: Story) -> str:
    """From the table of outlets, or else from the page, or else the name of the site."""
    outlet = load_outlets().find_by_url(story.canonical_url)
    if outlet:
        return outlet.name
    return " ".join((story.publisher or "").split()) or story.site
