"""Retries calls when that can help, and only then."""

import random
from dataclasses import dataclass
from typing import Awaitable, Callable

from dsim import RemoteError, now, sleep

REFUSED = (429, 503)
"""These statuses mean that the server did nothing, and may accept the request later."""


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
        self._tokens = options.tokens

    async def call(self, send: Send, request: Request) -> Answer:
        """Returns the last answer, or raises the error of the last attempt if that got no answer."""
        attempt = 1
        while True:
            try:
                answer = await send()
                wait = self._wait_after(attempt, answer)
                if not self._may_retry(attempt, wait, request, answer):
                    return answer
            except RemoteError:
                wait = self._wait_after(attempt)
                if not self._may_retry(attempt, wait, request):
                    raise
            await sleep(wait)
            attempt += 1

    def _may_retry(self, attempt: int, wait: float, request: Request, answer: Answer | None = None) -> bool:
        if answer and answer.status not in REFUSED:
            self._tokens = min(self._options.tokens, self._tokens + self._options.per_success)
            return False
        if not answer and not request.is_idempotent:
            return False
        if attempt >= self._options.attempts or now() + wait >= request.deadline:
            return False
        # The budget is checked last, so that only retries that are made cost tokens.
        if self._tokens < self._options.per_retry:
            return False
        self._tokens -= self._options.per_retry
        return True

    def _wait_after(self, attempt: int, answer: Answer | None = None) -> float:
        """Full jitter: waits a random time up to the backoff, but at least as long as the server asks."""
        backoff = min(self._options.cap, self._options.base * 2 ** (attempt - 1))
        asked = (answer and answer.retry_after) or 0
        return max(asked, random.uniform(0, backoff))
