"""The text that a page declares in JSON-LD."""

import json

import pytest
from hypothesis import given, strategies

from aggregator.reading.jsonld import article_body


@pytest.mark.parametrize(
    ("declared", "text"),
    [
        (r"She sails.\n\nHe rows.", "She sails.\n\nHe rows."),
        (r'"We sail," said Ren\u00e9e.\r\nThe \"Tern\" waits.', '"We sail," said Renée.\r\nThe "Tern" waits.'),
        (r"The band Up\Down plays\now.", r"The band Up\Down plays\now."),
        ("It ends in \\", "It ends in \\"),
    ],
)
def test_a_text_that_was_escaped_twice_is_read_as_json(declared, text):
    assert article_body({"articleBody": declared}) == text


@given(strategies.text())
def test_any_text_survives_a_second_escaping(text):
    assert article_body({"articleBody": json.dumps(text)[1:-1]}) == text
