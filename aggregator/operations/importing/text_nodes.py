"""Joins the strings that a selector such as `p ::text` gives, in which each link or italic word is one of its own."""

import re
from collections.abc import Iterable

_SENTENCE_END = re.compile(r"""[.!?…]["'”’)\]]*\s*\Z""")
_CLOSING_MARK = re.compile(  # begins what follows a link
    r"[.,;:!?)\]”](?![.@])"  # punctuation, but not the start of "...and" or ".@name"
    r"|-[a-z]"  # "-owned", but not an item of a list, such as "-Best film"
    r"|['’]s\b"  # a possessive
    r"""|["'’](?!\w|\.\.|…)"""  # a quotation mark that opens no quotation
)
_OPENING_MARK = re.compile(r"""(?:[(\[“‘]|\s["'])\Z""")  # ends what precedes a link
MAX_END_CHARS = 200  # of a string, in which the end of a sentence is looked for


def join_text_nodes(nodes: Iterable[str]) -> list[str]:
    """Return the paragraphs of a list of strings, each of which is a whole paragraph or a part of one."""
    paragraphs: list[list[str]] = []
    end = ""  # of the previous string, with any spaces that followed it
    for node in nodes:
        if not node.strip():
            end = (end + node)[-MAX_END_CHARS:]
            continue
        if paragraphs and _continues(end, node):
            has_space = end[-1].isspace() or node[0].isspace()
            paragraphs[-1].append(" " * has_space + node.strip())
        else:
            paragraphs.append([node.strip()])
        end = node[-MAX_END_CHARS:]
    return ["".join(parts) for parts in paragraphs]


def _continues(before: str, after: str) -> bool:
    """Return whether two strings are parts of one paragraph.

    A space at the cut says so. But whole paragraphs may have stray spaces too, or the indentation of their HTML.
    """
    space_before = before[len(before.rstrip()) :]
    space_after = after[: len(after) - len(after.lstrip())]
    is_finished = bool(_SENTENCE_END.search(before))
    if not space_before and not space_after:
        return bool(_OPENING_MARK.search(before) or _CLOSING_MARK.match(after))
    if after.lstrip()[0].islower():
        return True
    if space_before and space_after:
        return not is_finished and "\n" not in space_before + space_after
    if space_after:
        return not is_finished or "\n" not in space_after
    is_fragment = not _SENTENCE_END.search(after[-MAX_END_CHARS:])
    return is_fragment or (not is_finished and "\n" not in space_before)
