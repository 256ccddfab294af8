import asyncio
import time
from dataclasses import dataclass
from typing import Awaitable, Callable, Protocol, Sequence

# These durations are in seconds, like the due times.
POLL = 0.25
LEASE = 15
BACKOFF = (1, 2, 4)


@dataclass(frozen=True)
class Job:
    id: str
    due_at: float
    failures: int
    version: int


class Table(Protocol):
    async def insert(self, id: str, due_at: float) -> None: ...

    async def list(self) -> Sequence[Job]: ...

    async def update(self, id: str, version: int, due_at: float, failures: int) -> bool: ...

    async def remove(self, id: str) -> None: ...


class Scheduler:
    def __init__(self, run: Callable[[str], Awaitable[None]], concurrency: int):
        self._run = run
        self._concurrency = concurrency
        self._table: Table = MemoryTable()
        self._running: set[asyncio.Task[None]] = set()
        self._poller = asyncio.create_task(self._poll())

    def use_table(self, table: Table) -> None:
        self._table = table

    async def schedule(self, id: str, delay_ms: int) -> None:
        await self._table.insert(id, time.time() + delay_ms / 1000)

    async def cancel(self, id: str) -> None:
        await self._table.remove(id)

    async def _poll(self) -> None:
        while True:
            await asyncio.sleep(POLL)
            for job in await self._table.list():
                if job.due_at > time.time() or len(self._running) >= self._concurrency:
                    break
                if await self._lease(job, job.version):
                    task = asyncio.create_task(self._attempt(job))
                    self._running.add(task)
                    task.add_done_callback(self._running.discard)

    async def _lease(self, job: Job, version: int) -> bool:
        """Hides the job from other workers. If this worker crashes, the job becomes due again."""
        return await self._table.update(job.id, version, time.time() + LEASE, job.failures)

    async def _attempt(self, job: Job) -> None:
        version = job.version + 1
        work = asyncio.ensure_future(self._run(job.id))
        # Renewing here, and not in another task, keeps a renewal from racing with the last write.
        while not work.done():
            await asyncio.wait([work], timeout=LEASE / 3)
            if not work.done() and await self._lease(job, version):
                version += 1
        if work.exception() is None or job.failures == len(BACKOFF):
            await self._table.remove(job.id)
        else:  # This has no effect if the job was canceled, or if another worker has taken it over.
            await self._table.update(job.id, version, time.time() + BACKOFF[job.failures], job.failures + 1)


class MemoryTable:
    """The table of a single process."""

    def __init__(self) -> None:
        self._jobs: dict[str, Job] = {}

    async def insert(self, id: str, due_at: float) -> None:
        self._jobs[id] = Job(id, due_at, failures=0, version=1)

    async def list(self) -> Sequence[Job]:
        return sorted(self._jobs.values(), key=lambda job: job.due_at)

    async def update(self, id: str, version: int, due_at: float, failures: int) -> bool:
        if id not in self._jobs or self._jobs[id].version != version:
            return False
        self._jobs[id] = Job(id, due_at, failures, version + 1)
        return True

    async def remove(self, id: str) -> None:
        self._jobs.pop(id, None)
