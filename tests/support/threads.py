"""Invented running stories: one singer has a divorce and a lawsuit at the same time."""

from aggregator.clusters import profile
from aggregator.model import Mention
from tests.support.stories import make_person, make_story

ODALYS, TAVIAN, BRAM = "odalys-merrowick", "tavian-brightwater", "bram-quillfeather"
DIVORCE = (
    (0, "Odalys Merrowick files for divorce from Tavian Brightwater", "Their marriage ends with a petition."),
    (8, "Tavian Brightwater wants the lighthouse in divorce from Odalys Merrowick", "A prenup covers the marriage."),
    (16, "Odalys Merrowick and Tavian Brightwater split custody of parrot in divorce", "A mediator met both."),
    (24, "Tavian Brightwater toasts divorce from Odalys Merrowick with sailors", "The marriage was dissolved."),
    (32, "Odalys Merrowick auctions ring from Tavian Brightwater after divorce", "Bidders queued at dawn."),
    (40, "Odalys Merrowick writes opera about divorce from Tavian Brightwater", "Rehearsals begin in spring."),
)
LAWSUIT = (
    (1, "Odalys Merrowick sued by drummer over unpaid royalties", "The drummer claims royalties for a chorus."),
    (10, "Judge lets lawsuit against Odalys Merrowick proceed", "A jury will weigh the drummer's royalties."),
)
UNRELATED = (
    (5, "Odalys Merrowick opens a bakery by the harbour", "She sells buns and plum tarts."),
    (6, "Bram Quillfeather climbs a volcano barefoot", "His guide carried the sandals."),
)


def make_thread_story(key, at, title, body="", site="tattle", **fields):
    """Return a story that is tagged with the people in its title."""
    names = {id: id.replace("-", " ").title() for id in (ODALYS, TAVIAN, BRAM)}
    starts = {id: title.index(name) for id, name in names.items() if name in title}
    people = tuple(map(make_person, starts))
    mentions = tuple(
        Mention(id, "title", start, start + len(names[id]), names[id], "full name", 1.0) for id, start in starts.items()
    )
    fields = {"people": people, "mentions": mentions, "profile": profile(title, body, people), **fields}
    return make_story(key, title, body, at=at, site=site, **fields)


def make_thread_stories(shift=0):
    """Return the stories `divorce0` …, `lawsuit0` … and `alone0` …, oldest first. Three outlets cover the first."""
    stories = [
        make_thread_story(f"{name}{number}", at + shift, title, body)
        for name, rows in (("divorce", DIVORCE), ("lawsuit", LAWSUIT), ("alone", UNRELATED))
        for number, (at, title, body) in enumerate(rows)
    ]
    _, title, body = DIVORCE[0]
    stories += [make_thread_story(site, shift + 0.1, f"{title}!", body, site) for site in ("harbourpost", "whisper")]
    return sorted(stories, key=lambda story: story.published)


def get_threads(index, stories):
    """Return the stored thread of each story, by id."""
    return {story.id: story.thread for story in index.get([story.id for story in stories])}
