from aggregator.watch.facts import Fact, ReaderKnowledge


def test_who_had_an_event_first_is_news_only_if_a_story_is_new() -> None:
    origin = Fact("origin:quay", "quay had it first", "a")
    known = ReaderKnowledge(stories=frozenset({"a", "b"}))
    assert known.new_facts([origin], ["a", "b"]) == ()  # a later release reads the same stories otherwise
    assert known.new_facts([origin], ["a", "b", "c"]) == (origin,)
