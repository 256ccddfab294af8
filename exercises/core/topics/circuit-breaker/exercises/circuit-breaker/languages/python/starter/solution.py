"""A circuit breaker.

It stands in front of a dependency, notices when the dependency fails, and then
spares both sides the calls. Nygard: "Release It!" (2nd edition, 2018), section
"Circuit Breaker".
"""

from dataclasses import dataclass
from typing import Awaitable, Callable, TypeVar

Result = TypeVar("Result")


@dataclass(frozen=True)
class CircuitBreakerOptions:
    """All durations are in milliseconds."""

    failure_rate: float
    """The share of failed calls that opens the breaker: above 0, at most 1."""
    window: float
    """How long a finished call stays in the window."""
    minimum_calls: int
    """With fewer calls than this in the window, the breaker stays closed."""
    slow_call: float
    """A call that takes longer has failed, even if it succeeds in the end."""
    open_time: float
    """How long the breaker stays open."""
    probes: int
    """How many calls it lets through while half-open."""


class CircuitOpenError(Exception):
    """The breaker has refused a call."""


class CircuitBreaker:
    def __init__(self, options: CircuitBreakerOptions):
        self._options = options

    async def execute(self, action: Callable[[], Awaitable[Result]]) -> Result:
        """Calls the action, unless the breaker refuses.

        Returns the result of the action, or raises its error. Raises
        CircuitOpenError if the breaker refused the call.
        """
        # A breaker that never opens. You can use `now` and `sleep` from dsim.
        return await action()
