"""Both index backends give the same responses."""

import re
from uuid import uuid4

import pytest

from aggregator.index import Index, open_index
from tests.support.backends import temporary_server_index
from tests.support.newsroom import make_full_story
from tests.support.web import add_stories, make_app, make_client, make_sample_stories

PATHS = (
    "/api/v1/search?q=lighthouse&facets=true&copies=true",
    "/api/v1/search?q=boats+race&limit=5",
    "/api/v1/search?celebrity=Odavian&since=2026-11-10&limit=50",
    "/api/v1/clusters?site=harbourpost&site=quaystreet&since=2+weeks+ago",
    f"/api/v1/clusters/{make_full_story().id}",
    "/api/v1/celebrities?name=Odavian",
    "/api/v1/celebrities/trending",
    "/api/v1/celebrities/tavian-brightwater/timeline?unit=week&timezone=Asia/Tokyo",
    "/api/v1/celebrities/odalys-merrowick/with",
    "/api/v1/celebrities/tavian-brightwater/terms",
    "/api/v1/sites",
    "/api/v1/health",
    "/api/v1/digests/2026-11-20",
    "/feeds/search.json?q=boats",
    "/",
    "/?since=2026-11-01&missed_by=harbourpost",
    "/?since=2026-11-01&site=quaystreet",
    "/?found_since=2026-11-19T12:30Z",
    "/search?celebrity=odalys-merrowick",
    "/celebrities?since=2026-11-01",
    f"/clusters/{make_full_story().id}",
    "/celebrities/tavian-brightwater",
    "/digests",
)


def normalise(text: str) -> str:
    """Remove cursors and scores, which differ between backends."""
    return re.sub(r'"next":"[^"]+"|after=[\w.%-]+|"score":[\d.]+', "", text)


@pytest.mark.elasticsearch
def test_both_backends_give_the_same_responses(sample_index: Index, elasticsearch: str) -> None:
    with temporary_server_index(elasticsearch, f"web-{uuid4().hex[:8]}") as url:
        index = open_index(url)
        index.cache_stories()
        add_stories(index, make_sample_stories())
        embedded, remote = (make_client(make_app(backend)) for backend in (sample_index, index))
        for path in PATHS:
            response = embedded.get(path)
            assert response.status_code == 200
            assert normalise(remote.get(path).text) == normalise(response.text), path
        index.close()
