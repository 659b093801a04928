from pipelines.claims import Claims
from tests.support.pages import TITLE, make_article
from tests.support.stages import read_markup


def test_a_claim_is_labelled_with_its_sentence() -> None:
    title = "Mira Solano denies that she has bought a lighthouse"
    evidence = read_markup(make_article().replace(TITLE, title), Claims).evidence
    assert evidence is not None
    assert (evidence.label, evidence.sentence) == ("denial", title)
