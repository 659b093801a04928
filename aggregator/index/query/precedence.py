"""Groups the operands of a query: AND binds before OR, and OR before a space.

luqum does so too, except around a sign: it reads `a OR b -c` as `a OR (b -c)`, unlike `a OR b NOT c`.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from luqum import tree

_SPACE, _OR, _AND = tree.UnknownOperation, tree.OrOperation, tree.AndOperation
_Operator = type[tree.BaseOperation]
_Term = tuple[_Operator, tree.Item]  # an operand, with the operator before it


def apply_precedence(item: tree.Item) -> tree.Item:
    """Regroup one level of parentheses. An exclusion just before OR belongs to the term before it: `(a -x) OR b`."""
    terms = list(_flatten(item))
    precedes_or = False
    for position in reversed(range(len(terms))):
        operator, operand = terms[position]
        if precedes_or and operator is _SPACE and isinstance(operand, tree.Not | tree.Prohibit):
            terms[position] = _AND, operand
        else:
            precedes_or = operator is _OR
    return _group(terms, (_SPACE, _OR, _AND))


def _flatten(item: tree.Item) -> Iterator[_Term]:
    pending: list[_Term] = [(_SPACE, item)]  # luqum's tree may be too deep for recursion
    while pending:
        operator, item = pending.pop()
        if isinstance(item, tree.BaseOperation):
            pending += [(type(item), operand) for operand in reversed(item.operands[1:])]
            pending.append((operator, item.operands[0]))
        else:
            yield operator, item


def _group(terms: Sequence[_Term], operators: Sequence[_Operator]) -> tree.Item:
    if len(terms) == 1:
        return terms[0][1]
    loosest, *tighter = operators
    cuts = [position for position in range(1, len(terms)) if terms[position][0] is loosest]
    parts = [_group(terms[start:end], tighter) for start, end in pairwise((0, *cuts, len(terms)))]
    return loosest(*parts) if cuts else parts[0]
