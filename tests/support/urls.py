"""The URL of a story, for the tests of canonical URLs."""

from aggregator.utils.urls import canonical

STORY_URL = "https://gossip.example.com/celebrity/2026/nova-vale-leaves-the-island"
CANONICAL_URL = canonical(STORY_URL)
