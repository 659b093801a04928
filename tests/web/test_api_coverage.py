"""Whatever a page shows, a program can get: each public page has a route, and each headline has its caveats."""

import re

from fastapi.routing import iter_route_contexts

from tests.support.web import API

ROUTES_OF_PAGES = {
    "/": ("/front", "/celebrities/trending"),
    "/search": ("/search",),
    "/search.{form}": ("/search",),
    "/stories/{key}": ("/stories/{key}",),
    "/pictures/{key}": ("/stories/{key}/picture",),
    "/clusters/{key}": ("/clusters/{key}",),
    "/threads/{key}": ("/threads/{key}",),
    "/celebrities": ("/celebrities", "/celebrities/covered", "/celebrities/trending"),
    "/celebrities/{slug}": ("/celebrities/{slug}", "/celebrities/{slug}/news", "/celebrities/{slug}/chronology"),
    "/report": ("/report",),
    "/report.xlsx": ("/report",),
    "/sites": ("/sites", "/health"),
    "/digests/{day}": ("/digests/{day}",),
    "/digests/{day}/download": ("/digests/{day}",),
}
PAGES_WITHOUT_ROUTE = {
    "/digests": "It has only links to the digests of a month.",
    "/digests/latest": "It redirects to the digest of a day.",
    "/words": "It explains the labels, and is the same on every server.",
    "/sign-in": "A program sends a key instead.",
    "/unsubscribe/{key}/{secret}": "It is for the recipient of a mail.",
    "/confirm/{key}/{secret}": "It is for the recipient of a mail.",
}
# These are no pages: the API, the feeds, the probes and the static files.
NO_PAGE = re.compile(r"/(api/.*|feed.*|rss|healthz|readyz|metrics)|.*\.(css|js|svg|ico|txt|xml|atom|rss)")
HEADLINE_FIELDS = {"headline", "title"}
OTHER_MODELS_WITH_HEADLINE = {"Suggestion"}  # its field is `text`
IN_A_DIGEST = "A digest is kept as it went out. Its items have their caveats in `quote`, `updates` and `later`."
MODELS_WITHOUT_CAVEATS = {
    **dict.fromkeys(("DigestEntry", "BriefEvent", "Clip"), IN_A_DIGEST),
    "StoryLink": "In `related`, its item has its caveats. In `others` and `first`, it is shown by its outlet alone.",
    **dict.fromkeys(("ItemUpdate", "LaterHeadline", "StoryChange"), "It is itself a caveat, in a digest."),
    **dict.fromkeys(("CoverageReport", "WatchDetail"), "Its title is no headline."),
    **dict.fromkeys(("ReportStory", "ReportReprint"), "Only a workbook has them. The API leaves their lists empty."),
    "TimelineEntry": "The same story is beside it in `stories`, with its caveats.",
    "TextChange": "It is an edit of a story that is in the same response.",
    "ChangeSummary": "It tells an editor which story they have corrected.",
}


def is_public(client, path):
    """Return whether a visitor gets past the question of who they are."""
    response = client.get(re.sub(r"\{.+?\}", "x", path))
    return response.status_code not in (401, 403) and not response.headers.get("location", "").startswith("/sign-in")


def list_response_models(schema):
    """Return the fields of each model that a response can contain, by the model's name."""
    models = schema["components"]["schemas"]
    responses = [operation["responses"] for methods in schema["paths"].values() for operation in methods.values()]
    pending, fields = [responses], {}
    while pending:
        for name in set(re.findall(r"#/components/schemas/([\w-]+)", str(pending.pop()))) - fields.keys():
            fields[name] = set(models[name].get("properties", ()))
            pending.append(models[name])
    return fields


def test_every_public_page_has_a_route_or_a_reason_to_have_none(client):
    paths = {route.path for route in iter_route_contexts(client.app.routes) if "GET" in route.methods}
    pages = {path for path in paths if not NO_PAGE.fullmatch(path) and is_public(client, path)}
    assert pages == ROUTES_OF_PAGES.keys() | PAGES_WITHOUT_ROUTE.keys()
    assert {f"{API}{route}" for routes in ROUTES_OF_PAGES.values() for route in routes} <= paths


def test_every_response_model_with_a_headline_has_caveats_or_a_reason_to_have_none(client):
    models = list_response_models(client.get(f"{API}/openapi.json").json())
    with_headline = {name for name, fields in models.items() if fields & HEADLINE_FIELDS} | OTHER_MODELS_WITH_HEADLINE
    assert {"StorySummary", "ClusterSummary", "ThreadHeadline"} <= with_headline
    assert {name for name in with_headline if "caveats" not in models[name]} == MODELS_WITHOUT_CAVEATS.keys()
