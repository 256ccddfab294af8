"""Raft's leader election.

Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm
(Extended Version)" (2014), Figure 2 and sections 5.1, 5.2 and 5.4.1.
"""

from dataclasses import dataclass
from typing import Any, Literal

from dsim import Context


# What servers send each other. Add the fields that you need.


@dataclass(frozen=True)
class RequestVote:
    term: int


@dataclass(frozen=True)
class Vote:
    term: int
    granted: bool


@dataclass(frozen=True)
class Heartbeat:
    term: int


Message = RequestVote | Vote | Heartbeat


class RaftServer:
    """One server.

    A new one is made at each start and restart: only what is in `context.store`
    survives a crash.
    """

    def __init__(self, context: Context[Message]):
        self.context = context
        self.role: Literal["follower", "candidate", "leader"] = "follower"
        self.term = 0
        self.voted_for: int | None = None
        # The term of each log entry.
        self.log: list[int] = context.store.get("log") or []

    def on_start(self) -> None:
        """The server starts for the first time."""
        raise NotImplementedError(
            "on_start() is yours to write: wait for a leader."
        )

    def on_restart(self) -> None:
        """The server is back after a crash."""
        raise NotImplementedError(
            "on_restart() is yours to write: "
            "what does this server have to remember?"
        )

    async def on_timer(self, tag: str) -> None:
        """A timer from `context.set_timer(milliseconds, tag)` has fired."""
        raise NotImplementedError(
            "on_timer() is yours to write: "
            "run for election, or send heartbeats."
        )

    async def on_message(self, sender: int, message: Message) -> None:
        raise NotImplementedError("on_message() is yours to write.")

    # The rest is done. Replication is another exercise: here, entries reach the
    # log from outside.

    async def on_command(self) -> None:
        """A leader has appended an entry to this server's log."""
        self.log.append(self.term)
        self.context.store.set("log", self.log)
        await self.context.store.sync()

    def inspect(self) -> dict[str, Any]:
        """What the tests and the simulation panel see of this server."""
        return {
            "role": self.role,
            "term": self.term,
            "voted_for": self.voted_for,
            "log": self.log,
        }
