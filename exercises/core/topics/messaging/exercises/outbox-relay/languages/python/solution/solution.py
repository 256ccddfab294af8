"""An order service that publishes what it saves, by way of a transactional outbox."""

import asyncio
from dataclasses import dataclass
from typing import Awaitable, Callable, Literal

from dsim import RemoteError, Store, sleep


@dataclass(frozen=True)
class Order:
    id: str
    customer: str
    item: str


@dataclass(frozen=True)
class Message:
    id: str
    """Yours to choose: no other message has it, and it stays the same however often the message is published."""
    order: Order


Publish = Callable[[Message], Awaitable[Literal["confirmed", "refused"]]]
"""Gives a message to the broker.

Raises RemoteError when there is no answer in time: then you don't know whether the broker has it.
"""


RETRY_AFTER = 20


class OrderService:
    def __init__(self, publish: Publish, store: Store):
        self._publish = publish
        self._store = store
        self._outbox = store.get("outbox", list[Message]) or []
        self._relays: dict[str, asyncio.Task[None]] = {}  # Each customer's relay task.

    async def start(self) -> None:
        for message in self._outbox:
            self._relay(message.order.customer)

    async def place(self, order: Order) -> None:
        # Saves the order and its message with one sync, so either both are on disk or neither is.
        self._store.set(f"order {order.id}", order)
        self._outbox.append(Message(f"placed {order.id}", order))
        self._store.set("outbox", self._outbox)
        await self._store.sync()
        self._relay(order.customer)

    async def find(self, id: str) -> Order | None:
        return self._store.get(f"order {id}", Order)

    async def dead_letters(self) -> list[str]:
        return self._dead()

    def _relay(self, customer: str) -> None:
        if customer not in self._relays:
            self._relays[customer] = asyncio.create_task(self._publish_all(customer))

    async def _publish_all(self, customer: str) -> None:
        """Publishes the messages of one customer, one after the other."""
        while message := next((each for each in self._outbox if each.order.customer == customer), None):
            # The outbox may hold an order that isn't on disk yet.
            # The broker must not get the order until it is.
            await self._store.sync()
            if await self._insist(message) == "refused":
                self._store.set("dead", [*self._dead(), message.order.id])
            self._outbox.remove(message)
            self._store.set("outbox", self._outbox)
            await self._store.sync()
        del self._relays[customer]

    async def _insist(self, message: Message) -> Literal["confirmed", "refused"]:
        while True:
            try:
                return await self._publish(message)
            except RemoteError:
                await sleep(RETRY_AFTER)

    def _dead(self) -> list[str]:
        return self._store.get("dead") or []
