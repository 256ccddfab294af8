"""Raft's leader election.

Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014), Figure 2 and
sections 5.1, 5.2 and 5.4.1.
"""

from dataclasses import dataclass
from typing import Any, Literal

from dsim import Context

HEARTBEAT = 50
SHORTEST_TIMEOUT = 150
LONGEST_TIMEOUT = 300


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
class Heartbeat:
    term: int


Message = RequestVote | Vote | Heartbeat


class RaftServer:
    def __init__(self, context: Context[Message]):
        self._context = context
        self._role: Literal["follower", "candidate", "leader"] = "follower"
        self._term: int = context.store.get("term") or 0
        self._voted_for: int | None = context.store.get("voted_for")
        self._log: list[int] = context.store.get("log") or []  # the term of each log entry
        # Who voted for this server in this term. A set, because the network may deliver a vote twice.
        self._votes: set[int] = set()

    def inspect(self) -> dict[str, Any]:
        return {"role": self._role, "term": self._term, "voted_for": self._voted_for, "log": self._log}

    def on_start(self) -> None:
        self._wait_for_leader()

    def on_restart(self) -> None:
        self._wait_for_leader()

    async def on_timer(self, tag: str) -> None:
        if tag == "heartbeat":
            self._send_heartbeats()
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
            case Heartbeat(term) if term == self._term:
                self._step_down(term)

    async def on_command(self) -> None:
        """A leader has appended an entry to this server's log."""
        self._log.append(self._term)
        self._context.store.set("log", self._log)
        await self._context.store.sync()

    async def _run_for_election(self) -> None:
        term = self._term + 1
        self._role = "candidate"
        self._term = term
        self._voted_for = self._context.id
        self._votes = {self._context.id}
        self._wait_for_leader()
        # The vote is on disk before anyone is asked for theirs: after a crash, this server must not vote again in this
        # term.
        await self._save()
        for peer in self._context.peers:
            self._context.send(peer, RequestVote(term, self._last_log_term, len(self._log)))

    async def _answer(self, candidate: int, request: RequestVote) -> None:
        """Votes once per term, for the first candidate with an up-to-date log, and saves the vote before answering."""
        is_free = self._voted_for in (None, candidate)
        if request.term < self._term or not is_free or not self._is_up_to_date(request):
            self._context.send(candidate, Vote(self._term, granted=False))
            return
        self._voted_for = candidate
        self._wait_for_leader()
        await self._save()
        # By now this server may be in a later term. The vote was for this one.
        self._context.send(candidate, Vote(request.term, granted=True))

    @property
    def _last_log_term(self) -> int:
        return self._log[-1] if self._log else 0

    def _is_up_to_date(self, request: RequestVote) -> bool:
        """The later last term wins; between equal terms, the longer log."""
        return (request.last_log_term, request.log_length) >= (self._last_log_term, len(self._log))

    def _count(self, voter: int) -> None:
        if self._role != "candidate":
            return
        self._votes.add(voter)
        if len(self._votes) > (len(self._context.peers) + 1) / 2:
            self._role = "leader"
            self._context.cancel_timer("election")
            self._send_heartbeats()

    def _send_heartbeats(self) -> None:
        for peer in self._context.peers:
            self._context.send(peer, Heartbeat(self._term))
        self._context.set_timer(HEARTBEAT, "heartbeat")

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
        timeout = SHORTEST_TIMEOUT + self._context.random() * (LONGEST_TIMEOUT - SHORTEST_TIMEOUT)
        self._context.set_timer(timeout, "election")

    async def _save(self) -> None:
        self._context.store.set("term", self._term)
        self._context.store.set("voted_for", self._voted_for)
        await self._context.store.sync()
