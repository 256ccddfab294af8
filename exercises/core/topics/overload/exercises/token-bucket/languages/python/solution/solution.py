"""A rate limit for each client, as an API gateway has it."""

import math
from collections import OrderedDict
from dataclasses import dataclass
from typing import Callable, NamedTuple


@dataclass(frozen=True)
class Limit:
    rate: float
    """Tokens that a bucket gets in a second. It may be less than one."""
    burst: float
    """The most tokens that a bucket holds."""


class Bucket(NamedTuple):
    tokens: float
    at: float  # The time at which the bucket held these tokens.


class RateLimiter:
    def __init__(self, limit: Limit, now: Callable[[], float]):
        """`now` gives the time in milliseconds. A clock that is corrected may go back a little."""
        self._limit = limit
        self._now = now
        self._time = -math.inf
        # The buckets, least recently changed first. A missing client has a full bucket.
        self._buckets: OrderedDict[str, Bucket] = OrderedDict()

    def take(self, client: str, cost: float) -> int:
        """Takes tokens from a client's bucket, if there are enough.

        `cost` is in tokens, at most as many as a bucket holds. Returns 0 if the request may pass, otherwise in how many
        milliseconds it could.
        """
        rate, burst = self._limit.rate, self._limit.burst
        # If the clock goes back, time stands still until the clock has caught up.
        self._time = max(self._time, self._now())
        self._forget_full_buckets()
        tokens, at = self._buckets.get(client, Bucket(burst, self._time))
        # Each request computes the refill since the last change, so no background timer is needed.
        present = min(burst, tokens + (self._time - at) * rate / 1000)
        if present < cost:
            return math.ceil((cost - present) * 1000 / rate)
        self._buckets[client] = Bucket(present - cost, self._time)
        self._buckets.move_to_end(client)
        return 0

    @property
    def size(self) -> int:
        """How many clients are remembered."""
        return len(self._buckets)

    def _forget_full_buckets(self) -> None:
        """Evicts the buckets that have been idle long enough to refill, even from empty."""
        until_full = self._limit.burst * 1000 / self._limit.rate
        while self._buckets:
            oldest = next(iter(self._buckets.values()))
            if self._time - oldest.at < until_full:
                return
            self._buckets.popitem(last=False)
