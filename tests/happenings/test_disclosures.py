"""The notes with which outlets mark what they are paid for."""

import pytest

from aggregator.happenings.promotions import detect_promotion, discloses_commission, is_sponsored_label
from tests.support.stories import make_story


@pytest.mark.parametrize(
    "text",
    [
        "Tattle uses affiliate links.",
        "When you order something here, a portion of the price goes to Tattle.",
        "Our editors pick these lamps. Shops hand us a fee for orders that come through our links.",
        "Tattle earns from qualifying purchases.",
        "Cette page comporte des liens affiliés.",
    ],
)
def test_a_disclosure_says_that_the_outlet_earns_from_purchases(text: str) -> None:
    assert discloses_commission(text)


@pytest.mark.parametrize(
    "text",
    [
        "She earns a share of the sales of her perfume.",
        "What do you buy for a singer who has everything? A lamp. She earns millions.",
        "The singer took payments from a bank, a local affiliate of the network reported.",
    ],
)
def test_news_about_money_is_no_disclosure(text: str) -> None:
    assert not discloses_commission(text)


@pytest.mark.parametrize(
    "text", ["Advertorial.", "Publi-reportage. Offert par Dozewell.", "Contenu sponsorisé par Dozewell"]
)
def test_a_label_may_be_a_sentence(text: str) -> None:
    assert is_sponsored_label(text)


def test_a_french_section_of_deals_is_shopping() -> None:
    assert detect_promotion(make_story("a", "Une lampe pour le bateau", "", section="Bons plans")) == "shopping"


@pytest.mark.parametrize(
    ("opening", "promotion"),
    [
        ("This post is sponsored by Dozewell.", "sponsored"),
        ("*This article was paid for by Dozewell. All opinions are my own, and I sleep on one of them.", "sponsored"),
        ("Disclosure: This is a sponsored post.", "sponsored"),
        ("This story was paid for by a tabloid, she told the court.", None),
        ("This festival is sponsored by a maker of mattresses.", None),
        ("This post is not sponsored by anybody.", None),
        ("“This post is sponsored by my mother,” she joked.", None),
    ],
)
def test_a_whole_sentence_may_name_the_sponsor(opening: str, promotion: str | None) -> None:
    assert detect_promotion(make_story("a", "A lamp for the boat", f"{opening}\n\nShe sleeps well.")) == promotion
