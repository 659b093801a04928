"""Old stories at new URLs."""

from datetime import timedelta
from pathlib import Path

from aggregator.index import open_index
from aggregator.pipeline.posts.republished import find_republished
from tests.support.backends import fill_index
from tests.support.newsroom import BODY, NOON, make_full_story
from tests.support.stories import unique_body


def test_a_story_is_republished_only_if_title_text_and_site_match(tmp_path: Path) -> None:
    old, later = make_full_story("old"), NOON + timedelta(days=40)
    fill_index(tmp_path, [old, make_full_story("photos", title="Photos of the week", body="")])
    republished = [
        make_full_story("moved", fetched=later),
        make_full_story("edited", body=f"{BODY} She opens at nine.", fetched=later),
    ]
    unrelated = [
        make_full_story("reprint", site="lantern", fetched=later),
        make_full_story("sequel", body=unique_body("sequel"), fetched=later),
        make_full_story("more-photos", title="Photos of the week", body="", fetched=later),
        make_full_story("odd", title='"" (*', fetched=later),
    ]
    index = open_index(f"embedded:{tmp_path}")
    assert find_republished(index, [*unrelated, *republished]) == {moved.id: old.id for moved in republished}
    index.close()
