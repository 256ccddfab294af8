"""A circuit breaker.

It stands in front of a dependency, notices when the dependency fails, and then spares both sides the calls. Nygard:
"Release It!" (2nd edition, 2018), section "Circuit Breaker".
"""

from collections import deque
from dataclasses import dataclass, field
from typing import Awaitable, Callable, NamedTuple, TypeVar

from dsim import now

Result = TypeVar("Result")


@dataclass(frozen=True)
class CircuitBreakerOptions:
    """All durations are in milliseconds."""

    failure_rate: float
    """The share of failed calls, above 0 and at most 1, at which the breaker opens."""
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


class Finished(NamedTuple):
    at: float
    failed: bool


# Each transition creates a new state object, so a call can tell whether the breaker is still in the state in which the
# call began.


@dataclass(eq=False)
class Closed:
    finished: deque[Finished] = field(default_factory=deque)


@dataclass(eq=False)
class Open:
    until: float


@dataclass(eq=False)
class HalfOpen:
    admitted: int = 0
    succeeded: int = 0


class CircuitBreaker:
    def __init__(self, options: CircuitBreakerOptions):
        self._options = options
        self._state: Closed | Open | HalfOpen = Closed()

    async def execute(self, action: Callable[[], Awaitable[Result]]) -> Result:
        """Calls the action, unless the breaker refuses.

        Returns the result of the action, or raises its error. Raises CircuitOpenError if the breaker refused the call.
        """
        state = self._admit()
        started_at = now()
        try:
            result = await action()
        except Exception:
            self._record(state, failed=True)
            raise
        self._record(state, failed=now() - started_at > self._options.slow_call)
        return result

    def _admit(self) -> Closed | HalfOpen:
        """Returns the state in which the call begins."""
        if isinstance(self._state, Open):
            if now() < self._state.until:
                raise CircuitOpenError("The circuit is open.")
            self._state = HalfOpen()
        if isinstance(self._state, HalfOpen):
            if self._state.admitted == self._options.probes:
                raise CircuitOpenError("The circuit is half-open and its probes are out.")
            self._state.admitted += 1
        return self._state

    def _record(self, state: Closed | HalfOpen, *, failed: bool) -> None:
        """Records a finished call. If the state has changed since the call began, its outcome is ignored."""
        if state is not self._state:
            return
        if isinstance(state, Closed):
            state.finished.append(Finished(now(), failed))
            while now() - state.finished[0].at > self._options.window:
                state.finished.popleft()
            if self._is_failing(state.finished):
                self._open()
        elif failed:
            self._open()
        else:
            state.succeeded += 1
            if state.succeeded == self._options.probes:
                self._state = Closed()

    def _is_failing(self, finished: deque[Finished]) -> bool:
        failures = sum(call.failed for call in finished)
        enough = len(finished) >= self._options.minimum_calls
        return enough and failures / len(finished) >= self._options.failure_rate

    def _open(self) -> None:
        self._state = Open(until=now() + self._options.open_time)
