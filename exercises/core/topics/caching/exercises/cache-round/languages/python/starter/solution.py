import time
from typing import Awaitable, Callable


class Cache:
    def __init__(self, capacity: int, ttl_ms: int):
        pass

    def get(self, key: str) -> str | None:
        """The value, or None for a miss.

        `time.time()` is the time, in seconds.
        """
        raise NotImplementedError("get() is yours to write.")

    def put(self, key: str, value: str) -> None:
        raise NotImplementedError("put() is yours to write.")
