"""The endpoint that completes what somebody is typing."""

from dataclasses import dataclass
from typing import Annotated

from fastapi import APIRouter, Query

from aggregator.search.suggest import Suggestion
from aggregator.web.api.responses import documented
from aggregator.web.requests.dependencies import CurrentContext
from aggregator.web.views.headlines import complete_suggestions

router = APIRouter(tags=["suggest"])


@dataclass(frozen=True, slots=True)
class Suggestions:
    """Completions for what somebody is typing: people (those with stories first), then events, then sites."""

    suggestions: tuple[Suggestion, ...]


@router.get("/suggest", responses=documented("suggest"), summary="Complete what is being typed")
def list_suggestions(
    q: Annotated[str, Query(max_length=200, description="The start of a name.", examples=["tayl"])],
    context: CurrentContext,
    limit: Annotated[int, Query(ge=1, le=20)] = 8,
) -> Suggestions:
    """Matches the names of celebrities, couples and groups (even if misspelt), recent headlines, and sites.

    `value` is the id of the celebrity or cluster, or else the text to search for.
    """
    return Suggestions(complete_suggestions(context, context.suggester.suggest(q, limit)))
