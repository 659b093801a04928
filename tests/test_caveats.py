"""No view shows a headline without its label, its denial or what took it back. A new view is one line of VIEWS."""

from contextlib import closing
from dataclasses import replace
from functools import cache
from io import BytesIO

import pytest
import time_machine
from openpyxl import load_workbook

import aggregator
from aggregator.claims.stage import label_claim
from aggregator.index import open_index
from aggregator.model import Fetch, Notice
from aggregator.python_api.mcp_server import AssistantTools
from tests.support.backends import BACKENDS, temporary_index
from tests.support.cli import CliRunner
from tests.support.past_year import OTHERS, make_event, store, story_id
from tests.support.stories import make_named_person
from tests.support.web import API, NOW, get_page, get_text

pytestmark = pytest.mark.usefixtures("small_gazetteer")
YESTERDAY, TODAY, MONTH_AGO = "2026-11-19", "2026-11-20", "2026-10-19"
DAY, MONTH = f"since={YESTERDAY}&until={YESTERDAY}", f"since={MONTH_AGO}&until={YESTERDAY}"
DAY_OPTIONS, MONTH_OPTIONS = f"--since {YESTERDAY} --until {YESTERDAY}", f"--since {MONTH_AGO} --until {YESTERDAY}"
INSIDER = "“They wanted to elope before the winter,” an insider told the paper."
# Yesterday's headline and today's. Without a second one, the first rests on an insider.
SITUATIONS = {
    OTHERS[0]: ("elopes on a ferry", ""),
    OTHERS[9]: ("fired from harbour drama", "denies being fired from harbour drama"),
    OTHERS[18]: ("dies at 61 in boat accident", "is alive after boat accident"),
    OTHERS[27]: ("arrested after nightclub fight", "released without charge after nightclub fight"),
    OTHERS[36]: ("announces winter island tour", "cancels winter island tour"),
    OTHERS[4]: ("found dead at lighthouse", "is alive, says agent"),
}
IN_TWO_EVENTS = OTHERS[4]
RETRACTED_NAME, RETRACTED_CLAIM = OTHERS[13], "charged with theft of a ferry"
NOTICE = Notice("retraction", "We have retracted this story, because its source has lied.")
NOTED_NAME, NOTED_CLAIM = OTHERS[22], "sues harbour master over mooring"
NOTE = Notice("update", "Editor's note: We no longer stand by this story.")
VIEWS = [
    ("page", f"/?day={YESTERDAY}&celebrity={{person}}"),
    ("page", f"/?{MONTH}&celebrity={{person}}"),
    ("page", f"/search?celebrity={{person}}&{DAY}"),
    ("page", f"/search?celebrity={{person}}&{DAY}&sort=oldest"),
    ("page", f"/search?celebrity={{person}}&{MONTH}"),
    ("page", f"/celebrities?{DAY}"),
    ("page", f"/celebrities?{MONTH}"),
    ("page", "/celebrities/{person}"),
    ("page", f"/celebrities/{{person}}?{MONTH}"),
    ("page", "/clusters/{story}"),
    ("page", "/stories/{story}"),
    ("page", "/threads/{thread}"),
    ("page", f"/report?celebrity={{person}}&{DAY}"),
    ("page", f"/report?celebrity={{person}}&{MONTH}"),
    ("page", f"/digests/{YESTERDAY}"),
    ("sheet", f"Events /report.xlsx?celebrity={{person}}&{DAY}"),
    ("sheet", f"Timeline /report.xlsx?celebrity={{person}}&{MONTH}"),
    ("command", f"search cluster:{{story}} {DAY_OPTIONS}"),
    ("command", f"search {DAY_OPTIONS}"),
    ("command", f"search {MONTH_OPTIONS} --sort top"),
    ("command", f"clusters list {DAY_OPTIONS}"),
    ("command", f"clusters list {MONTH_OPTIONS} --sort top"),
    ("command", "clusters show {story}"),
    ("command", "threads show {thread}"),
    *(("command", f"report {{person}} {DAY_OPTIONS} --format {form}") for form in ("text", "html", "json")),
    *(("command", f"report {{person}} {MONTH_OPTIONS} --format {form}") for form in ("text", "html", "json")),
    ("tool", "event {story}"),
    ("tool", "thread {thread}"),
    ("tool", "search celebrity:{person}"),
    ("tool", "celebrity {person}"),
    ("route", f"/front?day={YESTERDAY}&celebrity={{person}}"),
    ("route", f"/front?{MONTH}&celebrity={{person}}"),
    ("route", f"/search?celebrity={{person}}&{DAY}"),
    ("route", f"/search?celebrity={{person}}&{DAY}&stories=true"),
    ("route", f"/search?celebrity={{person}}&{MONTH}&sort=top"),
    ("route", f"/clusters?celebrity={{person}}&{DAY}"),
    ("route", f"/clusters?celebrity={{person}}&{MONTH}&sort=top"),
    ("route", f"/celebrities/covered?{DAY}"),
    ("route", "/celebrities/{person}/stories"),
    ("route", "/celebrities/{person}/clusters"),
    ("route", "/celebrities/{person}/news"),
    ("route", f"/celebrities/{{person}}/chronology?{MONTH}"),
    ("route", "/clusters/{story}"),
    ("route", "/stories/{story}"),
    ("route", "/threads?celebrity={person}"),
    ("route", "/threads/{thread}"),
    ("route", f"/report?celebrity={{person}}&{DAY}"),
]


def make_stories():
    for name, (claim, later) in SITUATIONS.items():
        title = f"{name} {claim}"
        fields = {"is_history": False, "thread": story_id(title)[:12], "fetched": NOW.now, "first_seen": NOW.now}
        yield from make_event(YESTERDAY, title, 3, body="" if later else INSIDER, **fields)
        if name == IN_TWO_EVENTS:
            yield from make_event(TODAY, f"{name} {later}", site="latecomer", **fields | {"thread": None})
        elif later:
            yield from make_event(TODAY, f"{name} {later}", event=title, site="latecomer", **fields)
    yield from make_retracted_event()
    title = f"{NOTED_NAME} {NOTED_CLAIM}"
    fields = {"is_history": False, "thread": story_id(title)[:12], "fetched": NOW.now, "first_seen": NOW.now}
    yield from make_event(YESTERDAY, title, 3, notices=(NOTE,), fetches=(Fetch(NOW.now, "", (NOTE,)),), **fields)


def make_retracted_event():
    """Four outlets have the same news, and one of them retracts its report."""
    title = f"{RETRACTED_NAME} {RETRACTED_CLAIM}"
    fields = {"is_history": False, "thread": story_id(title)[:12], "fetched": NOW.now, "first_seen": NOW.now}
    first, second, third = make_event(YESTERDAY, title, 3, **fields)
    yield from (first, second, third)
    fields |= {"published": second.published, "notices": (NOTICE,), "fetches": (Fetch(NOW.now, "", (NOTICE,)),)}
    yield from make_event(YESTERDAY, f"{RETRACTED_NAME} is a thief", event=title, site="hasty", **fields)


class Views:
    """Gives the text of each kind of view."""

    def __init__(self, client, address):
        self.client, self.address = client, address

    def page(self, path):
        return get_text(get_page(self.client, path).cssselect("main")[0])

    def route(self, path):
        response = self.client.get(f"{API}{path}")
        assert response.status_code == 200
        return response.text

    def sheet(self, request):
        name, path = request.split()
        return str(list(load_workbook(BytesIO(self.client.get(path).content))[name].values))

    def command(self, line):
        with pytest.MonkeyPatch.context() as patch, time_machine.travel(NOW.now):
            patch.setenv("AGGREGATOR_INDEX", self.address)
            return " ".join(CliRunner(patch)(*line.split()).stdout.split())

    def tool(self, request):
        name, id = request.split()
        with aggregator.open(self.address) as news:
            return str(getattr(AssistantTools(news), name)(id))


@pytest.fixture(scope="module", params=BACKENDS)
def views(request, tmp_path_factory):
    with temporary_index(request, tmp_path_factory.mktemp("caveats")) as address, closing(open_index(address)) as index:
        yield Views(store(index, list(map(label_claim, make_stories()))), address)


@pytest.fixture(scope="module")
def people_file(tmp_path_factory):
    path = tmp_path_factory.mktemp("people") / "people.toml"
    path.write_text("".join(f'[[person]]\nname = "{name}"\n' for name in (*SITUATIONS, RETRACTED_NAME, NOTED_NAME)))
    return path


@pytest.mark.parametrize(("kind", "view"), VIEWS)
def test_a_view_has_the_caveat_of_each_headline(views, kind, view, people_file, monkeypatch):
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people_file))
    get_view = cache(getattr(views, kind))  # a list of all events is the same for each situation
    for name, (claim, later) in SITUATIONS.items():
        id = story_id(f"{name} {claim}")
        text = get_view(view.format(person=make_named_person(name).id, story=id, thread=id[:12]))
        assert (f"{name} {later}" if later else "Unnamed source") in text


@pytest.mark.parametrize(("kind", "view"), VIEWS)
def test_a_view_quotes_the_retraction_of_another_report(views, kind, view, people_file, monkeypatch):
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people_file))
    id = story_id(f"{RETRACTED_NAME} {RETRACTED_CLAIM}")
    text = getattr(views, kind)(view.format(person=make_named_person(RETRACTED_NAME).id, story=id, thread=id[:12]))
    assert "Another report was retracted" in text
    assert NOTICE.text in text


@pytest.mark.parametrize(("kind", "view"), VIEWS)
def test_a_view_quotes_the_note_of_the_outlet(views, kind, view, people_file, monkeypatch):
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people_file))
    id = story_id(f"{NOTED_NAME} {NOTED_CLAIM}")
    text = getattr(views, kind)(view.format(person=make_named_person(NOTED_NAME).id, story=id, thread=id[:12]))
    assert "Note by its outlet" in text
    assert "We no longer stand by this story." in text


def test_the_page_of_an_event_quotes_the_note_of_each_story_once(views):
    assert views.page(f"/clusters/{story_id(f'{NOTED_NAME} {NOTED_CLAIM}')}").count("We no longer stand by") == 3


def test_a_death_that_was_taken_back_is_no_recent_report(views):
    assert "Recent report" not in views.page(f"/celebrities/{make_named_person(OTHERS[18]).id}")


def test_the_title_of_the_digest_is_the_only_headline_that_still_stands(views):
    page = views.client.get(f"/digests/{YESTERDAY}/download?format=html").text
    assert f"<title>{OTHERS[0]} elopes on a ferry</title>" in page


def test_the_stories_by_celebrity_in_the_digest_of_the_api_have_their_caveats(views):
    sections = views.client.get(f"{API}/digests/{YESTERDAY}").json()["sections"]
    updates = {section["name"]: str(section["updates"]) for section in sections}
    for name, (_, later) in SITUATIONS.items():
        assert later in updates[name]
    assert NOTICE.text in updates[RETRACTED_NAME]


def test_an_assistant_learns_the_marks_of_an_events_headline(tmp_path):
    (story,) = make_event(TODAY, f"{OTHERS[0]} buys a ferry", 1)
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load([replace(story, kind="headline")])
        index.refresh()
    with aggregator.open(f"embedded:{tmp_path}") as news:
        assert AssistantTools(news).event(story.id)["marks"] == ["headline"]


def test_an_assistant_learns_that_a_later_headline_rests_on_an_unnamed_source(tmp_path):
    title, address = f"{OTHERS[0]} is engaged to a pilot", f"embedded:{tmp_path}"
    fields = {"is_history": False, "fetched": NOW.now, "first_seen": NOW.now}
    later = make_event(TODAY, f"{OTHERS[0]} marries a pilot", event=title, site="late", body=INSIDER, **fields)
    with closing(open_index(address)) as index:
        index.load(list(map(label_claim, [*make_event(YESTERDAY, title, **fields), *later])))
        index.refresh()
    with aggregator.open(address) as news:
        (story,) = AssistantTools(news).search("engaged", sort="oldest", limit=1)["stories"]
    (caveat,) = story["quoted"]["caveats"]
    assert (caveat["text"], caveat.get("source_label")) == (later[0].title, "Unnamed source")
