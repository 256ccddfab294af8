"""Puts the module `threading`, and all that is built on it, on the scheduler. What can't be simulated is named."""

from __future__ import annotations

import asyncio
import concurrent.futures
import queue
import signal
import threading
import time
from typing import Any, Callable, NoReturn

from . import scheduler, swallowed, wire
from .loop import Loop


def install(is_debugged: bool) -> None:
    time.sleep = scheduler.sleep
    threading.Timer = Timer
    for name in ("alarm", "setitimer"):
        if hasattr(signal, name):  # Windows has neither.
            setattr(signal, name, _with_warning(getattr(signal, name)))
    if is_debugged:  # The debugger starts real threads of its own, and waits for them.
        Timer._fire = _fire_on_event_loop
        return
    threading.Lock = threading._allocate_lock = scheduler.Lock
    threading._time = queue.time = time.monotonic
    # Their versions in C would use real locks.
    threading._CRLock = None
    queue.SimpleQueue = queue._PySimpleQueue
    threading.Thread.start = _start
    threading.Thread.join = _join
    threading.Thread.is_alive = _is_alive
    swallowed.watch_thread_futures()
    Loop.run_in_executor = _run_in_executor
    asyncio.new_event_loop = asyncio.events.new_event_loop = _refuse_second_loop


def _start(thread: threading.Thread) -> None:
    _begin(thread)
    scheduler.Worker(lambda: _run(thread))


def _begin(thread: threading.Thread) -> None:
    if thread._started.is_set():
        raise RuntimeError("threads can only be started once")
    thread._dsim_ended = threading.Event()
    thread._started.set()


def _run(thread: threading.Thread) -> None:
    thread._ident = threading.get_ident()
    threading._active[thread._ident] = thread
    try:
        thread.run()
    except (SystemExit, GeneratorExit):
        pass
    except BaseException as error:  # Python prints it, and the other threads go on.
        wire.did("mistake", {**wire.describe(error), "name": "Warning", "message": f"a thread ended with {error!r}"})
    finally:
        del threading._active[thread._ident]
        thread._dsim_ended.set()


def _join(thread: threading.Thread, timeout: float | None = None) -> None:
    if not thread._started.is_set():
        raise RuntimeError("cannot join thread before it is started")
    if thread is threading.current_thread():
        raise RuntimeError("cannot join current thread")
    thread._dsim_ended.wait(timeout)


def _is_alive(thread: threading.Thread) -> bool:
    return thread is threading.main_thread() or (thread._started.is_set() and not thread._dsim_ended.is_set())


def _run_in_executor(loop: Loop, executor: Any, function: Callable[..., Any], *values: Any) -> asyncio.Future[Any]:
    if executor is None:
        executor = loop.executor = loop.executor or concurrent.futures.ThreadPoolExecutor(32)
    return asyncio.wrap_future(executor.submit(function, *values), loop=loop)


def _refuse_second_loop() -> NoReturn:
    raise RuntimeError(
        "asyncio.run() and asyncio.new_event_loop() aren't available here, because the tests own the event loop."
        " In a thread, use asyncio.run_coroutine_threadsafe()."
    )


def _with_warning(function: Callable[..., Any]) -> Callable[..., Any]:
    """The call isn't refused, because a solution may be right without its signal."""

    def call(*values: Any) -> Any:
        message = f"signal.{function.__name__}() counts real time, so it never fires here. Use asyncio.wait_for() instead"
        wire.note("Warning", message)
        return function(*values)

    return call


def _fire_on_event_loop(timer: Timer) -> None:
    timer.interval = 0
    timer.run()
    timer._dsim_ended.set()


class Timer(threading.Timer):
    """A timer that gets a thread only once it's due, because a cache may have a timer for each of its entries."""

    _alarm: asyncio.TimerHandle | None = None
    join = _join
    is_alive = _is_alive

    def start(self) -> None:
        if type(self).run is not Timer.run:  # A subclass that repeats does its own waiting.
            return super().start()
        _begin(self)
        self._alarm = scheduler.current_loop().call_later(self.interval, self._fire)

    def cancel(self) -> None:
        self.finished.set()
        if self._alarm:
            self._alarm.cancel()
            self._dsim_ended.set()

    def _fire(self) -> None:
        self._alarm, self.interval = None, 0  # Python's own run() would wait for the interval again.
        scheduler.Worker(lambda: _run(self))
