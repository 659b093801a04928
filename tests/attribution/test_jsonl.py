import io
import json
from typing import Any

from aggregator.attribution import Attributor
from aggregator.attribution.jsonl import attribute_lines
from aggregator.model import Claim


def run_attributor(attributor: Attributor, *lines: object) -> list[Any]:
    raw = "\n".join(line if isinstance(line, str) else json.dumps(line) for line in lines)
    return [json.loads(line) for line in attribute_lines(io.BytesIO(raw.encode()), attributor)]


def test_each_line_gets_its_attributions(attributor: Attributor) -> None:
    (result,) = run_attributor(
        attributor, {"id": 7, "title": "TMZ: It rained", "text": "A source told Vogue that it rained."}
    )
    assert result["id"] == 7
    assert [(credit["field"], credit["outlet"], credit["kind"]) for credit in result["attributions"]] == [
        ("title", "TMZ", "outlet_itself"),
        ("text", "Vogue", "insider"),
    ]
    assert set(result["attributions"][1]) == {
        "outlet", "kind", "start", "end", "text", "field", "outlet_id", "cue", "claim", "self_credit", "stance",
    }  # fmt: skip
    assert result["attributions"][1]["claim"] == {"start": 0, "end": 35}


def test_the_main_claim_is_included_if_a_labeller_is_given(attributor: Attributor) -> None:
    line = json.dumps({"id": 7, "title": "It rained"}).encode()
    claim = Claim("denied", "none", "own_word")
    (result,) = attribute_lines(io.BytesIO(line), attributor, labeller=lambda title, text, credits: (None, claim))
    expected = {"id": 7, "attributions": [], "status": "denied", "basis": "none", "denied": "own_word"}
    assert json.loads(result) == expected | {"label": None, "sentence": None, "speaker": None}


def test_a_bad_line_is_reported_by_number_and_processing_continues(attributor: Attributor) -> None:
    results = run_attributor(
        attributor, "{", "[1]", {"title": "x"}, {"id": "a", "text": 5}, {"id": float("nan")}, {"id": "b"}
    )
    assert [(result["id"], result.get("line")) for result in results] == [
        (None, 1), (None, 2), (None, 3), ("a", 4), (None, 5), ("b", None),
    ]  # fmt: skip
    assert "text: 5 is not text" in results[3]["error"]
    assert results[-1]["attributions"] == []
