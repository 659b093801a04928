"""Stories whose body the two extractors disagreed about are counted per site."""

from dataclasses import replace

from aggregator.index import Index
from aggregator.operations.health.quality import measure_quality
from tests.support.stories import day, make_story


def test_doubtful_bodies_are_counted_per_site_and_period(index: Index) -> None:
    def make_doubtful_story(key: str, at: float):
        return replace(make_story(key, f"Title {key}", f"Body {key}", at=at), body_doubt="shorter")

    reliable = make_story("sure", "Title", "Body", at=9.5)
    other_site = replace(make_doubtful_story("elsewhere", 9.5), site="whisper")
    index.put(
        [
            reliable,
            make_doubtful_story("a", 9.5),
            make_doubtful_story("b", 9.6),
            make_doubtful_story("old", 3),
            other_site,
        ]
    )
    index.refresh()
    counts = {
        site.site: (site.recent.doubtful_bodies, site.past.doubtful_bodies) for site in measure_quality(index, day(10))
    }
    assert counts == {"tattle": (2, 1), "whisper": (1, 0)}
