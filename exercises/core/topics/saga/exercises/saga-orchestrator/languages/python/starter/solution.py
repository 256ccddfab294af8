"""The orchestrator of a saga: Garcia-Molina and Salem, "Sagas" (1987)."""

from typing import Awaitable, Callable, Literal, NamedTuple

from dsim import Store

Action = Literal["charge", "refund", "reserve", "release", "ship", "deduct"]
Outcome = Literal["completed", "cancelled"]


class Step(NamedTuple):
    action: Action
    undo: Action | None
    """What makes up for the step, or None if nothing can."""


STEPS = (
    Step("charge", undo="refund"),
    Step("reserve", undo="release"),
    Step("ship", undo=None),
    Step("deduct", undo=None),
)
"""What has to be done for an order, in this order."""

Call = Callable[[Action, str, str], Awaitable[Literal["done", "refused"]]]
"""Tells a service to do something: `await call(action, order, key)`.

Raises RemoteError when there is no answer in time: then you don't know whether
it was done. The key names the operation: when a service has carried out a
command, it repeats its answer for the same key and does nothing else.
"""


class Orchestrator:
    def __init__(self, call: Call, store: Store):
        """Made when the process starts, and again after each crash.

        The store survives crashes: `get`, `set`, and `await sync()`, without
        which a crash may undo what was set.
        """

    async def place(self, order: str) -> Outcome:
        """Takes an order through its steps, or undoes it.

        Returns how it ended, once it has.
        """
        raise NotImplementedError(
            "place() is yours to write: begin with an order that goes through."
        )

    async def recover(self) -> None:
        """Called once after a restart.

        Goes on with every order that has not ended, and returns once all of
        them have.
        """
        raise NotImplementedError(
            "recover() is yours to write: read what the store knows."
        )
