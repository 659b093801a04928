"""What the pages and the API may show about a person. The operator's own list is private, because it names clients."""

from dataclasses import replace
from datetime import date

from aggregator.people.facts import (
    GroupMembership,
    PersonFacts,
    RelatedPerson,
    describe_link,
    get_facts,
    write_notice,
)
from aggregator.people.gazetteer.entry import FROM_USER
from aggregator.people.gazetteer.gazetteer import Gazetteer


def get_public_facts(gazetteer: Gazetteer, slug: str, today: date) -> PersonFacts:
    """Return `get_facts` without all that the operator has entered.

    A shipped fact that the operator has replaced is probably wrong, so it is left out too.
    """
    facts = get_facts(gazetteer, slug, today)
    if facts.stories_only:
        return facts
    slug = gazetteer.person(slug).id
    entry = gazetteer.entries.get(slug) or gazetteer.retired[slug]
    origins = {fact: origin for fact, origin in facts.origins.items() if origin != FROM_USER}
    related = tuple(
        _without_own_deaths(gazetteer, slug, relative)
        for relative in facts.related
        if not _is_own_tie(gazetteer, slug, relative)
    )
    used_origins = {entry.origin, *origins.values(), *(relative.origin for relative in related if relative.origin)}
    return PersonFacts(
        aliases=tuple(alias.text for alias in entry.public_aliases),
        occupations=() if entry.origin_of("occupations") == FROM_USER else facts.occupations,
        born=facts.born if "born" in origins else None,
        died=facts.died if "died" in origins else None,
        qid=None if entry.origin_of("qid") == FROM_USER else facts.qid,
        related=related,
        groups=tuple(group for group in facts.groups if not _is_own_group(gazetteer, slug, group)),
        origins=origins,
        notice=write_notice(used_origins - {FROM_USER}),
    )


def _is_own_tie(gazetteer: Gazetteer, slug: str, relative: RelatedPerson) -> bool:
    """Return whether the operator has entered a relationship, or the band to which one of the two belongs."""
    if relative.origin:
        return relative.origin == FROM_USER
    band_id = slug if relative.kind == "member" else relative.id
    return any(group.id == band_id and group.origin == FROM_USER for group in gazetteer.groups)


def _is_own_group(gazetteer: Gazetteer, slug: str, membership: GroupMembership) -> bool:
    """Return whether a person's membership in a group or couple comes from the operator's own list.

    A shipped couple counts too if it is current only because the operator says so.
    """
    if membership.kind != "couple":
        return any(group.name == membership.name and group.origin == FROM_USER for group in gazetteer.groups_of(slug))
    couples = [couple for couple in gazetteer.couples if couple.name == membership.name]
    links = (gazetteer.link(slug, other) for couple in couples for other in couple.people)
    return FROM_USER in (*(couple.origin for couple in couples), *(link.origin for link in links if link))


def _without_own_deaths(gazetteer: Gazetteer, slug: str, relative: RelatedPerson) -> RelatedPerson:
    """Describe a relationship without a death that the operator has entered, and without saying that it lasts."""
    link = gazetteer.link(slug, relative.id)
    if link is None or relative.status is None:
        return relative
    couple = (gazetteer.entries[slug], gazetteer.entries[relative.id])
    if not any(entry.died and entry.origin_of("died") == FROM_USER for entry in couple):
        return relative
    undated = replace(relative, status="former" if link.is_over else "unknown")
    return replace(undated, description=describe_link(link, undated.status, None))
