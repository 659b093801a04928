"""A date at either end of the calendar gets an answer or a refusal."""

from dataclasses import replace
from zoneinfo import ZoneInfo

import pytest

from aggregator.config import Config
from aggregator.web.context import AppContext
from tests.support.newsroom import ODALYS, make_full_story
from tests.support.web import NOW, add_stories, make_app_from_context, make_client, make_web_gazetteer

DATES = ("0001-01-01", "0001-01-01T00:00:00Z", "0001", "9999-12-30", "9999-12-31", "9999-12-31T23:59:59Z")
PATHS = (
    "/?day={}",
    "/digests/{}",
    "/search?q=before:{}",
    "/search?q=date:{}",
    "/api/v1/search/timeline?q=bakery&since={}",
    "/api/v1/search/timeline?q=bakery&until={}",
    "/api/v1/search/timeline?q=since:{}&unit=month",
    "/api/v1/search/timeline?q=until:{}&unit=month",
    "/report?q=bakery+date:{}",
    f"/api/v1/celebrities/{ODALYS.id}/with?since={{}}",
    f"/api/v1/celebrities/{ODALYS.id}/with?until={{}}",
)


@pytest.fixture(params=["America/Los_Angeles", "Pacific/Auckland"])
def client(index, request):
    add_stories(index, [replace(make_full_story(), people=(ODALYS,))])
    clock = replace(NOW, zone=ZoneInfo(request.param))
    config = Config.load().model_copy(update={"web_rate": 1000.0})
    return make_client(make_app_from_context(AppContext(config, index, make_web_gazetteer(), lambda: clock)))


@pytest.mark.slow
def test_no_far_date_is_a_server_error(client):
    statuses = {client.get(path.format(date)).status_code for path in PATHS for date in DATES}
    assert statuses == {200, 400, 422}


@pytest.mark.parametrize(
    ("bounds", "total"),
    [
        ("since=0001-01-01T00:00:00Z&until=9999-12-31T23:59:59Z", 1),
        ("since=0001-01-01&until=9999-12-31", 1),
        ("since=9999-01-01", 0),
        ("until=0001-01-01T00:00:00Z", 0),
    ],
)
def test_far_dates_can_be_the_ends_of_a_range(client, bounds, total):
    assert client.get(f"/api/v1/search?q=bakery&{bounds}").json()["total"] == total
