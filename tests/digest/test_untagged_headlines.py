"""A digest of chosen people lists the headlines that have their names without their tags."""

import json
from dataclasses import replace

import pytest

from aggregator.digest.rendering.render import headline
from aggregator.errors import BadInput
from tests.support.clients import FRIDAY, SMALL, STAR, STRANGER, any_of_names, make_news, on_both_indexes, under
from tests.support.durations import DAY

pytestmark = pytest.mark.usefixtures("small_gazetteer")
REMARK = "Somebody else may be meant"
FERRY = make_news("ferry", f"{STAR} buys a ferry")


def without_tag(story, name=SMALL):
    people = tuple(person for person in story.people if person.name != name)
    return replace(story, people=people, mentions=tuple(each for each in story.mentions if each.text != name))


FIRE = without_tag(make_news("fire", f"Home of {SMALL} destroyed in fire"))


@on_both_indexes
@pytest.mark.parametrize("is_watch", [False, True])
def test_it_stands_under_the_name_with_a_remark_and_is_no_subject(agency, is_watch):
    if not is_watch:
        agency.choose(SMALL)
    agency.add(FIRE)
    edition = agency.digest()
    assert f"[{FIRE.title}]({FIRE.url}) (fire, 12:00. {REMARK})" in under(SMALL, agency.read())
    assert (edition.is_empty, edition.events) == (False, ())
    assert FIRE.title not in headline(edition)


def test_every_format_has_it_once_with_its_doubt(agency):
    agency.add(FERRY, FIRE)
    for form in ("html", "text", "atom"):
        text = " ".join(agency.read(form).split())
        assert (text.count(FIRE.title), text.count(REMARK)) == (1, 1)
    assert [REMARK in item.note for item in agency.message().headlines if item.url == FIRE.url] == [True]
    assert f'"untagged","{FIRE.title}"' in agency.read("csv")
    roles = [clip["role"] for line in json.loads(agency.read("json"))["roster"] for clip in line["untagged"]]
    assert roles == ["name"]


def test_a_watch_that_also_searches_for_the_name_prints_it_once(agency):
    agency.ask(f'"{SMALL}" OR "{STAR}"')
    agency.add(FERRY, FIRE)
    text = agency.read()
    assert FIRE.url in under(SMALL, text)
    assert (text.count(FIRE.url), agency.read("csv").count(FIRE.url)) == (1, 1)
    assert "more story" not in text


def test_the_story_of_another_client_is_only_counted(agency):
    duet = without_tag(make_news("duet", f"{STAR} and {SMALL} sing a duet"))
    agency.add(duet)
    text = agency.read()
    assert duet.url in under(STAR, text)
    assert under(SMALL, text).strip() == "1 further headline has this name, but somebody else may be meant."


def test_the_filters_of_a_watch_apply(agency):
    agency.ask(f"({any_of_names(STAR, SMALL)}) -site:fire")
    other = without_tag(make_news("shed", f"Shed of {SMALL} is sold"))
    agency.add(FIRE, other)
    text = agency.read()
    assert (FIRE.url in text, other.url in text) == (False, True)


def test_a_late_one_is_in_the_next_digest_and_no_other(agency):
    agency.add(FERRY)
    texts = [agency.read()]
    agency.add(FIRE)
    for days in (1, 2):
        agency.now += DAY
        texts.append(agency.read(day=FRIDAY + days * DAY))
    assert [FIRE.url in text for text in texts] == [False, True, False]


@pytest.mark.parametrize("is_stored", [False, True])
@pytest.mark.parametrize(
    ("action", "name", "is_listed", "has_remark"),
    [
        ("add-person", SMALL, True, False),
        ("remove-person", STRANGER, True, True),
        ("hide", "", False, False),
    ],
)
def test_the_correction_of_an_editor_holds(agency, is_stored, action, name, is_listed, has_remark):
    story = without_tag(make_news("fire", f"Home of {SMALL} destroyed in fire", f"{STRANGER} saw the smoke."))
    agency.add(FERRY, story)
    if is_stored:
        agency.digest()
    agency.correct(action, story, name)
    text = agency.read()
    assert (story.url in under(SMALL, text), REMARK in text) == (is_listed, has_remark)


@pytest.mark.parametrize("is_stored", [False, True])
def test_the_removal_of_the_person_holds(agency, is_stored):
    agency.add(FERRY, FIRE)
    if is_stored:
        assert FIRE.url in agency.read()
    agency.add(replace(make_news("fire", FIRE.title), fetched=FIRE.fetched + DAY))
    agency.correct("remove-person", FIRE, SMALL)
    assert FIRE.url not in agency.read("json")


@pytest.mark.parametrize("is_stored", [False, True])
def test_an_editor_can_remove_the_person_who_has_no_tag(agency, is_stored):
    tagged = make_news("smoke", f"{SMALL} thanks the fire brigade")
    agency.add_event(FIRE, tagged)
    if is_stored:
        assert FIRE.url in agency.read()
    for _ in range(2):
        agency.correct("remove-person", FIRE, SMALL)
    text = under(SMALL, agency.read())
    assert (FIRE.url in text, tagged.url in text) == (False, True)
    assert len(agency.index.get([FIRE.id])[0].corrections) == 1


def test_nobody_can_be_removed_whom_the_headline_does_not_name(agency):
    agency.add(FIRE)
    with pytest.raises(BadInput, match="not one of this story's people"):
        agency.correct("remove-person", FIRE, STAR)


def test_a_takedown_leaves_nothing_under_the_name(agency):
    agency.add(FERRY, FIRE)
    path = agency.write()
    agency.forget(FIRE)
    assert FIRE.title not in agency.read("json")
    assert under(SMALL, path.read_text("utf-8")) == ""
