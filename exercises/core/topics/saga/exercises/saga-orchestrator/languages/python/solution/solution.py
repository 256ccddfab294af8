"""The orchestrator of a saga: Garcia-Molina and Salem, "Sagas" (1987)."""

import asyncio
from dataclasses import dataclass, replace
from typing import Awaitable, Callable, Literal, NamedTuple

from dsim import RemoteError, Store, sleep

Action = Literal["charge", "refund", "reserve", "release", "ship", "deduct"]
Outcome = Literal["completed", "cancelled"]


class Step(NamedTuple):
    action: Action
    undo: Action | None
    """What makes up for the step, or None if nothing can."""


STEPS = (
    Step("charge", undo="refund"),
    Step("reserve", undo="release"),
    Step("ship", undo=None),
    Step("deduct", undo=None),
)
"""What has to be done for an order, in this order."""

Call = Callable[[Action, str, str], Awaitable[Literal["done", "refused"]]]
"""Tells a service to do something: `await call(action, order, key)`.

Raises RemoteError when there is no answer in time: then you don't know whether it was done. The key names the operation:
when a service has carried out a command, it repeats its answer for the same key and does nothing else.
"""


@dataclass(frozen=True)
class Progress:
    """An order's progress. `done` counts the steps that are done and not compensated."""

    done: int = 0
    is_undoing: bool = False


RETRY_AFTER = 20


class Orchestrator:
    def __init__(self, call: Call, store: Store):
        self._call = call
        self._store = store
        self._under_way: dict[str, asyncio.Task[Outcome]] = {}  # The orders that this process is working on.

    async def place(self, order: str) -> Outcome:
        """An order that is placed again is still one order."""
        if order not in self._under_way:
            self._under_way[order] = asyncio.create_task(self._run(order))
        return await self._under_way[order]

    async def recover(self) -> None:
        await asyncio.gather(*map(self.place, self._orders()))

    async def _run(self, order: str) -> Outcome:
        progress = self._store.get(f"order {order}", Progress)
        if progress is None:
            self._store.set("orders", [*self._orders(), order])
            progress = await self._write(order, Progress())
        while not progress.is_undoing and progress.done < len(STEPS):
            if await self._ask(STEPS[progress.done].action, order) == "done":
                progress = await self._write(order, replace(progress, done=progress.done + 1))
            else:
                progress = await self._write(order, replace(progress, is_undoing=True))
        while progress.is_undoing and progress.done > 0:
            undo = STEPS[progress.done - 1].undo
            if undo:
                await self._ask(undo, order)
            progress = await self._write(order, replace(progress, done=progress.done - 1))
        return "cancelled" if progress.is_undoing else "completed"

    async def _write(self, order: str, progress: Progress) -> Progress:
        """Saves progress before the orchestrator acts on it, so a crash can't hide what it has begun."""
        self._store.set(f"order {order}", progress)
        await self._store.sync()
        return progress

    async def _ask(self, action: Action, order: str) -> Literal["done", "refused"]:
        """Asks until there is an answer. The key is the same each time, even after a crash, so the service does it once."""
        while True:
            try:
                return await self._call(action, order, f"{order} {action}")
            except RemoteError:
                await sleep(RETRY_AFTER)

    def _orders(self) -> list[str]:
        return self._store.get("orders") or []
