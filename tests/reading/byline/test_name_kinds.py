from aggregator.reading.byline.name_kinds import (
    has_given_name,
    is_common_words,
    is_organisation,
    is_person,
    is_staff_credit,
)


def test_organisations_are_distinguished_from_people() -> None:
    assert all(
        map(is_organisation, ("Reuters", "AFP", "Glitter Post Staff", "News Desk", "Gear Team", "glitterpost.com"))
    )
    assert not any(map(is_organisation, ("Ida Falk", "Bo Lind", "Apple Martin")))
    assert all(map(is_person, ("Ida Falk", "Will Lind", "Lupe de la Rosa", "신현주", "Siân O’Neill-Ray")))
    non_people = (
        "Ida",
        "how to sail",
        "News Desk",
        "Read This Now",
        "All Insights",
        "Agent 007",
        "What Now?",
        "Reuters",
    )
    assert not any(map(is_person, non_people))


def test_given_names_and_common_words_are_recognised() -> None:
    assert has_given_name("Ida Falk")
    assert not has_given_name("Harbour Wanderer")
    assert is_common_words("Related Resources")
    assert not is_common_words("Bo Lind")


def test_generic_staff_credits_are_recognised() -> None:
    assert all(map(is_staff_credit, ("Staff", "Our Editors", "Redaktion", "The editorial team", "Staff Writers")))
    assert not any(map(is_staff_credit, ("Ida Falk", "Glitter Post Staff", "editor of the harbour news")))
