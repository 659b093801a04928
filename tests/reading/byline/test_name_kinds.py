from aggregator.reading.byline.name_kinds import (
    has_given_name,
    is_common_words,
    is_organisation,
    is_person,
    is_staff_credit,
)


def test_desks_and_agencies_are_told_from_people() -> None:
    assert all(
        map(is_organisation, ("Reuters", "AFP", "Glitter Post Staff", "News Desk", "Gear Team", "glitterpost.com"))
    )
    assert not any(map(is_organisation, ("Ida Falk", "Bo Lind", "Apple Martin")))
    assert all(map(is_person, ("Ida Falk", "Will Lind", "Lupe de la Rosa", "신현주", "Siân O’Neill-Ray")))
    others = ("Ida", "how to sail", "News Desk", "Read This Now", "All Insights", "Agent 007", "What Now?", "Reuters")
    assert not any(map(is_person, others))


def test_a_given_name_speaks_for_a_person_and_ordinary_words_against() -> None:
    assert has_given_name("Ida Falk")
    assert not has_given_name("Harbour Wanderer")
    assert is_common_words("Related Resources")
    assert not is_common_words("Bo Lind")


def test_a_line_that_only_says_that_the_staff_wrote_is_unsigned() -> None:
    assert all(map(is_staff_credit, ("Staff", "Our Editors", "Redaktion", "The editorial team", "Staff Writers")))
    assert not any(map(is_staff_credit, ("Ida Falk", "Glitter Post Staff", "editor of the harbour news")))
