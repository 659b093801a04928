"""Word lists in data files."""

from aggregator.utils.wordlists import read_list, read_sections


def test_comments_and_blank_lines_are_skipped(tmp_path):
    path = tmp_path / "words.txt"
    path.write_text("# a comment\n\nread more \n#ad\n", encoding="utf-8")
    assert read_list(path) == ("read more", "#ad")


def test_sections_are_separate_lists(tmp_path):
    path = tmp_path / "words.txt"
    path.write_text("== titles\ndame\nsir\n\n== jobs\nsinger\n", encoding="utf-8")
    assert read_sections(path) == {"titles": ("dame", "sir"), "jobs": ("singer",)}
