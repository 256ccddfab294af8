import asyncio
import time
from typing import Awaitable, Callable


class Scheduler:
    def __init__(self, run: Callable[[str], Awaitable[None]], concurrency: int):
        """`await run(id)` does a job's work.

        The event loop is already running.
        """

    def schedule(self, id: str, delay_ms: int) -> None:
        """`time.time()` is the time, in seconds."""
        raise NotImplementedError("schedule() is yours to write.")
