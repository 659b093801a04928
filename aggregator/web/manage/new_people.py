"""Reads and checks the people that an editor has entered under "Add people", one a line."""

from collections.abc import Sequence

from aggregator.errors import BadGazetteer, BadInput
from aggregator.index.query.unknown_names import is_full_name
from aggregator.people.english import FUNCTION_WORDS
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.changes.operations import Add
from aggregator.people.gazetteer.entry import OTHER_OCCUPATION
from aggregator.people.gazetteer.imports.foreign import is_column_name
from aggregator.people.gazetteer.imports.plain_lists import LIST_MARK
from aggregator.people.spelling.fold import key
from aggregator.search.names.name_lists import split_names
from aggregator.web.requests.forms import SubmittedForm

MAX_PEOPLE = 100
MAX_NAME_CHARS = 200
MAX_ALIASES = 20
MAX_NAMED_FAULTS = 10


def read_people(form: SubmittedForm, gazetteer: Gazetteer) -> list[Add]:
    """Return a person for each different line. Raises BadInput, which names the lines that can't be used."""
    lines = {number: line.strip() for number, line in enumerate(form["name"].splitlines(), 1) if line.strip()}
    aliases = tuple(filter(None, (" ".join(alias.split()) for alias in form["aliases"].split(","))))
    if not lines:
        raise BadInput("Enter the person's name")
    if len(lines) == 1:
        return [_build_person(line, aliases, form["occupation"]) for line in lines.values()]
    if len(lines) > MAX_PEOPLE:
        raise BadInput(f"Nobody was added, because there are {len(lines)} lines. Enter at most {MAX_PEOPLE} at a time")
    if aliases:
        raise BadInput("Nobody was added, because other names belong to one person. Empty that field, or keep one line")

    people: dict[str, Add] = {}
    faults = []
    for number, line in lines.items():
        try:
            person = _build_person(LIST_MARK.sub("", line).rstrip(",;"), (), form["occupation"])
            _check_line_of_list(person.name, gazetteer)
            people.setdefault(key(person.name), person)
        except BadInput as error:
            faults.append(f"Line {number}: {str(error).removesuffix('.')}.")
    if faults:
        rest = " Further lines have faults too." if len(faults) > MAX_NAMED_FAULTS else ""
        raise BadInput(f"Nobody was added. {' '.join(faults[:MAX_NAMED_FAULTS])}{rest}")
    return list(people.values())


def _build_person(line: str, aliases: tuple[str, ...], occupation: str) -> Add:
    name = " ".join(line.split())
    if len(aliases) > MAX_ALIASES or max(map(len, (name, occupation, *aliases))) > MAX_NAME_CHARS:
        raise BadInput(f"A person can have {MAX_ALIASES} other names, and a name {MAX_NAME_CHARS} characters")
    if "\t" in line:
        raise BadInput(f"{name!r} comes from several columns. Paste only the column with the full names")
    _check_names(name, aliases)
    person = Add(name, aliases=aliases, occupations=(occupation.lower() or OTHER_OCCUPATION,))
    try:
        person.to_entry("the new person")
    except BadGazetteer as error:
        raise BadInput(str(error)) from None
    return person


def _check_line_of_list(name: str, gazetteer: Gazetteer) -> None:
    """Raise BadInput for the header of a pasted column, and for a known name, which may be that of a namesake."""
    if is_column_name(name):
        raise BadInput(f"{name!r} is the header of a column. Remove this line")
    if gazetteer.lookup(name):
        raise BadInput(f"We already know somebody called {name}. Remove this line, or enter it alone for a namesake")


def _check_names(name: str, aliases: Sequence[str]) -> None:
    """Raise BadInput for a list of people, and for an alias that nearly every story has."""
    parts = split_names(name, is_known=lambda _: False)
    full_names = [part for part in parts if is_full_name(part) and not _is_small_word(part.split()[0])]
    if len(full_names) > 1:
        raise BadInput(f"{name!r} is a list of several people. Give each a line, beginning with {full_names[0]}")
    if small_word := next(filter(_is_small_word, aliases), None):
        raise BadInput(f"{small_word!r} can't be another name, because most stories have that word. Leave it out")


def _is_small_word(text: str) -> bool:
    return text.lower() in FUNCTION_WORDS
