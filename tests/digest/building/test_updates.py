"""No item of a digest is out of date when it goes out."""

from dataclasses import replace

import pytest

from aggregator.digest import Edition, Format, StoredDigest, StoryLink, render
from aggregator.digest.building.updates import update_edition
from aggregator.digest.editing.applying import shorten_event
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.rendering.render import headline
from aggregator.digest.sending.messages import digest_message
from aggregator.index import Index
from aggregator.model import Absence, Notice, Story
from aggregator.serialization import from_dict, to_dict
from tests.support.digests import compose_digest, move_evidence_down, with_evidence
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.overnight import CLAIM, DEATH, DENIAL, FALL, NIGHT, REVERSAL, make_report
from tests.support.watches import NEXT_MORNING, store_as_event

NOTICE = Notice("retraction", "We have retracted this story, because the page was not hers.")


@pytest.fixture
def claim(index: Index) -> Story:
    story = make_report("quay", CLAIM)
    store_as_event(index, story)
    return story


@pytest.fixture
def edition(index: Index, claim: Story) -> Edition:
    return compose_digest(index)


def update(index: Index, edition: Edition, *event: Story) -> Edition:
    store_as_event(index, *event)
    index.refresh()
    return update_edition(index, edition, NEXT_MORNING)


def list_updates(edition: Edition) -> list[tuple[str, str]]:
    return [(update.what, update.outlet) for update in edition.events[0].updates]


@pytest.mark.parametrize("form", FILE_FORMATS)
@pytest.mark.parametrize("title", [DENIAL, REVERSAL])
@pytest.mark.slow
def test_every_format_quotes_and_links_to_what_overtook_an_event(
    index: Index, edition: Edition, claim: Story, title: str, form: Format
) -> None:
    later = make_report("port", title, NIGHT)
    text = " ".join(render(update(index, edition, claim, later), form).split())
    assert title in text
    assert later.url in text


@pytest.mark.parametrize("form", ["html", "markdown", "text", "json"])
@pytest.mark.parametrize("place", ["also", "watched", "since_midnight", "related", "section"])
@pytest.mark.slow
def test_a_denial_is_shown_wherever_the_headline_is(
    index: Index, edition: Edition, claim: Story, place: str, form: Format
) -> None:
    brief = shorten_event(edition.events[0])
    if place == "related":
        link = StoryLink(claim.id, claim.title, claim.url, "quay")
        edition = replace(edition, events=(), also=(replace(brief, id="other", related=(link,)),))
    elif place == "section":
        edition = replace(compose_digest(index, people=[ODALYS.id]), events=())
    else:
        edition = replace(edition, events=(), **{place: (brief,)})
    denial = make_report("port", DENIAL, NIGHT)
    assert denial.url in render(update(index, edition, claim, denial), form)


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        (DENIAL, [("denied", "port")]),
        (REVERSAL, [("overtaken", "port")]),
        ("Odalys Merrowick starts a fundraiser to keep her ferry", []),
    ],
)
def test_a_later_story_gives_one_update_at_most(
    index: Index, edition: Edition, claim: Story, title: str, expected: list[tuple[str, str]]
) -> None:
    assert list_updates(update(index, edition, claim, make_report("port", title, NIGHT))) == expected


def test_news_that_has_moved_on_overtakes_its_headline(index: Index) -> None:
    first = make_report("quay", FALL)
    edition = compose_digest(index, first)
    later = make_report("quay", DEATH, NIGHT, slug="later")
    assert [update.story for update in update(index, edition, first, later).events[0].updates] == [later.id]


def test_a_denial_that_the_item_quotes_is_not_repeated(index: Index, claim: Story) -> None:
    denial = make_report("port", DENIAL, NOON + HOUR)
    store_as_event(index, claim, denial)
    assert list_updates(update(index, compose_digest(index), claim, denial, make_report("pier", DENIAL, NIGHT))) == []


@pytest.mark.parametrize(("title", "what"), [(DENIAL, "denied"), (REVERSAL, "overtaken")])
def test_a_story_that_was_rewritten_overtakes_its_old_headline(
    index: Index, edition: Edition, title: str, what: str
) -> None:
    assert list_updates(update(index, edition, make_report("quay", title, fetched=NIGHT))) == [(what, "quay")]


def test_a_retraction_is_shown_with_the_notice(index: Index, edition: Edition, claim: Story) -> None:
    updated = update(index, edition, replace(claim, fetched=NIGHT, notices=(NOTICE,)))
    assert f"Retracted by its outlet: “{NOTICE.text}” (quay)" in " ".join(render(updated, "text").split())


def test_the_retraction_of_another_report_is_not_blamed_on_the_lead(
    index: Index, edition: Edition, claim: Story
) -> None:
    updated = update(index, edition, claim, make_report("port", CLAIM, fetched=NIGHT, notices=(NOTICE,)))
    assert [update.heading for update in updated.events[0].updates] == ["Another report was retracted"]


def test_a_removed_lead_is_marked(index: Index, edition: Edition, claim: Story) -> None:
    updated = update(index, edition, replace(claim, absences=(Absence(NIGHT, "http 410"),)))
    assert "Removed by its outlet (quay)" in render(updated, "text")


def test_a_removed_denial_is_not_quoted(index: Index, edition: Edition, claim: Story) -> None:
    denial = make_report("port", DENIAL, NIGHT, absences=(Absence(NIGHT + HOUR, "http 410"),))
    assert list_updates(update(index, edition, claim, denial)) == []


def test_an_update_does_not_count_as_reported(index: Index, edition: Edition, claim: Story) -> None:
    updated = update(index, edition, claim, make_report("port", DENIAL, NIGHT))
    assert StoredDigest(updated, (claim.id,)).reported_ids == {claim.id: "shown"}


def test_an_overtaken_headline_is_not_the_subject(index: Index, edition: Edition, claim: Story) -> None:
    updated = update(index, edition, claim, make_report("port", DENIAL, NIGHT))
    assert headline(updated) == "Celebrity digest, Friday, 20 November 2026"


@pytest.mark.parametrize(("title", "is_subject"), [(CLAIM, False), (DENIAL, True)])
def test_a_claim_that_was_denied_before_midnight_is_not_the_subject(index: Index, title: str, is_subject: bool) -> None:
    answer = with_evidence(make_report("port", "Odalys Merrowick speaks out", NOON + HOUR), "denial", DENIAL)
    store_as_event(index, make_report("quay", title), make_report("dock", title), answer)
    edition = compose_digest(index)
    (event,) = edition.events
    assert event.quote
    assert (event.lead.title, event.quote.story) == (title, answer.id)
    assert (headline(edition) == title) == is_subject


def test_a_denied_rumour_with_a_negation_is_not_the_subject(index: Index) -> None:
    title = "Odalys Merrowick is no longer engaged, insider says"
    denial = "Her rep denied the split and said that she is still engaged."
    answer = with_evidence(make_report("port", "Odalys Merrowick speaks out", NOON + HOUR), "denial", denial)
    store_as_event(index, make_report("quay", title), make_report("dock", title), answer)
    assert headline(compose_digest(index)) == "Celebrity digest, Friday, 20 November 2026"


@pytest.mark.parametrize(("title", "was_subject"), [("Odalys Merrowick is not pregnant", False), (DENIAL, True)])
def test_a_stored_digest_keeps_its_subject(index: Index, title: str, was_subject: bool) -> None:
    answer = with_evidence(make_report("port", "Odalys Merrowick speaks out", NOON + HOUR), "denial", title)
    claim = make_report("pier", "Odalys Merrowick is pregnant", NOON - 3 * HOUR)
    store_as_event(index, claim, make_report("quay", title), make_report("dock", title), answer)
    edition = compose_digest(index)
    assert headline(edition) == title
    stored = to_dict(edition)
    assert headline(from_dict(Edition, stored)) == title
    del stored["events"][0]["lead_takes_back"]
    assert (headline(from_dict(Edition, stored)) == title) == was_subject


def test_an_event_with_major_news_since_midnight_is_not_the_subject(edition: Edition) -> None:
    news = replace(shorten_event(edition.events[0]), id="later", title=DEATH)
    assert headline(replace(edition, since_midnight=(news,))) == "Celebrity digest, Friday, 20 November 2026"


def test_a_chat_message_links_to_the_denial(index: Index, edition: Edition, claim: Story) -> None:
    denial = make_report("port", DENIAL, NIGHT)
    item, link = digest_message(update(index, edition, claim, denial)).headlines
    assert "Denial reported" in item.note
    assert link.url == denial.url


@pytest.mark.parametrize("is_since_midnight", [False, True])
def test_a_chat_message_prints_a_denial_once(
    index: Index, edition: Edition, claim: Story, is_since_midnight: bool
) -> None:
    denial = make_report("port", DENIAL, NIGHT)
    if is_since_midnight:
        brief = replace(shorten_event(edition.events[0]), id=denial.id, title=DENIAL, url=denial.url)
        edition = replace(edition, since_midnight=(brief,))
    items = digest_message(update(index, edition, claim, denial)).headlines
    assert " ".join(f"{item.title} {item.note}" for item in items).count(DENIAL) == 1


def test_a_headline_stays_the_subject_when_its_news_is_retold(index: Index) -> None:
    first = make_report("quay", "Odalys Merrowick and her husband split and call off party")
    edition = compose_digest(index, first)
    later = make_report("port", "Odalys Merrowick splits from her husband and calls off party", NIGHT)
    assert headline(update(index, edition, first, later)) == first.title


def test_a_short_denial_answers_a_long_headline_with_the_same_happening(index: Index) -> None:
    first = make_report(
        "quay", "Odalys Merrowick splits from her brewer and calls off wedding weeks before the big day"
    )
    edition = compose_digest(index, first)
    denial = make_report("port", "Odalys Merrowick and partner deny split report", NIGHT)
    denial = with_evidence(denial, "denial", denial.title)
    assert list_updates(update(index, edition, first, denial)) == [("denied", "port")]


def test_a_denial_far_down_a_later_story_gets_a_plain_heading(index: Index, edition: Edition, claim: Story) -> None:
    denial = move_evidence_down(with_evidence(make_report("port", CLAIM, NIGHT), "denial", DENIAL))
    (shown,) = update(index, edition, claim, denial).events[0].updates
    assert (shown.what, shown.heading, shown.is_red) == ("denied", "Also reported", False)


def test_a_plain_quotation_does_not_hide_a_later_denial_of_the_headline(index: Index, claim: Story) -> None:
    plain = move_evidence_down(
        with_evidence(make_report("port", CLAIM, NOON + HOUR), "denial", "She denied the ferry fundraiser.")
    )
    store_as_event(index, claim, plain)
    updated = update(index, compose_digest(index), claim, plain, make_report("pier", DENIAL, NIGHT))
    assert list_updates(updated) == [("denied", "pier")]
