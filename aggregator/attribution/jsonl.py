"""Attribution for other programs: JSON Lines in, JSON Lines out."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any, BinaryIO

from aggregator.attribution.attributor import Attributor
from aggregator.errors import BadInput
from aggregator.model import Attribution, Claim, Evidence
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.jsonlines import Line

Labeller = Callable[[str, str, Sequence[Attribution]], tuple[Evidence | None, Claim]]


def attribute_lines(file: BinaryIO, attributor: Attributor, *, labeller: Labeller | None = None) -> Iterator[str]:
    """Yield a line {id, attributions} for each line {id, title, text, url?}, in order. Offsets are in characters.

    labeller: such as `aggregator.claims.label_text`. It adds status, basis, denied, label, sentence and speaker.
    An invalid line gives {id, line, error} and doesn't stop the others. Its id is null if it has none.
    """
    for line in jsonlines.load(file):
        story_id = None
        try:
            story_id = _read_id(line)
            title, text, url = (jsonlines.get_text(line.fields or {}, name) for name in ("title", "text", "url"))
        except BadInput as error:
            yield jsonlines.dump({"id": story_id, "line": line.number, "error": str(error)})
            continue
        credits = attributor.attributions(title, text, url)
        result = {"id": story_id, "attributions": [_credit_fields(credit) for credit in credits]}
        if labeller is not None:
            evidence, claim = labeller(title, text, credits)
            result |= _claim_fields(claim) | _evidence_fields(evidence)
        yield jsonlines.dump(result)


def _read_id(line: Line) -> str | int:
    if line.fields is None:
        raise BadInput(line.error)
    value = line.fields.get("id")
    if not isinstance(value, str | int):  # NaN and Infinity would be printed again, but are not valid JSON
        raise BadInput("id: missing or invalid. Use a string or an integer")
    return value


def _credit_fields(credit: Attribution) -> dict[str, Any]:
    """Return the attribution as a dict of JSON values. The body is called "text", as in the input."""
    return to_dict(credit) | {"field": "title" if credit.field == "title" else "text"}


def _claim_fields(claim: Claim) -> dict[str, Any]:
    return {"status": claim.status, "basis": claim.basis, "denied": claim.denied}


def _evidence_fields(evidence: Evidence | None) -> dict[str, Any]:
    if evidence is None:
        return {"label": None, "sentence": None, "speaker": None}
    return {"label": evidence.label, "sentence": evidence.sentence, "speaker": evidence.speaker or None}
