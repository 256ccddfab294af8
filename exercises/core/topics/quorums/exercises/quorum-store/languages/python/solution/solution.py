"""A client of a store without a leader.

DeCandia et al., "Dynamo: Amazon's highly available key-value store" (2007).
"""

import asyncio
from collections import Counter
from dataclasses import dataclass
from typing import Awaitable, Callable, Coroutine, Iterable, NamedTuple, Sequence

from dsim import RemoteError

Clock = dict[str, int]  # of each client, how many of its writes a version knows


@dataclass(frozen=True)
class Version:
    value: str
    clock: Clock


@dataclass(frozen=True)
class Quorums:
    """How many replicas there are (N), and how many a read (R) and a write (W) wait for."""

    n: int
    r: int
    w: int


Read = Callable[[int, str], Awaitable[list[Version]]]
"""What a replica holds under a key. Replicas are numbered from 0. Raises RemoteError when there is no answer in time."""

Write = Callable[[int, str, Sequence[Version]], Awaitable[None]]
"""Has a replica keep versions. It drops those that others replace, so nothing newer is ever lost there.

Raises RemoteError when there is no answer in time: then you don't know whether the replica has them.
"""


class Hint(NamedTuple):
    """A write that a replica may have missed."""

    replica: int
    key: str
    version: Version


class QuorumStore:
    def __init__(self, name: str, quorums: Quorums, read: Read, write: Write):
        """`name` is the name of this client: no other one has it."""
        self._name = name
        self._quorums = quorums
        self._read = read
        self._write = write
        self._writes = 0
        self._hints: list[Hint] = []
        self._tasks: set[asyncio.Task[bool]] = set()

    async def get(self, key: str) -> list[Version]:
        """The latest version, or several where none of them replaces the others."""
        answers: dict[int, list[Version]] = {}

        async def ask(replica: int) -> None:
            answers[replica] = await self._read(replica, key)
            self._repair(key, answers)

        await self._ask_all(self._quorums.r, ask)
        return latest_of(answers)

    async def put(self, key: str, value: str, replaces: Sequence[Version] = ()) -> None:
        """`replaces` is what the client has read before, and decided to replace."""
        self._writes += 1
        version = Version(value, {**highest(replaces), self._name: self._writes})
        await self._ask_all(self._quorums.w, lambda replica: self._deliver(Hint(replica, key, version)))

    async def hand_off(self) -> None:
        """Called now and then: delivers what replicas have not confirmed."""
        hints, self._hints = self._hints, []
        await asyncio.gather(*map(self._deliver, hints), return_exceptions=True)

    async def _deliver(self, hint: Hint) -> None:
        try:
            await self._write(hint.replica, hint.key, [hint.version])
        except RemoteError:
            self._hints.append(hint)
            raise

    async def _ask_all(self, needed: int, ask: Callable[[int], Coroutine[None, None, None]]) -> None:
        """Returns as soon as a quorum has answered, and raises once that is impossible."""
        n = self._quorums.n
        answered = failed = 0
        for call in asyncio.as_completed([self._start(ask(replica)) for replica in range(n)]):
            if await call:
                answered += 1
            else:
                failed += 1
            if answered == needed:
                return
            if failed > n - needed:
                raise RemoteError("Too few replicas can answer.")

    def _repair(self, key: str, answers: dict[int, list[Version]]) -> None:
        """Read repair: sends the latest versions to each stale replica, in the background."""
        latest = latest_of(answers)
        for replica, versions in answers.items():
            if not all(any(knows(held.clock, version.clock) for held in versions) for version in latest):
                answers[replica] = latest
                self._start(self._write(replica, key, latest))

    def _start(self, call: Awaitable[None]) -> asyncio.Task[bool]:
        """Starts a call in the background. The task's result says whether the call succeeded."""

        async def run() -> bool:
            try:
                await call
                return True
            except RemoteError:
                return False

        task = asyncio.create_task(run())
        # The event loop keeps only a weak reference to a task.
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task


def latest_of(answers: dict[int, list[Version]]) -> list[Version]:
    """Returns the distinct versions that no other version replaces."""
    latest: list[Version] = []
    for versions in answers.values():
        for version in versions:
            if not any(knows(other.clock, version.clock) for other in latest):
                latest = [other for other in latest if not knows(version.clock, other.clock)] + [version]
    return latest


def knows(one: Clock, other: Clock) -> bool:
    return all(one.get(client, 0) >= writes for client, writes in other.items())


def highest(versions: Iterable[Version]) -> Clock:
    """Merges the versions' clocks, by taking each client's highest count."""
    clock: Counter[str] = Counter()
    for version in versions:
        clock |= Counter(version.clock)
    return clock
