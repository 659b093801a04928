"""Runs READ_STAGES, which turn the bytes of a page into a story. They have no side effects."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Self

from aggregator.clusters.profiles import add_site_to_profile
from aggregator.config import Config, project
from aggregator.custom_fields import with_custom
from aggregator.drops import MIN_BRIEF_WORDS, Consent, Drop, LoginWall, NoIndex, RedirectedHome, Refused, SoftError
from aggregator.errors import BLOCKED_STATUSES
from aggregator.model import ExtractedDate, Page, Story
from aggregator.pipeline.blame import blame_pipeline, pipeline_name
from aggregator.pipeline.extraction.reuse import AnalysedStory, ReusableStages, analysis_version
from aggregator.pipeline.extraction.script_pages import needs_javascript
from aggregator.pipeline.spider_values.applying import apply_values, ignore_selected_notice
from aggregator.reading import Reading, headline
from aggregator.reading.kind.briefs import is_about_somebody
from aggregator.reading.kind.kinds import drop_short_page
from aggregator.reading.kind.stubs import MAX_STUB_WORDS, reject_stub
from aggregator.reading.markup.blocks import count_words
from aggregator.reading.stage import ReadStage
from aggregator.revisions.page_values import record_brief, record_extracted_date, with_extracted_date
from aggregator.utils.urls import is_home

_DATE_FIELDS = frozenset({"published", "published_source"})
# These fields help to decide whether a page is a story, so a spider's values for them could disguise an error page.
_DECISIVE_FIELDS = _DATE_FIELDS | {"title", "body", "extra_text"}


class ReadPipeline:
    """Runs the read stages in order.

    version: the result of `analysis_version`. Without it, the analysis of a stored story is never reused.
    """

    def __init__(self, stages: Sequence[ReadStage], version: str = "") -> None:
        self._stages = stages
        self._reusable = ReusableStages(stages, version)

    @property
    def stages(self) -> Sequence[ReadStage]:
        return self._stages

    @classmethod
    def of(cls, config: Config) -> Self:
        """Return the pipeline of READ_STAGES. Raises BadSetting if a stage cannot be imported."""
        stages = []
        for path in config.read_stages:
            stage_class = project.load(path, "READ_STAGES")
            stages.append(stage_class(config))
        return cls(stages, analysis_version(config, stages))

    def read(self, page: Page, previous: AnalysedStory | None = None) -> Reading:
        """Extract the story from a page, or use the feed's headline if the site blocks crawlers.

        previous: the stored story, whose analysis is reused if it still applies.
        Raises Drop if the page is not a story.
        """
        try:
            return self._read_page(page, previous)
        except Drop as drop:
            if page.headline is None or not headline.needs_headline_story(page, drop):
                raise
            reading = headline.reading_from_headline(replace(page, spider_values={}), page.headline)
            reading.drop_reason = drop.reason
            if _is_paywalled(drop):
                reading.story = replace(reading.story, is_free=False)
            return self._run_stages(reading, previous)

    def analyse(self, story: Story) -> Story:
        """Run the stages on the title and body of a story that was imported rather than extracted."""
        reading = headline.reading_from_story(story)
        _apply_stages(reading, self._stages)
        analysed = reading.story
        return with_custom(analysed, story.custom, analysed.custom)  # a stage may need the real page for its fields

    def retag(self, story: Story) -> Story:
        """Analyse the title and body of a stored story again."""
        for stage in self._stages:
            story = stage.retag(story)
        return story

    def _read_page(self, page: Page, previous: AnalysedStory | None) -> Reading:
        """Run the stages on the page itself. Raises Drop if the site has sent something else than the story."""
        if page.status in BLOCKED_STATUSES:
            raise Refused(f"{page.url}: the site blocks crawlers (HTTP {page.status})")
        if is_home(page.url) and page.requested and not is_home(page.requested):
            raise RedirectedHome(f"{page.requested}: redirects to the home page")
        if _DECISIVE_FIELDS.isdisjoint(page.spider_values):
            reading = self._run_stages(Reading.open(page), previous)
        else:
            reading = self._read_twice(page, previous)
        _check_headline(reading)
        _check_scripts(reading)
        reading.story = record_brief(reading.story, reading.is_brief)
        return reading

    def _read_twice(self, page: Page, previous: AnalysedStory | None) -> Reading:
        """Read a page without the spider's values to see what it is, and then with them. Raises Drop."""
        values = page.spider_values
        plain = Reading.open(replace(page, spider_values={}))
        reading = Reading.open(page)
        reading.is_known_story = self._extract_plain_page(plain, values.get("body", ""))
        self._run_stages(reading, previous)
        reading.is_brief = (reading.is_brief or plain.is_brief) and "body" not in values
        if "body" in values:
            reading.story = ignore_selected_notice(reading.story, plain.story.body)
        if not _DATE_FIELDS.isdisjoint(values):
            date = ExtractedDate(plain.story.published, plain.story.published_source, plain.story.published_precision)
            reading.story = record_extracted_date(reading.story, date)
        if "body" in values and _lacks_headline_words(plain):  # extraction may have missed the spider's text
            plain.story = with_extracted_date(reading.story)
        # A spider may take its date from the URL or the clock, so that alone doesn't tell a story from a notice.
        if "published" not in values or not is_about_somebody(plain):
            _check_headline(plain)
        return reading

    def _extract_plain_page(self, plain: Reading, spider_body: str) -> bool:
        """Extract a page into *plain*, without the spider's values. Return whether it is a story.

        A page that extraction drops still counts as a story if *spider_body* is long enough.
        Raises Drop if the page is a wall or an error page, which no value can make a story.
        """
        try:
            _apply_stages(plain, self._reusable.before)
        except Drop as drop:
            if isinstance(drop, Consent | NoIndex | SoftError) or _is_paywalled(drop):
                raise
            words = count_words(spider_body)
            if spider_body and words <= MAX_STUB_WORDS:  # the spider may have found the text of a wall or an error
                plain.story = replace(plain.story, body=spider_body)
                reject_stub(plain, words, page_text="")
            return words >= MIN_BRIEF_WORDS
        return True

    def _run_stages(self, reading: Reading, previous: AnalysedStory | None = None) -> Reading:
        """Run all stages, but skip those that analyse the text if their results in *previous* still apply."""
        reusable = self._reusable
        _apply_stages(reading, reusable.before)
        if previous and (story := reusable.reuse(reading.story, previous)):
            reading.story = story
            reading.analysis_checksum = previous.checksum
        else:
            _apply_stages(reading, reusable.stages)
            reading.analysis_checksum = reusable.checksum(reading.story)
        _apply_stages(reading, reusable.after)
        return reading


def _apply_stages(reading: Reading, stages: Sequence[ReadStage]) -> None:
    """Run the stages in order. An error gets the name of its stage, and a drop also gets the story so far."""
    for stage in stages:
        try:
            story = stage.process(reading)
            story = apply_values(story, reading.page.spider_values)  # they win, and the next stage must see them
            reading.story = add_site_to_profile(story)
        except Drop as drop:
            drop.read = reading.story
            drop.dropped_by = pipeline_name(stage)
            raise
        except Exception as error:
            blame_pipeline(error, pipeline_name(stage))
            raise


def _check_headline(reading: Reading) -> None:
    """Raise SoftError if an undated page is not the story that its feed has announced."""
    if _lacks_headline_words(reading):
        raise SoftError(f"{reading.page.url}: the page has nothing in common with its headline in the feed")


def _check_scripts(reading: Reading) -> None:
    """Raise NoText if a brief may be only what a page shows until a browser has run its scripts."""
    if reading.is_brief and needs_javascript(reading.page.body):
        drop = drop_short_page(reading.page.url, "it may need JavaScript")
        drop.read = reading.story
        raise drop


def _lacks_headline_words(reading: Reading) -> bool:
    entry = reading.page.headline
    return entry is not None and headline.lacks_headline_words(reading, entry)


def _is_paywalled(drop: Drop) -> bool:
    """Return whether a dropped page asks for a login, or says that it is not free."""
    if isinstance(drop, LoginWall):
        return True
    return drop.read is not None and drop.read.is_free is False
