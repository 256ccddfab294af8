"""The saga's orchestrator as people write Python at work: with a logger, enums, dataclasses and tables."""

import asyncio
import logging
from dataclasses import dataclass, field
from enum import Enum
from typing import Awaitable, Callable

from dsim import RemoteError, Store

logger = logging.getLogger(__name__)


class Phase(Enum):
    RUNNING = "running"
    UNDOING = "undoing"


@dataclass(frozen=True)
class Backoff:
    first: float = 0.02
    longest: float = 2.0


@dataclass
class Order:
    phase: Phase = Phase.RUNNING
    done: list[str] = field(default_factory=list)


BACKOFF = Backoff()
ACTIONS = ["charge", "reserve", "ship", "deduct"]
COMPENSATIONS = {"charge": "refund", "reserve": "release"}


class Orchestrator:
    def __init__(self, call: Callable[[str, str, str], Awaitable[str]], store: Store):
        self.call = call
        self.store = store
        self.tasks: dict[str, asyncio.Task[str]] = {}

    async def place(self, name: str) -> str:
        if name not in self.tasks:
            self.tasks[name] = asyncio.create_task(self.process(name))
        return await self.tasks[name]

    async def recover(self) -> None:
        names = self.store.get("pending") or []
        logger.info("Recovering %d orders", len(names))
        await asyncio.gather(*(self.place(name) for name in names))

    async def process(self, name: str) -> str:
        order = self.store.get(f"orders/{name}", Order)
        if order is None:
            order = Order()
            self.store.set("pending", [*(self.store.get("pending") or []), name])
            await self.save(name, order)
        for action in ACTIONS[len(order.done) :] if order.phase is Phase.RUNNING else []:
            if await self.send(action, name) == "refused":
                order.phase = Phase.UNDOING
                await self.save(name, order)
                break
            order.done.append(action)
            await self.save(name, order)
        while order.phase is Phase.UNDOING and order.done:
            await self.send(COMPENSATIONS[order.done[-1]], name)
            order.done.pop()
            await self.save(name, order)
        self.store.set("pending", [each for each in self.store.get("pending") or [] if each != name])
        return "completed" if order.phase is Phase.RUNNING else "cancelled"

    async def save(self, name: str, order: Order) -> None:
        self.store.set(f"orders/{name}", order)
        await self.store.sync()

    async def send(self, action: str, name: str) -> str:
        delay = BACKOFF.first
        while True:
            try:
                return await self.call(action, name, f"{name}:{action}")
            except RemoteError as error:
                logger.debug("%s for %s failed: %s", action, name, error)
                await asyncio.sleep(delay)
                delay = min(2 * delay, BACKOFF.longest)
