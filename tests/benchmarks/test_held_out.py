import pytest

from benchmarks.held_out import RULES, Rule, off
from tests.pages import BODY, TITLE, article, read

BESIDE = "<div class='related'><form><p>Your address</p><input></form></div>"
COMMENTS = "<div><h3>2 Comments</h3><div><div><p>Lovely!</p></div></div></div>"
PAGE = article(before="<p>By Ida Falk</p><p>November 5, 2026</p>", after=BESIDE + COMMENTS)


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.name)
def test_a_page_is_read_with_any_rule_off_that_is_measured(rule: Rule) -> None:
    before = getattr(rule.place, rule.attribute)
    with off(rule):
        assert read(PAGE).title == TITLE
        assert read(f"<body><h1>{TITLE}</h1>{BODY}</body>").title == TITLE
    assert getattr(rule.place, rule.attribute) is before
