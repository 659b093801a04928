import pytest

from benchmarks.suspects import find_fault
from tests.support.pages import PARAGRAPHS

PLAIN = "\n".join(PARAGRAPHS)
BODIES = {
    "": "\n\n".join(PARAGRAPHS),
    "code": PLAIN + "if (ready) { show(); }" * 10,
    "short": PARAGRAPHS[0],
    "lump": " ".join(PARAGRAPHS * 2),
}


@pytest.mark.parametrize("fault", BODIES)
def test_each_kind_of_damage_is_found(fault):
    assert find_fault(BODIES[fault], PLAIN) == fault
