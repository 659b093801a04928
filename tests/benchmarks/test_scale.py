from collections import Counter
from datetime import date

import pytest

from benchmarks.results import Results
from benchmarks.scale.news import PLANTED_EVENT, STAR_DAY, YEAR_STORIES, YearCorpus, planted_words
from benchmarks.scale.people import require_headline
from benchmarks.scale.questions import list_questions
from benchmarks.scale.report import SizeTable


def test_a_page_counts_only_with_a_headline_that_names_the_person() -> None:
    require_headline("<h2><mark>Gudi Fovose</mark> tour kelu</h2>", "Gudi Fovose", "/search")
    with pytest.raises(RuntimeError, match="/search has no headline"):
        require_headline("<h1>Gudi Fovose</h1><h2>Gudi fovose tour kelu</h2>", "Gudi Fovose", "/search")


@pytest.mark.slow
def test_the_answer_about_a_year_needs_the_planted_news() -> None:
    questions = list_questions(YearCorpus(), 0, YEAR_STORIES, date(2026, 12, 31))
    words = planted_words(STAR_DAY, YEAR_STORIES)
    for kind, needed in (("year as timeline", 12), ("year as search", 10), ("top stories", 10)):
        questions[kind].check(" ".join(words[:needed]))
        with pytest.raises(RuntimeError, match=words[needed - 1]):
            questions[kind].check(" ".join(words[: needed - 1]))


@pytest.mark.slow
def test_planted_news_is_one_large_event_wherever_a_fill_begins() -> None:
    news = YearCorpus()
    stories = list(news.stories(500, 11_500))
    word = planted_words(STAR_DAY, YEAR_STORIES)[0]
    sizes = Counter(story.cluster for story in stories if word in story.title)
    assert list(sizes.values()) == [PLANTED_EVENT]
    assert list(news.stories(2, 11_510)) == stories[10:12]


def test_several_runs_give_their_median_and_range(capsys):
    table = SizeTable(Results(), "embedded")
    for times_ms in ([10, 30], [20, 20], [25, 50]):
        table.report("name", "ms", times_ms)
    table.print_medians()
    assert table.results.figures == {"embedded_name": 30, "embedded_name_growth": 2}
    assert "30.00 (20.00 to 50.00), from 20.00 (10.00 to 25.00), growth 2.00 (1.00 to 3.00)" in capsys.readouterr().out
