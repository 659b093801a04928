"""A stored story survives a maintenance notice and a new date."""

from datetime import timedelta
from itertools import permutations

import pytest

from aggregator.model import Story
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import combine_stories, merge_story
from tests.support.newsroom import BODY, NOON, make_full_story
from tests.support.stories import unique_body

FIRST = make_full_story(published=NOON - timedelta(hours=1))
LATER = NOON + timedelta(days=20)


def merge_all(*versions: Story) -> Story:
    result = merge_story(None, versions[0])
    for version in versions[1:]:
        result = merge_story(result, version)
    return result


@pytest.mark.parametrize(
    "notice",
    [
        "We are rebuilding our website, and this article will be back on Friday. Thank you for your patience.",
        "Estamos realizando tareas de mantenimiento. Vuelve a intentarlo dentro de unos minutos.",
    ],
)
def test_a_maintenance_notice_is_not_a_revision(notice: str) -> None:
    for versions in permutations((FIRST, make_full_story(body=notice, fetched=LATER))):
        result = merge_all(*versions)
        assert result.body == BODY
        assert result.revision == 1
        assert [*story_marks(result)] == []


@pytest.mark.parametrize(
    "body",
    [
        "We accept that our report was untrue, and have agreed to pay Ms Merrowick substantial damages.",
        unique_body("completely-rewritten"),
    ],
)
def test_an_apology_or_a_long_new_text_is_a_revision(body: str) -> None:
    assert merge_all(FIRST, make_full_story(body=body, fetched=LATER)).body == body


def test_a_story_keeps_its_date_when_a_migration_gives_it_a_new_one() -> None:
    redated = make_full_story(body=f"{BODY} Share this.", published=LATER, fetched=LATER)
    assert merge_all(FIRST, redated).published == merge_all(redated, FIRST).published == FIRST.published
    assert combine_stories(merge_all(FIRST), merge_all(redated)).published == FIRST.published


def test_a_corrected_date_or_the_date_of_a_new_story_replaces_the_old_date() -> None:
    corrected = make_full_story(published=NOON - timedelta(days=3), fetched=LATER)
    new_story = make_full_story(title="Fog", body=unique_body("fog"), published=LATER, fetched=LATER)
    assert [merge_all(FIRST, later).published for later in (corrected, new_story)] == [corrected.published, LATER]
