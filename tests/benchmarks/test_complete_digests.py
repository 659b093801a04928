"""How the completeness of a digest for chosen people is scored."""

from benchmarks.scorers.complete import CompletenessScorer

NAMES = {"mara": "Mara Quill"}
STORIES = [{"url": f"https://a.example/{id}", "title": id, "people": [{"id": "mara", "role": "about"}]} for id in "123"]
LINES = [f"- [Mill]({story['url']})\n" for story in STORIES]


def score(digest, table=""):
    scorer = CompletenessScorer()
    scorer.check_stories(digest, NAMES, STORIES[:2], STORIES[2:])
    scorer.check_table(digest, table)
    scorer.check_repeats([digest, LINES[1]])
    return dict(+scorer.wrong)


def test_a_story_may_be_linked_or_counted_under_its_name():
    digest = f"## Since midnight\n### Mara Quill\n{LINES[2]}## Mara Quill\n{LINES[0]}1 more story.\n"
    assert score(digest, '"https://a.example/1","Denied <https://a.example/3>"') == {}


def test_each_kind_of_fault_is_found():
    digest = f"## Otto Vane\n{LINES[0]}## Mara Quill\n{LINES[1]}{LINES[2]}"
    assert score(digest) == {"lost": 1, "night": 1, "csv": 3, "twice": 1}
