"""Endpoints for sites and their health, digests, and suggestions."""

from dataclasses import dataclass
from datetime import date
from typing import Annotated

from fastapi import APIRouter, Path, Query

from aggregator.digest import Edition
from aggregator.search.suggest import Suggestion
from aggregator.web.api.responses import documented
from aggregator.web.html.editions import full_digest, period_digest
from aggregator.web.requests.dependencies import CurrentContext
from aggregator.web.views.sites import OverallHealth, SiteActivity, overall_health, site_activity

router = APIRouter()


@dataclass(frozen=True, slots=True)
class Suggestions:
    """Completions for what somebody is typing: people (those with stories first), then events, then sites."""

    suggestions: tuple[Suggestion, ...]


@router.get("/sites", tags=["sites"], responses=documented("sites"), summary="The sites that have stories")
def list_sites(context: CurrentContext) -> tuple[SiteActivity, ...]:
    """Sorted by name. `status` says whether a site still publishes at its usual rate."""
    return site_activity(context)


@router.get("/health", tags=["sites"], responses=documented("health"), summary="Whether stories are arriving")
def get_health(context: CurrentContext) -> OverallHealth:
    """For monitoring. Returns 503 if the index is unavailable."""
    return overall_health(context)


@router.get("/digests/{day}", tags=["digests"], responses=documented("digest"), summary="The digest of a day")
def get_digest(
    day: Annotated[date, Path(examples=["2026-11-05"])],
    context: CurrentContext,
    since: Annotated[str, Query(max_length=40, description="Also cover the days since this one, up to 31.")] = "",
) -> Edition:
    """The day's events, and its stories by celebrity, each with an excerpt and a link.

    A digest of several days has no stories by celebrity.
    """
    return period_digest(context, since, day) if since else full_digest(context, day)


@router.get("/suggest", tags=["suggest"], responses=documented("suggest"), summary="Complete what is being typed")
def list_suggestions(
    q: Annotated[str, Query(max_length=200, description="The start of a name.", examples=["tayl"])],
    context: CurrentContext,
    limit: Annotated[int, Query(ge=1, le=20)] = 8,
) -> Suggestions:
    """Matches the names of celebrities, couples and groups (even if misspelt), recent headlines, and sites.

    `value` is the id of the celebrity or cluster, or else the text to search for.
    """
    return Suggestions(context.suggester.suggest(q, limit))
