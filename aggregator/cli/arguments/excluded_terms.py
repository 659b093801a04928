"""Tells a query's excluded terms, such as -divorce, from short options with attached values, such as -stmz."""

import re
from collections.abc import Collection, Sequence
from contextlib import closing

from aggregator.cli.arguments.completion import complete_site
from aggregator.cli.arguments.names import PersonLookup
from aggregator.config import Config
from aggregator.index import Search, open_configured_index
from aggregator.index.query.nodes import all_of
from aggregator.search.names.lookup import build_filters

MINUS = "\N{MINUS SIGN}"  # the query parser accepts it for a hyphen, and the option parser ignores it
_TERM = re.compile(r'-[\w"(].+|-[^\x00-\x7f]', re.DOTALL)


def mark_excluded_terms(args: Sequence[str], value_options: Collection[str], attached: re.Pattern[str]) -> list[str]:
    """Replace the hyphen of each excluded term with MINUS.

    value_options: the options that take the next argument as their value. attached: matches what stays an option.
    """
    marked = []
    for previous, arg in zip(("", *args), args, strict=False):
        is_term = _TERM.fullmatch(arg) and not attached.fullmatch(arg) and previous not in value_options
        marked.append(f"{MINUS}{arg[1:]}" if is_term else arg)
    return marked


def split_attached_filters(words: Sequence[str], config: Config) -> tuple[list[str], list[str], list[str]]:
    """Split command-line words into the words of the query, the values of -sSITE and the values of -cNAME.

    Such a word is an option only if its value names a site or a person, or starts with a capital.
    """
    query, sites, celebrities = [], [], []
    for word in words:
        option, value = word[:2], word[2:]
        if option == f"{MINUS}s" and (value[:1].isupper() or _is_site(value, config)):
            sites.append(value)
        elif option == f"{MINUS}c" and (value[:1].isupper() or PersonLookup(config).find_people(value)):
            celebrities.append(value)
        else:
            query.append(word)
    return query, sites, celebrities


def _is_site(name: str, config: Config) -> bool:
    if name in complete_site(name):
        return True
    with closing(open_configured_index(config)) as index:
        query = all_of(*build_filters({"site": [name]}, index))
        return bool(index.search(Search(query, limit=0, deduplicated=False)).total)
