"""Shows what a hit has to do with the people who were searched for, if its headline doesn't name them."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from math import inf

from aggregator.index.highlight import END, START, highlight_sentence, marked_stems
from aggregator.index.query.analysis import stems
from aggregator.model import Field, Role, Story
from aggregator.people.unlisted import find_name, tag_unlisted, unlisted_id
from aggregator.search.results import SearchResult

MAX_SENTENCE_CHARS = 300


def show_appearances(result: SearchResult, max_share: float = inf) -> tuple[SearchResult, Mapping[str, Role]]:
    """Return the result with excerpts that name the person searched for, and that person's role by story id.

    max_share: how much of a story's text the quoted sentence may reveal.
    """
    meaning = result.interpretation
    ids = {*result.person_ids, *map(unlisted_id, meaning.unlisted)}
    typed = [*meaning.unlisted, *(name for chip in meaning.names if chip.is_used for _, name in chip.people)]
    return show_people(result, ids, typed, max_share)


def show_people(
    result: SearchResult, ids: Collection[str], typed: Collection[str], max_share: float
) -> tuple[SearchResult, Mapping[str, Role]]:
    """Do what `show_appearances` does, for the people with these ids. typed: their names, for untagged stories."""
    hits = list(result.response.hits)
    roles: dict[str, Role] = {}
    for position, hit in enumerate(hits if ids else ()):
        story = tag_unlisted(hit.story, ids)
        names = [person.name for person in story.people if person.id in ids] or typed
        text, spans = _find_places(story, "body", ids, names)
        if not spans or _find_places(story, "title", ids, names)[1]:
            continue
        roles[story.id] = "mention" if set(ids).isdisjoint(story.subject_ids) else "about"
        sentence = highlight_sentence(text, spans, int(min(MAX_SENTENCE_CHARS, max_share * len(text.strip()))))
        name_stems = {term.text for start, end in spans for term in stems(text[start:end])}
        excerpts = [passage for passage in hit.excerpts[:1] if marked_stems(passage) - name_stems]  # for other words
        if not any(marked_stems(passage) & name_stems for passage in excerpts):
            excerpts.append(sentence)
        hits[position] = replace(hit, excerpts=tuple(excerpts))
    return replace(result, response=replace(result.response, hits=tuple(hits))), roles


def naming_sentence(story: Story, ids: Collection[str]) -> str:
    """Return the sentence of a story that a search quotes for the tagged people with these ids.

    It has no highlighting marks, and is empty if the body doesn't name them.
    """
    names = [person.name for person in story.people if person.id in ids]
    text, spans = _find_places(story, "body", ids, names)
    sentence = highlight_sentence(text, spans, MAX_SENTENCE_CHARS) if spans else ""
    return " ".join(sentence.replace(START, "").replace(END, "").split())


def _find_places(
    story: Story, field: Field, ids: Collection[str], names: Collection[str]
) -> tuple[str, list[tuple[int, int]]]:
    """Return the story's title or body, and the (start, end) spans at which that text names the people.

    Captions have no mentions, so the printed names are searched for if there is no mention.
    """
    text = story.title if field == "title" else f"{story.body}\n{story.extra_text}"
    mentions = [mention for mention in story.mentions if mention.field == field and mention.person in ids]
    mentions = mentions or [*find_name(name, "", field, text) for name in names]
    return text, [(mention.start, mention.end) for mention in mentions if 0 <= mention.start < mention.end <= len(text)]
