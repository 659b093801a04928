"""A project that follows a `ChangingOutlet`, and checks the promises of docs/design.md after all that it does."""

import json
import shutil
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from uuid import uuid4

import time_machine

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.index.pagelog import story_at
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown, page_urls
from aggregator.model import EDITOR, HEADLINE, Story
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.corrections.datelines import format_date
from aggregator.operations.importing.importer import import_files
from aggregator.operations.takedown.forget import take_down
from aggregator.people.tagger import current_gazetteer
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.exporting.exports import json_lines
from aggregator.revisions.corrections import without_corrections
from aggregator.revisions.datelines import as_extracted
from aggregator.revisions.marks import story_marks
from aggregator.runs import replay
from aggregator.utils.days import Clock
from aggregator.utils.urls import canonical
from aggregator.watch import Watch, add_watch
from aggregator.watch.bulletin import Alert
from aggregator.watch.checks import check_watches
from aggregator.watch.state import load_bulletins
from tests.support import inline_crawl
from tests.support.changing_outlet import ChangingOutlet, Post

START = datetime(2026, 11, 23, 6, tzinfo=UTC)
EDITORS_AUTHOR = "Ida Marrowfat"


class History:
    def __init__(self, config: Config, index: Index, clock: Any, outlet: ChangingOutlet) -> None:
        self.config, self.index, self.outlet = config, index, outlet
        self.folder = config.archive_dir.parent
        self.hidden: dict[Post, str] = {}  # the id of each correction
        self.datelines: dict[Post, dict[str, tuple[str, str]]] = defaultdict(dict)  # by action, an id and a value
        self.shown: dict[str, Post] = {}  # by story id
        self.edit_item: Any = None  # the method of the spider
        self._custom_keys: defaultdict[Post, set[str]] = defaultdict(set)
        self._sites: defaultdict[Post, set[str]] = defaultdict(set)
        self._clock = clock
        self._events: set[str] = set()
        self._text_chars: Counter[Post] = Counter()
        self._was_bare: set[Post] = set()  # we had nothing but a headline
        self._was_corrected: set[Post] = set()

    def wait(self, minutes: int) -> None:
        self._clock.shift(timedelta(minutes=minutes))

    def crawl(self, minutes: int = 70, **options: Any) -> None:
        """Crawl after some minutes, and check the watch."""
        self.wait(minutes)
        inline_crawl.crawl(self.config, self.outlet, edit_item=self.edit_item, **options)
        self.check()

    def hide(self, post: Post) -> None:
        """Uses the first id that the story was shown with."""
        self.hidden[post] = self._corrector.correct("hide", next(id for id in self.shown if self.shown[id] is post)).id
        self._was_corrected.add(post)

    def undo(self, post: Post) -> None:
        self._corrector.undo(self.hidden.pop(post))

    def set_dateline(self, post: Post, action: str, value: str) -> None:
        """Set the author of a post, or its date as a day or as "2026-11-05 14:30". Uses its first id, like `hide`."""
        change = self._corrector.correct(action, next(id for id in self.shown if self.shown[id] is post), value)
        self.datelines[post][action] = change.id, value

    def undo_dateline(self, post: Post, action: str) -> None:
        change_id, _ = self.datelines[post].pop(action)
        self._corrector.undo(change_id)

    @contextmanager
    def branch(self) -> Iterator[History]:
        """A copy of the project, for a step after which the stories no longer follow the outlet."""
        archive = shutil.copytree(self.config.archive_dir, self.folder / uuid4().hex)
        config = self._with_empty_index().model_copy(update={"archive_dir": archive})
        with closing(open_index(config.index)) as index:
            index.load(self.stories())
            index.put_pages([*self.index.scan_pages(None)])
            for kind in self.index.entry_kinds():
                for entry in self.index.list_entries(kind):
                    index.put_entry(kind, entry.key, entry.value, None)
            yield History(config, index, self._clock, self.outlet)

    def forget(self, post: Post, *, by_shown_url: bool = False) -> None:
        """Take down the URLs of a post's stories twice. Every story at one of them must go.

        A post that has never had one of them must keep its stories and its pages.
        """
        before, archived = self.stories(), self._archived_posts(with_redirects=False)
        urls = {story.canonical_url for story in self.stories(post)}
        if by_shown_url:
            urls = {canonical(story.url) for story in self.stories(post)}
        spared = {other for other in self.outlet.posts if urls.isdisjoint(map(canonical, other.urls))}
        spared -= {self.outlet.find_post(story.title) for story in before if canonical(story.url) in urls}
        others = {story.id for story in before if self.outlet.find_post(story.title) in spared}
        for _ in range(2):
            for url in sorted(urls):
                take_down(self.config, self.index, Takedown(url, False, datetime.now(UTC), "editor"))
            assert all(self.index.get([*others])), "the index lost another story"
            assert not any(story.canonical_url in urls for story in self.stories())
            assert post not in self._archived_posts(), "the archive still has it"
            self._assert_pages_remain(archived, spared)
        assert not any(alert.title.startswith(post.news) for alert in self.alerts())
        replay(self.config, runs.list_files(self.config.archive_dir, runs.DONE))
        assert not self.stories(post), "a replay brings it back"
        assert all(self.index.get([*others])), "a replay removes another story"
        self._assert_pages_remain(archived, spared)

    def forget_site(self) -> None:
        take_down(self.config, self.index, Takedown("quay", True, datetime.now(UTC), "editor"))
        assert not self.stories(), "the index still has a story"
        assert not self._archived_posts(), "the archive still has a page"
        assert not any(alert.title.startswith(post.news) for alert in self.alerts() for post in self.outlet.posts)

    def _assert_pages_remain(self, before: Counter[Post], posts: set[Post]) -> None:
        after = self._archived_posts(with_redirects=False)
        assert all(after[post] == before[post] for post in posts), "the archive lost a page of another post"

    def _archived_posts(self, *, with_redirects: bool = True) -> Counter[Post]:
        """Count the pages of each post. with_redirects: also those that were requested at another URL."""
        pages = [page for path in runs.walk_files(self.config.archive_dir) for page in runs.read_pages(path)]
        pages = [page for page in pages if with_redirects or len(page_urls(page)) == 1]
        texts = [page.headline.title if page.status != 200 and page.headline else page.body.decode() for page in pages]
        return Counter(post for post in self.outlet.posts for text in texts if post.news in text)

    def update_record(self, post: Post) -> None:
        """Another program sends a post's URL with a new headline, text and date."""
        before, url = self.stories(), self.stories(post)[-1].canonical_url
        title, file = f"{post.news}, then hands two yachts to a neighbour", self.folder / "wire.json"
        self.wait(120)
        record = {"url": url, "title": title, "text": "The vessels had lain in Whitby.", "published": datetime.now(UTC)}
        file.write_text(json.dumps(record, default=str), encoding="utf-8")
        assert not any(step.error for step in import_files(self.index, self.config, [file]))
        assert {story.id for story in self.stories()} == {story.id for story in before}
        assert story_at(url, self.index).title == title

    def compact(self, *, pack: bool) -> None:
        compact(self.config.archive_dir, datetime.now(UTC) + timedelta(days=30), pack=pack)

    def replay(self) -> None:
        before = self.stories()
        replay(self.config, runs.list_files(self.config.archive_dir, runs.DONE))
        self._compare_replayed(before, self.stories(), "a replay", set())
        self.check()

    def rebuild(self) -> list[Story]:
        """Return the stories that the archive alone gives. It has no corrections."""
        config = self._with_empty_index()
        replay(config, runs.list_files(config.archive_dir, runs.DONE))
        with closing(open_index(config.index)) as index:
            rebuilt = list(index.scan(ALL_STORED))
        self._compare_replayed([*map(as_extracted, self.stories())], rebuilt, "the archive", self._was_corrected)
        return rebuilt

    def _compare_replayed(self, before: list[Story], after: list[Story], source: str, skipped: set[Post]) -> None:
        """A replay knows more than the crawl did, so it may join the two stories of a post that was in doubt."""
        find_post = self.outlet.find_post
        counts = Counter(find_post(story.title) for story in before)
        assert counts.keys() == {find_post(story.title) for story in after}, f"{source} has other posts"
        posts = {post for post in counts if counts[post] == 1} - skipped
        old, new = ([story for story in stories if find_post(story.title) in posts] for stories in (before, after))
        _assert_same_stories(old, new, source)

    def export(self) -> Path:
        """Also imports the file into an empty index. An export has no earlier texts, and so no edits."""
        stories, file = [story for story in self.stories() if not story.is_hidden], self.folder / f"{uuid4()}.jsonl"
        file.write_text("".join(json_lines(stories)), encoding="utf-8")
        config = self._with_empty_index()
        with closing(open_index(config.index)) as index:
            assert not any(step.error for step in import_files(index, config, [file]))
            imported = list(index.scan(ALL_STORED))
        _assert_same_stories(stories, imported, "the export", ignored_mark="silent")
        extracted, extracted_again = ([*map(as_extracted, each)] for each in (stories, imported))
        _assert_same_stories(extracted, extracted_again, "the export without corrections", ignored_mark="silent")
        return file

    def import_file(self, file: Path) -> None:
        before = self.stories()
        assert not any(step.error for step in import_files(self.index, self.config, [file]))
        assert self.stories() == before, "an import changed stories"

    def stories(self, post: Post | None = None) -> list[Story]:
        self.index.refresh()
        return [story for story in self.index.scan(ALL_STORED) if post in (None, self.outlet.find_post(story.title))]

    def alerts(self) -> list[Alert]:
        """Check the watch, and return all that it has ever sent."""
        assert not check_watches(self.index, self.config, datetime.now(UTC)).faults
        return [alert for slot in load_bulletins(self.index, "quay") for alert in slot.outgoing.bulletin.alerts]

    def check(self) -> None:
        news = (alert for alert in self.alerts() if not any("took its story down" in line for line in alert.news))
        alerts = Counter(self.outlet.find_post(alert.title) for alert in news)
        by_post = defaultdict(list)
        for story in self.stories():
            post = self.outlet.find_post(story.title)
            by_post[post].append(story)
            self.shown.setdefault(story.id, post)
            self._events.add(story.event_id)
        for post in {*self.shown.values(), *self.outlet.served}:
            self._check_post(post, by_post[post], alerts[post])
        for (id, post), story in zip(self.shown.items(), self.index.get([*self.shown]), strict=True):
            assert story in by_post[post], f"{id} no longer leads to {post.news!r}"
        assert all(self.index.get([*self._events])), "the id of an event leads nowhere"

    def _check_post(self, post: Post, stories: list[Story], alerts: int) -> None:
        assert stories, f"lost the story {post.news!r}"
        text_chars = max(len(story.body) for story in stories)
        assert text_chars >= self._text_chars[post], f"lost the text of {post.news!r}"
        self._text_chars[post] = text_chars
        custom_keys = {key for story in stories for key in story.custom}
        assert custom_keys >= self._custom_keys[post], f"lost a custom field of {post.news!r}"
        self._custom_keys[post] = custom_keys
        assert not any(story.custom or as_extracted(story).authors for story in stories if story.kind == HEADLINE)
        self._sites[post].update(story.site for story in stories)
        if not all(story.body for story in stories):
            self._was_bare.add(post)
        if post in self.outlet.served:
            assert self.outlet.served[post] in [story.title for story in stories if story.kind != HEADLINE]
        marks = {mark for story in stories for mark in story_marks(story)}
        assert "silent" not in marks or "text" in post.changes, f"{post.news!r} was never edited"
        assert any(story.is_hidden for story in stories) == (post in self.hidden)
        self._check_dateline(post, stories)
        if not self._is_in_doubt(post):
            assert len(stories) == 1, f"{post.news!r} is stored twice"
            assert alerts <= 1, f"{post.news!r} was sent twice"
            assert "removed" not in marks or "deletion" in post.changes, f"{post.news!r} was never removed"

    def _check_dateline(self, post: Post, stories: list[Story]) -> None:
        """An editor's values last until they are undone, and are never taken for those of the page."""
        clock = Clock.of(self.config.timezone)
        shown = {"author": {"; ".join(story.authors) for story in stories} & {EDITORS_AUTHOR}}
        shown["published"] = {format_date(story, clock) for story in stories if story.published_source == EDITOR}
        in_force = {action: {value} for action, (_, value) in self.datelines[post].items()}
        assert {action: values for action, values in shown.items() if values} == in_force
        for story in map(without_corrections, stories):
            assert story.published_source != EDITOR
            assert EDITORS_AUTHOR not in story.authors

    def _is_in_doubt(self, post: Post) -> bool:
        """Whether it has moved under two sites' names, or with so little to compare that it may count as two posts."""
        lacks_clues = bool(post.changes & {"date", "reuse"}) or post in self._was_bare
        return "url" in post.changes and (lacks_clues or len(self._sites[post]) > 1)

    @property
    def _corrector(self) -> Corrector:
        gazetteer = current_gazetteer(self.config.people_file)
        return Corrector(self.config, self.index, lambda: gazetteer, "editor", datetime.now(UTC))

    def _with_empty_index(self) -> Config:
        return self.config.model_copy(update={"index": f"embedded:{self.folder / uuid4().hex}"})


@contextmanager
def open_history(
    parent: Path, outlet: ChangingOutlet, address: str = "", files: Path | None = None
) -> Iterator[History]:
    """address: of an empty index on a server. By default, the index is embedded. files: to start with."""
    with TemporaryDirectory(dir=parent) as name, time_machine.travel(START) as clock:
        folder = Path(name)
        if files:
            shutil.copytree(files, folder, dirs_exist_ok=True)
        folders = {"archive_dir": folder / "archive", "digest_dir": folder / "digests"}
        settings = {"index": address or f"embedded:{folder / 'index'}", "spider_modules": (), **folders}
        config = Config.load().model_copy(update=settings)
        with closing(open_index(config.index)) as index, inline_crawl.inline_workers(config):
            if not files:
                add_watch(index, Watch("quay", "site:quay OR site:harbour", ("feed",), START))
            yield History(config, index, clock, outlet)


def _assert_same_stories(before: list[Story], after: list[Story], source: str, ignored_mark: str = "") -> None:
    def summarise(story: Story) -> tuple[Any, ...]:
        marks = tuple(mark for mark in story_marks(story) if mark != ignored_mark)
        own_values = story.authors, story.published, tuple(sorted(story.custom.items()))
        return story.title, story.id[:8], story.canonical_url, marks, story.text_hash[:8], own_values

    old, new = set(map(summarise, before)), set(map(summarise, after))
    assert old == new, f"{source} gives {new - old} instead of {old - new}"
