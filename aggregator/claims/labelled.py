"""What a rule returns when it finds evidence."""

from dataclasses import dataclass

from aggregator.claims.quotable import Sentence
from aggregator.model import Claim, ClaimBasis, ClaimStatus, Denier, Evidence, EvidenceLabel, Span

_STATUSES: dict[EvidenceLabel, ClaimStatus | None] = {
    "unnamed_source": "rumour",
    "reportedly": "rumour",
    "denial": "denied",
    "on_record": "confirmed",
    "allegation": None,
}


@dataclass(frozen=True, slots=True)
class LabelledSentence:
    """A label and the sentence that justifies it. speaker: as the sentence names them; empty if it names nobody."""

    label: EvidenceLabel
    sentence: Sentence
    basis: ClaimBasis = "none"
    denier: Denier | None = None
    speaker: str = ""

    def to_evidence(self) -> Evidence:
        """Convert the labelled sentence to the `Evidence` that is shown to readers."""
        return Evidence(self.label, self.sentence.text, self.sentence.field, self.speaker)

    def to_claim(self) -> Claim:
        """Convert the labelled sentence to a `Claim`, which has the fields that filters and exports use."""
        span = None
        if self.sentence.field == "body":
            span = Span(self.sentence.start, self.sentence.start + len(self.sentence.text))
        if self.label == "denial":
            return Claim("denied", self.basis, self.denier, denial=span)
        return Claim(_STATUSES[self.label], self.basis, evidence=span)
