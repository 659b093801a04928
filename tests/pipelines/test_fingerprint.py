from pipelines.dedupe import Dedupe
from pipelines.fingerprint import Fingerprint
from tests.support.pages import make_article
from tests.support.stages import read_markup


def test_the_other_name_gives_the_same_story() -> None:
    assert read_markup(make_article(), Fingerprint) == read_markup(make_article(), Dedupe)
