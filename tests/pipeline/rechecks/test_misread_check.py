"""A recheck keeps a text that its page still prints, and a selector's notice joins no stories."""

import shutil

import pytest

from aggregator.clusters.dedupe.originals import is_false_duplicate
from aggregator.operations.reselecting.reselector import reselect_pages
from aggregator.pipeline import run_pages
from aggregator.pipeline.archive import runs
from aggregator.pipeline.rechecks import edit_check
from aggregator.pipeline.reprocess.site_period import SitePeriod
from aggregator.revisions.marks import story_marks
from aggregator.runs import replay
from tests.support import inline_crawl
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import open_history
from tests.support.pages import PARAGRAPHS

pytestmark = pytest.mark.usefixtures("small_gazetteer")
DENIAL = "A spokesman for Odessa Quill has since told this paper that none of it is true, and that she was at home."
NOTICE = (
    "We and our forty partners keep small files on your device, which remember your choices and measure how our pages "
    "are used by visitors. You may change these choices at any time under Settings, where you will also find a list of "
    "the partners. Nothing on these pages may be copied, stored or passed on without our written consent, which the "
    "office for rights gives on weekdays. Some links lead to shops that pay us a commission for each order."
)


class RedesignedOutlet(ChangingOutlet):
    """moved: the paragraphs that it prints in `box`, where extraction doesn't look."""

    moved = ()
    box = "<aside class='sidebar'>{}</aside>"

    def respond(self, url):
        status, url, page = super().respond(url)
        for paragraph in self.moved:
            page = page.replace(f"<p>{paragraph}</p>", "")
        box = self.box.format(" ".join(f"<span>{paragraph}</span>" for paragraph in self.moved))
        return status, url, page.replace("</article>", f"</article>{box}")


@pytest.fixture
def history(tmp_path):
    with open_history(tmp_path, RedesignedOutlet()) as history:
        history.outlet.publish().paragraphs[2:] = PARAGRAPHS
        yield history


@pytest.fixture
def paragraphs(history):
    return history.outlet.posts[0].paragraphs


def crawl(history, edit_item=None):
    inline_crawl.crawl(history.config, history.outlet, edit_item=edit_item, again=True)
    history.wait(200)
    return history.stories()[0]


def replay_all(history):
    replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))
    return history.stories()[0]


def select_all(item, response):
    item["body"] = response.css("article p::text, aside span::text").getall()


def select_opening(item, response):
    item["body"] = response.css("article p::text").getall()[:2]


def select_notice(item, response):
    item["body"] = NOTICE


@pytest.mark.parametrize("is_archived", [True, False])
def test_a_redesign_keeps_the_text(history, paragraphs, is_archived):
    whole = crawl(history)
    if not is_archived:
        shutil.rmtree(history.config.archive_dir)
    history.outlet.moved = paragraphs[1:-1]
    for story in (crawl(history), crawl(history), replay_all(history)):
        assert (story.body, story.body_doubt, story.edits) == (whole.body, "misread", ())


def test_a_new_denial_arrives_above_the_kept_text(history, paragraphs):
    whole = crawl(history)
    history.outlet.moved = paragraphs[1:]
    paragraphs.insert(0, DENIAL)
    for story in (crawl(history), crawl(history), replay_all(history), *history.rebuild()):
        assert story.body == f"{DENIAL}\n\n{whole.body}"
        assert [edit.kind for edit in story.edits] == ["unverified"]


def test_a_new_headline_above_the_kept_text_is_the_outlets_edit(history, paragraphs):
    whole = crawl(history)
    history.outlet.moved = paragraphs[1:-1]
    history.outlet.retitle(history.outlet.posts[0])
    story = crawl(history)
    assert (story.title, story.body) == (f"{whole.title} again", whole.body)
    assert [edit.kind for edit in story.edits] == ["silent"]


def test_a_sentence_that_the_page_no_longer_prints_is_not_kept(history, paragraphs):
    paragraphs.append("The police were called twice that night.")
    crawl(history)
    paragraphs.pop()
    history.outlet.moved = paragraphs[1:-1]
    assert crawl(history).body == "\n\n".join(paragraphs)


@pytest.mark.parametrize("box", ["", "<script>var text = '{}'</script>"])
def test_a_real_cut_arrives(history, paragraphs, box):
    crawl(history)
    history.outlet.moved, history.outlet.box = paragraphs[1:-1], box
    story = crawl(history)
    assert (story.body, list(story_marks(story))) == (f"{paragraphs[0]}\n\n{paragraphs[-1]}", ["silent"])


@pytest.mark.parametrize("is_archived", [True, False])
def test_a_narrower_selector_arrives(history, paragraphs, is_archived):
    crawl(history)
    if not is_archived:
        shutil.rmtree(history.config.archive_dir)
    story = crawl(history, lambda item, response: item.update(body=[paragraphs[0], paragraphs[-1]]))
    assert (story.body, story.body_doubt) == (f"{paragraphs[0]}\n\n{paragraphs[-1]}", "")


@pytest.mark.parametrize(
    "notice",
    [
        f"Retraction: {DENIAL} We accept that, and are sorry to have written otherwise. {DENIAL}",
        "We have taken down this article because it was wrong, and we apologise to Odessa Quill and to our readers.",
    ],
)
def test_a_retraction_replaces_a_text_that_the_page_still_prints(history, paragraphs, notice):
    crawl(history)
    history.outlet.moved = list(paragraphs)
    paragraphs.insert(0, notice)
    for story in (crawl(history), crawl(history), replay_all(history), *history.rebuild()):
        assert (story.body, list(story_marks(story))) == (notice, ["retracted"])


def test_a_redesign_keeps_a_text_that_stands_below_its_retraction(history, paragraphs):
    crawl(history)
    paragraphs.insert(0, f"Retraction: {DENIAL}")
    retracted = crawl(history)
    history.outlet.moved = paragraphs[2:-1]
    story = crawl(history)
    assert (story.body, list(story_marks(story))) == (retracted.body, ["retracted"])


def test_a_selector_ends_the_doubt_without_an_edit(history, paragraphs):
    whole = crawl(history)
    history.outlet.moved = paragraphs[2:]
    assert crawl(history).body_doubt == "misread"
    story = crawl(history, select_all)
    assert (story.body, story.body_doubt, story.edits) == (whole.body, "", ())


def test_a_selected_text_stays_if_a_redesign_breaks_its_selector(history, paragraphs):
    whole = crawl(history, select_all)
    history.outlet.moved = paragraphs[2:]
    assert crawl(history, select_opening).body == whole.body


@pytest.mark.parametrize("repair", [crawl, replay_all])
def test_a_story_that_an_earlier_release_has_cut_is_repaired(history, paragraphs, repair):
    async def keep_nothing(stored, new, *arguments):
        return new

    async def mark_nothing(stored, item, *arguments):
        return item.read

    whole = crawl(history)
    history.outlet.moved = paragraphs[1:]
    paragraphs.insert(0, DENIAL)
    with pytest.MonkeyPatch.context() as patch:
        for module in (run_pages, edit_check):
            patch.setattr(module, "keep_printed_text", keep_nothing)
        patch.setattr(edit_check, "mark_printed_cuts", mark_nothing)
        crawl(history)
        assert [edit.kind for edit in crawl(history).edits] == ["silent"]
    for story in (repair(history), repair(history)):
        assert story.body == f"{DENIAL}\n\n{whole.body}"
        assert [edit.kind for edit in story.edits] == ["unverified"]


def test_stories_with_a_selected_notice_stay_apart(history):
    for who in ("Ida Falk", "Barnaby Thorne", "Barnaby Thorne"):
        history.outlet.publish(who)
    crawl(history, select_notice)
    stories = [history.stories(post)[0] for post in history.outlet.posts]
    assert [(story.body, story.duplicate_of) for story in stories] == [(NOTICE, None)] * 4
    assert len({story.cluster for story in stories[:3]}) == 3
    assert is_false_duplicate(stories[2], stories[3])


def test_a_selected_story_under_a_similar_headline_is_still_a_duplicate(history):
    crawl(history, select_all)
    history.outlet.copy(history.outlet.posts[0])
    crawl(history, select_all)
    assert sum(bool(story.duplicate_of) for story in history.stories()) == 1


def select_paragraphs(item, response):
    item["body"] = response.css("article p::text").getall()


def select_ends(item, response):
    first, *_, last = response.css("article p::text, article div::text").getall()
    item["body"] = [first, last]


def turn_into_divs(history, monkeypatch, paragraphs):
    """Redesign the page so that extraction still finds these paragraphs, but `select_paragraphs` doesn't."""
    respond = history.outlet.respond

    def respond_with_divs(url):
        status, url, page = respond(url)
        for paragraph in paragraphs:
            page = page.replace(f"<p>{paragraph}</p>", f"<div>{paragraph}</div>")
        return status, url, page

    monkeypatch.setattr(history.outlet, "respond", respond_with_divs)


@pytest.mark.parametrize("lost", [slice(1, None), slice(1, -1)])
def test_a_redesign_that_breaks_only_the_selector_is_a_misreading(history, paragraphs, monkeypatch, lost):
    whole = crawl(history, select_paragraphs)
    turn_into_divs(history, monkeypatch, paragraphs[lost])
    for story in (crawl(history, select_paragraphs), replay_all(history)):
        assert (story.body, story.body_doubt, story.edits) == (whole.body, "misread", ())


def test_a_selector_that_is_narrowed_on_purpose_is_no_misreading(history, paragraphs):
    crawl(history, select_paragraphs)
    story = crawl(history, select_ends)
    assert (story.body, story.body_doubt) == (f"{paragraphs[0]}\n\n{paragraphs[-1]}", "")


def test_reselecting_applies_a_selector_that_was_narrowed_during_a_redesign(history, paragraphs, monkeypatch):
    crawl(history, select_paragraphs)
    turn_into_divs(history, monkeypatch, paragraphs[1:-1])
    assert crawl(history, select_ends).body_doubt == "misread"
    reselect_pages(history.config, SitePeriod("quay"), select_ends)
    story = replay_all(history)
    assert (story.body, story.body_doubt, story.edits) == (f"{paragraphs[0]}\n\n{paragraphs[-1]}", "", ())


@pytest.mark.parametrize("edit_item", [None, select_paragraphs])
def test_a_small_cut_that_the_page_still_prints_is_unverified(history, paragraphs, edit_item):
    crawl(history, edit_item)
    history.outlet.moved = paragraphs[-1:]
    for story in (crawl(history, edit_item), crawl(history, edit_item), replay_all(history), *history.rebuild()):
        assert (story.body, story.body_doubt) == ("\n\n".join(paragraphs[:-1]), "")
        assert [edit.kind for edit in story.edits] == ["unverified"]


def test_an_added_claim_is_silent_although_another_line_has_only_moved(history, paragraphs):
    crawl(history)
    history.outlet.moved = paragraphs[-1:]
    paragraphs.insert(2, "The singer was arrested outside the club on Friday night, two witnesses said.")
    assert [edit.kind for edit in crawl(history).edits] == ["silent"]


def test_a_real_small_cut_is_silent_even_after_one_that_is_still_printed(history, paragraphs):
    crawl(history)
    history.outlet.moved = paragraphs[-1:]
    crawl(history)
    del paragraphs[-2]
    for story in (crawl(history), replay_all(history)):
        assert [edit.kind for edit in story.edits] == ["unverified", "silent"]
