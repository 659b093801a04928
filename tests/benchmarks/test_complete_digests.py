"""How the completeness of a digest for chosen people is scored."""

from benchmarks.scorers.complete import CompletenessScorer, WatchHistory

NAMES = {"mara": "Mara Quill"}
STORIES = [{"url": f"https://a.example/{id}", "title": id, "people": [{"id": "mara", "role": "about"}]} for id in "123"]
LINES = [f"- [Mara Quill buys the mill]({story['url']})\n" for story in STORIES]
TABLE = '"https://a.example/1","https://a.example/2","Denied <https://a.example/3>"'


def score(*digests, table=TABLE):
    scorer, history = CompletenessScorer(), WatchHistory()
    for digest in digests:
        scorer.check_morning(digest, table, NAMES, STORIES[:2], STORIES[2:], history)
    return dict(+scorer.wrong)


def test_a_story_may_be_linked_or_counted_under_its_name():
    first = f"## Otto Vane\n{LINES[1]}## Mara Quill\n{LINES[0]}1 more story. 1 story under Otto Vane.\n"
    second = f"## Mara Quill\n{LINES[2]}2 stories were in an earlier digest.\n"
    assert score(first, second) == {}


def test_each_kind_of_fault_is_found():
    digest = f"## Mara Quill\n{LINES[0]}## Mara Quill\n{LINES[0]}1 story was in an earlier digest.\n"
    assert score(digest, table="") == {"lost": 1, "untrue": 1, "unseen": 1, "again": 1, "names": 1, "csv": 2}
