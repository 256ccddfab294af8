"""Counts the clicks on ads, minute by minute, and puts them on the bill."""

from dataclasses import dataclass, field
from typing import Awaitable, Callable

from dsim import Store


@dataclass(frozen=True)
class Click:
    offset: int
    """Its place in the log: 0, 1, 2 …"""
    ad: str
    time: int
    """When it happened, in milliseconds, by the clock of the phone."""


Bill = Callable[[str, int, int], Awaitable[None]]
"""Sets the number of clicks that an ad had in a minute: `await bill(ad, minute, clicks)`.

`minute` is the time at which it begins.
"""

MINUTE = 60_000
HOUR = 60 * MINUTE
PATIENCE = 30_000
"""How long to wait for clicks after the end of a minute."""


@dataclass
class State:
    position: int = 0
    latest: int = 0
    """The time of the latest click so far."""
    minutes: dict[int, dict[str, int]] = field(default_factory=dict)
    """The clicks on each ad, for every minute that can still change."""


class ClickCounter:
    def __init__(self, bill: Bill, store: Store):
        self._bill = bill
        self._store = store
        self._state = store.get("state", State) or State()

    def position(self) -> int:
        """The offset of the next click that it needs."""
        return self._state.position

    async def count(self, click: Click) -> None:
        state = self._state
        before, latest = state.latest, max(state.latest, click.time)
        if click.time >= latest - HOUR:
            minute = click.time - click.time % MINUTE
            clicks = state.minutes.setdefault(minute, {})
            clicks[click.ad] = clicks.get(click.ad, 0) + 1
            # A late click changes only this ad's count, so the other ads aren't billed again.
            if is_complete(minute, before):
                await self._bill(click.ad, minute, clicks[click.ad])
        for minute, clicks in list(state.minutes.items()):
            if is_complete(minute, latest) and not is_complete(minute, before):
                for ad, number in clicks.items():
                    await self._bill(ad, minute, number)
            if minute + MINUTE <= latest - HOUR:
                del state.minutes[minute]
        state.position, state.latest = click.offset + 1, latest

    async def checkpoint(self) -> None:
        """Saves the counts and their position as one value, so no crash can separate them."""
        self._store.set("state", self._state)
        await self._store.sync()


def is_complete(minute: int, latest: int) -> bool:
    return latest >= minute + MINUTE + PATIENCE
