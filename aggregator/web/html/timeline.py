"""A celebrity's page for a period, which is a timeline."""

from fastapi import Response
from fastapi.responses import RedirectResponse

from aggregator.model import Person
from aggregator.web.context import AppContext
from aggregator.web.html.rendering import render_page
from aggregator.web.readers import ReaderState
from aggregator.web.requests.parameters import FilterParams
from aggregator.web.views.people.person_page import list_years
from aggregator.web.views.people.person_period import load_person_period


def timeline_page(
    context: AppContext, person: Person, reader: ReaderState, days: FilterParams, companion_id: str
) -> Response:
    """The main events of a period, oldest first. Raises BadInput, UnknownPerson.

    days: has `since` and `until`. companion_id: if it isn't empty, only stories that are about both people count.
    """
    companion = context.person(companion_id) if companion_id else None
    people = [person, companion] if companion and companion.id != person.id else [person]
    ids = tuple(member.id for member in people)
    if not all(map(context.is_listed, ids)):  # we compile no profile of a minor or a private person
        return RedirectResponse(days.url("/search", celebrity=ids, sort="oldest"))
    return render_page(
        "timeline",
        context,
        reader=reader,
        people=people,
        ids=ids,
        days=days,
        years=list_years(context, *people),
        period=load_person_period(context, people, days.between(context.now()), reader.hidden),
    )
