from random import Random

import pytest

from aggregator.digest.contents.excerpt import MAX_CHARS
from aggregator.web.views.excerpt_diff import diff_excerpts

BOAT = "Zora Quill has bought a red and white boat."
DOGS = "She will live on it with her two dogs."
PRICE = "Nobody would say what the old owner was paid."
REST = "The harbour master was pleased, as were all of his many friends and neighbours in town."
LONG = [f"Boat number {number} lies at the quay." for number in range(400)]


def render(earlier: list[str], later: list[str]) -> str:
    formats = {"same": "{}", "gone": "[-{}]", "new": "[+{}]"}
    segments = diff_excerpts("\n\n".join(earlier), "\n\n".join(later))
    return " ".join(formats[segment.op].format(segment.text.strip()) for segment in segments)


@pytest.mark.parametrize(
    ("earlier", "later", "expected"),
    [
        (LONG, LONG, ""),
        ([], [], ""),
        ([BOAT, DOGS, PRICE, REST], [PRICE, BOAT, DOGS, REST], ""),
        (
            [*LONG, BOAT],
            [*LONG, BOAT.replace("red", "blue")],
            "… Zora Quill has bought a [-red] [+blue] and white boat.",
        ),
        ([*LONG, BOAT], [*LONG, BOAT, DOGS], f"… a red and white boat. [+{DOGS}]"),
        ([DOGS, BOAT, *LONG], [BOAT, *LONG], f"[-{DOGS}] Zora Quill has bought a …"),
    ],
    ids=["same", "empty", "moved", "word", "added", "deleted"],
)
def test_the_changed_passages_are_shown_wherever_they_are(earlier: list[str], later: list[str], expected: str) -> None:
    assert render(earlier, later) == expected


def test_the_last_change_of_a_short_story_has_room_too() -> None:
    shown = render([BOAT, REST, DOGS, PRICE], [BOAT.replace("red", "blue"), REST, DOGS, "Her agent calls it a bribe."])
    assert "[+Her agent calls it a bribe.]" in shown


def test_the_end_of_the_compared_part_is_no_change() -> None:
    assert render([" ".join([BOAT, *LONG])], [" ".join([BOAT.replace("red", "dark red"), *LONG])]).count("[") == 1


def test_after_a_rewrite_the_earlier_opening_is_shown() -> None:
    opening = "Odessa Quill was taken to the hospital on the island on Monday."
    earlier = f"{opening} " + "Her agent would not say more about it. " * 6
    later = "Odessa Quill has left for the mainland on a ferry. " + "A neighbour saw her wave to the crowd there. " * 6
    gone, ellipsis = diff_excerpts(earlier, later)
    assert (gone.op, ellipsis.text) == ("gone", " …")
    assert gone.text.startswith(f"{opening} Her agent")


def test_a_sentence_that_a_rewrite_has_kept_is_not_shown_as_deleted() -> None:
    opening = "Odessa Quill is in hospital."
    kept, gone, _ = diff_excerpts(f"{opening} " + "One more old line. " * 30, f"{opening} " + "It is all new. " * 30)
    assert (kept.op, kept.text, gone.op) == ("same", opening, "gone")


def test_the_passages_are_bounded_and_nothing_that_stayed_is_marked(rng: Random) -> None:
    for _ in range(100):
        sentences = [" ".join(f"w{row}x{n}" for n in range(rng.randint(6, 30))).capitalize() + "." for row in range(5)]
        bodies = [rng.choice([" ", "\n\n"]).join(text for text in sentences if rng.random() < 0.7) for _ in range(2)]
        edit_count = rng.randint(1, 3)
        segments = diff_excerpts(bodies[0], bodies[1], edit_count)
        words = {word: segment.op for segment in segments for word in segment.text.split() if word != "…"}
        in_both = set(bodies[0].split()) & set(bodies[1].split())
        assert all(words.get(word, "same") == "same" for word in in_both)
        assert len("".join(words)) <= min(MAX_CHARS, max(map(len, bodies)) / 2 / edit_count)
