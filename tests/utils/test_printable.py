import re

from hypothesis import given
from hypothesis import strategies as st

from aggregator.utils.printable import comparison_key, sanitize, split_words


@given(st.text() | st.text(alphabet="\x1b\x9b[]m;0J\x07\\P "))
def test_sanitized_text_has_no_control_characters(text: str) -> None:
    sanitized = sanitize(text)
    assert all(letter.isprintable() or letter in "\xad" or not letter.isascii() for letter in sanitized)
    assert not {"\x1b", "\x9b", "\x07", "\n", "\u202e"} & set(sanitized)


def test_escape_sequences_are_removed_entirely() -> None:
    assert sanitize("\x1b[1;31mred\x1b[0m and \x1b]8;;http://evil.example\x07link\x1b]8;;\x07") == "red and link"


def test_a_control_character_is_replaced_with_a_space() -> None:
    assert sanitize("one\x07two\nthree\u202efour") == "one two three four"


def test_names_are_compared_by_their_letters_alone() -> None:
    assert comparison_key("O’Neill-Ray") == comparison_key("o'neill ray")


TEXTS = st.text() | st.text(alphabet="aZ9_ -.’…\u00a0\nßİé\u0301½語\ud800")


@given(TEXTS)
def test_the_comparison_key_keeps_only_letters_and_digits(text: str) -> None:
    assert comparison_key(text) == "".join(filter(str.isalnum, text.casefold()))


@given(TEXTS)
def test_split_words_agrees_with_a_regular_expression(text: str) -> None:
    assert split_words(text) == [word.encode() for word in re.findall(r"[^\W_]+", text)]
    assert split_words(text, word_characters=b"_") == [word.encode() for word in re.findall(r"\w+", text)]
