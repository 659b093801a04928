"""Removes the copyright notices that earlier versions stored as the name of a story's outlet.

Both backends do this to every story that they read (see `upgrade_stored_story`), so that nothing shows such a name.
"""

from dataclasses import replace

from aggregator.model import Story
from aggregator.reading.declared_publisher import is_copyright_notice


def without_copyright_notice(story: Story) -> Story:
    """Return the story without a publisher if that is a copyright notice, otherwise the same object."""
    if story.publisher and is_copyright_notice(story.publisher):
        return replace(story, publisher=None)
    return story
