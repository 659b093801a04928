import pytest
from lxml import html

from aggregator.reading.markup.blocks import count_words, text_blocks


def list_blocks(markup: str) -> list[tuple[str, str]]:
    return [(block.node.tag, block.text) for block in text_blocks(html.fromstring(f"<body>{markup}</body>"))]


def test_each_run_of_text_becomes_a_block_with_its_element() -> None:
    markup = "<div>One <b>two</b> three<p>Four <a>five</a>.</p>six<br>seven</div><ul><li>eight</ul><script>no</script>"
    blocks = list_blocks(markup)
    assert blocks == [("div", "One two three"), ("p", "Four five."), ("div", "six"), ("div", "seven"), ("li", "eight")]


def test_a_block_has_a_word_count_and_a_link_density() -> None:
    (block,) = text_blocks(html.fromstring("<body><p>half <a href='/x'>of it</a></p></body>"))
    assert block.words == 3
    assert block.link_density == 0.5
    (card,) = text_blocks(html.fromstring("<body><a href='/x'><div>all of it</div></a></body>"))
    assert card.link_density == 1.0


@pytest.mark.parametrize(
    "text", ["歌手は北の海岸にある灯台を買い", "“听不见。”歌手买了海边的灯塔", "นักร้องซื้อประภาคารริมทะเล"]
)
def test_words_are_estimated_from_characters_in_a_language_without_spaces(text: str) -> None:
    assert count_words(text) >= len(text) // 2 - 1
    assert count_words("a singer buys") == 3


def test_a_space_is_added_between_adjacent_elements_but_not_inside_a_word() -> None:
    (block,) = text_blocks(html.fromstring("<p><b>Exclusive</b><span>Mira Solano</span> buys a light<i>house</i>.</p>"))
    assert block.text == "Exclusive Mira Solano buys a lighthouse."


def test_custom_elements_and_ruby_annotations_do_not_split_a_sentence() -> None:
    sentence = "<p>The <st1:person><x-name>singer</x-name></st1:person> <ruby>buys<rt>bys</rt></ruby> a lighthouse.</p>"
    assert [block.text for block in text_blocks(html.fromstring(sentence))] == ["The singer buys a lighthouse."]


def test_a_sentence_repeated_for_wide_and_narrow_screens_appears_once() -> None:
    sentence = "<p><span class='wide'>She buys a boat.</span><span class='narrow'>She buys a boat.</span></p>"
    assert [block.text for block in text_blocks(html.fromstring(sentence))] == ["She buys a boat."]


def test_a_heading_with_a_line_break_is_one_block() -> None:
    assert [block.text for block in text_blocks(html.fromstring("<h2>The boat<br>and the house</h2>"))] == [
        "The boat and the house"
    ]
