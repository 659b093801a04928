"""Imports luqum's Lucene parser without side effects.

When it is imported, luqum calls `ply.yacc.yacc()` with the default options. If its shipped parser table does not match
the Python version, PLY then writes files into luqum's folder, or prints warnings if that is read-only. luqum has no
setting for this, so other defaults are supplied for the duration of the import.
"""

from functools import partial

from ply import yacc  # type: ignore[import-untyped]

_default_yacc = yacc.yacc
yacc.yacc = partial(_default_yacc, write_tables=False, debug=False, errorlog=yacc.NullLogger())
try:
    from luqum.thread import parse as parse_lucene
finally:
    yacc.yacc = _default_yacc

__all__ = ["parse_lucene"]
