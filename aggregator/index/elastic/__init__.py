"""The Elasticsearch backend."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.index.elastic.index import ElasticIndex as ElasticIndex
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.index.elastic.index")
