import json

from aggregator.people import Tagger
from aggregator.people.jsonl import tag_lines


def test_a_line_is_tagged_with_its_people(tagger: Tagger) -> None:
    line = json.dumps({"id": 7, "title": "Zelda Quarrymoor opens a library", "text": "Orlo Vantongeren watched."})
    (result,) = map(json.loads, tag_lines([line], tagger))
    assert result["id"] == 7
    assert result["celebrities"] == [
        {"id": "zelda-quarrymoor", "name": "Zelda Quarrymoor", "qid": None, "role": "about"},
        {"id": "orlo-vantongeren", "name": "Orlo Vantongeren", "qid": None, "role": "mention"},
    ]


def test_unknown_people_come_last_and_have_no_id(tagger: Tagger) -> None:
    line = json.dumps({"id": 7, "title": "A library", "text": "Harriet Blumquist met Orlo Vantongeren."})
    (result,) = map(json.loads, tag_lines([line], tagger))
    assert [(person["id"], person["name"]) for person in result["celebrities"]] == [
        ("orlo-vantongeren", "Orlo Vantongeren"),
        (None, "Harriet Blumquist"),
    ]


def test_a_bad_line_is_reported_by_number_and_processing_continues(tagger: Tagger) -> None:
    lines = ["{", "", "[1]", '{"title": "x"}', '{"id": "a", "text": 5}', "[" * 100_000, '{"id": "b"}']
    results = [json.loads(line) for line in tag_lines(lines, tagger)]
    assert [(result["id"], result.get("line")) for result in results] == [
        (None, 1),
        (None, 3),
        (None, 4),
        ("a", 5),
        (None, 6),
        ("b", None),
    ]
    assert "The text must be a string, not int" in results[3]["error"]
    assert results[-1]["celebrities"] == []
