import asyncio
import contextlib
import math
import time
from collections import deque
from typing import Protocol

from dsim import RemoteError

STORE_TIMEOUT = 0.08  # This timeout, in seconds, leaves part of the 100 ms deadline for the fallback.


class Counters(Protocol):
    async def increment(self, key: str) -> int: ...

    async def expire(self, key: str, ms: int) -> None: ...


class RateLimiter:
    def __init__(self, limit: int, window_ms: int):
        self._default_limit = limit
        self._window_ms = window_ms
        self._plans: dict[str | None, int] = {}
        self._logs: dict[str, deque[float]] = {}  # The times of each client's allowed requests, oldest first.
        self._swept_at = now_ms()
        self._store: Counters | None = None
        self._servers = 1
        self._calls: set[asyncio.Task[int]] = set()

    def add_plan(self, name: str, limit: int) -> None:
        self._plans[name] = limit

    def use_store(self, store: Counters, servers: int) -> None:
        self._store = store
        self._servers = servers

    def size(self) -> int:
        return len(self._logs)

    async def allow(self, client: str, plan: str | None = None) -> bool:
        limit = self._plans.get(plan, self._default_limit)
        self._sweep()
        if self._store is None:
            return self._allow_locally(client, limit)
        counting = asyncio.create_task(self._count(self._store, client))
        self._calls.add(counting)  # The event loop only keeps weak references to tasks.
        counting.add_done_callback(self._calls.discard)
        try:
            # Without the shield, a timeout would cancel the task before it sets the expiry.
            return await asyncio.wait_for(asyncio.shield(counting), STORE_TIMEOUT) <= limit
        except (RemoteError, asyncio.TimeoutError):
            return self._allow_locally(client, math.ceil(limit / self._servers))

    def _allow_locally(self, client: str, limit: int) -> bool:
        now = now_ms()
        log = self._logs.setdefault(client, deque())
        while log and log[0] <= now - self._window_ms:
            log.popleft()
        if len(log) >= limit:
            return False
        log.append(now)
        return True

    def _sweep(self) -> None:
        """Runs once a window, so its cost is spread over that window's requests."""
        now = now_ms()
        if now - self._swept_at < self._window_ms:
            return
        self._swept_at = now
        self._logs = {client: log for client, log in self._logs.items() if log and log[-1] > now - self._window_ms}

    async def _count(self, store: Counters, client: str) -> int:
        """Each window has its own key, so a lost expire() can't lock a client out."""
        key = f"{client}:{int(now_ms() // self._window_ms)}"
        count = await store.increment(key)
        # Every request sets the expiry, so one failed call leaks nothing.
        with contextlib.suppress(RemoteError):
            await store.expire(key, self._window_ms)
        return count


def now_ms() -> float:
    return time.time() * 1000
