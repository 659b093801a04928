from aggregator.clusters.words import base_form, count_terms, find_names


def test_forms_of_a_word_are_counted_as_one() -> None:
    assert {base_form(form) for form in ("Bakery", "bakeries", "bakery's", "BAKERY’S")} == {"bakery"}
    assert base_form("kiss") == "kiss"
    assert base_form("Venus") == "venus"


def test_a_capital_at_the_start_of_a_sentence_does_not_make_a_name() -> None:
    names = find_names("Bakers queue. Loaves for Merrowick! “Buns,” cried Vellmar, 300 of them")
    assert names == {"merrowick", "vellmar", "300"}


def test_stop_words_are_left_out() -> None:
    assert not count_terms("She said that it was what they would have been doing, and he does, too. I")


def test_an_overlong_word_is_ignored() -> None:
    assert count_terms(f"{'x' * 50_000} loaf") == {"loaf": 1}


def test_a_blank_line_with_spaces_ends_a_sentence() -> None:
    assert not find_names("The bun.\n \nLoaves")


def test_names_may_contain_apostrophes_dots_and_accents() -> None:
    assert find_names("a sister of O'Brien's 'Milo' in the U.S, said,Vane; élan of Élan") == {
        "obrien",
        "milo",
        "u.s",
        "élan",
    }
    assert count_terms("Buns, bun and O’Brien’s bun") == {"bun": 3, "obrien": 1}
