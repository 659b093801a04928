"""Frees the stories that release 0.9.0 took for promotions because of their first category in a feed.

That release didn't store where a section came from, so only the archived page can tell.
"""

import logging
from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from pathlib import Path

from aggregator.config import Config
from aggregator.happenings.promotions import find_labelled_kind
from aggregator.index import Index
from aggregator.model import HEADLINE, Story
from aggregator.pipeline.archive.archived_pages import find_story_page
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.reprocess.reanalysis import Reanalyser
from aggregator.revisions.borrowed_sections import borrow_section, is_section_borrowed
from aggregator.revisions.corrections import keeping_corrections

log = logging.getLogger(__name__)


def free_false_promotions(index: Index, config: Config, stories: Iterable[Story]) -> int:
    """Store those of the stories as news whose archived page is no promotion, and return how many they are."""
    suspects = [story for story in stories if _may_be_hidden_by_category(story)]
    if not suspects:
        return 0
    pipeline = ReadPipeline.of(config)
    false_ids = [story.id for story in suspects if _is_page_news(story, pipeline, config.archive_dir)]
    if false_ids:
        free = partial(_free, reanalyser=Reanalyser(config))
        for id in false_ids:
            index.update(id, free)
    return len(false_ids)


def _may_be_hidden_by_category(story: Story) -> bool:
    """Return whether the section of a fetched page makes the story a promotion, and may have come from the feed."""
    if story.kind == HEADLINE or is_section_borrowed(story):
        return False
    return story.promotion in ("shopping", "horoscope") and find_labelled_kind([story.section or ""]) is not None


def _is_page_news(story: Story, pipeline: ReadPipeline, archive_dir: Path) -> bool:
    """Return whether today's stages find no promotion in the story's latest archived page. Without one, it is False."""
    for fetch in reversed(story.fetches):
        try:
            if page := find_story_page(archive_dir, story, fetch.at):
                return pipeline.read(page).story.promotion is None
        except Exception as error:  # noqa: BLE001 - one story must not stop the others
            log.warning("could not read the archived page of %s (%s: %s)", story.url, type(error).__name__, error)
    return False


def _free(story: Story, reanalyser: Reanalyser) -> Story:
    """Return the story as news, with the label that it didn't get as a promotion. An editor's correction stays."""
    story = borrow_section(story, story.section)
    story = keeping_corrections(story, lambda automatic: replace(automatic, promotion=None))
    return reanalyser.analyse(story)
