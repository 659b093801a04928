"""An outlet's plug for itself leaves the end of a story, and nothing else goes with it."""

import pytest

from aggregator.reading.body.cleaning import clean_lines
from aggregator.reading.body.plugs import remove_plugs
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_story, make_article

NEWS = "She is due in court on Friday."
PLUGS = [
    "Stay tuned to Glitter Post for the latest from stage, screen and harbour.",
    "Check back for updates.",
    "Be sure to stay tuned to Glitter Post for more updates.",
    "Keep reading Glitter Post for more updates as this story develops!",
    "For more on the stars, stay with Glitter Post.",
]


def clean_ending(*lines):
    return clean_lines([*PARAGRAPHS, *lines], TITLE)[len(PARAGRAPHS) :]


@pytest.mark.parametrize("line", [*PLUGS, "Further reading", "You may like to read:", "Featured image: Ida Falk"])
def test_a_closing_plug_or_label_is_removed(line):
    assert clean_ending(line) == []


@pytest.mark.parametrize("plug", PLUGS)
def test_the_news_in_its_paragraph_stays(plug):
    assert clean_ending(f"{NEWS} {plug}") == [NEWS]
    assert clean_ending(f"{plug} {NEWS}") == [NEWS]


@pytest.mark.parametrize(
    "lines",
    [
        ["“The album is done. Stay tuned for more. I love you all,” she wrote."],
        ["'It is done. Stay tuned for more news.'"],
        ["She wrote this to her fans:", "Stay tuned for more news!"],
        ["Stay tuned for more on Teo Brandt, who was arrested on Friday."],
        ["For further treatment, she will stay with her aunt."],
        ["Stay With Me singer Teo Brandt signed for more shows in Las Vegas."],
        ["Check back for updates; Brandt is due in court on Friday."],
        ["Stay tuned for more updates — the wedding is set for June 12 in Rome."],
        ["Keep reading for more photos of the daughter born on Friday."],
        ["Further reading of the will is set for Friday."],
    ],
)
def test_quotations_and_news_that_sound_like_a_plug_stay(lines):
    assert clean_ending(*lines) == lines


def test_only_plugs_are_ever_removed(rng):
    news = [NEWS, "“It leaks,” she said.", "Mr. Brandt didn't comment.", "The fans' letters came on Monday."]
    for _ in range(200):
        sentences = rng.choices([*news, *PLUGS], k=rng.randint(1, 6))
        expected = " ".join(sentence for sentence in sentences if sentence in news)
        assert "".join(remove_plugs([" ".join(sentences)])) == expected


def test_a_post_in_a_blockquote_stays():
    words = "Stay tuned for more news about the baby."
    assert extract_story(make_article(f"{BODY}<blockquote><p>{words}</p></blockquote>")).body.endswith(words)
