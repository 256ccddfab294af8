"""Waits for a debugger before anything of the solution runs, and stops it in a call."""

from __future__ import annotations

import contextlib
import inspect
import os
import sys
import time
import types
from typing import Any, Callable, Iterator


def wait(packages: str) -> None:
    """Prints the port at which the debugger can attach. `packages` is the folder with the package debugpy."""
    with _own_clock(), _own_streams():
        sys.path.append(packages)
        import debugpy

        debugpy.configure(subProcess=False)
        _, port = debugpy.listen(("127.0.0.1", 0))
    os.write(1, f"Waiting for a debugger at 127.0.0.1:{port}\n".encode())
    debugpy.wait_for_client()


def stop_in(function: Callable[..., Any]) -> None:
    """Stops at the first statement of the function's next call. That of a coroutine runs later, in its task."""
    import pydevd  # It comes with debugpy, whose own `breakpoint()` can only stop in its caller.

    code = getattr(inspect.unwrap(function), "__code__", None)

    def watch(frame: types.FrameType, event: str, _: Any) -> None:
        if event == "call" and frame.f_code is code:
            sys.setprofile(None)
            pydevd.settrace(suspend=True, trace_only_current_thread=True, stop_at_frame=frame)

    sys.setprofile(watch)


@contextlib.contextmanager
def _own_clock() -> Iterator[None]:
    """Modules that are imported meanwhile keep the real clock instead of the simulation's."""
    clock = types.ModuleType("time")
    vars(clock).update(vars(time))
    sys.modules["time"] = clock
    yield
    sys.modules["time"] = time


@contextlib.contextmanager
def _own_streams() -> Iterator[None]:
    """A process that is started meanwhile doesn't keep this program's streams open."""
    streams = range(3)
    kept = [os.dup(stream) for stream in streams]
    null = os.open(os.devnull, os.O_RDWR)
    for stream in streams:
        os.dup2(null, stream)
    yield
    for stream in streams:
        os.dup2(kept[stream], stream)
