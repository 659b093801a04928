import pytest

from aggregator.reading.markup.paragraphs import split_paragraphs, text_to_html

WRAPPED = """Mira Solano has bought a lighthouse on the northern coast,
and the singer says that she will learn to sail before the
winter is over.

Friends say that the actor Teo Brandt has already been seen
with a pot of paint on the gallery.
"""


def test_each_line_becomes_a_paragraph() -> None:
    assert split_paragraphs("One line.\nAnother  line.\n\n\nA third.\r\nA fourth.") == [
        "One line.",
        "Another line.",
        "A third.",
        "A fourth.",
    ]


def test_hard_wrapped_lines_are_joined() -> None:
    first, second = split_paragraphs(WRAPPED)
    assert first.endswith("before the winter is over.")
    assert second.startswith("Friends say")
    assert second.endswith("on the gallery.")


@pytest.mark.parametrize(
    "text", [WRAPPED.replace("\n\n", "\n"), WRAPPED.replace("coast,", "coast, " + "and so on " * 9)]
)
def test_lines_that_are_not_hard_wrapped_are_not_joined(text: str) -> None:
    assert len(split_paragraphs(text)) == 5


def test_html_in_plain_text_is_escaped() -> None:
    assert text_to_html("a <b>bold</b> & brave line") == "<p>a &lt;b&gt;bold&lt;/b&gt; &amp; brave line</p>\n"


@pytest.mark.parametrize("text", ["", "\n \n\t\n"])
def test_blank_text_has_no_paragraphs(text: str) -> None:
    assert split_paragraphs(text) == []
