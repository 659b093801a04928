"""Which happenings are the news of a headline, and whose they are."""

import random
import re
from dataclasses import replace

import pytest

from aggregator.happenings.labels import label_story
from aggregator.happenings.news import find_old_splits, happening_mentions, news_happenings
from aggregator.model import Mention, Story
from tests.newsroom import ODALYS, TAVIAN
from tests.watch.conftest import told

IDS = {"Odalys": ODALYS.id, "Tavian": TAVIAN.id}


def with_names(story: Story) -> Story:
    """The story with its labels, and with a mention for each first name in its headline and text."""
    mentions = tuple(
        Mention(IDS[match[0]], field, *match.span(), match[0], "name", 1)
        for field in ("title", "body")
        for match in re.finditer("|".join(IDS), getattr(story, field))
    )
    return label_story(replace(story, mentions=mentions))


def headline(title: str) -> Story:
    return with_names(told("quay", title=title))


@pytest.mark.parametrize(
    ("title", "news"),
    [
        ("Odalys and Tavian settle divorce six years after wedding", ("split",)),
        ("After 20 years, Odalys files for divorce", ("split",)),
        ("Odalys is pregnant", ("pregnant",)),
        ("Tavian divorced Odalys in secret", ("split",)),
        ("Fans in shock after Odalys dies at 70", ("death",)),
        ("Odalys hides at home amid new lawsuit", ("law", "lawsuit")),
        ("Odalys dines out after show - and Tavian is arrested", ("law", "arrest")),
        ("Odalys and Tavian 'SPLIT weeks ago'", ("split",)),
        ("Odalys goes shopping amid divorce", ()),
        ("Odalys looked happy days before Tavian's death", ()),
        ("Odalys recalls her arrest", ()),
        ("Pregnant Odalys campaigns in Las Vegas", ()),
        ("Odalys's separated parents meet at a game", ()),
        ("Odalys hides at home amid lawsuit", ()),
    ],
)
def test_a_happening_in_passing_is_a_topic_but_not_the_news(title: str, news: tuple[str, ...]) -> None:
    assert headline(title).happenings
    assert news_happenings(headline(title)) == news


@pytest.mark.parametrize(
    ("title", "names"),
    [
        ("Odalys, mother of three, dies at 70", "Odalys"),
        ("Soap star Odalys tragically dies at 70", "Odalys"),
        ("Odalys, mother of Tavian's son, calls death a shock", ""),
        ("Singer dies at 70", "Odalys"),
        ("Tavian breaks silence on Odalys's tragic death", "Odalys"),
        ("Tavian shares a post about the death of Odalys", "Odalys"),
        ("Tavian mourns Odalys", "Odalys"),
        ("Tavian reacts to Doe's sudden death", ""),
        ("Tavian reacts to death of Jo Doe", ""),
        ("Odalys's mother dies", ""),
        ("Odalys's wife dies", ""),
        ("Donor who gave millions to Odalys dead at 95", ""),
        ("Man arrested outside Odalys concert", ""),
        ("Odalys shaken as intruder is arrested", ""),
        ("Odalys and husband arrested", "Odalys"),
        ("Arrested! Odalys is led away", "Odalys"),
        ("Police arrest Odalys", "Odalys"),
        ("Tavian files for divorce from Odalys", "Odalys Tavian"),
        ("Odalys and husband Tavian call it quits", "Odalys Tavian"),
        ("Odalys's husband files for divorce", "Odalys"),
        ("Odalys tells friends she wants a divorce", "Odalys"),
        ("Tavian dumped his girlfriend because of Odalys", "Tavian"),
        ("Tavian's daughter Odalys is pregnant", "Odalys"),
        ("Odalys's former driver sues her", "Odalys"),
        ("Odalys's former driver is sued by a bank", ""),
        ("Landlord sues Tavian, Odalys over unpaid rent", "Odalys Tavian"),
        ("Tavian sued over a book about Odalys", "Tavian"),
    ],
)
def test_whose_happening_it_is(title: str, names: str) -> None:
    story = headline(title)
    assert story.happenings
    assert [name for name, person in IDS.items() if news_happenings(story, [person])] == names.split()


def test_a_split_in_passing_is_old_unless_it_goes_on_or_is_the_news_of_another_headline() -> None:
    aside = headline("Odalys was happy before divorce")
    news = replace(headline("Odalys files for divorce"), id="news")
    assert [find_old_splits(stories) for stories in ([aside], [news], [aside, news])] == [{aside.id}, set(), set()]
    assert not find_old_splits([headline("Odalys goes shopping amid divorce")])


def test_any_headline_can_be_read() -> None:
    words = [*",:-!'İ", *IDS, "'s", "and", "wife", "after", "new", "of", "dies", "sued", "split", "pregnant", "person7"]
    generator = random.Random(1)
    for _ in range(500):
        story = headline(generator.choice(("", " ")).join(generator.choices(words, k=generator.randrange(1, 90))))
        assert set(news_happenings(story, [TAVIAN.id])) <= set(news_happenings(story)) <= set(story.happenings)
        assert all(mention.people <= set(IDS.values()) for mention in happening_mentions(story))
