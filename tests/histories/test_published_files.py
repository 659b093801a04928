"""Takedowns and corrections reach every file in DIGEST_DIR, and rewrite each only from its own digest."""

import shutil
import sys
from contextlib import closing, nullcontext
from dataclasses import replace
from functools import partial
from unittest.mock import patch

import pytest

from aggregator.config import Config
from aggregator.config.translation import gettext, use_language
from aggregator.digest import file_name, render
from aggregator.digest.contents.placeholder import PLACEHOLDER
from aggregator.digest.files.news import FileNews
from aggregator.digest.files.sources import SOURCES_FOLDER
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.storage import DigestStore
from aggregator.errors import BadInput
from aggregator.index import open_index, unfinished_takedowns
from aggregator.index.takedowns import Takedown
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from aggregator.watch.store import get_watch, update_watch
from tests.support.backends import temporary_index
from tests.support.digest_series import for_watch
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.overnight import make_report
from tests.support.watches import NEXT_MORNING, Subscriber, make_digest_service, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FRIDAY = NOON.date()
SATURDAY = FRIDAY + DAY  # today
DEEDS = {
    "quay": "Odalys Merrowick buys a ferry",
    "pier": "Tavian Brightwater opens a kitchen",
    "dock": "Odalys Merrowick leads a jury",
    "mole": "Tavian Brightwater rescues a horse",
    "cove": "Odalys Merrowick paints a lighthouse",
    "reef": "Tavian Brightwater records an album",
}
TODAYS_SITES = ("cove", "reef")
STORIES = {
    site: make_report(site, title, NEXT_MORNING - HOUR if site in TODAYS_SITES else NOON)
    for site, title in DEEDS.items()
}
QUERIES = ("ferry OR kitchen OR lighthouse", "jury OR horse OR album", "ferry OR jury OR album")


class Desk:
    """Writes the general digest and that of the watch "client", and removes stories."""

    def __init__(self, index, folder):
        for story in STORIES.values():
            store_as_event(index, story)
        config = Config.load().model_copy(update={"people_file": folder / "people.toml", "timezone": "UTC"})
        subscriber = Subscriber(index, config, folder)
        subscriber.watch("client", QUERIES[0], pace="digest", title="Ash & Sons")
        self.service = make_digest_service(subscriber, archive_dir=folder / "archive")
        self.index, self.config = index, self.service.config

    def write(self, day, form="markdown", *, for_client=False, name="", again=False):
        watch = get_watch(self.index, "client") if for_client else None
        digest, _ = for_watch(self.service, watch).load_uncorrected(day, force=again)
        path = self.config.digest_dir / (name or file_name(digest.edition, form))
        for_watch(self.service, watch).write_file(path, digest.edition, form)
        return path

    def print_for_client(self, query):
        """Change the query, and return its digest without storing it, as `--out -` does."""
        self.change_watch(query=query)
        watch = get_watch(self.index, "client")
        edition = for_watch(self.service, watch).export(FRIDAY, FRIDAY)
        return render(replace(edition, first_day=None, is_export=False), "markdown")

    def set_language(self, language):
        self.config = self.config.model_copy(update={"digest_language": language})
        self.service = replace(self.service, config=self.config)

    def change_watch(self, **fields):
        update_watch(self.index, "client", lambda watch: replace(watch, **fields))

    def correct(self, action, site):
        corrector = Corrector(self.config, self.index, lambda: load(self.config.people_file), "ada", NEXT_MORNING)
        corrector.correct(action, STORIES[site].id)

    def hide(self, site):
        self.correct("hide", site)

    def forget(self, site, **options):
        takedown = Takedown(STORIES[site].canonical_url, False, NEXT_MORNING, "root")
        return take_down(self.config, self.index, takedown, **options)

    def lose_sources(self):
        """Leave the folder as an earlier release would have."""
        shutil.rmtree(self.config.digest_dir / SOURCES_FOLDER)

    def sites_anywhere(self):
        return {site for path in self.config.digest_dir.rglob("*") if path.is_file() for site in sites_in(path)}


def sites_in(path):
    text = path.read_text(encoding="utf-8")
    return {site for site, story in STORIES.items() if story.url in text or story.title in text}


def titles_in(path):
    text = path.read_text(encoding="utf-8").lower()
    return {title for title in ("ash ", "birch ", "cedar ") if title in text}


@pytest.fixture
def desk(index, tmp_path):
    return Desk(index, tmp_path)


@pytest.fixture(params=["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)])
def desk_on_backend(request, tmp_path):
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield Desk(index, tmp_path)


@pytest.mark.parametrize("remove", [Desk.hide, Desk.forget])
@pytest.mark.parametrize("name", ["", "latest.md", "site/latest.md"])
def test_a_removal_reaches_a_digest_of_today(desk, remove, name):
    path = desk.write(SATURDAY, name=name)
    remove(desk, "cove")
    assert sites_in(path) == {"reef"}


def test_a_digest_of_today_changes_nothing_for_tomorrow(desk):
    desk.write(SATURDAY)
    tomorrow = replace(desk.service, now=NEXT_MORNING + DAY)
    assert not tomorrow.record.ids(SATURDAY)
    _, was_stored = tomorrow.load_uncorrected(SATURDAY)
    assert not was_stored


@pytest.mark.parametrize("remove", [Desk.hide, Desk.forget])
@pytest.mark.parametrize("is_old", [False, True])
def test_each_file_of_a_client_keeps_its_query(desk, remove, is_old):
    first = desk.write(FRIDAY, "html", for_client=True)
    desk.write(FRIDAY, "markdown", for_client=True)
    desk.change_watch(query=QUERIES[2])
    second = desk.write(FRIDAY, "markdown", for_client=True)
    if is_old:
        desk.lose_sources()
    remove(desk, "pier")
    assert (sites_in(first), sites_in(second)) == ({"quay"}, {"quay", "dock"})
    remove(desk, "quay")
    assert (sites_in(first), sites_in(second)) == (set(), {"dock"})


@pytest.mark.parametrize("form", [form for form in FILE_FORMATS if form != "csv"])
def test_a_file_of_an_earlier_release_keeps_its_title(desk, form):
    path = desk.write(FRIDAY, form, for_client=True)
    desk.hide("quay")
    expected = path.read_bytes()
    desk.correct("show", "quay")
    desk.change_watch(title="Birch Ltd")
    desk.write(FRIDAY, "csv", for_client=True)
    desk.lose_sources()
    desk.hide("quay")
    assert path.read_bytes() == expected


@pytest.mark.parametrize(("form", "language"), [("html", "de"), ("markdown", "pt"), ("text", "fr"), ("atom", "en")])
@pytest.mark.parametrize("has_record", [True, False])
def test_a_file_keeps_its_language_and_its_title_in_a_takedown(desk, form, language, has_record):
    desk.set_language(language)
    path = desk.write(FRIDAY, form, for_client=True)
    desk.set_language("it")
    desk.change_watch(title="Birch Ltd")
    desk.write(FRIDAY, "csv", for_client=True)
    if not has_record:
        desk.lose_sources()
    desk.forget("quay")
    assert (sites_in(path), titles_in(path)) == ({"pier"}, {"ash "})
    with use_language(language):
        assert gettext(PLACEHOLDER) in path.read_text(encoding="utf-8")


def test_the_first_file_of_a_client_settles_the_length_of_the_others(desk):
    short = replace(desk.service, config=desk.config.model_copy(update={"digest_events": 1}))
    for_watch(short, get_watch(desk.index, "client")).get_digest(FRIDAY)
    assert len(sites_in(desk.write(FRIDAY, for_client=True))) == 1
    assert len(sites_in(desk.write(FRIDAY, for_client=True, again=True))) == 2


def test_a_story_that_was_hidden_when_the_file_was_written_can_be_shown_again(desk):
    desk.write(FRIDAY)
    desk.hide("quay")
    path = desk.write(FRIDAY, "html")
    desk.correct("show", "quay")
    assert "quay" in sites_in(path)


def test_a_takedown_names_a_file_that_it_cannot_trace_and_cleans_the_others(desk):
    untraced = desk.write(SATURDAY)
    desk.lose_sources()
    traced = desk.write(SATURDAY, "html")
    desk.hide("reef")
    before = untraced.read_bytes()
    desk.forget("quay")  # which the file lacks
    desk.forget("cove", dry_run=True)
    with pytest.raises(BadInput, match=untraced.name):
        desk.forget("cove")
    assert (untraced.read_bytes(), sites_in(traced)) == (before, set())
    untraced.unlink()
    desk.forget("cove")


def test_a_correction_names_a_file_that_it_cannot_trace(desk, caplog):
    path = desk.write(SATURDAY)
    desk.lose_sources()
    desk.hide("cove")
    assert path.name in caplog.text


def test_an_edited_file_is_rewritten_only_if_it_has_the_story(desk):
    path = desk.write(FRIDAY)
    edited = f"Only {STORIES['quay'].url} and {DEEDS['pier']}"
    path.write_text(edited, encoding="utf-8")
    desk.forget("dock")
    assert path.read_text(encoding="utf-8") == edited
    with pytest.raises(BadInput, match=r"\.edited\.md"):
        desk.forget("pier")
    assert sites_in(path) == {"quay", "mole"}


def test_a_takedown_reaches_a_subfolder_with_digests_of_its_own_and_a_linked_file(desk, tmp_path):
    in_subfolder = desk.config.model_copy(update={"digest_dir": desk.config.digest_dir / "site"})
    replace(desk.service, config=in_subfolder).get_digest(FRIDAY)
    target = tmp_path / "public.md"
    (desk.config.digest_dir / "linked.md").symlink_to(target)
    desk.write(FRIDAY, name="linked.md")
    (desk.config.digest_dir / "a-link.html").symlink_to(desk.write(FRIDAY, "html"))
    desk.forget("quay")
    assert "quay" not in desk.sites_anywhere() | sites_in(target)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("desk_on_backend", "language"),
    [("embedded", "en"), ("embedded", "de"), pytest.param("elasticsearch", "en", marks=pytest.mark.elasticsearch)],
    indirect=["desk_on_backend"],
)
def test_no_file_keeps_a_removed_story_or_gets_other_news(desk_on_backend, rng, language):
    desk = desk_on_backend
    desk.set_language(language)
    written = {}  # for each file, what it had and what was hidden when it was written
    hidden, forgotten = set(), set()
    for step in range(90):
        action = rng.choice(["write"] * 5 + ["query", "title", "correct", "correct"])
        site = rng.choice(sorted(STORIES.keys() - forgotten))
        if step % 18 == 17:
            desk.forget(site)
            forgotten.add(site)
        elif action == "write":
            day, form = rng.choice([FRIDAY, SATURDAY]), rng.choice(list(FILE_FORMATS))
            path = desk.write(day, form, for_client=rng.random() < 0.7, again=rng.random() < 0.2)
            written[path] = (sites_in(path), set(hidden), titles_in(path))
        elif action == "query":
            desk.change_watch(query=rng.choice(QUERIES))
        elif action == "title":
            desk.change_watch(title=rng.choice(["Ash & Sons", "Birch Ltd", "Cedar Ltd"]))
        else:
            desk.correct("show" if site in hidden else "hide", site)
            hidden ^= {site}

        assert forgotten.isdisjoint(desk.sites_anywhere())
        for path, (sites, hidden_then, titles) in written.items():
            assert sites - hidden - forgotten <= sites_in(path) <= (sites | hidden_then) - hidden
            assert titles_in(path) == titles


@pytest.mark.parametrize("is_interrupted", [False, True])
def test_a_repeated_takedown_of_a_site_still_knows_its_stories(desk_on_backend, is_interrupted):
    desk = desk_on_backend
    untraced = desk.write(SATURDAY)
    desk.lose_sources()
    traced = desk.write(SATURDAY, "html")
    forget_site = partial(take_down, desk.config, desk.index, Takedown("cove", True, NEXT_MORNING, "root"))
    with pytest.raises(SystemExit if is_interrupted else BadInput):
        forget_site(on_index_cleaned=sys.exit if is_interrupted else print)
    assert desk.index.get([STORIES["cove"].id])[0] is None
    with pytest.raises(BadInput, match=untraced.name):
        forget_site()
    assert sites_in(traced) == {"reef"}
    untraced.unlink()
    forget_site()
    assert not desk.index.list_entries(unfinished_takedowns.KIND)


@pytest.mark.parametrize("name", ["", "latest.md"])
@pytest.mark.parametrize("query", ["kitchen OR jury", "kitchen OR ferry OR jury"])
def test_a_record_does_not_count_for_a_file_that_was_replaced_with_other_news(desk, name, query):
    path = desk.write(FRIDAY, for_client=True, name=name)
    text = desk.print_for_client(query)
    path.write_text(text, encoding="utf-8")
    with pytest.raises(BadInput, match=path.name):
        desk.forget("pier")
    assert path.read_text(encoding="utf-8") == text


def test_a_file_of_an_earlier_release_is_traced_past_a_stale_record(desk):
    path = desk.write(FRIDAY, for_client=True)
    text = desk.print_for_client("kitchen OR jury")
    desk.write(FRIDAY, "html", for_client=True)
    path.write_text(text, encoding="utf-8")
    desk.forget("pier")
    assert sites_in(path) == {"dock"}


@pytest.mark.parametrize("is_old", [False, True])
def test_a_file_never_gains_the_news_of_a_wider_query(desk, is_old):
    desk.change_watch(query="ferry OR kitchen OR jury")
    path = desk.write(FRIDAY, for_client=True)
    path.write_text(desk.print_for_client("kitchen OR jury"), encoding="utf-8")
    if is_old:
        desk.lose_sources()
    with nullcontext() if is_old else pytest.raises(BadInput, match=r"\.edited\.md"):
        desk.forget("pier")
    assert sites_in(path) == {"dock"}
    desk.hide("dock")
    assert sites_in(path) == set()


def test_one_shared_story_does_not_prove_the_digest_of_a_file(desk):
    text = desk.print_for_client("kitchen OR jury")
    desk.change_watch(query=QUERIES[0])
    path = desk.write(FRIDAY, for_client=True)
    path.write_text(text, encoding="utf-8")
    desk.lose_sources()
    with pytest.raises(BadInput, match=path.name):
        desk.forget("pier")
    assert path.read_text(encoding="utf-8") == text


@pytest.mark.parametrize("events", [1, 10])
@pytest.mark.parametrize("site", ["quay", "pier"])
def test_a_file_that_is_older_than_its_stored_digest_is_cleaned(desk, events, site):
    path = desk.write(FRIDAY, for_client=True)
    store_as_event(desk.index, make_report("late", "Tavian Brightwater sells a lighthouse", NOON))
    desk.service = replace(desk.service, config=desk.config.model_copy(update={"digest_events": events}))
    desk.write(FRIDAY, "html", for_client=True, again=True)
    desk.lose_sources()
    desk.forget(site)
    assert site not in sites_in(path)
    assert events == 1 or sites_in(path) == {"quay", "pier"} - {site}


def test_an_unrelated_takedown_keeps_the_edits_in_a_file_with_a_hidden_story(desk):
    path = desk.write(FRIDAY)
    desk.hide("quay")
    edited = f"{path.read_text(encoding='utf-8')}A word from the editor."
    path.write_text(edited, encoding="utf-8")
    desk.config = desk.config.model_copy(update={"web_name": "Morning Tea"})
    desk.forget("cove")
    assert path.read_text(encoding="utf-8") == edited


def test_a_story_returns_to_a_file_of_an_earlier_release_that_has_only_the_link_of_a_footer(desk):
    desk.change_watch(query="ferry")
    path = desk.write(FRIDAY, for_client=True)
    desk.hide("quay")
    path.write_text(f"{path.read_text(encoding='utf-8')}[Agency](https://agency.example/)", encoding="utf-8")
    desk.lose_sources()
    desk.correct("show", "quay")
    assert sites_in(path) == {"quay"}


def test_a_restored_file_is_still_traced_by_its_record(desk, tmp_path):
    path = desk.write(SATURDAY, name="latest.md")
    moved_dir = shutil.copytree(desk.config.digest_dir, tmp_path / "restored")
    desk.config = desk.config.model_copy(update={"digest_dir": moved_dir})
    desk.forget("cove")
    assert sites_in(moved_dir / path.name) == {"reef"}


def test_a_file_of_several_days_is_named_if_its_stored_digest_has_lost_an_event(desk):
    watch = get_watch(desk.index, "client")
    edition = for_watch(desk.service, watch).export(FRIDAY - DAY, FRIDAY, save=True)
    path = desk.config.digest_dir / file_name(edition, "markdown")
    for_watch(desk.service, watch).write_file(path, edition, "markdown")
    desk.lose_sources()
    quay_only = tuple(event for event in edition.events if event.id == STORIES["quay"].id)
    store = DigestStore(desk.config.digest_dir, "UTC", (), (watch.name, watch.query))
    store.save_export(replace(edition, events=quay_only, also=(), sections=()))
    with pytest.raises(BadInput, match=path.name):
        desk.forget("quay")
    assert sites_in(path) == {"quay", "pier"}


def test_a_takedown_asks_the_index_only_about_the_files_that_may_have_the_story(desk):
    desk.write(FRIDAY, for_client=True)
    desk.lose_sources()
    with patch("aggregator.digest.files.tracing.FileNews", wraps=FileNews) as look_up_news:
        desk.forget("dock")
        assert not look_up_news.called
        desk.forget("quay")
        assert look_up_news.called
