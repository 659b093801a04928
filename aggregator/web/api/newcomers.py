"""Endpoints for newcomers: names in stories that are not in the gazetteer. They need a key with the scope `review`."""

from typing import Annotated, Literal, Self

from fastapi import APIRouter, Query, Response
from pydantic import BaseModel, ConfigDict, Field, model_validator

from aggregator.people.gazetteer.changes.review import Review
from aggregator.web.api.responses import EXAMPLES, documented
from aggregator.web.requests.dependencies import CurrentContext, CurrentReloader, ReviewKey
from aggregator.web.views.review.newcomers import NewcomerSummary, ReviewResult, find_newcomers, record_review

router = APIRouter(prefix="/newcomers", tags=["newcomers"])
MAX_NEWCOMERS = 100


class ReviewRequest(BaseModel):
    """A decision about a name."""

    model_config = ConfigDict(frozen=True, extra="forbid", json_schema_extra={"examples": [EXAMPLES["decide"]]})

    name: str = Field(min_length=1, max_length=200, description="As in the list of newcomers.")
    verdict: Literal["person", "alias", "nobody"] = Field(
        description="`person`: add them. `alias`: another name of a known person. `nobody`: don't propose it again."
    )
    of: str = Field(
        default="",
        max_length=100,
        pattern=r"^[\w.'-]*$",
        description="The id of the known person. Only for the verdict `alias`.",
    )
    reason: str = Field(default="", max_length=500, description="A note for the journal.")

    @model_validator(mode="after")
    def _check_alias_target(self) -> Self:
        if (self.verdict == "alias") != bool(self.of):
            raise ValueError("give `of`, the id of the known person, if and only if the verdict is alias")
        return self


@router.get("", responses=documented("newcomers", 401, 403), summary="Names that are not in the gazetteer")
def list_newcomers(
    key: ReviewKey,
    context: CurrentContext,
    limit: Annotated[int, Query(ge=1, le=MAX_NEWCOMERS, description="The maximum number of names.")] = 20,
) -> tuple[NewcomerSummary, ...]:
    """Unknown people who are named in at least three stories from two outlets, the most certain first."""
    return find_newcomers(context, limit)


@router.post(
    "/reviews",
    status_code=201,
    responses=documented("decision", 401, 403, 404, 408, 409, 413, also=201),
    summary="Decide about a newcomer",
)
def create_review(
    body: ReviewRequest, key: ReviewKey, context: CurrentContext, reloader: CurrentReloader, response: Response
) -> ReviewResult:
    """Adds a line to the journal, like `aggregator people newcomers NAME --accept`, and returns 201.

    Repeating a decision returns the first one with 200. A decision that contradicts the gazetteer returns 409. The
    pages and the API apply it at once; the stored stories that it concerns are tagged again in the background.
    """
    person_id = context.person(body.of).id if body.of else ""
    result, is_new = record_review(reloader, Review(body.name, body.verdict, person_id), key, body.reason)
    response.status_code = 201 if is_new else 200
    return result
