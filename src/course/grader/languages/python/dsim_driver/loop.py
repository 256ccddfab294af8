"""An event loop that runs coroutines until all of them wait. Its timers belong to the simulation."""

from __future__ import annotations

import asyncio
import collections
import contextvars
import itertools
import math
import weakref
from typing import Any, Callable, Iterable

from . import wire
from .swallowed import FailedFutures

_MISTAKES = (AssertionError, AttributeError, NameError, NotImplementedError, TypeError)
_as_completed = asyncio.as_completed


class Numbered:
    """Hashed by number instead of address, so a set of these has the same order in every run."""

    number: int

    def __hash__(self) -> int:
        return self.number


class Future(Numbered, asyncio.Future):
    def __init__(self, loop: Loop):
        self.number = loop.number()
        super().__init__(loop=loop)

    def set_exception(self, exception: Any) -> None:
        super().set_exception(exception)
        self._loop.failed_futures.add(self)


class Task(Numbered, asyncio.Task):
    def __init__(self, coro: Any, loop: Loop, name: str | None = None, **options: Any):
        self.number = loop.number()
        super().__init__(coro, loop=loop, name=name, **options)
        loop.tasks.append(weakref.ref(self))


class Handle(asyncio.Handle):
    """Every step of every task gets one, so it leaves out asyncio's bookkeeping for debugging."""

    __slots__ = ()
    _repr = _source_traceback = None

    def __init__(self, callback: Callable[..., Any], args: tuple[Any, ...], loop: Loop, context: Any):
        self._callback = callback
        self._args = args
        self._loop = loop
        self._context = contextvars.copy_context() if context is None else context
        self._cancelled = False


def as_completed(calls: Iterable[Any], *, timeout: float | None = None) -> Any:
    """Python's own function puts coroutines into a set, and starts them in the order of that set."""
    return _as_completed([asyncio.ensure_future(call) for call in calls], timeout=timeout)


class Loop(asyncio.AbstractEventLoop):
    def __init__(self, now: Callable[[], float], failed: Callable[[BaseException], None]):
        self.time = now
        self._failed = failed
        self._ready: collections.deque[asyncio.Handle] = collections.deque()
        self._timers: dict[int, asyncio.TimerHandle] = {}
        self._numbers: dict[int, int] = {}  # by the id of the handle
        self._last = 0
        self.number = itertools.count(1).__next__
        self._failures: list[Task] = []
        self.failed_futures = FailedFutures()
        self.executor: Any = None
        self.tasks: list[weakref.ref[Task]] = []

    def unregister_tasks(self) -> None:
        """asyncio keeps the tasks of all loops in one set, where those with the same number slow each other down."""
        for reference in self.tasks:
            if task := reference():
                asyncio._unregister_task(task)

    def count_ready(self) -> int:
        return len(self._ready)

    def run(self) -> None:
        while self._ready:
            handle = self._ready.popleft()
            if handle._cancelled:
                continue
            try:
                handle._context.run(handle._callback, *handle._args)
            except (SystemExit, KeyboardInterrupt):
                raise
            except BaseException as error:
                self._failed(error)
        while self._failures:
            task = self._failures.pop()
            if task._log_traceback:  # No other code has looked at it.
                self._failed(task.exception())
        self.failed_futures.report()

    def fire(self, timer: int) -> None:
        handle = self._timers.pop(timer, None)
        if handle:
            del self._numbers[id(handle)]
            handle._run()

    # The methods that asyncio requires of a loop.

    def call_soon(self, callback, *args, context=None):
        handle = Handle(callback, args, self, context)
        self._ready.append(handle)
        return handle

    call_soon_threadsafe = call_soon

    def call_later(self, delay, callback, *args, context=None):
        handle = asyncio.TimerHandle(self.time() + delay, callback, args, self, context)
        if delay == math.inf:
            return handle
        self._last += 1
        self._timers[self._last] = handle
        self._numbers[id(handle)] = self._last
        # At least a microsecond, or a loop that waits for a rounding error would never get there.
        wire.did("timer", self._last, max(0.001, delay * 1000) if delay > 0 else 0)
        return handle

    def call_at(self, when, callback, *args, context=None):
        return self.call_later(when - self.time(), callback, *args, context=context)

    def _timer_handle_cancelled(self, handle):
        number = self._numbers.pop(id(handle), None)
        if number:
            del self._timers[number]
            wire.did("cancel", number)

    def create_future(self):
        return Future(self)

    def create_task(self, coro, *, name=None, **options):
        task = Task(coro, self, name, **{key: value for key, value in options.items() if value is not None})
        task.add_done_callback(self._look_at)
        return task

    def _look_at(self, task: Task) -> None:
        """Checks a task for an error. In a task that is never awaited, one would otherwise go unnoticed."""
        if isinstance(task._exception, _MISTAKES):
            self._failures.append(task)
        elif task._exception:  # It may have been raised on purpose, to be awaited later.
            self.failed_futures.add(task)

    def call_exception_handler(self, context: dict[str, Any]):
        if "exception" in context:
            self._failed(context["exception"])

    get_debug = staticmethod(bool)  # Every future asks, and this says False without running any Python code.

    def is_running(self):
        return True

    def is_closed(self):
        return False

    def set_default_executor(self, executor):
        self.executor = executor

    def run_in_executor(self, executor, func, *args):
        """Under a debugger, which rules out simulated threads, the function runs on the event loop."""

        async def call():
            return func(*args)

        return Task(call(), self)


def _refusal(name: str) -> Callable[..., Any]:
    def refuse(*_: Any, **__: Any) -> Any:
        raise RuntimeError(
            f"loop.{name}() isn't available here: the tests own the event loop, and it has no sockets or signals."
            " Start work with asyncio.create_task(), and wait for it with await."
        )

    return refuse


# Python's own methods would raise a NotImplementedError without a message.
for _name in vars(asyncio.AbstractEventLoop):
    if not _name.startswith("_") and _name not in vars(Loop):
        setattr(Loop, _name, _refusal(_name))
