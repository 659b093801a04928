"""Finding the names of people who are not in the gazetteer."""

from collections.abc import Callable

import pytest

from aggregator.people import Tagger
from aggregator.people.unlisted import find_name

FindNames = Callable[..., list[str]]


@pytest.fixture
def find_names(tagger: Tagger) -> FindNames:
    """Return a function that lists the unknown people in a body and an optional title."""

    def find(body: str, title: str = "", authors: tuple[str, ...] = ()) -> list[str]:
        return [name.name for name in tagger.tag(title, body, authors=authors).names]

    return find


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("The garden belongs to Harriet Blumquist.", "Harriet Blumquist"),
        ("It was Zsofia Marquand-O’Dell’s garden.", "Zsofia Marquand-O’Dell"),
        ("We met Noor van der Plume at the gate.", "Noor van der Plume"),
        ("We met José Ángel Quibbler at the gate.", "José Ángel Quibbler"),
        ("We met Samuel T. Quibbler at the gate.", "Samuel T. Quibbler"),
        ("We met J.K. Quibbler, 34, at the gate.", "J.K. Quibbler"),
        ("Stunning Harriet Blumquist waved.", "Harriet Blumquist"),
        ("The Former Actress Harriet Blumquist waved.", "Harriet Blumquist"),
        ("He saw South Carolina Congressman Harriet Blumquist.", "Harriet Blumquist"),
        ("Yodri Blumquist, 34, waved.", "Yodri Blumquist"),
        ("We met the singer Yodri Blumquist there.", "Yodri Blumquist"),
        ("Her mother, Yodri Blumquist, waved.", "Yodri Blumquist"),
        ("“It grew,” said Yodri Blumquist. Blumquist laughed.", "Yodri Blumquist"),
        ("He was once married to Yodri Blumquist of Hull.", "Yodri Blumquist"),
        ("They spoke to Grace Blumquist, who waved.", "Grace Blumquist"),
        ("They met Harriet Winters. Winters waved.", "Harriet Winters"),
        ("The Harriet Blumquist documentary is long.", "Harriet Blumquist"),
        ("Harriet Blumquist (Oddly Trankworth) leaves the village.", "Oddly Trankworth"),
        ("Spoilers follow. Sam (Harriet Blumquist) leaves the village.", "Harriet Blumquist"),
        ("Spoilers follow. The contestant Harriet Blumquist leaves.", "Harriet Blumquist"),
        ("They liked the old Harriet Blumquist-penned novel.", "Harriet Blumquist"),
        ("He was married to Yodri Quarrymoor before Zelda Quarrymoor.", "Yodri Quarrymoor"),
    ],
)
def test_an_unknown_person_is_found(find_names: FindNames, body: str, expected: str) -> None:
    assert find_names(body) == [expected]


@pytest.mark.parametrize(
    "body",
    [
        "Zelda Quarrymoor waved to Jane Oddlestone.",
        "Sam Twinner came.",  # ambiguous between two known people
        "They crossed Zelda Quarrymoor Bridge.",
        "The Blumquist Gazette and Radio Harbour were there.",
        "They work at Yodri Blumquist and nowhere else.",
        "They rowed on Lake Blumquist, which was cold.",
        "The striker of Atlético Quarrymoor, 35, fell.",
        "They flew to Saint Yodri and Port Blumquist.",
        "The Harriet Blumquist Foundation gave money.",
        "They watched the Harriet Blumquist at sea.",
        "A Harriet Blumquist costs ten crowns.",
        "He was in “Harriet Blumquist” for years.",
        "He starred for years as Harriet Blumquist in a series.",
        "He wants to play Harriet Blumquist.",
        "He liked Harriet Blumquist: The Return best.",
        "She came donning Harriet Blumquist.",
        "By Harriet Blumquist\n\nThe day was long.",
        "The day was long. Photo: Harriet Blumquist",
        "The day was long. Harriet Blumquist/Getty Images",
        "All looks were styled by Harriet Blumquist.",
        "So sad. — Harriet Blumquist (@harrietb) May 4",
        "They watched Harry Potter and Mickey Mouse.",
        "Apple TV and Paris Fashion Week, in April Monday.",
        "Im Garten Am Morgen, Die Stadt Blumquist.",
        "They like to harriet. It was Harriet Blumquist.",
        "HARRIET BLUMQUIST WAVED AND LEFT THE HARBOUR",
        "Louis XIV left.",
        "The mayor, Harriet Blumquist, played by somebody else, left.",
        "HARRIET Blumquist star Tavish Quarrymoor left.",
        "Spoilers follow. Harriet Blumquist leaves the village.",
        "The day was long. (Harriet Blumquist/The Daily Moor)",
        "Our critic Harriet Blumquist was there.",
    ],
)
def test_known_people_and_non_people_are_not_reported(find_names: FindNames, body: str) -> None:
    assert find_names(body) == []


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Harriet Blumquist buys a harbour", ["Harriet Blumquist"]),
        ("Harriet Blumquist Buys a Harbour With Oliver Trank", ["Harriet Blumquist", "Oliver Trank"]),
        ("Is She Dating Harriet Blumquist?", ["Harriet Blumquist"]),
        ("Harriet Blumquist Quombing Again", []),  # it is unclear where the name ends
        ("Harriet Love Buys a Harbour", []),
        ("HARRIET BLUMQUIST BUYS A HARBOUR", []),
        ("harriet blumquist buys a harbour", []),
    ],
)
def test_a_headline_without_a_body_yields_only_certain_names(
    find_names: FindNames, title: str, expected: list[str]
) -> None:
    assert find_names("", title) == expected


def test_in_title_case_a_name_counts_if_the_body_has_it(tagger: Tagger) -> None:
    title = "Harriet Blumquist Buys a Harbour From Oliver Trank"
    (name,) = tagger.tag(title, "Harriet Blumquist bought a harbour. Blumquist waved.").names
    assert name.name == "Harriet Blumquist"
    assert name.role == "about"
    assert name.salience == 1.0
    (name,) = tagger.tag(title.upper(), "Harriet Blumquist bought a harbour.").names
    assert name.name == "Harriet Blumquist"
    assert name.role == "about"


def test_names_joined_by_a_hyphen_are_split(find_names: FindNames) -> None:
    assert find_names("They sang for Harriet Blumquist-Oliver Trank fans.") == ["Harriet Blumquist", "Oliver Trank"]


def test_authors_are_not_reported(find_names: FindNames) -> None:
    body = "Harriet Blumquist met Oliver Trank."
    assert find_names(body, authors=("Harriet Blumquist",)) == ["Oliver Trank"]


def test_unknown_names_are_sorted_by_salience_and_do_not_change_that_of_known_people(tagger: Tagger) -> None:
    body = "Zelda Quarrymoor waved. " + "Oliver Trank left with Harriet Blumquist. " + "Blumquist sang. " * 3
    tagging = tagger.tag("", body)
    assert [name.name for name in tagging.names] == ["Harriet Blumquist", "Oliver Trank"]
    assert [(person.id, person.salience) for person in tagging.people] == [("zelda-quarrymoor", 0.5)]


def test_mention_offsets_match_the_text(tagger: Tagger) -> None:
    texts = {
        "title": "Harriet Blumquist is back",
        "body": "Ha\u0301rriet\u00a0Blumquist. Harriet Blumquist’s a\u0301rt. " * 2,
    }
    places = tagger.tag(texts["title"], texts["body"]).places
    assert len(places) > 2
    assert all(texts[place.field][place.start : place.end] == place.text for place in places)


def test_the_number_of_names_per_story_is_limited(tagger: Tagger) -> None:
    body = " and ".join(
        f"Harriet Blum{chr(97 + n % 26)}{chr(97 + n // 26 % 26)}{chr(97 + n // 676)}" for n in range(3000)
    )
    assert len(tagger.tag("", body).names) == 100


@pytest.mark.parametrize("text", ["A-" * 99_000, "O’" * 99_000, "A.B.C. " * 28_000, "Harriet " + "de la " * 33_000])
def test_a_page_that_is_one_endless_name_has_no_names(tagger: Tagger, text: str) -> None:
    assert tagger.tag("", text).names == ()


@pytest.mark.parametrize("nickname", ["‘Spurs’", '"Spurs"', "“Big Hetty”", "„Spurs“"])
def test_a_nickname_inside_a_name_is_left_out(tagger: Tagger, nickname: str) -> None:
    name = f"Harriet {nickname} Blumquist"
    names = tagger.tag(f"{name} Opens Her Garden", f"The actress {name} opened it on Monday. Blumquist sang.").names
    assert [(found.name, found.role) for found in names] == [("Harriet Blumquist", "about")]


def test_a_name_with_and_without_its_nickname_is_one_person(find_names: FindNames) -> None:
    body = "We met Harriet 'Hetty' van Blumquist there. The garden belongs to Harriet van Blumquist."
    assert find_names(body) == ["Harriet van Blumquist"]


@pytest.mark.parametrize("title", ["Harriet 'Snubs' Quibbler At The Party", "Harriet 'SNUBS' Quibbler at the party"])
def test_a_title_or_a_verb_in_quotes_joins_no_names(find_names: FindNames, title: str) -> None:
    body = 'She gave Harriet Blumquist "Gulls" Megamix twice, said Quibbler.'
    assert find_names(body, title) == ["Harriet Blumquist"]


def test_a_name_is_found_where_a_text_prints_it_with_a_nickname() -> None:
    text = "Harriet ‘Hetty’ Blumquist sang, and Harriet Blumquist bowed."
    found = [mention.text for mention in find_name("Harriet Blumquist", "", "body", text)]
    assert found == ["Harriet ‘Hetty’ Blumquist", "Harriet Blumquist"]
