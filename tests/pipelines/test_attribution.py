from pipelines.attribution import Attribution
from tests.support.articles import make_article_html
from tests.support.pages import BODY, make_article
from tests.support.stages import read_markup


def test_a_credited_outlet_is_found() -> None:
    story = read_markup(make_article(BODY.replace("told the paper", "told TMZ")), Attribution)
    assert [story.body[credit.start : credit.end] for credit in story.attributions] == ["TMZ"]


def test_a_story_without_a_credit_is_kept() -> None:
    assert read_markup(make_article_html("Zora Quill opens a bakery"), Attribution).attributions == ()
