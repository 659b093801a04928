"""Lists who has most stories in a period, for the page of people and for the API."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from aggregator.search.ranking.caveat_reading import read_caveats_by_id
from aggregator.search.ranking.caveats import Caveats
from aggregator.web.context import AppContext
from aggregator.web.readers import ReaderState
from aggregator.web.views import mutes
from aggregator.web.views.chosen_period import ChosenPeriod
from aggregator.web.views.people.person_news import CoveredPerson, most_covered_people


@dataclass(frozen=True, slots=True)
class CoveredPeople:
    """The people with most stories. caveats: those of their headlines, by story id."""

    people: Sequence[CoveredPerson]
    caveats: Mapping[str, Caveats]


def load_covered_people(context: AppContext, period: ChosenPeriod | None, reader: ReaderState) -> CoveredPeople:
    """Return the most covered people whom a reader may see. period: by default, the last week."""
    people = mutes.filter_covered(context, reader, most_covered_people(context, period))
    looks_back = period is not None and period.is_long(context.now())
    story_ids = [person.story.id for person in people if person.story]
    return CoveredPeople(people, read_caveats_by_id(context.index, story_ids, reader.hidden, is_past=looks_back))
