"""The clusters in clusters.toml, each labelled with its origin and the role of every story."""

import random
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from aggregator.attribution import Attributor, Outlets
from aggregator.model import Story
from aggregator.search.sourcing import Coverage, Origin, analyse_coverage
from aggregator.search.sourcing.origin import UNCLEAR
from aggregator.utils.urls import canonical, story_id
from tests.support.coverage import make_story_at_url

CLUSTERS_FILE = Path(__file__).with_name("clusters.toml")


@dataclass(frozen=True, slots=True)
class LabelledCluster:
    """A cluster with its expected origin and roles. Stories and roles are indexed by their key in the file."""

    name: str
    stories: Mapping[str, Story]
    origin: str
    roles: Mapping[str, str]

    def find_key(self, id: str | None) -> str | None:
        return next((key for key, story in self.stories.items() if story.id == id), None)

    def format_origin(self, origin: Origin) -> str:
        """Return the origin in the notation of the file."""
        key = self.find_key(origin.story or origin.earliest)
        return key or (f"outlet:{origin.outlet}" if origin.outlet else "undecided")

    def format_roles(self, coverage: Coverage) -> dict[str, str]:
        """Return the role of each story in the notation of the file."""
        roles: dict[str | None, str] = {entry.story: entry.role for entry in coverage.timeline}
        if coverage.origin.earliest:  # the file labels the earliest story "broke"; the program only calls it earliest
            assert roles[coverage.origin.earliest] == "undecided"
            roles[coverage.origin.earliest] = "broke"
        return {key: role for id, role in roles.items() if (key := self.find_key(id))}


def parse_story(fields: Mapping[str, Any], urls: Mapping[str, str], attributor: Attributor) -> Story:
    original_key = fields.get("copy_of")
    return make_story_at_url(
        fields["url"],
        fields["title"],
        fields["body"].strip(),
        attributor,
        fetched_min=fields["seen"],
        published_min=fields.get("dated"),
        published_confidence=fields.get("confidence", 0.95),
        duplicate_of=story_id(canonical(urls[original_key])) if original_key else None,
    )


def parse_cluster(fields: Mapping[str, Any], attributor: Attributor) -> LabelledCluster:
    urls = {row["key"]: row["url"] for row in fields["story"]}
    stories = {row["key"]: parse_story(row, urls, attributor) for row in fields["story"]}
    roles = {row["key"]: row["role"] for row in fields["story"]}
    return LabelledCluster(fields["name"], stories, fields["origin"], roles)


@pytest.fixture(scope="module")
def clusters(attributor: Attributor) -> list[LabelledCluster]:
    return [parse_cluster(fields, attributor) for fields in tomllib.loads(CLUSTERS_FILE.read_text("utf-8"))["cluster"]]


def test_origins_and_roles_match_the_labels(clusters: list[LabelledCluster], outlets: Outlets) -> None:
    for cluster in clusters:
        coverage = analyse_coverage("c", [*cluster.stories.values()], outlets)
        assert cluster.format_origin(coverage.origin) == cluster.origin, f"{cluster.name}: {coverage.origin.reason}"
        assert cluster.format_roles(coverage) == cluster.roles, cluster.name
    assert len(clusters) >= 20
    roles = {role for cluster in clusters for role in cluster.roles.values()}
    assert roles == {"broke", "reports", "follows", "repeats", "undecided"}


def test_the_result_does_not_depend_on_the_order_of_stories(clusters: list[LabelledCluster], outlets: Outlets) -> None:
    rng = random.Random(5)
    for cluster in clusters:
        stories = [*cluster.stories.values()]
        expected = analyse_coverage("c", stories, outlets)
        rng.shuffle(stories)
        assert analyse_coverage("c", stories, outlets) == expected


def test_no_reason_grades_an_outlet(clusters: list[LabelledCluster], outlets: Outlets) -> None:
    for cluster in clusters:
        coverage = analyse_coverage("c", [*cluster.stories.values()], outlets)
        reasons = " ".join(entry.reason for entry in coverage.timeline)
        assert not [grade for grade in ("%", "adds", "repeats", "no source", "no other") if grade in reasons]
        has_no_origin = coverage.origin.reason.startswith((UNCLEAR, "Earliest we saw"))
        assert (coverage.origin.name is None) is has_no_origin
