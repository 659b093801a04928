"""Stories whose body the two extractors disagreed about are counted per site."""

from dataclasses import replace

from aggregator.index import Index
from aggregator.operations.health.quality import measure_quality
from tests.index.stories import day, story


def test_doubtful_bodies_are_counted_per_site_and_period(index: Index) -> None:
    def doubtful(key: str, at: float):
        return replace(story(key, f"Title {key}", f"Body {key}", at=at), body_doubt="shorter")

    sure = story("sure", "Title", "Body", at=9.5)
    elsewhere = replace(doubtful("elsewhere", 9.5), site="whisper")
    index.put([sure, doubtful("a", 9.5), doubtful("b", 9.6), doubtful("old", 3), elsewhere])
    index.refresh()
    counts = {
        site.site: (site.recent.doubtful_bodies, site.past.doubtful_bodies) for site in measure_quality(index, day(10))
    }
    assert counts == {"tattle": (2, 1), "whisper": (1, 0)}
