import pickle

import pytest

from aggregator.attribution import Attributor
from aggregator.model import Attribution


def find_credits(attributor: Attributor, text: str, title: str = "", url: str = "") -> list[tuple[str, str]]:
    return [(credit.outlet, credit.kind) for credit in attributor.attributions(title, text, url)]


def get_claim_text(credit: Attribution, text: str) -> str:
    assert credit.claim is not None
    return text[credit.claim.start : credit.claim.end]


def test_a_credit_has_the_span_of_the_name_and_its_cue(attributor: Attributor) -> None:
    text = "Mara Quill sings again. An insider exclusively told PEOPLE that she is glad."
    (credit,) = attributor.attributions("", text)
    assert text[credit.start : credit.end] == credit.text == "PEOPLE"
    assert credit.outlet == "People"
    assert credit.outlet_id == "people"
    assert credit.field == "body"
    assert credit.cue == "told"


def test_the_title_comes_first_and_has_its_own_offsets(attributor: Attributor) -> None:
    title, text = "Mara Quill moves, TMZ reports", "Per Page Six, the house is blue."
    first, second = attributor.attributions(title, text)
    assert first.field == "title"
    assert title[first.start : first.end] == "TMZ"
    assert second.field == "body"
    assert text[second.start : second.end] == "Page Six"


def test_a_claim_is_the_quotation_beside_the_cue(attributor: Attributor) -> None:
    text = '"I never left the boat. It is dry," Otto Vane told Vogue. "Nor will I," he said.'
    (credit,) = attributor.attributions("", text)
    assert get_claim_text(credit, text) == '"I never left the boat. It is dry,"'


def test_a_claim_after_a_colon_is_the_quotation_that_follows(attributor: Attributor) -> None:
    text = "He told the Daily Mail:\n\n“The goats are well and the barn is warm.”\n\nIt rained."
    (credit,) = attributor.attributions("", text)
    assert get_claim_text(credit, text) == "“The goats are well and the barn is warm.”"


def test_a_claim_without_a_quotation_is_the_sentence(attributor: Attributor) -> None:
    text = "It rained. TMZ reports that the barge was sold. It was red."
    (credit,) = attributor.attributions("", text)
    assert get_claim_text(credit, text) == "TMZ reports that the barge was sold."


def test_a_short_name_refers_to_the_outlet_named_before(attributor: Attributor) -> None:
    text = "Vane told the Los Angeles Times that he sails. “I row, too,” he told the Times."
    assert find_credits(attributor, text) == [("Los Angeles Times", "named_person")] * 2
    assert find_credits(attributor, "“I row, too,” he told the Times.") == [("The Times", "named_person")]


def test_told_the_magazine_credits_the_last_magazine_once(attributor: Attributor) -> None:
    text = "Vanity Fair met Vane in Hove, not far from the BBC. “I was late,” he told the magazine."
    (credit,) = attributor.attributions("", text)
    assert credit.outlet == "Vanity Fair"
    assert text[credit.start : credit.end] == "Vanity Fair"
    assert credit.cue == "told the magazine"
    assert get_claim_text(credit, text) == "“I was late,”"


def test_a_source_that_tells_us_credits_the_publisher_by_its_url(attributor: Attributor) -> None:
    text = "“They are well,” a source tells us."
    (credit,) = attributor.attributions("", text, "https://www.tmz.com/2026/11/24/quill/")
    assert credit.outlet_id == "tmz"
    assert credit.kind == "insider"
    assert credit.self_credit is True
    assert credit.text == "us"
    assert attributor.attributions("", text) == ()
    assert attributor.attributions("", text, "https://nobody.example/") == ()


def test_our_insider_credits_the_publisher(attributor: Attributor) -> None:
    text = "“They are well,” our insider says. “Very well,” our own neighbour says."
    (credit,) = attributor.attributions("", text, "https://www.tmz.com/a")
    assert credit.outlet_id == "tmz"
    assert credit.kind == "insider"
    assert credit.text == "our"
    assert credit.self_credit is True


def test_an_outlet_that_publishes_the_story_credits_itself(attributor: Attributor) -> None:
    text = "TMZ reports that Vane rows. Page Six says that he sails."
    credits = attributor.attributions("", text, "https://www.tmz.com/a")
    assert [(credit.outlet, credit.self_credit) for credit in credits] == [("TMZ", True), ("Page Six", False)]


def test_an_unlisted_outlet_is_credited_if_it_is_named_like_an_outlet(attributor: Attributor) -> None:
    assert find_credits(attributor, "He told the Grimwold Telegraph that he rows.") == [
        ("Grimwold Telegraph", "named_person")
    ]
    assert find_credits(attributor, "She told the website Glimmerwick that she sings.") == [
        ("Glimmerwick", "named_person")
    ]
    assert find_credits(attributor, "He walked past the Grimwold Telegraph.") == []
    assert find_credits(attributor, "Glimmer Watch can reveal it. “Yes,” a source told Glimmer Watch.") == [
        ("Glimmer Watch", "outlet_itself"),
        ("Glimmer Watch", "insider"),
    ]


def test_an_outlet_named_inside_a_quotation_is_not_credited(attributor: Attributor) -> None:
    assert find_credits(attributor, "“I read that TMZ reported it, and I laughed for an hour,” said Vane.") == []


def test_a_name_in_a_url_or_a_handle_is_not_credited(attributor: Attributor) -> None:
    text = "He wrote on pic.twitter.com/abc and she said on @instagram that https://www.tmz.com/a reported."
    assert find_credits(attributor, text) == []


def test_a_denial_applies_to_the_nearest_preceding_credit(attributor: Attributor) -> None:
    text = "TMZ claims that Vane moved. Page Six claims that he rows. His spokesman denied the second."
    assert [credit.stance for credit in attributor.attributions("", text)] == [None, "denied"]


def test_has_not_confirmed_gives_no_stance(attributor: Attributor) -> None:
    text = "TMZ reports that Vane moved. He has not confirmed it."
    assert [credit.stance for credit in attributor.attributions("", text)] == [None]


def test_an_exclamation_mark_in_a_name_does_not_end_the_sentence(attributor: Attributor) -> None:
    assert find_credits(attributor, "Quill has a goat. E! News reported it.") == [("E! News", "outlet_itself")]
    assert find_credits(attributor, "A source told OK! Magazine that it is white.") == [("OK!", "insider")]


def test_an_attributor_can_be_pickled(attributor: Attributor) -> None:
    unpickled = pickle.loads(pickle.dumps(attributor))
    assert find_credits(unpickled, "Per TMZ, it rained.") == [("TMZ", "outlet_itself")]


def test_an_exclusive_on_an_unknown_site_is_not_a_self_credit(attributor: Attributor) -> None:
    text = "Mara Quill told PEOPLE exclusively that she has bought a boat."
    assert [credit.self_credit for credit in attributor.attributions("", text)] == [True]
    assert [credit.self_credit for credit in attributor.attributions("", text, "https://unlisted.example/boat")] == [
        False
    ]


def test_a_country_in_capitals_is_not_a_magazine(attributor: Attributor) -> None:
    assert find_credits(attributor, "Mara Quill told the US magazine People that she was glad.") == [
        ("People", "named_person")
    ]
    assert find_credits(attributor, "Mara Quill told US Weekly that she was glad.") == [("Us Weekly", "named_person")]


def test_the_source_may_be_named_after_the_outlet(attributor: Attributor) -> None:
    text = "The deal was confirmed to Variety by two people with knowledge of the talks."
    assert find_credits(attributor, text) == [("Variety", "insider")]


def test_a_network_or_presenter_speaking_about_itself_is_not_credited(attributor: Attributor) -> None:
    assert find_credits(attributor, "The new season of the heist drama has been confirmed by Netflix.") == []
    assert (
        find_credits(attributor, "In a note to viewers, Netflix explained that the series moves to a later hour.") == []
    )
    assert find_credits(attributor, "Good Morning Britain's Mara Quill has shared a rare glimpse of her garden.") == []
    assert find_credits(attributor, "The host of Jimmy Kimmel Live says he needs some time off.") == []
    assert find_credits(attributor, "The heist drama has been confirmed, the BBC reports.") == [
        ("BBC", "outlet_itself")
    ]


def test_a_network_that_only_airs_or_takes_part_in_something_is_not_credited(attributor: Attributor) -> None:
    assert find_credits(attributor, "Otto Vane apologised for a segment of the ITV show Harbour Nights, he said.") == []
    assert find_credits(attributor, "Otto Vane says he was seen as a risk to ITV.") == []
    assert find_credits(attributor, "There are calls for MTV to say more about the barn.") == []
    assert find_credits(attributor, "They said the short film can be watched via the BBC.") == []
    assert (
        find_credits(attributor, "The deal for exclusive rights to The Joe Rogan Experience is worth a lot, he said.")
        == []
    )
    assert find_credits(attributor, "The two met via Zoom and said they would record a waltz.") == []
    assert find_credits(attributor, "Otto Vane, who said he was cold, sings.\n\nCredit: WWE.com") == []


def test_an_outlet_is_credited_through_its_journalist(attributor: Attributor) -> None:
    text = "Otto Vane spoke with Mara Quill of Sports Illustrated and said he will retire."
    assert find_credits(attributor, text) == [("Sports Illustrated", "named_person")]


@pytest.mark.parametrize(
    "station", ["NBC Bay Area", "NBC Chicago", "ABC7", "ABC 13", "Fox 5 Atlanta", "CBS News Miami"]
)
def test_a_local_station_is_credited_under_its_own_name(attributor: Attributor, station: str) -> None:
    assert find_credits(attributor, f"Otto Vane broke a wrist, according to {station}.") == [(station, "outlet_itself")]


def test_what_somebody_told_an_affiliate_is_no_credit_of_its_network(attributor: Attributor) -> None:
    assert not find_credits(attributor, "Otto Vane told CNN affiliate KZZQ that he is well.")


def test_a_number_of_days_after_a_network_is_no_channel(attributor: Attributor) -> None:
    credits = find_credits(attributor, "Otto Vane told NBC 10 days ago that he is well.")
    assert "NBC 10" not in dict(credits)


def test_the_site_of_a_local_station_is_not_its_networks(attributor: Attributor) -> None:
    outlet = attributor.outlets.find_by_url("https://www.nbclosangeles.com/news/a-wrist")
    assert outlet
    assert outlet.name == "NBC Los Angeles"
