"""Says in words what the query of a watch looks for."""

from aggregator.errors import BadInput, UnknownPerson
from aggregator.index import Index
from aggregator.search.names.lookup import build_describer
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize
from aggregator.watch.query.parsing import WatchQueryParser


def describe_query(index: Index, parser: WatchQueryParser, query: str, clock: Clock) -> str:
    """A phrase such as "stories about Odessa Quill or Tavian Brightwater". The query itself if it is invalid."""
    try:
        parsed = parser.parse(query)
        describer = build_describer(clock, lambda id: parser.gazetteer().person(id).name, index)
        sentence = describer.sentence(parsed.parsed, parsed.chips)
    except BadInput, UnknownPerson:
        return sanitize(query)
    return sanitize(sentence[0].lower() + sentence[1:].removesuffix("."))
