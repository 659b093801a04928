"""An imported list of text nodes keeps its sentences whole, and its paragraphs apart."""

import pytest

from aggregator.operations.importing.values import flatten_list


@pytest.mark.parametrize(
    ("nodes", "paragraphs"),
    [
        (["Singer ", "Zora Quill", " has a ferry.", "It leaks."], ["Singer Zora Quill has a ferry.", "It leaks."]),
        (["She told ", "Breakfast Time", ".", "It leaks."], ["She told Breakfast Time.", "It leaks."]),
        (["Zora Quill", "’s ferry (", "the Heron", ") leaks."], ["Zora Quill’s ferry (the Heron) leaks."]),
        (['She sang "', "Heron", '" twice.', '"Again," he said.'], ['She sang "Heron" twice.', '"Again," he said.']),
        (["She left. ", "Milo Vance", " stayed."], ["She left. Milo Vance stayed."]),
        (["Singer", " ", "Milo Vance", " stayed."], ["Singer Milo Vance stayed."]),
        (["\n  She told\n  ", "Breakfast Time", "\n  about it.\n"], ["She told Breakfast Time about it."]),
        (["A heading", "She left.", "He stayed."], ["A heading", "She left.", "He stayed."]),
        (["She left. ", "He stayed. "], ["She left.", "He stayed."]),
        (["\n  A heading\n", "\n  She left.\n"], ["A heading", "She left."]),
        (["A heading", "\n", "She left.", "\n", "He stayed."], ["A heading", "She left.", "He stayed."]),
        (["She said:", '"...and I left."'], ["She said:", '"...and I left."']),
        (["She sued a ", "Glimmer", "-owned site."], ["She sued a Glimmer-owned site."]),
        (["The winners:", "-Best film: Quay"], ["The winners:", "-Best film: Quay"]),
        (["", " "], [""]),
    ],
)  # fmt: skip
def test_the_paragraphs_of_a_list(nodes, paragraphs):
    assert flatten_list("body", nodes).split("\n\n") == paragraphs


def test_joining_loses_and_reorders_nothing(rng):
    pieces = ["", " ", "\n", "Quill", "left", ".", '"', "(", "’s", " and ", "…"]
    for _ in range(500):
        nodes = ["".join(rng.choices(pieces, k=rng.randint(0, 4))) for _ in range(rng.randint(0, 8))]
        assert "".join(flatten_list("body", nodes).split()) == "".join("".join(nodes).split())
