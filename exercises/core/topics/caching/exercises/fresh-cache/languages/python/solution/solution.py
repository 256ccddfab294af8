"""Keeps values of a database in memory."""

import asyncio
from typing import Awaitable, Callable

Read = Callable[[str], Awaitable[str | None]]
"""Reads a value from the database: `await read(key)`. Returns None if the key has none."""

Write = Callable[[str, str], Awaitable[None]]
"""Writes a value to the database: `await write(key, value)`."""


class Cache:
    def __init__(self, read: Read, write: Write):
        self._read = read
        self._write = write
        # The latest read of each key, finished or not. Later callers share that read.
        self._reads: dict[str, asyncio.Future[str | None]] = {}

    async def get(self, key: str) -> str | None:
        """The value of a key, as it was when this was called, or later."""
        if key in self._reads:
            return await self._reads[key]
        reading = self._reads[key] = asyncio.ensure_future(self._read(key))
        try:
            return await reading
        except Exception:
            # After a write, another caller may have begun a new read, which must stay.
            if self._reads.get(key) is reading:
                del self._reads[key]
            raise

    async def put(self, key: str, value: str) -> None:
        """Returns when the database has the value."""
        try:
            await self._write(key, value)
        finally:
            # Reads that began before this moment may have the old value, even those that aren't finished.
            self._reads.pop(key, None)
