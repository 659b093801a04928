"""A digest of chosen people prints a headline once, and only counts what its reader has had."""

import json
from dataclasses import replace

import pytest

from aggregator.channels import Sender, parse_channel
from aggregator.channels.message import NotDelivered
from aggregator.digest import file_name, render
from aggregator.digest.delivery import send_digest
from aggregator.digest.layout.clip_parts import list_forms
from aggregator.digest.layout.printed import PrintedInFiles
from aggregator.digest.sending import messages
from aggregator.happenings.labels import label_happenings
from aggregator.model import Notice
from aggregator.watch import update_watch
from tests.support.clients import FRIDAY, QUIET, SMALL, STAR, THINGS, make_news, on_both_indexes, under
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.overnight import NIGHT

pytestmark = pytest.mark.usefixtures("small_gazetteer")
SATURDAY = FRIDAY + DAY
ADA, BEN, CHAT = "mail:ada@example.org", "mail:ben@example.org", "https://discord.example/api/webhooks/1/token"
MENTIONED = "Mentioned in other stories"
HAD_ONE = "1 story was in an earlier digest."
FERRY = make_news("ferry", f"{STAR} buys a ferry")
TIE = make_news("tie", f"{SMALL} wears a tie", at=NIGHT)


class Post:
    """Takes the place of all channels. `inbox` has the last message of each, and those in `closed` refuse theirs."""

    def __init__(self, agency):
        self.agency, self.inbox, self.closed = agency, {}, set()

    def receive(self, message, channel, *_):
        if channel.text in self.closed:
            raise NotDelivered("the mailbox is full")
        self.inbox[channel.text] = message

    def subscribe(self, *channels):
        update_watch(self.agency.index, "clients", lambda watch: replace(watch, channels=channels))

    def send(self, day, *channels):
        digests = self.agency.service
        list(send_digest(digests, day, [*map(parse_channel, channels)] or digests.recipients(day)))


@pytest.fixture
def post(agency, monkeypatch):
    post = Post(agency)
    monkeypatch.setattr(Sender, "send", post.receive)
    post.subscribe(ADA)
    return post


def write(agency, day, form="markdown"):
    service = agency.service
    digest, _ = service.load_uncorrected(day)
    path = service.config.digest_dir / file_name(digest.edition, form)
    service.write_file(path, digest.edition, form)
    return path.read_text("utf-8")


def write_saturday(agency, form="markdown"):
    agency.now += DAY
    return write(agency, SATURDAY, form)


def make_night(count):
    return [make_news(thing, f"{SMALL} and the {thing}", at=NIGHT) for thing in THINGS[:count]]


def test_a_story_that_the_first_name_has_no_line_for_is_printed_under_the_second(agency):
    duet = make_news("duet", f"{STAR} and {SMALL} sing a duet", at=NIGHT + HOUR)
    agency.add(FERRY, duet, *(make_news(thing, f"{STAR} and the {thing}", at=NIGHT) for thing in THINGS[:3]))
    for edition in list_forms(agency.digest()):
        text = render(edition, "markdown")
        assert duet.title in under(SMALL, text)
        assert f"1 story under {SMALL}." in under(STAR, text)


def test_somebody_with_major_news_since_midnight_comes_first(agency):
    agency.add(FERRY, make_news("jail", f"{QUIET} is arrested", at=NIGHT, happenings=("arrest",)), TIE)
    text = agency.read()
    assert text.index(f"## {QUIET}") < text.index(f"## {STAR}") < text.index(f"## {SMALL}")


def test_the_same_headline_after_midnight_is_linked_beside_that_of_the_day(agency):
    copy = make_news("pier", FERRY.title, at=NIGHT)
    agency.add_event(FERRY, copy)
    text = agency.read()
    assert text.count(FERRY.title) == 1
    assert copy.url in text


@pytest.mark.parametrize("form", ["markdown", "text", "html", "atom"])
def test_a_mention_of_a_printed_story_keeps_its_sentence_and_its_link(agency, form):
    agency.add(make_news("ferry", FERRY.title, f"{QUIET} looked on."))
    text = agency.read(form).partition("</title>" if form == "html" else "\n")[2]
    assert text.count(FERRY.title) == 1
    assert FERRY.url in text.partition(f"{QUIET} looked on.")[2]


@on_both_indexes
def test_the_next_file_counts_the_night_and_the_table_still_lists_it(agency):
    agency.add(FERRY, TIE)
    assert TIE.url in write(agency, FRIDAY)
    text = write_saturday(agency)
    assert under(SMALL, text).strip() == HAD_ONE
    assert f"No story was found about: {QUIET}, {STAR}." in text
    assert TIE.title not in write(agency, SATURDAY, "html")
    assert TIE.url in write(agency, SATURDAY, "csv")
    assert write(agency, SATURDAY, "json") == agency.read("json", SATURDAY)
    assert "known_ids" not in json.loads(agency.read("json", SATURDAY))["roster"][0]


def test_the_picture_is_that_of_the_first_story_that_is_new(agency):
    hat, cap = (make_news(site, f"{STAR} wears a {site}", at=NOON + DAY) for site in ("hat", "cap"))
    agency.add(FERRY, TIE)
    write(agency, FRIDAY)
    agency.add_event(hat, cap)
    agency.now += DAY
    edition = agency.service.mark_known_in_files(agency.digest(SATURDAY))
    assert [event.id for event in edition.main_events] == [hat.id]
    assert render(edition, "html", picture="photo").count("cid:photo") == 1


def test_a_file_that_a_correction_rewrites_still_only_counts(agency):
    hat = make_news("hat", f"{STAR} wears a hat", at=NOON + DAY)
    agency.add(FERRY, TIE)
    write(agency, FRIDAY)
    agency.add(hat)
    assert hat.url in write_saturday(agency)
    agency.hide(hat)
    text = (agency.service.config.digest_dir / file_name(agency.digest(SATURDAY), "markdown")).read_text("utf-8")
    assert hat.url not in text
    assert HAD_ONE in text


def test_only_the_first_file_that_people_read_counts(agency):
    first, second, third = make_night(3)
    agency.add(FERRY, first)
    write(agency, FRIDAY, "csv")
    agency.add(second)
    write(agency, FRIDAY, "html")
    agency.add(third)
    write(agency, FRIDAY)
    text = write_saturday(agency)
    assert [story.url in text for story in (first, second, third)] == [False, False, True]


def test_a_story_that_a_rewritten_file_has_lost_is_printed_in_the_next(agency):
    night = make_night(3)
    agency.add(FERRY, *night)
    write(agency, FRIDAY)
    agency.add(label_happenings(make_news("court", f"{SMALL} arrested at the harbour", at=NIGHT + HOUR)))
    friday = write(agency, FRIDAY)
    saturday = write_saturday(agency)
    assert sorted((story.url in friday, story.url in saturday) for story in night) == [
        (False, True),
        (True, False),
        (True, False),
    ]


def test_a_file_that_a_correction_rewrites_counts_only_for_what_it_still_prints(agency):
    hidden, standing = make_night(2)
    agency.add(FERRY, hidden, standing)
    agency.write()
    agency.hide(hidden)
    pairs = PrintedInFiles(agency.service.store).load([FRIDAY])
    assert {pair.split()[0] for pair in pairs} == {FERRY.id, standing.id}


def test_a_stored_digest_that_nobody_got_counts_for_nothing(agency):
    agency.add(FERRY, TIE)
    assert TIE.url in agency.read()
    assert TIE.url in write_saturday(agency)


def test_a_file_of_a_day_that_is_not_over_is_a_preview(agency):
    agency.add(FERRY)
    agency.now -= 12 * HOUR
    write(agency, FRIDAY)
    agency.now += 12 * HOUR
    agency.add(TIE)
    write(agency, FRIDAY)
    assert HAD_ONE in write_saturday(agency)


@pytest.mark.parametrize(
    "change", [{"title": f"{SMALL} wears no tie"}, {"notices": (Notice("retraction", "We have retracted this."),)}]
)
def test_a_story_is_printed_again_with_a_new_headline_or_a_new_caveat(agency, change):
    agency.add(FERRY, TIE)
    write(agency, FRIDAY)
    agency.now += DAY
    saturday = agency.digest(SATURDAY)
    assert agency.service.mark_known_in_files(saturday).known_ids == {TIE.id}
    agency.add(replace(TIE, fetched=NIGHT + DAY, **change))
    changed = agency.service.get_digest(SATURDAY, force="title" in change).edition
    assert not agency.service.mark_known_in_files(changed).known_ids


def test_another_story_with_the_same_headline_is_printed_unless_it_is_a_duplicate(agency):
    copy = replace(make_news("pier", TIE.title, at=NOON + DAY), body=TIE.body)
    other = make_news("dock", FERRY.title, at=NOON + DAY)
    agency.add(FERRY, TIE)
    write(agency, FRIDAY)
    agency.add(other, replace(copy, duplicate_of=TIE.id, cluster=TIE.id))
    text = write_saturday(agency)
    assert under(SMALL, text).strip() == "2 stories were in an earlier digest."
    assert other.url in text


def test_a_story_that_was_had_still_shows_whom_it_mentions(agency):
    agency.add(FERRY, make_news("tie", TIE.title, f"{QUIET} looked on.", NIGHT))
    write(agency, FRIDAY)
    text = write_saturday(agency)
    assert TIE.title not in text
    assert f"- **{QUIET}:** “{QUIET} looked on.”" in under(MENTIONED, text)


@on_both_indexes
def test_each_channel_goes_by_what_it_was_sent(agency, post):
    post.subscribe(ADA, BEN)
    post.closed = {BEN}
    agency.add(FERRY, TIE)
    post.send(FRIDAY)
    post.closed = set()
    agency.now += DAY
    post.send(SATURDAY)
    assert HAD_ONE in post.inbox[ADA].text
    assert TIE.title not in post.inbox[ADA].subject + post.inbox[ADA].html
    assert TIE.url in post.inbox[BEN].text
    assert TIE.url in write(agency, SATURDAY)


def test_neither_a_file_nor_a_proof_counts_for_a_mail(agency, post):
    agency.add(FERRY)
    post.send(FRIDAY)
    agency.add(TIE)
    write(agency, FRIDAY)
    post.send(FRIDAY, BEN)
    assert TIE.url in post.inbox[BEN].text
    agency.now += DAY
    post.send(SATURDAY, ADA, BEN)
    assert TIE.url in post.inbox[ADA].text
    assert TIE.url in post.inbox[BEN].text


@pytest.mark.parametrize(("channel", "max_bytes", "count"), [(ADA, 100_000, 3), (ADA, 100, 1), (CHAT, 100_000, 1)])
def test_what_a_shortened_message_may_have_lacked_is_printed(agency, post, monkeypatch, channel, max_bytes, count):
    monkeypatch.setattr(messages, "MAX_HTML_BYTES", max_bytes)
    post.subscribe(channel)
    night = make_night(5)
    agency.add(FERRY, *night)
    post.send(FRIDAY)
    agency.now += DAY
    post.send(SATURDAY)
    assert sum(story.url in post.inbox[channel].text for story in night) == 5 - count


@pytest.mark.parametrize("language", ["de", "es", "fr", "it", "pt"])
def test_the_counts_are_translated(agency, language):
    agency.settings["digest_language"] = language
    agency.add(FERRY, TIE)
    write(agency, FRIDAY)
    agency.add(make_news("duet", f"{STAR} and {SMALL} sing a duet", at=NOON + DAY))
    note = under(SMALL, write_saturday(agency))
    assert note.count("1 ") == 2
    assert "story" not in note
