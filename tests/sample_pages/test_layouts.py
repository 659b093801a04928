"""Extraction from the sample pages meets the floors in `benchmarks/floors.toml`."""

import pytest

from benchmarks.results import Results
from tests.support.sample_pages import Extraction, SamplePage, extract_page, load_sample_pages, score_extractions


@pytest.fixture(scope="module")
def extractions() -> dict[str, tuple[SamplePage, Extraction]]:
    return {sample.id: (sample, extract_page(sample.page)) for sample in load_sample_pages()}


def test_extraction_scores_meet_their_floors(extractions: dict[str, tuple[SamplePage, Extraction]]) -> None:
    assert Results(score_extractions(extractions)).missed_floors("written") == []


def test_each_page_is_classified_correctly(extractions: dict[str, tuple[SamplePage, Extraction]]) -> None:
    expected = {id: sample.kind for id, (sample, _) in extractions.items()}
    assert {id: extraction.kind for id, (_, extraction) in extractions.items()} == expected


def test_no_story_loses_a_paragraph(extractions: dict[str, tuple[SamplePage, Extraction]]) -> None:
    lost = {
        id: paragraph[:60]
        for id, (sample, extraction) in extractions.items()
        for paragraph in sample.body.split("\n\n")
        if not extraction.story or paragraph not in extraction.story.body
        if sample.kind == "story"
    }
    assert lost == {}
