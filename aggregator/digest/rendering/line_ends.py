"""Keeps the line ends of a project's template where its author expects them.

We read templates with Jinja's option `trim_blocks`, so that a line with only tags vanishes. But that option removes the
line end after every tag, and would join `draft: {% if x %}true{% endif %}` to the next line.
"""

import re

from jinja2 import Environment, TemplateSyntaxError

PLAIN_JINJA = Environment(autoescape=True)  # it only analyses templates, and renders none
_TAG_END_TOKENS = ("block_end", "comment_end", "raw_end")
_TRIMMED_END = re.compile(r"(?<![-+])(?=[%#]\}\Z)")


def keep_line_ends(source: str) -> str:
    """Return a template in which each line that has text and ends in a tag ends in "+%}", which Jinja doesn't trim."""
    lines = re.split(r"\r\n|\r|\n", source)
    try:
        numbers = _find_lines_with_text(source)
    except TemplateSyntaxError:  # it is reported with its file and line when the template is compiled
        return source
    for number in numbers:
        lines[number - 1] = _TRIMMED_END.sub("+", lines[number - 1])
    return "\n".join(lines)


def _find_lines_with_text(source: str) -> list[int]:
    """Return the numbers of the lines that print something and end in a tag. Lines that "-" joins count as one."""
    numbers = []
    has_text = False
    previous_token = ""
    for number, token, text in PLAIN_JINJA.lex(source):
        if token == "data":
            if has_text and previous_token in _TAG_END_TOKENS and text.startswith("\n"):
                numbers.append(number)
            _, line_end, last_line = text.rpartition("\n")
            has_text = bool(last_line.strip()) or (has_text and not line_end)
        elif token == "variable_begin":
            has_text = True
        previous_token = token
    return numbers
