"""Keeps the module paths and names of earlier releases working, with a DeprecationWarning.

`aliases.txt` lists them and describes its format. A subclass may override a renamed member under either name.
`moved_overrides.py` guesses whether it meant to. That is imported only when needed, as every command loads this file.
"""

import inspect
import sys
import warnings
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Generator, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import find_spec
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType
from typing import Any, Final

REMOVED: Final = "-"


@dataclass(frozen=True, slots=True)
class NameAlias:
    """A renamed function, class, constant or class member. parameters: the new name of each renamed parameter."""

    old: str
    new: str
    parameters: Mapping[str, str]


def _read_table() -> Iterator[list[str]]:
    for line in Path(__file__).with_name("aliases.txt").read_text(encoding="utf-8").splitlines():
        if line.strip() and not line.startswith("#"):
            yield line.split()


_TABLE: Final = list(_read_table())
REMOVED_NAMES: Final = frozenset(old for old, new, *_ in _TABLE if new == REMOVED)
MOVED: Final = {old: new for old, new, *_ in _TABLE if ":" not in old and new != REMOVED}
RENAMED: Final = {
    old: NameAlias(old, new, dict(pair.split("=") for pair in parameters))
    for old, new, *parameters in _TABLE
    if ":" in old and new != REMOVED
}


def moved_path(old: str) -> str | None:
    """The path that a module moved to, by its own entry or that of the nearest package. None if it never moved."""
    package, suffix = old, ""
    while package not in MOVED:
        package, dot, last = package.rpartition(".")
        if not dot:
            return None
        suffix = f".{last}{suffix}"
    return MOVED[package] + suffix


def current_path(module: str) -> str:
    """The path of a module today, however often it has moved."""
    while newer := moved_path(module):
        module = newer
    return module


def current_name(old: str) -> str:
    """Where a function, class or constant is today. Both are written as "module:name"."""
    module, _, name = old.partition(":")
    if old in RENAMED:
        other_module, _, name = RENAMED[old].new.rpartition(":")
        module = other_module or module
    return f"{current_path(module)}:{name}"


def _group_aliases() -> tuple[dict[str, dict[str, NameAlias]], dict[str, list[tuple[str, str, NameAlias]]]]:
    """By today's module: its old names, and the old members of its classes as (class, member, alias)."""
    names: dict[str, dict[str, NameAlias]] = defaultdict(dict)
    members: dict[str, list[tuple[str, str, NameAlias]]] = defaultdict(list)
    for old, alias in RENAMED.items():
        module, _, name = old.partition(":")
        old_class, dot, member = name.partition(".")
        if dot:
            home, _, new_class = current_name(f"{module}:{old_class}").partition(":")
            members[home].append((new_class, member, alias))
        else:
            names[current_path(module)][name] = alias
    return dict(names), dict(members)


_OLD_NAMES, _OLD_MEMBERS = _group_aliases()


class AliasFinder:
    """Finds modules by their old paths, and gives modules their old names back when they are imported.

    It must be first in `sys.meta_path`. Otherwise Python would load a file of a moved package a second time under its
    old name.
    """

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the spec of a module that has aliases, or None to leave the module to the next finder."""
        if name in REMOVED_NAMES:
            raise ModuleNotFoundError(f"{name} was removed, and has no replacement", name=name)
        if moved_path(name):
            return ModuleSpec(name, self)  # type: ignore[arg-type]  # it need not be a Loader
        if name not in _OLD_NAMES and name not in _OLD_MEMBERS:
            return None
        spec = PathFinder.find_spec(name, path)
        if spec and spec.origin and isinstance(spec.loader, SourceFileLoader):
            spec.loader = _AliasLoader(name, spec.origin)
        return spec

    def create_module(self, spec: ModuleSpec) -> None:
        """Returns None, for which Python creates an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        """Replace the empty module with the one at the new path.

        If an old name means something else there, the empty module stays and forwards each name.
        """
        old = module.__name__
        new = current_path(old)
        warnings.warn(f"{old} is now {new}; import it from there", DeprecationWarning, stacklevel=2)
        home = import_module(new)
        shadowed = {name: RENAMED[f"{old}:{name}"] for name in vars(home) if f"{old}:{name}" in RENAMED}
        if shadowed:
            _add_old_names(module, shadowed, lambda name: getattr(home, name))
        else:
            sys.modules[old] = home
            _register_hidden_modules(old, home)


class _AliasLoader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        _add_aliases(module)


def _register_hidden_modules(old: str, package: ModuleType) -> None:
    """A package may export a function under the name of one of its modules. Importing that again would replace it."""
    for name, value in vars(package).items():
        module = sys.modules.get(f"{package.__name__}.{name}")
        if module and module is not value:
            sys.modules[f"{old}.{name}"] = module


def _add_aliases(module: ModuleType) -> None:
    if module.__name__ in _OLD_NAMES:
        _add_old_names(module, _OLD_NAMES[module.__name__], vars(module).get("__getattr__"))
    for class_name, member, alias in _OLD_MEMBERS.get(module.__name__, ()):
        owner = getattr(module, class_name)
        if member == "__init__":
            owner.__init__ = _accept_old_keywords(owner.__init__, alias)
        else:
            _add_old_member(owner, member, alias)


def _add_old_names(module: ModuleType, aliases: Mapping[str, NameAlias], fallback: Callable[[str], Any] | None) -> None:
    def get_attribute(name: str) -> Any:
        if name in aliases:
            alias = aliases[name]
            new = current_name(alias.old)
            warnings.warn(f"{alias.old} is now {new}", DeprecationWarning, stacklevel=2)
            return _with_old_parameters(resolve_name(new), alias)
        if fallback:
            return fallback(name)
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

    vars(module)["__getattr__"] = get_attribute


def _add_old_member(owner: Any, name: str, alias: NameAlias) -> None:
    """Give a class the old name of a member, and route the new name to it in subclasses that override the old one."""
    setattr(owner, name, _OldMember(name, alias))
    previous_hook = vars(owner).get("__init_subclass__")

    def init_subclass(subclass: type, /, **keywords: Any) -> None:
        if previous_hook:
            previous_hook.__get__(None, subclass)(**keywords)
        else:
            super(owner, subclass).__init_subclass__(**keywords)
        overriders = _find_overriders(subclass, name, alias)
        nearest = next((one for one in subclass.__mro__ if alias.new in vars(one) or one in overriders), None)
        if nearest and alias.new not in vars(nearest):
            setattr(subclass, alias.new, _OldOverride(subclass, name, alias))
            message = f"{subclass.__qualname__} overrides {name}, which is now called {alias.new}; rename it"
            warnings.warn(message, DeprecationWarning, stacklevel=_caller_level())

    owner.__init_subclass__ = classmethod(init_subclass)


def _caller_level() -> int:
    """The `stacklevel` of the first frame outside this file."""
    level, frame = 0, inspect.currentframe()
    while frame and frame.f_code.co_filename == __file__:
        level, frame = level + 1, frame.f_back
    return level


def _find_overriders(subclass: type, name: str, alias: NameAlias) -> list[type]:
    """The user's classes in the MRO that override a member under its old name."""
    candidates = [
        one
        for one in subclass.__mro__
        if name in vars(one)
        and not one.__module__.startswith("aggregator.")
        and not isinstance(vars(one)[name], _OldMember)
    ]
    if not candidates:
        return []
    from aggregator.moved_overrides import can_replace

    original = _find_original(subclass, alias)
    return [one for one in candidates if can_replace(vars(one)[name], original)]


def _find_original(subclass: type, alias: NameAlias) -> object:
    """Our own definition of a renamed member. None for an attribute that only instances have."""
    return next((vars(one)[alias.new] for one in reversed(subclass.__mro__) if alias.new in vars(one)), None)


class _OldOverride:
    """Forwards the new name of a member to a subclass's override of the old one."""

    def __init__(self, subclass: type, name: str, alias: NameAlias) -> None:
        self._subclass = subclass
        self._name = name
        self._alias = alias
        self._reverse = NameAlias(alias.new, name, {new: old for old, new in alias.parameters.items()})

    def __get__(self, instance: object, owner: type) -> Any:
        from aggregator.moved_overrides import fits_property

        override = getattr(owner if instance is None else instance, self._name)
        original = _find_original(owner, self._alias)
        if instance is not None and not fits_property(override, original):
            return getattr(super(self._subclass, instance), self._alias.new)
        return _accept_old_keywords(override, self._reverse) if self._reverse.parameters else override


class _OldMember:
    """Forwards the old name of a method, property or attribute to the new one.

    A value that can't be what the name stood for, such as a spider's own list `names`, stays in the instance.
    """

    def __init__(self, name: str, alias: NameAlias) -> None:
        self._name = name
        self._alias = alias

    def __get__(self, instance: object, owner: type) -> Any:
        if instance is None and not hasattr(owner, self._alias.new):
            return self  # an attribute that only instances have
        if instance is not None and self._name in getattr(instance, "__dict__", ()):
            return vars(instance)[self._name]
        self._warn()
        target: Any = owner if instance is None else instance
        if overriders := _find_overriders(owner, self._name, self._alias):
            target = super(overriders[-1], target)  # an override called `super()`; the new name would lead back to it
        return _with_old_parameters(getattr(target, self._alias.new), self._alias)

    def __set__(self, instance: object, value: object) -> None:
        from aggregator.moved_overrides import can_assign

        own_values = getattr(instance, "__dict__", None)
        if own_values is not None:
            is_own = self._name in own_values or not can_assign(value, _find_original(type(instance), self._alias))
            if is_own:
                own_values[self._name] = value
                return
        self._warn()
        setattr(instance, self._alias.new, value)

    def __delete__(self, instance: object) -> None:
        if self._name not in getattr(instance, "__dict__", ()):
            raise AttributeError(self._name)
        del vars(instance)[self._name]

    def _warn(self) -> None:
        warnings.warn(f"{self._alias.old} is now called {self._alias.new}", DeprecationWarning, stacklevel=3)


def _with_old_parameters(function: Any, alias: NameAlias) -> Any:
    """The function with the signature that it had under its old name."""
    if not alias.parameters:
        return function
    old_names = {new: old for old, new in alias.parameters.items()}
    signature = inspect.signature(function)
    parameters = [one.replace(name=old_names.get(name, name)) for name, one in signature.parameters.items()]
    wrapper: Any = _accept_old_keywords(function, alias)
    wrapper.__signature__ = signature.replace(parameters=parameters)
    return wrapper


def _accept_old_keywords(function: Callable[..., Any], alias: NameAlias) -> Callable[..., Any]:
    @wraps(function)
    def wrapper(*args: Any, **kwargs: Any) -> Any:
        current = {name: value for name, value in kwargs.items() if name not in alias.parameters}
        renamed = {new: kwargs[old] for old, new in alias.parameters.items() if old in kwargs}
        return function(*args, **(current | renamed))  # `dataclasses.replace` passes both names; the old one wins

    return wrapper


def allow_await(method: Callable[..., AsyncIterator[Any]]) -> Callable[..., Any]:
    """For an async generator method that used to be a coroutine. An override that still is one may await it."""

    @wraps(method)
    def wrapper(self: object, *args: Any, **kwargs: Any) -> Any:
        items = method(self, *args, **kwargs)
        is_awaited = any(inspect.iscoroutinefunction(vars(one).get(method.__name__)) for one in type(self).__mro__)
        return _AwaitableItems(items) if is_awaited else items

    return wrapper


@dataclass(frozen=True, slots=True)
class _AwaitableItems:
    """Iterate over it to get the items one by one, or await it to get them as a list."""

    items: AsyncIterator[Any]

    def __aiter__(self) -> AsyncIterator[Any]:
        return self.items

    def __await__(self) -> Generator[Any, None, list[Any]]:
        async def collect() -> list[Any]:
            return [item async for item in self.items]

        return collect().__await__()


def names_of(module: str) -> Callable[[str], Any]:
    """A `__getattr__` for a package that used to be a module. It forwards names to *module*, a file of the package."""
    package = module.rpartition(".")[0]

    def get_attribute(name: str) -> Any:
        is_file = name.startswith("__") or find_spec(f"{package}.{name}")  # Python imports it after the AttributeError
        value = None if is_file else getattr(import_module(module), name, None)
        if value is None:
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        return value

    return get_attribute


def first_used(folder: str, homes: Mapping[str, str]) -> Callable[[str], Any]:
    """A `__getattr__` for the package *folder* that imports lazily. homes: the module that defines each name."""

    def get_attribute(name: str) -> Any:
        if name not in homes:
            raise AttributeError(f"module {folder!r} has no attribute {name!r}")
        return getattr(import_module(f"{folder}.{homes[name]}"), name)

    return get_attribute


def contradictions(made: Any) -> Iterator[str]:
    """`aggregator.people.contradictions.contradictions` as it was released: *made* is a whole gazetteer."""
    check = resolve_name(current_name("aggregator.people.gazetteer.contradictions:contradictions"))
    problems: Iterator[str] = check(made.entries, made.couples, made.groups)
    return problems


_add_aliases(sys.modules[__name__])  # this module is imported before the finder exists
