"""Sentences that tell the user how a query was interpreted."""

from collections.abc import Iterable, Iterator

from aggregator.happenings.kinds import HAPPENINGS
from aggregator.search.meaning import Interpretation, SynonymUse


def describe_interpretation(meaning: Interpretation) -> Iterator[str]:
    """Yield the notes that tell the user how a query was interpreted.

    There is one for each topic and corrected word, and for each name that was corrected, is ambiguous or was not
    used.
    """
    for typed, meant in meaning.corrections:
        yield _describe_correction(typed, meant)
    yield from describe_synonyms(meaning.synonyms)
    for _, kind in meaning.happenings:
        topic = f"“{HAPPENINGS[kind].topic}” (happening:{kind})"
        yield f"Filtered by the topic {topic}. Put the words in quotes to search for them."
    for name in meaning.dropped_names:
        yield f"{name!r} was left out as a common word. If it is a name, add the surname or put it in quotes."
    for chip in meaning.names:
        if chip.meant:
            yield _describe_correction(chip.text, chip.meant)
        elif not chip.is_used:
            slug, name = chip.people[0]
            yield f"Searched for {chip.text!r} as a word. For {name}, search for celebrity:{slug}."
        elif chip.namesakes:
            yield chip.namesakes


def describe_synonyms(uses: Iterable[SynonymUse]) -> Iterator[str]:
    """Yield a note for each expression that has synonyms of the project's own."""
    for use in uses:
        others = ", ".join(map(repr, use.others))
        if use.is_over_limit:
            yield f"Your synonyms of {use.text!r} are not used, because the query has too many. Use fewer listed words."
        elif others and use.is_excluded:
            yield f"By your synonyms, excluding {use.text!r} also excludes {others}."
        elif others and use.finds_itself:
            yield f"By your synonyms, {use.text!r} also finds {others}."
        elif others:
            yield f"By your synonyms, {use.text!r} finds {others} instead."


def describe_partial_matches(complete_matches: int) -> str:
    """Return the note for a search whose results are filled up with partial matches."""
    if not complete_matches:
        return "No story matches all terms. These are partial matches."
    stories_match = "story matches" if complete_matches == 1 else "stories match"
    return f"{complete_matches} {stories_match} all terms. Partial matches follow."


def _describe_correction(typed: str, meant: str) -> str:
    return f"Showing results for {meant} instead of {typed!r}."
