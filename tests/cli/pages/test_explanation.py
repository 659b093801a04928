from aggregator.cli.pages.explanation import diff_bodies

BODY = "Odalys Merrowick opened a bakery.\n\nThe singer baked eleven loaves."


def test_removed_lines_are_red_and_added_lines_are_green() -> None:
    text = diff_bodies(BODY, ["Odalys Merrowick opened a bakery.", "Read more: a boat"])
    assert text.plain.splitlines()[-3:] == [
        "  Odalys Merrowick opened a bakery.",
        "- Read more: a boat",
        "+ The singer baked eleven loaves.",
    ]
    assert [span.style for span in text.spans][-3:] == ["dim", "red", "green"]


def test_escape_sequences_are_removed_from_both_texts() -> None:
    assert "\x1b" not in diff_bodies("\x1b[31mred", ["\x1b]8;;http://evil.example\x07link"]).plain
