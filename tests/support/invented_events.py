"""Random invented events, each of which can be written up in many different ways."""

import random
from collections.abc import Sequence

_NOUNS = """
anchor apron arrow attic auction bakery ballad banjo barn basket beacon bicycle blanket boathouse bonfire bookshop
bracelet bucket butter cabin camera candle canoe canvas caravan carpet cathedral chapel cherry chimney circus clarinet
compass cottage curtain daisy diary dolphin drummer easel emerald engine fiddle fountain garden gazebo goose gondola
granite guitar hammock harvest hedge helmet honey iceberg jacket jetty kettle ladder lagoon lantern laundry lemon
lobster loom mandolin mango marble meadow melon mirror monastery mosaic mural museum needle nightingale orchard orchid
otter oven owl paddle palace parrot pastry peacock pebble pepper piano pigeon pillow pottery prairie puppet quilt
rabbit raft railway recipe reef ribbon rooster saddle saffron salmon sandal saxophone scarf sculpture seagull shawl
shepherd slipper snowman sofa spinach statue submarine sundial swan tambourine tapestry teapot telescope thimble
tortoise tractor trumpet tulip tunnel turnip umbrella vanilla vase velvet violin waffle wagon walnut waterfall
wheelbarrow whistle willow windmill wreath yacht zebra anvil barley cello fern gravel hazel ivory jasmine juniper kiln
lilac
"""
_NOUNS_PER_EVENT = 8
_TEMPLATES = (
    "{who} was seen with the {a} and the {b} in {where}.",
    "It was the {a} that {who} wanted, and nobody in {where} had thought of the {b} before.",
    "There were {n} people when the {a} came to {where}, and all of them asked for the {b}.",
    "What {who} will do with the {a} is not known, but the {b} is to stay in {where}.",
    "After that the {a} and the {b} had to be moved to where they are now.",
    "The {a}, which is older than the {b}, has been there for {n} years.",
    "They have given the {b} to {who} because of the {a}, as one of them said.",
    "In {where} this was the first time that the {a} could be seen with the {b}.",
)


class InventedEvent:
    """An event with a person, a place and its own set of nouns."""

    def __init__(self, nouns: Sequence[str], rng: random.Random) -> None:
        self.who = f"{_make_name(rng)} {_make_name(rng)}"
        self.where = _make_name(rng)
        self._nouns = nouns

    def make_title(self, rng: random.Random) -> str:
        """Return a random headline."""
        first, second = rng.sample(self._nouns, 2)
        return f"{self.who}, the {first} and the {second}"

    def make_paragraphs(self, rng: random.Random) -> list[str]:
        """Return the paragraphs of a new story about the event."""
        sentences = [
            self._make_sentence(rng, template)
            for template in rng.sample(_TEMPLATES, len(_TEMPLATES)) + rng.sample(_TEMPLATES, 4)
        ]
        return [" ".join(sentences[start : start + 3]) for start in range(0, len(sentences), 3)]

    def _make_sentence(self, rng: random.Random, template: str) -> str:
        first, second = rng.sample(self._nouns, 2)
        return template.format(who=self.who, where=self.where, a=first, b=second, n=rng.randrange(20, 900))


def make_events(rng: random.Random) -> list[InventedEvent]:
    """Return twenty events that share no nouns."""
    nouns = _NOUNS.split()
    rng.shuffle(nouns)
    return [
        InventedEvent(nouns[start : start + _NOUNS_PER_EVENT], rng)
        for start in range(0, 20 * _NOUNS_PER_EVENT, _NOUNS_PER_EVENT)
    ]


def _make_name(rng: random.Random) -> str:
    return "".join(rng.choice("bdfgklmnprstv") + rng.choice("aeiou") for _ in range(3)).title()
