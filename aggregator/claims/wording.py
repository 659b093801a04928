"""Deprecated: only programs of earlier releases describe a claim this way. Use `Evidence.heading`."""

from aggregator.model import EVIDENCE_HEADINGS, Claim


def in_words(claim: Claim | None) -> str:
    """The label that a status stands for, or "" if it stands for none. Show it only with the story's sentence."""
    if claim is None:
        return ""
    if claim.status == "denied":
        return EVIDENCE_HEADINGS["denial"]
    if claim.status == "confirmed" and claim.basis in ("own_word", "spokesperson"):
        return EVIDENCE_HEADINGS["on_record"]
    if claim.status == "rumour" and claim.basis == "insider":
        return EVIDENCE_HEADINGS["unnamed_source"]
    if claim.status == "rumour" and claim.basis == "outlet":
        return EVIDENCE_HEADINGS["reportedly"]
    return ""
