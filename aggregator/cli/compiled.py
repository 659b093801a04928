"""Keeps what Python compiles anew at each start: the methods of dataclasses, and regular expressions.

They take a quarter of the time of a short command. The copy lies in `__pycache__`, as compiled modules do. An entry is
found by its whole source text, so it is never out of date.
"""

import dataclasses
import marshal
import re
import sys
from array import array
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from types import FrameType
from typing import Any, Final
from zlib import crc32

from aggregator.errors import BadInput

FILE: Final = Path(__file__).parent / "__pycache__" / f"compiled-{sys.hexversion:x}.kept"
MOST = 5_000  # entries; a copy with more has many of former versions, and is begun anew
# Characters of new sources that are not worth a new copy. `email` writes four short patterns anew at each start.
LITTLE = 300
_CHECK_BYTES = 4  # at the beginning of the file
_METHODS = -1  # in the place of the flags that a pattern has

_Key = tuple[str | bytes, int]  # source text and flags
_re: Any = getattr(re, "_compiler", None)  # Python has no public name for it


@contextmanager
def kept(file: Path = FILE) -> Iterator[None]:
    """Take from the copy what it has, and add to it what else is compiled while modules are imported."""
    if not hasattr(_re, "_code"):  # another Python, which does it in its own way
        yield
        return
    known = _read(file)
    compiled = _Compiled(known)
    original = _re.compile
    vars(dataclasses)["exec"], _re.compile = compiled.run, compiled.pattern
    try:
        yield
    finally:
        del vars(dataclasses)["exec"]  # it hides the one of Python
        _re.compile = original
        if sum(len(source) for source, _ in compiled.new) > LITTLE and not sys.dont_write_bytecode:
            _write(file, compiled.new if len(known) > MOST else {**known, **compiled.new})


class _Compiled:
    """known: what is compiled, by its source. new: what was not known."""

    def __init__(self, known: Mapping[_Key, bytes]) -> None:
        self._known = known
        self.new: dict[_Key, bytes] = {}

    def run(self, source: str, names: dict[str, Any] | None = None, made: dict[str, Any] | None = None) -> None:
        """Do what `exec` does."""
        code = self._of((source, _METHODS), lambda: compile(source, "<string>", "exec"))
        exec(code, names, made)

    def pattern(self, source: Any, flags: int = 0) -> Any:
        """Do what `re` does to compile a pattern."""
        all_flags, code, *groups = self._of((source, int(flags)), lambda: _parts(source, flags))
        return _re._sre.compile(source, all_flags, array("I", code).tolist(), *groups)

    def _of(self, key: _Key, made: Callable[[], Any]) -> Any:
        written = self._known.get(key)
        if written is not None:
            return marshal.loads(written)
        compiled = made()
        if _is_importing():  # what is compiled later may be of a query or a page, and never be asked for again
            self.new[key] = marshal.dumps(compiled)
        return compiled


def _parts(source: Any, flags: int) -> tuple[Any, ...]:
    """The arguments of `_sre.compile` that follow the source, as `re` computes them."""
    tree = _re._parser.parse(source, flags)
    state = tree.state
    names = dict.fromkeys(range(state.groups)) | {number: name for name, number in state.groupdict.items()}
    code = array("I", _re._code(tree, flags)).tobytes()
    return int(flags | state.flags), code, state.groups - 1, dict(state.groupdict), tuple(names.values())


def _is_importing() -> bool:
    """Whether a module is being imported."""
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_code.co_name != "exec_module":
        frame = frame.f_back
    return frame is not None


def _read(file: Path) -> dict[_Key, bytes]:
    """The entries of the copy. There are none if the file is missing or damaged."""
    try:
        written = file.read_bytes()
    except OSError:
        return {}
    check, content = written[:_CHECK_BYTES], memoryview(written)[_CHECK_BYTES:]
    return marshal.loads(content) if check == _check(content) else {}


def _write(file: Path, compiled: Mapping[_Key, bytes]) -> None:
    """Write the copy. If the folder cannot be written to, there is none, and that is no fault."""
    from aggregator.text.files import save  # which other commands do not need

    content = marshal.dumps(dict(compiled))
    with suppress(BadInput):
        save(file, _check(content) + content)


def _check(content: bytes | memoryview) -> bytes:
    return crc32(content).to_bytes(_CHECK_BYTES)
