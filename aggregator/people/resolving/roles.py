"""Scores how much a story is about each person in it."""

from collections import Counter
from collections.abc import Iterable, Sequence

from aggregator.model import Mention, Role
from aggregator.people.name_lists import is_in_list

LEAD_CHARS = 400  # the start of the body, about two paragraphs, which says what the story is about
MIN_SUBJECT_MENTIONS = 3  # in the body, for someone in the lead to be a subject
MIN_SUBJECT_SHARE = 0.5  # of the most mentioned person's count; at 0.34, one bystander in 12 became a subject
TITLE_WEIGHT, LEAD_WEIGHT, SHARE_WEIGHT = 0.5, 0.2, 0.3  # the parts of salience; they add up to 1
BAND_RULE = "band before a member"  # the `Mention.rule` of a band that is followed by a listed member

Roles = dict[str, tuple[Role, float]]  # the role and the salience, by `Mention.person`


def assign_roles(mentions: Iterable[Mention], has_body: bool, list_lines: Sequence[tuple[int, int]] = ()) -> Roles:
    """Return the role and the salience (0 to 1) of each person. In a story without a body, everyone is a subject.

    list_lines: the spans of the body's lists of people, in text order. Whoever is named only there counts as named
    once, and somebody's many nominations don't make the others' share smaller.
    """
    mentions = tuple(mentions)
    body_mentions = [mention for mention in mentions if mention.field == "body"]
    body_counts = Counter(mention.person for mention in body_mentions)
    prose_counts = Counter(mention.person for mention in body_mentions if not is_in_list(mention.start, list_lines))
    for person in body_counts.keys() - prose_counts.keys():
        body_counts[person] = 1
    max_count = max((prose_counts or body_counts).values(), default=0)
    in_title = {mention.person for mention in mentions if mention.field == "title"}
    in_lead = {mention.person for mention in body_mentions if mention.start < LEAD_CHARS}
    roles: Roles = {}
    for person in dict.fromkeys(mention.person for mention in mentions):
        share = min(1.0, body_counts[person] / max_count) if max_count else 1.0
        is_in_lead = person in in_lead or not has_body
        salience = TITLE_WEIGHT * (person in in_title) + LEAD_WEIGHT * is_in_lead + SHARE_WEIGHT * share
        is_frequent = body_counts[person] >= MIN_SUBJECT_MENTIONS and share >= MIN_SUBJECT_SHARE
        is_subject = person in in_title or (is_in_lead and is_frequent)
        roles[person] = ("about" if is_subject else "mention", round(salience, 3))
    return roles
