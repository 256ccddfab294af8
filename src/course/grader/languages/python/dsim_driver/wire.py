"""Lines of JSON to and from the tests, and places in the solution."""

from __future__ import annotations

import functools
import os
import re
import sys
from json.encoder import encode_basestring_ascii as quote
from types import FrameType, ModuleType
from typing import Any, Callable

from .output import Output
from .paths import spelled_in
from .values import dumps, dumps_result, loads, read_fields

_PROMISE = '{"value":{"$":"promise","v":'

_input = sys.stdin.buffer
_output = os.dup(1)
_effects: list[str] = []
_batch: list[str] = []
"""The messages of the last line that haven't been read, the last one first. Tabs separate them, and their replies."""
_replies: list[str] = []

folder = ""
"""Where the solution's files are."""
exports: ModuleType | None = None
"""The solution's main module, once it is loaded."""
is_tracing = False
"""Whether the tests are replaying a failure, and want to know the lines behind each effect."""
is_brief = False
"""Whether the tests can do without the places of writes and messages, which take long to find."""


def read() -> str:
    """The next message, which is empty when the tests have ended."""
    if not _batch:
        line = _input.readline().decode()
        if "\t" not in line:
            return line
        _batch.extend(reversed(line.split("\t")))
    return _batch.pop()


def did(*effect: Any) -> None:
    """Notes an effect of the running event."""
    _effects.append(dumps_result(effect))


did_json = _effects.append
"""Notes an effect that is JSON already. The commonest ones are much faster that way."""


def did_here(parts: str) -> None:
    """Notes an effect whose parts are JSON already, followed by the lines that have caused it."""
    _effects.append(f"[{parts}]" if is_brief else f'[{parts},[{",".join(_callers())}]]')


output = Output(lambda: ",".join(_callers()), lambda line, places: did_json(f'["print",{quote(line)},[{places}]]'))


def note(name: str, message: str) -> None:
    """Notes a possible reason for a failure, in the line that is running."""
    did("mistake", {"name": name, "message": message, "frames": callers()})


def count_effects() -> int:
    return len(_effects)


def forget() -> None:
    """Coroutines of an ended life may still run their `finally` when they are collected. That has no effect."""
    _effects.clear()
    if output.is_used:
        output.drop_line()


def write(reply: str) -> None:
    """Answers with an object, to which it adds the effects."""
    if output.is_used:
        output.end_line()
    if _effects:
        reply = f'{reply[:-1]}{"" if reply == "{}" else ","}"did":[{",".join(_effects)}]}}'
        _effects.clear()
    if _batch:
        _replies.append(reply)
        return
    if _replies:
        reply = "\t".join((*_replies, reply))
        _replies.clear()
    if output.is_used:
        output.mark_sent()
    os.write(_output, f"{reply}\n".encode())


def call_back(number: int, values: tuple[Any, ...], promise: Callable[[int], Any]) -> Any:
    """Calls a function of the tests in the middle of an event. Most return a promise, which `promise` makes."""
    frames = f',"frames":[{",".join(_callers())}]' if is_tracing else ""
    write(f'{{"ask":"callback","id":{number},"values":{dumps_result(values)}{frames}}}')
    line = read()
    if line.startswith(_PROMISE):
        return promise(int(line[len(_PROMISE) : line.index("}")]))
    answer = loads(line, read_fields)
    if "error" in answer:
        raise answer["error"]
    return answer.get("value")


@functools.cache
def own(file: str) -> str | None:
    """The path by which the tests know a file of the solution; None for any other."""
    return spelled_in(folder, file)


def callers() -> list[Any]:
    """The lines of the solution that are running, the innermost first: function, file, line."""
    return list(map(loads, _callers()))


def _callers() -> list[str]:
    frame: FrameType | None = sys._getframe(2)
    found: list[str] = []
    while frame and len(found) < 20:
        code = frame.f_code
        if file := own(code.co_filename):
            found.append(_place(code.co_name, file, frame.f_lineno))
        frame = frame.f_back
    return found


@functools.cache
def _place(*place: str | int) -> str:
    return dumps(place)


def describe_coroutine(coroutine: Any, name: str, message: str) -> dict[str, Any]:
    """An error in the line of the solution that has made the coroutine."""
    origin = [[function, own(file), line] for file, line, function in coroutine.cr_origin or () if own(file)]
    return {"name": name, "message": message, "frames": origin[:1], "exports": []}


def describe(error: BaseException) -> dict[str, Any]:
    frames = []
    trace = error.__traceback__
    while trace:
        code = trace.tb_frame.f_code
        if file := own(code.co_filename):
            frames.append([code.co_name, file, trace.tb_lineno])
        trace = trace.tb_next
    if isinstance(error, SyntaxError) and error.filename:
        frames.append(["", own(error.filename) or error.filename, error.lineno or 1])
    # The standard library is the installation's, so a module of it that can't be loaded is no fault of the solution.
    if isinstance(error, ImportError) and error.name in sys.stdlib_module_names and error.name not in sys.modules:
        note("Installation", f"This Python can't load a module of its standard library, so the code isn't graded. It reports: {error}")
    names = vars(exports) if exports else {}
    message = error.msg if isinstance(error, SyntaxError) else str(error)
    if isinstance(error, (AttributeError, TypeError)) and re.search(r"'(coroutine|Future)'|unpack.* coroutine", message):
        message += ": an await is missing."
    return {
        "name": type(error).__name__,
        "message": message,
        "frames": frames[:-51:-1],
        "exports": [each.__name__ for each in type(error).__mro__ if names.get(each.__name__) is each],
    }
