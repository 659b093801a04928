"""`aggregator watch import`."""

import re
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

import typer

from aggregator.cli.arguments.opened import opened
from aggregator.cli.arguments.options import rooted
from aggregator.cli.terminal.output import data, note
from aggregator.cli.watches.add import made
from aggregator.config import Config
from aggregator.errors import AggregatorError
from aggregator.people.spelling.fold import key
from aggregator.text import tables

_NAMES = {  # of the columns, in English, Spanish, Portuguese, French, German and Italian
    "name": "name, watch, title, nombre, nome, nom, Bezeichnung, Titel, título, titre, titolo",
    "query": """
        query, search, search for, what, words, keywords, búsqueda, palabras, busca, pesquisa, palavras, recherche,
        mots, mots-clés, Suche, Suchbegriff, Suchbegriffe, Stichwort, Stichwörter, ricerca, parole
        """,
    "to": """
        to, channel, channels, send to, recipient, recipients, mail, email, e-mail, correo, destinatario, para,
        destinatário, à, destinataire, An, Empfänger, E-Mail-Adresse, a
        """,
    "pace": "pace, how often, every, frequency, frecuencia, frequência, fréquence, Häufigkeit, frequenza",
    "quiet": "quiet, quiet hours, Ruhezeit",
    "timezone": "timezone, time zone, zone, zona horaria, fuso horário, fuseau horaire, Zeitzone, fuso orario",
}
COLUMNS = {field: tuple(name.strip() for name in names.split(",")) for field, names in _NAMES.items()}
_PARTS = re.compile(r";|,\s")  # between two channels in a cell
REFUSED = 3  # exit status: at least one line is no watch


def import_(
    file: Annotated[Path, typer.Argument(metavar="FILE", help="A table (CSV, xlsx) with a watch a line.")],
) -> None:
    """Keep the searches of a table: name, query, to (several are separated by ;), pace, quiet, timezone.

    A line that is no watch is reported, and the others are added. Exit status 3 if there was one.

    Examples:

        aggregator watch import searches.xlsx
    """
    from aggregator.watch import add
    from aggregator.watch.watch import LONGEST_NAME

    config, now, refused = Config.load(), datetime.now(UTC), 0
    with opened(config) as index:
        for row in tables.read_table(file, COLUMNS, ("query",), note):
            query = row.text("query")
            name = key(row.text("name") or query)  # without accents
            to = [one.strip() for text in row.fields.get("to", ("feed",)) for one in _PARTS.split(text) if one.strip()]
            try:
                slug = "-".join(re.findall("[a-z0-9]+", name))[:LONGEST_NAME].strip("-") or f"watch-{row.line}"
                watch = made(config, now, slug, query, [rooted(one) for one in to], row.text("pace"),
                             row.text("quiet"), row.text("timezone"))  # fmt: skip
                add(index, watch)
                data([f"{watch.name}\n"])
            except AggregatorError as error:
                note(f"line {row.line}: {row.error or error}")
                refused += 1
    if refused:
        raise typer.Exit(REFUSED)
