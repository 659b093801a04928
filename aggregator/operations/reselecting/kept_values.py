"""Takes the values of an old selector out of a stored story, if a replay would keep them.

A merge keeps a story's section and custom fields if a later fetch has none, and its date if that has a vaguer one.
"""

from dataclasses import replace

from aggregator.index.base import Index
from aggregator.model import Page, Story
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.posts.same_post import has_fetch
from aggregator.revisions.merge import with_date_of

KEPT_FIELDS = ("published", "section", "custom")


def changes_kept_values(old_page: Page, new_page: Page) -> bool:
    """Return whether a page loses or changes a value that a merge may keep."""
    old, new = old_page.spider_values, new_page.spider_values
    return any(name in old and old[name] != new.get(name) for name in KEPT_FIELDS)


def replace_kept_values(index: Index, old_page: Page, new: Story) -> None:
    """Give the stored story of a page the new values in place of the old ones. Raises IndexUnavailable.

    new: what the page gives with the present selectors.
    """
    (record,) = index.get_pages([Item.of(old_page).record.url])
    ids = [record.story, new.id] if record and record.story else [new.id]
    stored_ids = {story.id for story in index.get(ids) if story and has_fetch(story, new)}
    for id in stored_ids:
        index.update(id, lambda stored: _with_new_values(stored, old_page, new))


def _with_new_values(stored: Story, old_page: Page, new: Story) -> Story:
    """A value that did not come from the old selectors, such as one that a pipeline has set, stays."""
    old = old_page.spider_values
    if "published" in old and stored.published_source == old.get("published_source"):
        stored = with_date_of(stored, new)
    if "section" in old and stored.section == old["section"]:
        stored = replace(stored, section=new.section)
    old_custom = old.get("custom", {})
    others = {key: value for key, value in stored.custom.items() if old_custom.get(key) != value}
    return replace(stored, custom={**new.custom, **others})
