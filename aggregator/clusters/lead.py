"""The lead of a story is the part that has its news. Below it, outlets paste background from their earlier stories."""

LEAD_CHARS = 1_200  # about six paragraphs, with their captions


def lead_of(body: str) -> str:
    """Return the start of a text, at most LEAD_CHARS long and cut at the end of a word.

    A summary or a short story is returned whole.
    """
    if len(body) <= LEAD_CHARS:
        return body
    end = body.rfind(" ", LEAD_CHARS // 2, LEAD_CHARS + 1)
    return body[:end] if end > 0 else body[:LEAD_CHARS]  # some scripts have no spaces
