"""Every story about a chosen person is under their name in the digest, linked or counted."""

import csv
import json
import quopri
import re
from dataclasses import replace
from datetime import timedelta
from io import StringIO
from urllib.parse import parse_qs, urlsplit

import pytest
from lxml import etree

from aggregator.channels.chat import chat_payloads
from aggregator.digest import StoredDigest, render
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.layout.clip_parts import list_forms
from aggregator.digest.sending import messages
from aggregator.model import Notice
from aggregator.people.gazetteer.notation import slug
from tests.support.clients import (
    CLIENTS,
    FRIDAY,
    QUIET,
    SMALL,
    STAR,
    STRANGER,
    THINGS,
    Agency,
    any_of_names,
    make_news,
    on_both_indexes,
    under,
)
from tests.support.digests import with_evidence
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.overnight import NIGHT

pytestmark = pytest.mark.usefixtures("small_gazetteer")
MENTIONED = "Mentioned in other stories"
WEB = "https://news.example"
DISCORD = "https://discord.example/api/webhooks/1/token"
FERRY = make_news("ferry", f"{STAR} buys a ferry")


def make_many(count, title=f"{STAR} and the", sentence="", at=NOON, key=""):
    """Return stories that have nothing in common but the start of their headlines."""
    words = [f"{THINGS[number % len(THINGS)]}{key}{number}" for number in range(count)]
    return [make_news(word, f"{title} {word}", sentence, at) for word in words]


def make_denial(site, title, at=NOON):
    return with_evidence(make_news(site, title, at=at), "denial", title)


def count_lines(text):
    return len(re.findall(r"^- \[", text, re.M))


def count_more(text):
    return sum(map(int, re.findall(r"(\d+) (?:more stor|stor\w+ under )", text)))


def list_linked(stories, text):
    return [story for story in stories if f"]({story.url})" in text]


def read_rows(agency):
    return list(csv.DictReader(StringIO(agency.read("csv"))))


def draw_event(rng, key, day_start):
    """Return some stories of one event, about random people, with repeated headlines, reprints and denials."""
    stories = []
    for number in range(rng.choice([1, 1, 2, 6])):
        names = rng.sample([STAR, STAR, SMALL, QUIET, STRANGER], rng.choice([1, 1, 2]))
        title = f"{' and '.join(names)} with a {rng.choice(THINGS[:3])}"
        at = day_start + timedelta(minutes=rng.randrange(24 * 60))
        story = make_news(f"s{key}x{number}", title, f"{rng.choice(CLIENTS)} came too.", at)
        stories.append(with_evidence(story, "denial", f"{title} is denied") if rng.random() < 0.1 else story)
    return stories


@pytest.mark.parametrize("names", [(), (STAR, SMALL, QUIET), (STAR,)], ids=["watch", "celebrity", "one person"])
def test_every_story_is_linked_or_counted_under_each_of_its_names(agency, rng, names):
    agency.choose(*names)
    earlier = []
    for day in (FRIDAY - 2 * DAY, FRIDAY - DAY, FRIDAY):
        start = NOON - 12 * HOUR + (day - FRIDAY)
        events = [draw_event(rng, f"{day.day}e{number}", start) for number in range(rng.randint(5, 25))]
        for event in events:
            agency.add_event(*rng.choice([[], [], *earlier[-2:]])[:1], *event)
        earlier += events
        edition = agency.digest(day)
        stories = [story for event in events for story in event]
        rows = {(row["person"], row["url"]) for row in csv.DictReader(StringIO(render(edition, "csv")))}
        for shortened in list_forms(edition):
            text = render(shortened, "markdown")
            for name in names or (STAR, SMALL, QUIET):
                own = [story for story in stories if slug(name) in story.subject_ids]
                part = re.sub(r"^(  - )?\*\*[^\[].*|^>.*", "", under(name, text), flags=re.M)  # without quotations
                linked = list_linked(own, part)
                assert len(linked) + count_more(part) == len(own)
                assert all(f"]({story.url})" in text for story in own if story.evidence)
                assert all((name, story.url) in rows for story in own)
                assert text.count(f"\n## {name}\n") == bool(own)
            assert all(text.count(f"[{story.title}]({story.url})") <= 1 for story in stories)


@on_both_indexes
def test_another_headline_of_the_same_event_is_a_line_with_its_outlet_and_time(agency):
    libel = make_news("court", f"{STAR} takes a paper to task", at=NOON + HOUR)
    agency.add_event(FERRY, libel)
    part = under(STAR, agency.read())
    assert f"[{FERRY.title}]" in part
    assert f"[{libel.title}]" in part
    assert re.search(r"^- \[.*\) \(.+, 1[23]:00\)$", part, re.M)


def test_a_retelling_of_the_same_day_shrinks_to_its_outlet(agency):
    retelling = make_news("pier", f"{STAR} Buys Ferry", at=NOON + HOUR)
    agency.add_event(FERRY, retelling, make_news("dock", FERRY.title, at=NOON + 2 * HOUR))
    part = under(STAR, agency.read())
    assert part.lower().count("buys") == 1
    assert list_linked([FERRY, retelling], part) == [FERRY, retelling]
    assert "Also in [" in part


@pytest.mark.parametrize(
    "titles",
    [
        (f"{STAR} wins libel case against the evening paper", f"{STAR} loses libel case against the evening paper"),
        (f"{STAR} in the remake", f"{STAR} out of the remake"),
        (f"{STAR} invites {STRANGER} to the ferry", f"{STRANGER} invites {STAR} to the ferry"),
    ],
)
def test_a_headline_with_one_other_word_or_another_order_of_people_is_no_retelling(agency, titles):
    agency.add_event(make_news("dock", titles[0]), make_news("pier", titles[1], at=NOON + HOUR))
    assert [title for title in titles if f"[{title}]" in under(STAR, agency.read())] == list(titles)


def test_a_retelling_gets_its_line_back_if_it_is_retracted(agency):
    stories = [FERRY, make_news("pier", FERRY.title)]
    agency.add_event(*stories)
    (retelling,) = (story for story in stories if story.id != agency.digest().events[0].lead.id)
    agency.add(replace(retelling, notices=(Notice("retraction", "We have retracted this story."),)))
    assert "Retracted by its outlet" in under(STAR, agency.read())


def test_the_stories_beyond_twelve_lines_are_counted_and_linked(agency):
    agency.add(*make_many(29))
    part = under(STAR, render(agency.digest(), "markdown", web=WEB))
    assert part.count("**[") == 8
    assert count_lines(part) == 12
    link = re.search(r"^9 more stories\. \[All stories\]\((.*)\)$", part, re.M)[1]
    assert parse_qs(urlsplit(link).query) == {
        "q": ["celebrity:tamsin-orrery"],
        "copies": ["true"],
        "since": ["2026-11-20T00:00Z"],
        "until": ["2026-11-21T00:00Z"],
    }
    assert "29 stories, " in agency.read()


def test_more_lines_are_printed_for_a_raised_setting_and_for_several_days(agency):
    agency.add(*make_many(40))
    assert count_lines(render(agency.service.export(FRIDAY - DAY, FRIDAY), "markdown")) == 24
    agency.settings["digest_events"] = 20
    assert count_lines(agency.read()) == 20


def test_no_denial_is_only_counted_and_denials_come_first(agency):
    denials = [make_denial(f"no{number}", f"{STAR} denies the {THINGS[number]}") for number in range(15)]
    agency.add(*denials, *make_many(30))
    *_, shortest = list_forms(agency.digest())
    for edition in (agency.digest(), shortest):
        text = render(edition, "markdown")
        assert list_linked(denials, text) == denials
        assert "denies" in re.search(r"^- \[.*", text, re.M)[0]


def test_a_headline_that_might_turn_the_news_is_not_only_counted(agency):
    alive = make_news("alive", f"{STAR} is alive and well")
    agency.add(alive, *make_many(3))
    assert [clip.id for line in agency.digest().roster for clip in line.clips if clip.is_essential] == [alive.id]


def test_a_line_has_its_label_and_the_denial_that_came_overnight(agency):
    claim = f"{STAR} sells the mill, and leaves town by night"
    agency.add(*make_many(8, key="a"), *make_many(8, key="b"))
    rumour = with_evidence(make_news("mill", claim), "unnamed_source", "A source says that the mill is sold.")
    denial = make_denial("no", f"{STAR} denies that she sells the mill", NIGHT)
    agency.add_event(rumour, make_news("mill2", f"{STAR} sells the mill to a baker for a sack of gold"), denial)
    part = under(STAR, agency.read())
    assert part.count(f"**Denial reported:** “{denial.title}”") == 2
    (clip,) = (clip for line in agency.digest().roster for clip in line.clips if clip.id == rumour.id)
    assert clip.quote.label == "unnamed_source"


def test_a_couples_stories_are_only_counted_under_the_second_name(agency):
    agency.add(*make_many(7, f"{STAR} and {SMALL} see the"))
    text = agency.read()
    assert under(STAR, text).count("**[") == 7
    assert under(SMALL, text).strip() == f"7 stories under {STAR}."


def test_somebody_with_news_gets_a_count_of_mentions_and_somebody_without_gets_three(agency):
    mentions = make_many(5, f"{STRANGER} and the", f"{STAR} and {QUIET} looked on.")
    agency.add(FERRY, *mentions)
    text = agency.read()
    assert "Mentioned in 5 other stories." in under(STAR, text)
    assert under(MENTIONED, text).count(f"**{QUIET}:** [") == 3
    assert f"**{QUIET}:** Mentioned in 2 other stories." in text
    lines = {line["person"]["name"]: line for line in json.loads(agency.read("json"))["roster"]}
    assert len(lines[STAR]["mentions"]) == 5
    assert sum(row["person"] == QUIET for row in read_rows(agency)) >= 3


def test_the_digest_of_one_person_shows_the_mentions_of_any_other_watch(agency):
    mentions = make_many(5, f"{STRANGER} and the", f"{STAR} looked on.")
    agency.add(FERRY, *mentions)
    agency.ask(any_of_names(STAR))
    assert list_linked(mentions, under(MENTIONED, agency.read())) == mentions


def test_a_mention_that_denies_what_was_sent_is_printed_beside_news(agency):
    claim = make_news("mill", f"{STAR} sells the mill", at=NOON - DAY)
    agency.add(claim)
    agency.digest(FRIDAY - DAY)
    sentence = f"He denies that {STAR} sells the mill."
    denial = with_evidence(make_news("no", f"{STRANGER} speaks of the mill", sentence), "denial", sentence)
    agency.add_event(claim, denial)
    agency.add(FERRY)
    assert denial.url in under(MENTIONED, agency.read())


@on_both_indexes
def test_the_night_has_three_stories_of_each_person_and_a_count(agency):
    agency.add(FERRY, *make_many(5, at=NIGHT), make_news("tie", f"{SMALL} wears a tie", at=NIGHT))
    text = agency.read()
    assert re.findall(r"^##+ (.*)", text, re.M) == [STAR, SMALL]
    night, _, day = under(STAR, text).partition(f"**[{FERRY.title}]")
    assert count_lines(night) == night.count(", 21 November, ") == 3
    assert "2 more stories." in day
    assert count_lines(under(SMALL, text)) == 1
    assert "left out" not in agency.read()


def test_a_stored_digest_gets_the_stories_of_the_night_and_the_next_one_has_them_again(agency):
    agency.add(FERRY)
    agency.digest()
    tie = make_news("tie", f"{SMALL} wears a tie", at=NIGHT)
    agency.add(tie)
    assert tie.url in under(SMALL, agency.read())
    agency.now += DAY
    assert [event.lead.id for event in agency.digest(FRIDAY + DAY).events] == [tie.id]


def test_a_digest_with_only_a_retelling_is_sent_and_one_with_only_the_night_is_not(agency):
    first = make_news("tie", f"{SMALL} wears a tie", at=NOON - DAY)
    agency.add(first, make_news("night", FERRY.title, at=NIGHT))
    agency.digest(FRIDAY - DAY)
    assert agency.digest().is_empty
    assert "watch" not in agency.read()
    agency.add_event(first, make_news("tie2", first.title))
    (sent,) = agency.send()
    assert sent["events"] == []
    assert agency.message().subject == first.title


@pytest.mark.parametrize(("who", "is_borrowed"), [(STAR, True), ("Her sister", False)])
def test_a_summary_from_another_story_must_name_the_person(agency, who, is_borrowed):
    sentence = f"{who} bought a retired river ferry on Monday, and said that it will be a theatre with ninety seats."
    other = make_news("pier", f"What next for {STAR}?")
    mentions = [*other.mentions, replace(other.mentions[0], field="body", start=0, end=len(STAR))]
    other = replace(other, body=sentence, mentions=tuple(mentions if is_borrowed else other.mentions))
    agency.add_event(make_news("ferry", f"{STAR} buys a retired river ferry"), other)
    assert (sentence in agency.read()) == is_borrowed


def test_rumours_stay_out_if_the_reader_wants_none(agency):
    rumour = with_evidence(make_news("mill", f"{SMALL} sells the mill"), "unnamed_source", "A source says so.")
    agency.add(FERRY, rumour)
    agency.settings["digest_rumours"] = False
    assert rumour.url not in agency.read("json").partition('"roster"')[2]
    assert f"left out: {SMALL}." in agency.read()


def test_a_rumour_stays_in_if_a_mention_in_its_event_is_on_the_record(agency):
    rumour = with_evidence(make_news("mill", f"{SMALL} sells the mill"), "unnamed_source", "A source says so.")
    buyer = make_news("buyer", f"{STRANGER} buys the mill", f"It was that of {SMALL}.")
    agency.add_event(rumour, with_evidence(buyer, "on_record", "“It is mine,” he said.", STRANGER))
    agency.settings["digest_rumours"] = False
    assert rumour.url in under(SMALL, agency.read())


def test_stories_that_print_a_name_without_its_tag_are_linked_or_counted_under_no_name(agency):
    stories = [replace(story, people=(), mentions=()) for story in make_many(14, "A", f"{STAR} was at the door.")]
    agency.add(FERRY, *stories)
    agency.ask(f'"{STAR}" OR "{SMALL}"')
    part = under("Also", agency.read())
    assert len(list_linked(stories, part)) == 12
    assert "2 more stories." in part


def test_an_editors_tag_on_major_news_of_the_night_reaches_the_file(agency):
    death = make_news("quay", f"{STRANGER} dies at 80", f"{STAR} knew him.", NIGHT, happenings=("death",))
    agency.add(FERRY, death)
    path = agency.write()
    assert f"**{STAR}:** [{death.title}]" in under(MENTIONED, path.read_text("utf-8"))
    agency.correct("add-person", death, SMALL)
    assert f"\n## {SMALL}\n\n- [{death.title}]" in path.read_text("utf-8")


def test_the_table_has_a_row_for_each_name_with_the_time_in_the_last_columns(agency):
    agency.add(make_news("duet", f"{STAR} and {SMALL} sing a duet"))
    rows = read_rows(agency)
    assert list(rows[0])[-4:] == ["event", "person", "role", "time"]
    assert [(row["part"], row["person"], row["time"]) for row in rows] == [
        ("events", SMALL, "2026-11-20 12:00"),
        ("clips", STAR, "2026-11-20 12:00"),
    ]


def test_a_feed_has_each_story_once_with_all_its_names_and_the_count(agency):
    duet = make_denial("duet", f"{STAR} and {SMALL} deny a duet")
    agency.add(duet, *make_many(25))
    entries = etree.fromstring(agency.read("atom").encode()).findall("{*}entry")
    assert len({entry.findtext("{*}id") for entry in entries}) == len(entries)
    (content,) = (entry.findtext("{*}content") for entry in entries if entry.findtext("{*}title") == duet.title)
    assert STAR in content.partition("</b>")[0]
    assert SMALL in content.partition("</b>")[0]
    assert re.fullmatch(rf"{STAR}: \d more stories\.", entries[-2].findtext("{*}title"))
    assert entries[-1].findtext("{*}title") == f"{SMALL}: 1 story under {STAR}."


@pytest.mark.parametrize("language", ["en", "de", "es", "fr", "it", "pt"])
def test_every_format_links_the_same_stories_in_every_language(agency, language):
    stories = [*make_many(25), *make_many(5, f"{STAR} and {SMALL} see the", key="a"), *make_many(4, at=NIGHT, key="b")]
    stories += make_many(5, f"{STRANGER} and the", f"{STAR} and {QUIET} looked on.", key="c")
    agency.add(*stories)
    agency.add_event(FERRY, make_news("pier", FERRY.title))
    agency.settings |= {"digest_language": language, "web_address": WEB}
    message = agency.message()
    chat = "\n".join(f"{item.title} {item.url} {item.note}" for item in message.headlines)
    linked = list_linked(stories, agency.read())
    for text in (*(agency.read(form, language=language) for form in ("html", "text", "atom")), message.html, chat):
        assert [story for story in stories if story.url in text] == linked
        assert bool(re.search(r"more stor|other stor|Also in|\d stories", text)) == (language == "en")
    assert f"{WEB}/search?" in message.text
    assert f"{WEB}/search?" in chat


def test_a_mail_that_would_be_cut_off_has_fewer_lines_and_counts_the_rest(agency, monkeypatch):
    stories = make_many(20)
    agency.add(*stories)
    full_size = len(quopri.encodestring(agency.message().html.encode()))
    monkeypatch.setattr(messages, "MAX_HTML_BYTES", full_size - 1)
    message = agency.message()
    assert sum(story.url in message.html for story in stories) == 14
    assert "6 more stories." in message.html
    assert "6 more stories." in message.text
    assert "This mail is long" not in message.html
    monkeypatch.setattr(messages, "MAX_HTML_BYTES", 100)
    assert "11 more stories." in agency.message().html
    assert "This mail is long" in agency.message().html


def test_a_chat_gets_fewer_lines_rather_than_more_than_ten_messages(agency):
    for name in (STAR, SMALL, QUIET):
        agency.add(*make_many(15, f"{name} {'and then some ' * 30}", key=name[0]))
    message = agency.message()
    assert len(chat_payloads(DISCORD, replace(message, shorter_headlines=()))) > 10
    texts = [payload["content"] for payload in chat_payloads(DISCORD, message)]
    assert len(texts) <= 10
    assert " ".join(texts).count("/celebrity/news") + count_more(" ".join(texts)) == 45


@on_both_indexes
@pytest.mark.parametrize("remove", [Agency.hide, Agency.forget])
def test_a_removal_reaches_lines_retellings_counts_and_the_night(agency, remove):
    stories = make_many(22)
    retold = [FERRY, make_news("pier", FERRY.title)]
    night = make_news("tie", f"{SMALL} wears a tie", at=NIGHT)
    agency.add(*stories, night)
    agency.add_event(*retold)
    paths = [agency.write(form) for form in FILE_FORMATS]
    text = agency.read()
    line = next(story for story in stories if f"- [{story.title}]" in text)
    counted = next(story for story in stories if story.url not in text)
    lead, retelling = retold if f"[{FERRY.title}]({FERRY.url})" in text else reversed(retold)
    for story in (line, counted, lead, night):
        remove(agency, story)
    for text in (agency.read(), *(path.read_text("utf-8") for path in paths)):
        assert not [story for story in (line, counted, lead, night) if story.url in text]
        assert retelling.url in text
        assert FERRY.title in text
    part = under(STAR, agency.read())
    assert len(list_linked([*stories, retelling], part)) + count_more(part) == 21


def test_a_story_moves_to_the_person_whom_an_editor_adds(agency):
    stories = make_many(25)
    agency.add(*stories)
    path = agency.write()
    counted = next(story for story in stories if story.url not in path.read_text("utf-8"))
    agency.correct("add-person", counted, QUIET)
    assert counted.url in path.read_text("utf-8")
    assert f"about: {SMALL}.\n" in path.read_text("utf-8")


def test_a_correction_restores_no_line_that_was_deleted_from_a_file(agency):
    stories = [make_news(thing, f"{STAR} {verb} the {thing}") for thing, verb in zip(THINGS, "abcd", strict=False)]
    agency.add_event(*stories)
    path = agency.write()
    text = path.read_text("utf-8")
    deleted, hidden, kept = (story for story in stories if f"- [{story.title}]" in text)
    path.write_text("".join(line for line in text.splitlines(True) if deleted.url not in line), "utf-8")
    agency.hide(hidden)
    assert list_linked([deleted, hidden, kept], path.read_text("utf-8")) == [kept]


def test_a_digest_that_was_stored_without_clips_prints_as_a_selection(agency):
    agency.add(FERRY)
    fields = json.loads(StoredDigest(agency.digest(), ()).to_json())
    for line in fields["edition"]["roster"]:
        del line["clips"], line["overnight"], line["mentions"], line["max_lines"]
    edition = StoredDigest.from_json(json.dumps(fields)).edition
    assert "1 event, " in render(edition, "markdown")
    assert '"person"' not in render(edition, "csv")
