"""Retries calls when that can help, and only then."""

from dataclasses import dataclass
from typing import Awaitable, Callable


@dataclass(frozen=True)
class RetryOptions:
    """All durations are in milliseconds."""

    attempts: int
    """The most attempts at one call, the first included."""
    base: float
    """The longest wait before the first retry. It doubles with each further one."""
    cap: float
    """No wait gets longer than this by doubling."""
    tokens: float
    """The most tokens there can be, and how many there are at first."""
    per_retry: float
    """What a retry costs."""
    per_success: float
    """What a final answer earns."""


@dataclass(frozen=True)
class Answer:
    status: int
    retry_after: float | None = None
    """If the server says so: how long to wait at least."""


Send = Callable[[], Awaitable[Answer]]
"""Makes one attempt.

Raises RemoteError when there is no answer in time: then you don't know whether the request was carried out.
"""


@dataclass(frozen=True)
class Request:
    is_idempotent: bool
    """Whether it does no harm to carry it out twice."""
    deadline: float
    """From this moment on (in the time of `dsim.now()`) nobody waits for the answer."""


class Retrier:
    def __init__(self, options: RetryOptions):
        self._options = options

    async def call(self, send: Send, request: Request) -> Answer:
        """Returns the last answer, or raises the error of the last attempt if that got no answer."""
        # One attempt is a start. `now` and `sleep` from dsim, and the module `random`, are yours to use.
        return await send()
