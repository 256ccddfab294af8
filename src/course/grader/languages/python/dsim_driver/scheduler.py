"""Runs the solution's threads in virtual time. Only one runs at a time, and it keeps its turn until it waits."""

from __future__ import annotations

import _thread
import asyncio
import collections
import threading
from typing import Any, Callable

_identify_thread = _thread.get_ident
_MAIN_THREAD = _identify_thread()

_running: Worker | None = None
"""The thread whose turn it is; None for the event loop."""
_ready: dict[Worker, None] = {}
"""The threads that can continue, in the order in which they were woken."""
_alive: dict[Any, dict[Worker, None]] = {}
"""The threads that haven't ended, by the event loop of their life."""


class Worker:
    """A thread of the operating system that runs only while the event loop waits for it."""

    def __init__(self, work: Callable[[], None]):
        self.loop = current_loop()
        self._work = work
        self._has_begun = self._is_over = False
        self._turn, self._pause = _thread.allocate_lock(), _thread.allocate_lock()
        self._turn.acquire()
        self._pause.acquire()
        _alive.setdefault(self.loop, {})[self] = None
        self.wake()

    def wake(self) -> None:
        if not self._is_over:
            _ready[self] = None
            self.loop.call_soon(self.resume)

    def resume(self) -> None:
        if self in _ready:
            del _ready[self]
            self._give_turn()

    def wait(self, seconds: float | None) -> None:
        """Hands the turn back until the thread is woken, or the time has passed."""
        timer = None if seconds is None else self.loop.call_later(seconds, self.wake)
        self._pause.release()
        self._turn.acquire()
        if self._is_over:
            raise SystemExit
        if timer:
            timer.cancel()

    def end(self) -> None:
        """Gives the thread a last turn, in which its wait raises SystemExit."""
        self._is_over = True
        _ready.pop(self, None)
        if self._has_begun:
            self._give_turn()

    def _give_turn(self) -> None:
        global _running
        if not self._has_begun:
            _thread.start_new_thread(self._run, ())
            self._has_begun = True
        _running = self
        self._turn.release()
        self._pause.acquire()
        _running = None

    def _run(self) -> None:
        self._turn.acquire()
        try:
            self._work()
        finally:
            _alive.get(self.loop, {}).pop(self, None)
            self._pause.release()


class Lock:
    """Python builds its conditions, events, semaphores, queues and futures on this one class."""

    def __init__(self) -> None:
        self._at_fork_reinit()

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if not self._is_locked:
            self._is_locked = True
            return True
        if not blocking:
            return False
        worker = _running
        if worker is None:
            return self._acquire_on_event_loop(timeout)
        self._waiters.append(worker)
        worker.wait(None if timeout < 0 else timeout)
        if worker in self._waiters:
            self._waiters.remove(worker)
            return False
        return True

    def release(self) -> None:
        if not self._is_locked:
            raise RuntimeError("release unlocked lock")
        if self._waiters:
            self._waiters.popleft().wake()  # The lock passes straight to that thread.
        else:
            self._is_locked = False

    def locked(self) -> bool:
        return self._is_locked

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self.release()

    def _at_fork_reinit(self) -> None:
        """The standard library resets its locks under this name."""
        self._is_locked = False
        self._waiters: collections.deque[Worker] = collections.deque()

    def _acquire_on_event_loop(self, timeout: float) -> bool:
        """Virtual time stands still during an event, so only the threads that are ready can release the lock."""
        while self._is_locked:
            worker = next((each for each in _ready if each.loop is current_loop()), None)
            if worker:
                worker.resume()
            elif timeout == 0:
                return False
            else:
                raise RuntimeError(
                    "This wait of threading, queue or concurrent.futures would block the event loop."
                    " Await an asyncio.Lock, Event or Queue instead, or wait in `await asyncio.to_thread(…)`."
                )
        return self.acquire()


def current_loop() -> Any:
    return _running.loop if _running else asyncio.get_running_loop()


def sleep(seconds: float) -> None:
    if _running is None:
        raise RuntimeError("time.sleep() would stop every node. Write `await asyncio.sleep(…)`.")
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    _running.wait(seconds)


def require_turn() -> None:
    """Only the thread whose turn it is can talk to the tests."""
    if _running is None and _identify_thread() != _MAIN_THREAD:
        raise RuntimeError(
            "This thread can't call the tests, because threads run in real time under a debugger."
            " Run the test without the debugger, or use asyncio.create_task()."
        )


def end_threads(loop: Any) -> None:
    """Ends the threads of a life that is over."""
    for worker in _alive.pop(loop, ()):
        worker.end()
