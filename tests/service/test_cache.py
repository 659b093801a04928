from itertools import count

from aggregator.service.cache import MAX_ENTRIES, ResultCache


def test_an_answer_is_kept_for_its_time_and_then_made_again() -> None:
    now = [0.0]
    kept, numbers = ResultCache(lambda: now[0]), count()
    assert [kept.get_or_set("q", 10, lambda: next(numbers)) for _ in range(3)] == [0, 0, 0]
    assert kept.get_or_set("other", 10, lambda: next(numbers)) == 1
    now[0] = 10.0
    assert kept.get_or_set("q", 10, lambda: next(numbers)) == 2


def test_the_answer_made_first_goes_when_there_are_too_many() -> None:
    kept, numbers = ResultCache(lambda: 0.0), count()
    for question in range(MAX_ENTRIES + 1):
        kept.get_or_set(question, 10, lambda: next(numbers))
    assert kept.get_or_set(MAX_ENTRIES, 10, lambda: -1) == MAX_ENTRIES
    assert kept.get_or_set(0, 10, lambda: -1) == -1


def test_all_answers_are_made_again_when_they_are_cleared() -> None:
    kept, numbers = ResultCache(lambda: 0.0), count()
    assert [kept.get_or_set("q", 10, lambda: next(numbers)) for _ in range(2)] == [0, 0]
    kept.clear()
    assert kept.get_or_set("q", 10, lambda: next(numbers)) == 1


def test_an_answer_is_made_again_when_the_index_has_changed_unless_it_lasts() -> None:
    kept, numbers = ResultCache(lambda: 0.0), count()
    kept.set_index_state("one")
    assert [kept.get_or_set("q", 10, lambda: next(numbers)) for _ in range(2)] == [0, 0]
    assert kept.get_or_set("slow", 10, lambda: next(numbers), allow_stale=True) == 1
    kept.set_index_state("two")
    assert kept.get_or_set("q", 10, lambda: next(numbers)) == 2
    assert kept.get_or_set("slow", 10, lambda: next(numbers), allow_stale=True) == 1
