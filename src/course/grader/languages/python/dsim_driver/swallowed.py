"""Reports the errors that end tasks and futures without failing a test. The tests name them if one fails anyway."""

from __future__ import annotations

import asyncio
import concurrent.futures
import weakref
from typing import Any, Callable

from dsim import RemoteError

from . import wire

_MAX_WATCHED = 20
_gather = asyncio.gather


def _describe(error: BaseException | None) -> dict[str, Any] | None:
    """None unless the error is the solution's own. One that the tests have injected isn't, even if it's wrapped."""
    if not isinstance(error, Exception) or isinstance(error, RemoteError) or isinstance(error.__cause__, RemoteError):
        return None
    try:
        return wire.describe(error)
    except Exception:  # The error's own __str__ has failed.
        return None


class FailedFutures:
    """The futures and tasks of one event loop that have ended with an error."""

    def __init__(self) -> None:
        # The references are weak, because asyncio reports an error that nothing has fetched when it deletes the future.
        self._new: list[weakref.ref[asyncio.Future[Any]]] = []
        self._reported: list[tuple[weakref.ref[asyncio.Future[Any]], dict[str, Any]]] = []

    def add(self, future: asyncio.Future[Any]) -> None:
        self._new.append(weakref.ref(future))

    def report(self) -> None:
        """Called at the end of an event."""
        if not self._new and not self._reported:
            return
        for entry in [each for each in self._reported if not _is_unfetched(each[0]())]:
            self._reported.remove(entry)
            wire.did("caught", entry[1])
        for reference in self._new:
            future = reference()
            if _is_unfetched(future) and len(self._reported) < _MAX_WATCHED and (error := _describe(future._exception)):
                self._reported.append((reference, error))
                wire.did("unfetched", error)
        self._new.clear()


def _is_unfetched(future: asyncio.Future[Any] | None) -> bool:
    return future is not None and future._log_traceback


def gather(*calls: Any, return_exceptions: bool = False) -> asyncio.Future[Any]:
    """Python's own function fetches every error, but raises only the first, or with return_exceptions none."""
    outer = _gather(*calls, return_exceptions=return_exceptions)

    def look_at(child: asyncio.Future[Any]) -> None:
        if child._exception is None:
            return
        if child._exception is outer._exception:
            outer.get_loop().failed_futures.add(outer)
        elif error := _describe(child._exception):
            wire.did("unfetched", error, "in a task whose error asyncio.gather() didn't raise")

    for child in getattr(outer, "_children", ()):
        child.add_done_callback(look_at)
    return outer


def watch_thread_futures() -> None:
    """A future of concurrent.futures never says that nothing has fetched its error."""
    future_type = concurrent.futures.Future
    plain_set_exception = future_type.set_exception

    def set_exception(future: Any, exception: BaseException | None) -> None:
        if error := _describe(exception):
            future._dsim_error = error
            wire.did("unfetched", error)
        plain_set_exception(future, exception)

    def fetching(method: Callable[..., Any]) -> Callable[..., Any]:
        def fetch(future: Any, timeout: float | None = None) -> Any:
            try:
                return method(future, timeout)
            finally:
                if error := vars(future).pop("_dsim_error", None):
                    wire.did("caught", error)

        return fetch

    future_type.set_exception = set_exception
    future_type.result = fetching(future_type.result)
    future_type.exception = fetching(future_type.exception)
