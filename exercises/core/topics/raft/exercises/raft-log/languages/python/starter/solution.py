"""Raft's log replication, on top of the election.

Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm
(Extended Version)" (2014), Figure 2 and sections 5.3 and 5.4.2.
"""

from dataclasses import dataclass
from typing import Any, Literal

from dsim import Context

HEARTBEAT = 50
SHORTEST_TIMEOUT = 150
LONGEST_TIMEOUT = 300


@dataclass(frozen=True)
class Entry:
    term: int
    command: str


@dataclass(frozen=True)
class RequestVote:
    term: int
    last_log_term: int
    log_length: int


@dataclass(frozen=True)
class Vote:
    term: int
    granted: bool


@dataclass(frozen=True)
class Append:
    """A heartbeat so far.

    Add the fields that you need, and messages for the answers.
    """

    term: int


Message = RequestVote | Vote | Append


class RaftServer:
    def __init__(self, context: Context[Message]):
        self._context = context
        self._role: Literal["follower", "candidate", "leader"] = "follower"
        self._term: int = context.store.get("term") or 0
        self._voted_for: int | None = context.store.get("voted_for")
        self._log = context.store.get("log", list[Entry]) or []
        self._commit_index = 0  # The last committed entry, counting from 1
        self._votes: set[int] = set()

    def inspect(self) -> dict[str, Any]:
        return {
            "role": self._role,
            "term": self._term,
            "log": self._log,
            "commitIndex": self._commit_index,
        }

    def on_start(self) -> None:
        self._wait_for_leader()

    def on_restart(self) -> None:
        self._wait_for_leader()

    async def on_timer(self, tag: str) -> None:
        if tag == "heartbeat":
            self._replicate()
        else:
            await self._run_for_election()

    async def on_message(self, sender: int, message: Message) -> None:
        if message.term > self._term:
            self._step_down(message.term)
        match message:
            case RequestVote():
                await self._answer(sender, message)
            case Vote(term, granted=True) if term == self._term:
                self._count(sender)
            case Append(term) if term == self._term:
                self._step_down(term)
                # Yours to write: bring this log into line with the leader's,
                # and answer.

    async def on_command(self, command: str) -> None:
        """A client's command. Only a leader takes it."""
        # Yours to write: how does it get into the logs of the others, and when
        # is it committed?

    def _replicate(self) -> None:
        for peer in self._context.peers:
            self._context.send(peer, Append(self._term))
        self._context.set_timer(HEARTBEAT, "heartbeat")

    def _term_at(self, length: int) -> int:
        """The term of the last entry in a log of this length."""
        return self._log[length - 1].term if 0 < length <= len(self._log) else 0

    # The election, as in the exercise before.

    async def _run_for_election(self) -> None:
        term = self._term + 1
        self._role = "candidate"
        self._term = term
        self._voted_for = self._context.id
        self._votes = {self._context.id}
        self._wait_for_leader()
        await self._save()
        length = len(self._log)
        for peer in self._context.peers:
            self._context.send(
                peer, RequestVote(term, self._term_at(length), length)
            )

    async def _answer(self, candidate: int, request: RequestVote) -> None:
        is_free = self._voted_for in (None, candidate)
        if (
            request.term < self._term
            or not is_free
            or not self._is_up_to_date(request)
        ):
            self._context.send(candidate, Vote(self._term, granted=False))
            return
        self._voted_for = candidate
        self._wait_for_leader()
        await self._save()
        self._context.send(candidate, Vote(request.term, granted=True))

    def _is_up_to_date(self, request: RequestVote) -> bool:
        length = len(self._log)
        own = (self._term_at(length), length)
        return (request.last_log_term, request.log_length) >= own

    def _count(self, voter: int) -> None:
        if self._role != "candidate":
            return
        self._votes.add(voter)
        if len(self._votes) > (len(self._context.peers) + 1) / 2:
            self._role = "leader"
            self._context.cancel_timer("election")
            self._replicate()

    def _step_down(self, term: int) -> None:
        # A later term alone leaves a running timer as it is, or a refused
        # candidate could keep delaying the others.
        restarts_timer = term == self._term or self._role == "leader"
        if term > self._term:
            self._term = term
            self._voted_for = None
        self._role = "follower"
        self._context.cancel_timer("heartbeat")
        if restarts_timer:
            self._wait_for_leader()

    def _wait_for_leader(self) -> None:
        spread = LONGEST_TIMEOUT - SHORTEST_TIMEOUT
        timeout = SHORTEST_TIMEOUT + self._context.random() * spread
        self._context.set_timer(timeout, "election")

    async def _save(self) -> None:
        self._context.store.set("term", self._term)
        self._context.store.set("voted_for", self._voted_for)
        self._context.store.set("log", self._log)
        await self._context.store.sync()
