"""What must not be taken for the same post, and what must."""

from dataclasses import replace

from aggregator.model import Notice, UnlinkedName
from aggregator.pipeline import identity
from tests.support.stories import make_clusterable_story, make_story

FALL = make_clusterable_story("a", "Singer in hospital", "Doctors are treating a broken wrist after a fall.")
DEATH = make_clusterable_story("a", "Star dies at 78", "Her family has announced the funeral.", at=2)


def test_a_rewrite_about_the_same_person_or_with_a_notice_is_the_same_post() -> None:
    names = (UnlinkedName("Nova Vale", "about", 1.0),)
    assert not identity.is_same_post_at_url(FALL, DEATH)
    assert identity.is_same_post_at_url(replace(FALL, names=names), replace(DEATH, names=names))
    assert identity.is_same_post_at_url(FALL, replace(DEATH, notices=(Notice("retraction", "We retract it."),)))


def test_a_redirect_to_an_unrelated_or_older_story_joins_nothing() -> None:
    assert not identity.is_same_post_after_redirect(FALL, DEATH, FALL.url)
    assert not identity.is_same_post_after_redirect(DEATH, replace(FALL, title="Star in hospital"), DEATH.url)


def test_only_the_own_url_of_a_post_redirects_to_its_rewrite() -> None:
    rewrite = replace(DEATH, title="Singer dies in hospital")
    assert identity.is_same_post_after_redirect(FALL, rewrite, FALL.url)
    assert not identity.is_same_post_after_redirect(FALL, rewrite, "https://news.example/latest")


def test_a_date_in_a_url_is_not_the_number_of_a_post() -> None:
    first, second = (
        make_story(f"20261105/{verb}", f"Nova Vale {verb}", kind="headline", published_precision="minute")
        for verb in ("sings", "marries")
    )
    assert not identity.is_renamed_headline(first, second)
