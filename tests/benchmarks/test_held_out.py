import pytest

from benchmarks.held_out import RULES, Rule, disable
from tests.support.pages import BODY, TITLE, extract_story, make_article

SIGNUP_FORM = "<div class='related'><form><p>Your address</p><input></form></div>"
COMMENTS = "<div><h3>2 Comments</h3><div><div><p>Lovely!</p></div></div></div>"
PAGE = make_article(before="<p>By Ida Falk</p><p>November 5, 2026</p>", after=SIGNUP_FORM + COMMENTS)


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.name)
def test_extraction_works_with_a_rule_disabled_and_the_rule_is_restored(rule: Rule) -> None:
    original = getattr(rule.owner, rule.attribute)
    with disable(rule):
        assert extract_story(PAGE).title == TITLE
        assert extract_story(f"<body><h1>{TITLE}</h1>{BODY}</body>").title == TITLE
    assert getattr(rule.owner, rule.attribute) is original
