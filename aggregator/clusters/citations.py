"""Chooses the evidence to show for an event. An event has no verdict of its own."""

from collections.abc import Iterable

from aggregator.model import Citation, Story


def cite(story: Story) -> Citation | None:
    """The evidence of a story with its outlet and time. None if it has none."""
    if story.evidence is None:
        return None
    return Citation(story.evidence, story.id, story.site, story.url, story.published or story.first_seen)


def choose_citation(stories: Iterable[Story], shown: Story) -> Citation | None:
    """For a list of events: the latest denial among the stories, otherwise the evidence of the one that is shown."""
    citations = (cite(story) for story in stories if story.removed is None)
    denials = [citation for citation in citations if citation and citation.evidence.label == "denial"]
    if denials:
        return max(denials, key=lambda citation: (citation.at, citation.story))
    return cite(shown)
