"""`aggregator people spellings`."""

from collections.abc import Iterator, Sequence
from typing import Annotated

import typer

from aggregator.cli.arguments.names import MAX_NAME_CHARS, PersonLookup
from aggregator.cli.arguments.options import ListFormat, PersonName, Yes
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.gazetteer.edit import Reason, apply_change
from aggregator.cli.terminal.output import ask_confirmation, print_lines, print_message
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.model import Person
from aggregator.operations.corrections.spellings import MatchedSpelling, RemovalPreview, SpellingExample, SpellingReview
from aggregator.people.gazetteer.changes.operations import SetSpellings
from aggregator.people.gazetteer.spelling_rules import SpellingRule
from aggregator.people.spelling.fold import key
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.counts import pluralize
from aggregator.utils.printable import sanitize

MAX_PRINTED_EXAMPLES = 10
_USE_NOTES = {"on": "", "not-alone": " (counts only with another spelling)", "off": " (switched off)"}

Spellings = list[str] | None


def review_spellings(
    name_words: PersonName,
    *,
    off: Annotated[
        Spellings, typer.Option("--off", metavar="TEXT", help="Never tag the person because of this spelling.")
    ] = None,
    not_alone: Annotated[
        Spellings,
        typer.Option(
            metavar="TEXT", help="Count this spelling only if the story also names the person in another way."
        ),
    ] = None,
    on: Annotated[
        Spellings, typer.Option("--on", metavar="TEXT", help="Lift the restriction on this spelling.")
    ] = None,
    dry_run: Annotated[
        bool, typer.Option("--dry-run", help="Only show the stories that would lose the person.")
    ] = False,
    yes: Yes = False,
    reason: Reason = "",
    output_format: ListFormat = "table",
) -> None:
    """List the spellings of a name that caused stories to be tagged with a person, or restrict some.

    Use it if a nickname or a surname tags stories that are about somebody else. --off, --not-alone and --on can be
    repeated. The command shows how many stories would lose the person, and asks before it saves. The change applies to
    stored and future stories, and `aggregator people undo` cancels it.

    Examples:

        aggregator people spellings "Mara Quill"

        aggregator people spellings "Mara Quill" --not-alone "The Quill" --off Mara
    """
    config = Config.load()
    names = PersonLookup(config)
    person = names.require_one(" ".join(name_words))
    rules = [SpellingRule(text, "off") for text in off or ()]
    rules += [SpellingRule(text, "not-alone") for text in not_alone or ()]
    rules += [SpellingRule(text, "on") for text in on or ()]
    if rules and person.id in names.gazetteer.retired:
        raise BadInput(f"{person.name} is retired, so no spelling counts for new stories")
    with open_project_index(config) as index:
        review = SpellingReview(index, names.gazetteer, person.id)
        spellings = review.list_spellings()
        if not rules:
            _print_spellings(spellings, person, output_format)
            return
        changes = review.select_changes(_use_known_spellings(rules, spellings, person))
        if not changes:
            print_message("these spellings are already set that way")
            return
        _print_preview(review.preview(changes), person, output_format)
    if not dry_run:
        ask_confirmation("Save the change?", yes)
        apply_change(SetSpellings(person.id, changes), reason)


def _use_known_spellings(
    rules: Sequence[SpellingRule], spellings: Sequence[MatchedSpelling], person: Person
) -> list[SpellingRule]:
    """Return the rules with each spelling as stories print it. Raises BadInput for an unknown or a repeated one."""
    texts = (person.name, *person.aliases, *(spelling.text for spelling in spellings))
    text_by_name = {key(text): text for text in texts}
    known: dict[str, SpellingRule] = {}
    for rule in rules:
        name = key(rule.text)
        if name not in text_by_name:
            raise BadInput(
                f"{rule.text[:MAX_NAME_CHARS]!r} is not a spelling of {person.name}; "
                f"see `aggregator people spellings {person.id}`"
            )
        if name in known and known[name].use != rule.use:
            raise BadInput(f"{rule.text!r} is given with two options; choose one")
        known[name] = SpellingRule(text_by_name[name], rule.use)
    return list(known.values())


def _print_spellings(spellings: Sequence[MatchedSpelling], person: Person, output_format: str) -> None:
    if not spellings:
        print_message(f"no spelling of {sanitize(person.name)} has matched in a stored story")
    for spelling in spellings:
        if output_format != "table":
            print_lines([jsonlines.dump(to_dict(spelling))])
            continue
        count = pluralize(spelling.stories, "story", "stories")
        print_lines([f"{sanitize(spelling.text)}: {count}{_USE_NOTES[spelling.use]}"])
        if spelling.example:
            print_lines(_format_example(spelling.example))


def _print_preview(preview: RemovalPreview, person: Person, output_format: str) -> None:
    if output_format != "table":
        print_lines([jsonlines.dump(to_dict(preview))])
        return
    total = pluralize(preview.total, "story", "stories")
    heading = f"This removes {sanitize(person.name)} from {preview.removed:,} of {total}"
    examples = preview.examples[:MAX_PRINTED_EXAMPLES]
    print_lines([f"{heading}, such as:" if examples else f"{heading}."])
    for example in examples:
        print_lines(_format_example(example))
    if preview.may_restore:
        print_lines(["Stories that the earlier setting removed may come back."])


def _format_example(example: SpellingExample) -> Iterator[str]:
    passage = f"{example.before}[{example.text}]{example.after}"
    yield f"  {sanitize(passage)}"
    yield f"    {sanitize(example.url)}"
