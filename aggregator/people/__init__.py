"""Who a story is about: gazetteer, matcher, resolution inside the story, roles.

from aggregator.people import tagger
tagger().tag(title, body).people
"""

import sys
from types import ModuleType
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from aggregator.people.cache import load as load
    from aggregator.people.gazetteer import Gazetteer as Gazetteer
    from aggregator.people.resolving.reading import Rejected as Rejected
    from aggregator.people.tagger import Tagger as Tagger
    from aggregator.people.tagger import Tagging as Tagging
    from aggregator.people.tagger import tagger as tagger
else:
    from aggregator.moved import first_used

    __getattr__ = first_used(
        __name__,
        {
            "Gazetteer": "gazetteer",
            "Rejected": "resolving.reading",
            "Tagger": "tagger",
            "Tagging": "tagger",
            "load": "cache",
            "tagger": "tagger",
        },
    )

__all__ = ["Gazetteer", "Rejected", "Tagger", "Tagging", "load", "tagger"]


class _Folder(ModuleType):
    """`tagger` is a function of this folder. Python would replace it by the module of that name."""

    def __setattr__(self, name: str, value: Any) -> None:
        super().__setattr__(name, value.tagger if name == "tagger" and isinstance(value, ModuleType) else value)


sys.modules[__name__].__class__ = _Folder
