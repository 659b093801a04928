"""Build the files that Wikidata's query service exports."""

import csv
import io
import json
from collections.abc import Mapping, Sequence


def make_row(
    qid: str, label: str, aliases: str = "", occupations: str = "", born: str = "", sitelinks: str = "50"
) -> dict[str, str]:
    """Return one row of a query result."""
    person = f"http://www.wikidata.org/entity/{qid}"
    cells = {"person": person, "personLabel": label, "aliases": aliases, "occupations": occupations}
    return cells | {"born": born, "sitelinks": sitelinks}


def to_csv(rows: Sequence[Mapping[str, str]], separator: str = ",") -> str:
    """Return the rows as the query service's CSV, or with another separator as a spreadsheet saves them."""
    text = io.StringIO()
    writer = csv.DictWriter(text, list(rows[0]), delimiter=separator, lineterminator="\r\n")
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue()


def to_json(rows: Sequence[Mapping[str, str]]) -> str:
    """Return the rows as the query service's JSON download, a list of objects."""
    return json.dumps([{name: value for name, value in row.items() if value} for row in rows])


def to_sparql_results(rows: Sequence[Mapping[str, str]]) -> str:
    """Return the rows in the SPARQL JSON results format."""
    bindings = [{name: {"type": "literal", "value": value} for name, value in row.items() if value} for row in rows]
    return json.dumps({"head": {"vars": list(rows[0])}, "results": {"bindings": bindings}}, indent=1)
