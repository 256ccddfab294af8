"""A payment service that can be asked twice."""

import asyncio
from dataclasses import dataclass, replace
from typing import Awaitable, Callable, Literal

from dsim import RemoteError, Store, now, sleep


@dataclass(frozen=True)
class Payment:
    amount: int  # in cents
    card: str


@dataclass(frozen=True)
class Answer:
    """What a client gets."""

    status: Literal[200, 402, 409, 422, 503]
    charge: str | None = None
    """With a 200: the id of the charge."""


Charge = Callable[[str, int, str], Awaitable[str | None]]
"""Charges a card: `await charge(key, amount, card)`.

Returns the id of the charge, or None if the card was declined. Raises RemoteError when there is no answer in time: then
you don't know whether it was charged. The key names the charge: for an hour, the card network answers the same for the
same key and charges nothing more.
"""


@dataclass(frozen=True)
class Entry:
    """What the service knows of a key. Without an answer, the card may have been charged or not."""

    payment: Payment
    since: int
    answer: Answer | None = None


MINUTE = 60 * 1000
DAY = 24 * 60 * MINUTE


class Payments:
    def __init__(self, charge: Charge, store: Store):
        self._charge = charge
        self._store = store
        # The keys that this process is working on. A crash ends that work, so they aren't saved.
        self._busy: set[str] = set()
        self._cleaner = asyncio.create_task(self._settle_open_payments())

    async def pay(self, key: str, payment: Payment) -> Answer:
        entry = self._known(key) or Entry(payment, since=now())
        if entry.payment != payment:
            return Answer(422)
        if key in self._busy:
            return Answer(409)
        return entry.answer or await self._settle(key, entry)

    async def _settle(self, key: str, entry: Entry) -> Answer:
        """Saves the key's payment before charging the card, and saves the answer before the client gets it."""
        # With no await between checking the key and claiming it, no other request can interleave.
        self._busy.add(key)
        try:
            self._write(key, entry)
            await self._store.sync()
            # A client may use its key again after a day. For the card network, that has to be another payment.
            charge = await self._charge(f"{key} {entry.since}", entry.payment.amount, entry.payment.card)
            answer = Answer(402) if charge is None else Answer(200, charge)
            self._write(key, replace(entry, answer=answer))
            await self._store.sync()
            return answer
        except RemoteError:
            return Answer(503)
        finally:
            self._busy.remove(key)

    async def _settle_open_payments(self) -> None:
        """The card network forgets a charge after an hour. The client may come back later, so don't wait for it."""
        while True:
            for key in self._open():
                entry = self._known(key)
                if entry and not entry.answer and key not in self._busy:
                    await self._settle(key, entry)
            await sleep(20 * MINUTE)

    def _known(self, key: str) -> Entry | None:
        entry = self._store.get(f"payment {key}", Entry)
        return entry if entry and now() - entry.since < DAY else None

    def _open(self) -> list[str]:
        """The keys of the payments that have no answer yet."""
        return self._store.get("open") or []

    def _write(self, key: str, entry: Entry) -> None:
        self._store.set(f"payment {key}", entry)
        others = [other for other in self._open() if other != key]
        self._store.set("open", others if entry.answer else [*others, key])
