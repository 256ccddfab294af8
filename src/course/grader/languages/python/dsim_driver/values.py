"""Writes the solution's values as JSON, and reads JSON as plain data. `fitting.py` gives that data its declared type."""

from __future__ import annotations

import collections.abc
import datetime
import decimal
import enum
import fractions
import functools
import json
import re
import types
import uuid
from typing import Any, Callable

from . import caches
from .shapes import camel, field_names, has_fields, is_plain_class, kind_of, needs_kind

_SCALARS = frozenset((str, int, float, bool, type(None)))
_LEAST_INEXACT = 2**53
_DIGITS_AS_ZEROS = bytes.maketrans(b"123456789", b"0" * 9)

WRITTEN_AS_TEXT = (uuid.UUID, datetime.date, datetime.time, fractions.Fraction)


class Fields(dict):
    """An object of the tests. Code that has dropped the starter's annotations still reads `payment.amount`."""

    __slots__ = ()

    def __getattr__(self, name: str) -> Any:
        if not name.startswith("_") and camel(name) in self:
            return self[camel(name)]
        raise AttributeError(
            f"'dict' object has no attribute '{name}'. To get an instance of a class, annotate the parameter with it."
        )


class _KeyFields(Fields):
    """The key of a dict, until it is fitted to its dataclass."""

    __slots__ = ()

    def __hash__(self) -> int:
        return hash(tuple(self.values()))


class Lost(str):
    """The description of a value that JSON can't hold, such as a lock."""

    __slots__ = ()


def hashable(key: Any) -> Any:
    if isinstance(key, dict):
        return _KeyFields({name: hashable(item) for name, item in key.items()})
    return tuple(map(hashable, key)) if isinstance(key, list) else frozenset(key) if isinstance(key, set) else key


def _set(items: list[Any]) -> set[Any] | list[Any]:
    """Elements with fields stay in a list until they are fitted to a dataclass."""
    return items if any(isinstance(item, dict) for item in items) else set(map(hashable, items))


revivers: dict[str, Callable[[Any], Any]] = {
    "undefined": lambda _: None,
    "number": float,
    "bigint": int,
    "map": lambda items: {hashable(key): item for key, item in items},
    "set": _set,
}
"""Makes what JSON can't express, by the name after its `$`."""


def _reader(**options: Any) -> Callable[[str], Any]:
    """Reads our own JSON, which has no white space to skip. That takes half the time of `json.loads`."""
    scan = json.JSONDecoder(**options).scan_once
    return lambda text: scan(text, 0)[0]


read_fields = _reader(object_hook=Fields)


def revived(value: Any) -> Any:
    """Plain data in which objects with a `$` stand for something else."""
    if type(value) in _SCALARS:
        return value
    if type(value) is list:
        return [item if type(item) in _SCALARS else revived(item) for item in value]
    if value.get("$") == "object":
        value = value["v"]
    elif "$" in value:
        content, revive = revived(value["v"]), revivers.get(value["$"])
        return revive(content) if revive else content
    for key, item in value.items():  # In place, because nothing else has seen the value.
        if type(item) not in _SCALARS:
            value[key] = revived(item)
    return value


def loads(text: str, read: Callable[[str], Any] = _reader()) -> Any:
    value = read(text)
    return revived(value) if '"$"' in text else value


def dumps(value: Any) -> str:
    """Writes a value for the disk."""
    if type(value) is int:
        return str(value)
    return _write(_data(value, True, ()))


def dumps_message(message: Any) -> str:
    """Writes a value for another node. Its kind tells what it is."""
    data = _data(message, True, ())
    if has_fields(type(message)):
        data = {"kind": kind_of(type(message)), **data}
    text = _write(data)
    # A message passes through JavaScript, which would round large numbers.
    has_long_number = b"0" * 16 in text.encode().translate(_DIGITS_AS_ZEROS)
    return _encode(_tag_numbers(data, _LEAST_INEXACT)) if has_long_number else text


def dumps_result(value: Any) -> str:
    """Writes a value for the tests: TypeScript leaves out undefined fields."""
    return _write(_data(value, False, ()))


def _write(data: Any) -> str:
    try:
        return _encode(data)
    except ValueError:  # There is an infinite number in it.
        return _encode(_tag_numbers(data, float("inf")))


def _data(value: Any, is_kept: bool, owners: tuple[int, ...]) -> Any:
    """Converts a value to what JSON's encoder can write.

    `is_kept` says whether the solution will read it back, and `owners` identifies the objects that contain it.
    """
    cls = type(value)
    if cls in _SCALARS:
        return value
    if cls is list or cls is tuple:
        if _SCALARS.issuperset(map(type, value)):
            return value
        flatten = _flattener(type(value[0]), is_kept)
        return [flatten(item) or _data(item, is_kept, owners) for item in value]
    if isinstance(value, dict):
        return _dict(value, is_kept, owners)
    if id(value) in owners:
        return {"$": "opaque", "v": f"<a {cls.__name__} that contains itself>"}
    names = field_names(cls)
    if names is None:
        return _other(value, is_kept, owners)
    owners = (*owners, id(value))
    data = {"kind": kind_of(cls)} if is_kept and needs_kind(cls) else {}
    for field, name in names.items():
        item = getattr(value, field)
        if item is not None or is_kept or isinstance(value, tuple):
            data[name] = item if type(item) in _SCALARS else _data(item, is_kept, owners)
    return data


@caches.cache
def _flattener(cls: type, is_kept: bool) -> Callable[[Any], dict[str, Any] | None]:
    """Like `_data` for an instance of the class whose fields are all scalars. It returns None for any other value.

    A log is a list of those, and is written after most events. Code that names the fields is five times as fast as a loop.
    """
    names = field_names(cls)
    if not names or issubclass(cls, dict) or (is_kept and needs_kind(cls)):
        return lambda _: None
    return _compile_flattener(*names.items())(cls, _SCALARS if is_kept else _SCALARS - {type(None)})


@functools.cache
def _compile_flattener(*names: tuple[str, str]) -> Callable[..., Any]:
    items = ", ".join(f"{name!r}: item{index}" for index, (_, name) in enumerate(names))
    tests = " and ".join(f"type(item{index} := value.{field}) in scalars" for index, (field, _) in enumerate(names))
    return eval(f"lambda cls, scalars: lambda value: {{{items}}} if type(value) is cls and {tests} else None")


def _dict(value: dict[Any, Any], is_kept: bool, owners: tuple[int, ...]) -> Any:
    """JSON turns a key into text. That does for the tests, and for a field whose annotation restores a scalar."""
    if not {str}.issuperset(map(type, value)):
        keys = [_data(key, is_kept, owners) for key in value]
        if (is_kept and not owners) or not all(isinstance(key, tuple(_SCALARS)) for key in keys):
            return {"$": "map", "v": [[key, _data(item, is_kept, owners)] for key, item in zip(keys, value.values())]}
        value = dict(zip(keys, value.values()))
    if not _SCALARS.issuperset(map(type, value.values())):
        value = {key: _data(item, is_kept, owners) for key, item in value.items()}
    return {"$": "object", "v": value} if "$" in value else value


def _other(value: Any, is_kept: bool, owners: tuple[int, ...]) -> Any:
    if isinstance(value, enum.Enum):
        return _data(value.value, is_kept, owners)
    if isinstance(value, (str, int, float)):
        return value
    if isinstance(value, (set, frozenset)):
        return {"$": "set", "v": [_data(item, is_kept, owners) for item in value]}
    if isinstance(value, decimal.Decimal):
        number = int(value) if value.is_finite() and value == int(value) else float(value)
        return str(value) if is_kept and decimal.Decimal(str(number)) != value else number
    if isinstance(value, WRITTEN_AS_TEXT):
        return str(value)
    if isinstance(value, datetime.timedelta) and is_kept:
        return value.total_seconds()
    if isinstance(value, collections.abc.Awaitable):
        return {"$": "opaque", "v": "<not awaited>"}
    if isinstance(value, collections.abc.Mapping):
        return _dict(dict(value), is_kept, owners)
    owners = (*owners, id(value))
    if isinstance(value, types.SimpleNamespace):
        return _dict(vars(value), is_kept, owners)
    if isinstance(value, collections.abc.Iterable):
        return [_data(item, is_kept, owners) for item in value]
    if is_plain_class(type(value)) and hasattr(value, "__dict__"):
        return {camel(name): _data(item, is_kept, owners) for name, item in _attributes(value, is_kept)}
    # Addresses differ from run to run.
    return {"$": "opaque", "v": re.sub(" at 0x[0-9a-f]+", "", repr(value))[:1000]}


def _attributes(value: Any, is_kept: bool) -> list[tuple[str, Any]]:
    """The public attributes of an object. To restore it, its constructor also needs the private ones that it takes."""
    code = getattr(type(value).__init__, "__code__", None)
    taken = code.co_varnames[1 : code.co_argcount] if is_kept and code else ()
    return [(name, item) for name, item in vars(value).items() if not name.startswith("_") or name[1:] in taken]


def _tag_numbers(data: Any, least_inexact: float) -> Any:
    if isinstance(data, float) and not abs(data) < float("inf"):
        return {"$": "number", "v": {"inf": "Infinity", "-inf": "-Infinity"}.get(str(data), "NaN")}
    if isinstance(data, int) and abs(data) >= least_inexact:
        return {"$": "bigint", "v": str(int(data))}
    if isinstance(data, dict):
        return {key: _tag_numbers(item, least_inexact) for key, item in data.items()}
    return [_tag_numbers(item, least_inexact) for item in data] if isinstance(data, (list, tuple)) else data


def _encoder() -> Callable[[Any], str]:
    """`JSONEncoder` sets up its encoder in C anew for each value, which takes longer than encoding a small one."""
    make = json.encoder.c_make_encoder
    if make is None:
        return json.JSONEncoder(allow_nan=False, separators=(",", ":")).encode
    encode = make(None, None, json.encoder.encode_basestring_ascii, None, ":", ",", False, False, False)
    return lambda value: "".join(encode(value, 0))


_encode = _encoder()
