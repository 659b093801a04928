"""`sites check` and a crawl name the limit that has cut a source."""

import pytest

from tests.support.exchange import STORY_HTML


@pytest.mark.parametrize(
    ("max_bytes", "limit"), [(5_000_000, "limit of 1,048,576 characters"), (100_000, "limit of 100,000 bytes")]
)
def test_a_check_and_the_log_of_a_crawl_name_the_limit(project, site, max_bytes, limit):
    site.put("/story/island", STORY_HTML)
    entry = f"<title>An island</title><link>/story/island</link><description>{'word ' * 250_000}</description>"
    site.put("/feed", f'<rss version="2.0"><channel><item>{entry}</item></channel></rss>')
    project.add_site("daily", feeds=(site.url("/feed"),))
    for command in (("sites", "check", "daily"), ("crawl", "daily")):
        result = project.run(*command, DOWNLOAD_MAXSIZE=str(max_bytes))
        assert limit in result.out + result.err
