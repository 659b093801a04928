"""What must not be taken for the same post, and what must."""

from dataclasses import replace

import pytest

from aggregator.model import Notice, UnlinkedName
from aggregator.pipeline.posts import same_post
from tests.support.stories import make_clusterable_story, make_story

FALL = make_clusterable_story("a", "Singer in hospital", "Doctors are treating a broken wrist after a fall.")
DEATH = make_clusterable_story("a", "Star dies at 78", "Her family has announced the funeral.", at=2)


def test_other_news_with_a_new_date_is_another_post_unless_it_has_a_notice() -> None:
    names = (UnlinkedName("Nova Vale", "about", 1.0),)
    assert not same_post.is_same_post_at_url(replace(FALL, names=names), replace(DEATH, names=names))
    assert same_post.is_same_post_at_url(FALL, replace(DEATH, published=FALL.published))
    assert same_post.is_same_post_at_url(FALL, replace(DEATH, notices=(Notice("retraction", "We retract it."),)))


def test_an_editors_note_above_every_post_does_not_make_them_one() -> None:
    notices = (Notice("update", "Editor's note: The writer of this column is a friend of the family."),)
    assert not same_post.is_same_post_at_url(replace(FALL, notices=notices), replace(DEATH, notices=notices))


def test_a_poorer_source_with_graver_news_is_not_ignored() -> None:
    headline = make_story("a", "Singer dies at 78", kind="headline")
    assert not same_post.is_same_post_at_url(FALL, headline)
    assert same_post.is_same_post_at_url(FALL, replace(headline, title="Shock for her fans"))


def test_a_redirect_to_an_unrelated_or_older_story_joins_nothing() -> None:
    assert not same_post.is_same_post_after_redirect(FALL, DEATH, FALL.url)
    assert not same_post.is_same_post_after_redirect(DEATH, replace(FALL, title="Star in hospital"), DEATH.url)


def test_a_rewrite_has_the_time_of_its_post_and_comes_from_its_url() -> None:
    post, later = replace(FALL, published_precision="minute"), replace(DEATH, title="Singer dies in hospital")
    rewrite = replace(later, published=post.published)
    assert same_post.is_same_post_after_redirect(post, rewrite, post.url)
    assert not same_post.is_same_post_after_redirect(post, later, post.url)
    assert not same_post.is_same_post_after_redirect(post, rewrite, "https://news.example/latest")
    assert not same_post.is_same_post_after_redirect(post, replace(rewrite, first_seen=post.first_seen), post.url)


def test_a_date_in_a_url_is_not_the_number_of_a_post() -> None:
    first, second = (
        make_story(f"20261105/{verb}", f"Nova Vale {verb}", kind="headline", published_precision="minute")
        for verb in ("sings", "marries")
    )
    assert not same_post.is_renamed(first, second)


@pytest.mark.parametrize(
    ("title", "is_same"),
    [
        ("Theo Marsh arrested after brawl in Porto bar", True),
        ("Theo Marsh dies after fight in Porto bar", False),
        ("Theo Marsh released after fight in Porto bar", False),
    ],
)
def test_a_rewording_with_a_new_date_is_the_same_post(title: str, is_same: bool) -> None:
    first = make_clusterable_story(
        "a", "Theo Marsh arrested after fight in Porto bar", "Officers led the drummer away."
    )
    second = make_clusterable_story("a", title, "The drummer threw a stool, officers say.", at=2)
    assert same_post.is_same_post_at_url(first, second) is is_same
