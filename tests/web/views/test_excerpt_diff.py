from random import Random

import pytest

from aggregator.digest.excerpt import excerpt
from aggregator.web.views.excerpt_diff import diff_excerpts

BOAT = "Zora Quill has bought a red and white boat."
DOGS = "She will live on it with her two dogs."
PRICE = "Nobody would say what the old owner was paid."
REST = "The harbour master was pleased, as were all of his many friends and neighbours in town."


def render(earlier: list[str], later: list[str]) -> str:
    formats = {"same": "{}", "gone": "[-{}]", "new": "[+{}]"}
    segments = diff_excerpts("\n\n".join(earlier), "\n\n".join(later))
    return " ".join(formats[segment.op].format(segment.text.strip()) for segment in segments)


@pytest.mark.parametrize(
    ("earlier", "later", "expected"),
    [
        ([BOAT], [BOAT, DOGS, PRICE], BOAT),
        ([BOAT, DOGS, PRICE], [BOAT], BOAT),
        ([BOAT], [BOAT], "Zora Quill has bought …"),
        ([BOAT, DOGS, PRICE, REST], [DOGS, PRICE, REST, REST], f"[-{BOAT}] {DOGS} {PRICE}"),
        ([DOGS, PRICE, REST, REST], [BOAT, DOGS, PRICE, REST], f"[+{BOAT}] {DOGS} {PRICE}"),
        ([BOAT, DOGS, PRICE, REST], [PRICE, BOAT, DOGS, REST], f"{PRICE} {BOAT} {DOGS}"),
        (
            [BOAT, REST],
            [BOAT.replace("red and white", "blue and gold"), REST],
            "Zora Quill has bought a [-red] [+blue] and [-white] [+gold] boat.",
        ),
        ([], [BOAT, REST], f"[+{BOAT}]"),
        ([], [], ""),
    ],
)
def test_only_what_the_outlet_changed_is_marked(earlier: list[str], later: list[str], expected: str) -> None:
    assert render(earlier, later) == expected


def test_the_words_of_both_excerpts_are_shown_and_none_that_stayed_is_marked(rng: Random) -> None:
    for _ in range(100):
        sentences = [" ".join(f"w{row}x{n}" for n in range(rng.randint(6, 30))).capitalize() + "." for row in range(5)]
        bodies = [rng.choice([" ", "\n\n"]).join(text for text in sentences if rng.random() < 0.7) for _ in range(2)]
        words = {word: segment.op for segment in diff_excerpts(*bodies) for word in segment.text.split()}
        in_both = set(bodies[0].split()) & set(bodies[1].split())
        assert all(words.get(word, "same") == "same" for word in in_both)
        assert words.keys() - {"…"} == set(" ".join(map(excerpt, bodies)).split()) - {"…"}
