"""The page on which an editor decides which spellings count for a person."""

from typing import Any, get_args

from fastapi import APIRouter, Request, Response

from aggregator.crawl.schedule.people_changes import is_retag_pending
from aggregator.errors import BadInput
from aggregator.operations.corrections.spellings import SpellingReview
from aggregator.people.gazetteer.changes.operations import SetSpellings
from aggregator.people.gazetteer.spelling_rules import SpellingRule, SpellingUse
from aggregator.web.manage.corrections import redirect_to_result, render_form, submit
from aggregator.web.requests.dependencies import CurrentContext, CurrentReloader, Slug
from aggregator.web.requests.forms import Form, ReviewSession, SubmittedForm
from aggregator.web.requests.problem import Conflict
from aggregator.web.views.review.newcomers import write_change

router = APIRouter()
MAX_READ_STORIES = 1_000  # tagging them takes a few seconds
MAX_SPELLINGS = 50  # the most frequent ones are listed, and all that have a rule
_USES: tuple[SpellingUse, ...] = get_args(SpellingUse)


@router.api_route("/celebrities/{slug}/spellings", methods=["GET", "POST"])
def spellings_page(
    slug: Slug, session: ReviewSession, context: CurrentContext, reloader: CurrentReloader, request: Request, form: Form
) -> Response:
    """List the spellings that matched. A POST previews a change of their rules, or saves the previewed one."""
    person = context.person(slug)
    review = SpellingReview(context.index, context.gazetteer, person.id, MAX_READ_STORIES)
    is_retired = person.id in context.gazetteer.retired

    def render(**values: Any) -> Response:
        spellings = review.list_spellings()
        listed = spellings[:MAX_SPELLINGS] + [each for each in spellings[MAX_SPELLINGS:] if each.use != "on"]
        defaults: dict[str, Any] = {
            "person": person,
            "is_retired": is_retired,
            "spellings": listed,
            "unlisted": len(spellings) - len(listed),
            "total": review.count_stories(),
            "max_stories": MAX_READ_STORIES,
            "is_pending": is_retag_pending(context.index, context.config, person.id),
            "changes": (),
            "removal": None,
        }
        return render_form("spellings", context, session, request, **(defaults | values))

    if request.method == "GET" or form["undo"]:
        return submit(context, session, request, form, render)
    try:
        if is_retired:
            raise BadInput(f"{person.name} is retired, so no spelling counts for new stories")
        changes = review.select_changes(_read_rules(form))
        if not changes:
            raise BadInput("Nothing would change. Choose another setting for a spelling first")
        if not form["save"]:
            return render(changes=changes, removal=review.preview(changes))
        text = f"Changed the spellings of {person.name}: {'; '.join(rule.describe() for rule in changes)}"
        change = write_change(reloader, SetSpellings(person.id, changes), session.key, text)
    except (BadInput, Conflict) as error:
        return render(status=400, errors=[str(error)])
    return redirect_to_result(request, change)


def _read_rules(form: SubmittedForm) -> list[SpellingRule]:
    """Read the fields `spelling`, and `use-N` for the Nth of them. Raises BadInput."""
    rules = []
    for number, text in enumerate(form.getlist("spelling"), start=1):
        use = next((use for use in _USES if use == form[f"use-{number}"]), None)
        if use is None:
            raise BadInput("This form has no known setting for a spelling; reload the page and try again")
        rules.append(SpellingRule(text, use))
    return rules
