"""What a theme or a magazine adds to a story stays out of it."""

import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article


def read_lines(inserted: str) -> list[str]:
    """Return what the body gains from some markup after its first paragraph."""
    story = extract_story(make_article(BODY.replace("</p>", f"</p>{inserted}", 1)))
    return [line for line in story.body.split("\n\n") if line not in PARAGRAPHS]


@pytest.mark.parametrize("sign", ["#", "¶", "<span>🔗</span>"])
def test_a_subheading_loses_the_sign_that_links_to_it(sign: str) -> None:
    assert read_lines(f"<h2>The boat<a href='#the-boat'>{sign}</a></h2>") == ["The boat"]


@pytest.mark.parametrize(
    "line",
    [
        "- One minute read - 94 words",
        "1,200 words · Six minutes to read",
        "Less than a minute read",
        "For more from Mira Solano, pick up the latest issue of Glitter Post, out on Friday.",
        "For more sailing content pick up the new issue of Glitter Post.",
        "Learn what singers cook with our Glitter At Home newsletter.",
        "What to Read Next",
        "Ida Falk/Getty Images for St. Brannock Sailing Week",
    ],
)
def test_reading_times_plugs_and_credits_are_removed(line: str) -> None:
    assert read_lines(f"<p>{line}</p>") == []


@pytest.mark.parametrize(
    "line",
    [
        "Her letter took one minute to read.",
        "Fans queued all night to pick up the new issue of the magazine.",
        "In an interview with our Glitter Insider newsletter, she confirmed the sale.",
        "It leaks, the singer said in our Sunday Morning newsletter.",
        "The singer spoke to our reporter about her newsletter.",
        "The Falk/Getty Images lawsuit goes to court in March, and the singer is expected to give evidence.",
    ],
)
def test_news_in_similar_words_is_kept(line: str) -> None:
    assert read_lines(f"<p>{line}</p>") == [line]


@pytest.mark.parametrize("image", ["<meta itemprop='image' content='/a.jpg'>", "<img itemprop='image' src='/a.jpg'>"])
@pytest.mark.parametrize(
    ("role", "kind", "is_picture"),
    [("author", "Person", False), ("publisher", "Organization", False), ("about", "Person", True)],
)
def test_the_authors_portrait_is_not_the_picture(image: str, role: str, kind: str, is_picture: bool) -> None:
    item = f"<div itemprop='{role}' itemscope itemtype='https://schema.org/{kind}'>{image}</div>"
    assert bool(extract_story(make_article(before=item)).image) == is_picture
