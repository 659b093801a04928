"""How the edits of a digest are counted."""

from benchmarks.digests import DigestJudge

MILL = {"grade": "fine", "news": "mill"}


def test_junk_repeats_and_missing_news_are_edits() -> None:
    judge = DigestJudge({"a": MILL, "b": MILL, "c": {"grade": "junk"}})
    assert judge.find_edits("abc", {"wedding"}) == [("repeat", "mill"), ("junk", "c"), ("missed", "wedding")]
    assert judge.find_edits("b", set()) == [("repeat", "mill")]
    assert judge.find_edits("b", {"mill"}) == judge.find_edits("", {"mill"}) == []
