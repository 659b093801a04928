"""How a digest for chosen people is scored."""

from benchmarks.scorers.by_person import DigestScorer

NAMES = {"mara": "Mara Quill", "otto": "Otto Vane", "ida": "Ida Umber"}


def make_row(id, title, **roles):
    people = [{"id": person, "role": role} for person, role in roles.items()]
    return {
        "id": id,
        "url": f"https://a.example/{id}",
        "title": title,
        "people": people,
        "cluster": "",
        "promotion": "",
    }


STORIES = [make_row("1", "Singer buys a mill", mara="about"), make_row("2", "A gala", otto="mention")]
MILL = "- [Singer buys a mill](https://a.example/1)\n"


def list_faults(digest):
    scorer = DigestScorer()
    scorer.add(digest, NAMES, STORIES, STORIES)
    return [fault.split()[0] for fault in scorer.faults]


def test_a_digest_that_accounts_for_everybody_has_no_fault():
    gala = "- [A gala](https://a.example/2)\n  - “Vane sang.”\n"
    assert list_faults(f"## Mara Quill\n\n{MILL}\n## Others\n\n{gala}\nIt found no story about: Ida Umber.") == []


def test_each_kind_of_fault_is_found():
    faults = list_faults(f"{MILL}{MILL}\nIt found no story about: Otto Vane.")
    assert faults == ["mentioned", "false", "none", "whose", "whose", "twice"]
