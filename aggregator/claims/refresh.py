"""Replaces the verdicts that earlier versions stored without a sentence."""

from aggregator.claims.stage import NO_CLAIM, label_claim
from aggregator.model import Story


def refresh_claim(story: Story) -> Story:
    """The story labelled again from its stored text if it has a status without evidence; otherwise the same object."""
    has_status = story.main_claim is not None and story.main_claim.status is not None
    if has_status and story.evidence is None and story.kind not in NO_CLAIM:
        return label_claim(story)
    return story
