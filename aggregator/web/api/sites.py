"""Endpoints for the sites, and for whether their stories are arriving."""

from fastapi import APIRouter

from aggregator.web.api.responses import documented
from aggregator.web.requests.dependencies import CurrentContext
from aggregator.web.views.sites import OverallHealth, SiteActivity, overall_health, site_activity

router = APIRouter(tags=["sites"])


@router.get("/sites", responses=documented("sites"), summary="The sites that have stories")
def list_sites(context: CurrentContext) -> tuple[SiteActivity, ...]:
    """Sorted by name. `status` says whether a site still publishes at its usual rate."""
    return site_activity(context)


@router.get("/health", responses=documented("health"), summary="Whether stories are arriving")
def get_health(context: CurrentContext) -> OverallHealth:
    """For monitoring. Returns 503 if the index is unavailable."""
    return overall_health(context)
