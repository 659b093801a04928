"""`aggregator duplicates`."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Annotated, Any

import typer

from aggregator.cli.terminal.output import print_lines
from aggregator.clusters import ClusterInput, profile
from aggregator.clusters.dedupe.originals import MIN_PROFILE_SIMILARITY
from aggregator.clusters.duplicates import duplicate_probability
from aggregator.clusters.same_news import StoryText, is_duplicate
from aggregator.clusters.window import StoryWindow, WindowStory, cosine_similarity
from aggregator.errors import BadInput
from aggregator.utils import jsonlines

app = typer.Typer(name="duplicates", no_args_is_help=True)


@app.callback()
def group() -> None:
    """Detect duplicate texts."""


@app.command()
def score(
    docs: Annotated[Path, typer.Option(metavar="FILE", help="The texts, as JSON Lines {id, title, text}.")],
    pairs: Annotated[Path, typer.Option(metavar="FILE", help="The ids to compare, as JSON Lines {a, b}.")],
) -> None:
    """Score pairs of texts, and print {a, b, score, same} for each pair.

    `score` is the probability that one text was derived from the other. `same` is true if a crawl would treat them as
    duplicates. A follow-up that repeats old paragraphs under its own headline and opening is not a duplicate. An
    invalid line produces {line, error} and does not stop the command.

    Examples:

        aggregator duplicates score --docs docs.jsonl --pairs pairs.jsonl
    """
    documents = _load_documents(docs)
    print_lines(jsonlines.dump(_score_pair(line, documents)) for line in _read_lines(pairs))


def _load_documents(path: Path) -> dict[Any, tuple[StoryText, WindowStory]]:
    """Read a JSON Lines file, and return each document's text and weighted keywords, by id.

    Raises BadInput at the first invalid line.
    """
    documents = {}
    window = StoryWindow()
    for line in _read_lines(path):
        fields = line.fields
        if fields is None or not isinstance(fields.get("id"), str | int):
            problem = line.error or f"line {line.number} has no id"
            raise BadInput(f"{path}: {problem}; expected {{id, title, text}}")
        title, text = jsonlines.get_text(fields, "title"), jsonlines.get_text(fields, "text")
        documents[fields["id"]] = (
            StoryText(text, title),
            window.put(ClusterInput(repr(fields["id"]), profile(title, text))),
        )
    return documents


def _score_pair(line: jsonlines.Line, documents: Mapping[Any, tuple[StoryText, WindowStory]]) -> dict[str, Any]:
    if line.fields is None:
        return {"line": line.number, "error": line.error}
    ids = {name: line.fields.get(name) for name in ("a", "b")}
    unknown = [
        f"{name}: {value!r}"
        for name, value in ids.items()
        if not isinstance(value, str | int) or value not in documents
    ]
    if unknown:
        return {"line": line.number, **ids, "error": f"{', '.join(unknown)} is not an id in --docs; expected {{a, b}}"}
    text_a, keywords_a = documents[ids["a"]]
    text_b, keywords_b = documents[ids["b"]]
    cosine = cosine_similarity(keywords_a, keywords_b)
    probability = duplicate_probability(text_a, text_b, cosine)
    same = cosine >= MIN_PROFILE_SIMILARITY and is_duplicate(text_a, text_b, cosine)
    return {**ids, "score": round(probability, 6), "same": same}


def _read_lines(path: Path) -> Iterator[jsonlines.Line]:
    try:
        with path.open("rb") as file:
            yield from jsonlines.load(file)
    except OSError as error:
        raise BadInput(f"{str(path)!r} cannot be read ({error.strerror}); expected a JSON Lines file") from error
