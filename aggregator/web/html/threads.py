"""The page of a thread: the story so far."""

from fastapi import APIRouter, Response
from fastapi.responses import HTMLResponse, RedirectResponse

from aggregator.web.html.rendering import render_page
from aggregator.web.readers import CurrentReader
from aggregator.web.requests.dependencies import CurrentContext, ThreadId
from aggregator.web.requests.forms import Form, OptionalSession, ReviewSession
from aggregator.web.requests.parameters import SearchParams
from aggregator.web.views import followed
from aggregator.web.views.events import threads
from aggregator.web.views.events.hidden_outlets import OutletFilter

router = APIRouter(include_in_schema=False, default_response_class=HTMLResponse)


@router.get("/threads/{key}")
def thread_page(key: ThreadId, context: CurrentContext, reader: CurrentReader, session: OptionalSession) -> Response:
    """Show the turning points of a thread, newest first. On this page, an editor can take events out of it."""
    thread = threads.load_thread(context, key)
    if thread.id != key:
        return RedirectResponse(f"/threads/{thread.id}")
    params = SearchParams(q=f"thread:{key}")
    followed_ids = {search: followed.followed_thread(context, search) for search in reader.searches}
    visible = OutletFilter(context, reader.hidden).filter_thread(thread)
    return render_page(
        "thread",
        context,
        reader=reader,
        thread=visible,
        caveats=threads.read_thread_caveats(context, [visible], reader.hidden),
        params=params,
        # After a merge, the reader's lists still have the old id.
        search_key=next((search for search, id in followed_ids.items() if id == key), followed.search_key(params)),
        mute_key=next((id for id in reader.muted_threads if threads.current_id(context, id) == key), key),
        days=threads.stories_per_day(context, thread),
        editor=session if session and "review" in session.key.may else None,
    )


@router.post("/threads/{key}/remove")
def remove_event(key: ThreadId, context: CurrentContext, session: ReviewSession, form: Form) -> Response:
    """Take an event out of the thread, and show what is left of it."""
    threads.remove_event(context, form["event"], key, session.key)
    return RedirectResponse(f"/threads/{key}" if threads.find_thread(context, key) else "/", 303)
