"""Raft's log replication, on top of the election.

Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014), Figure 2 and
sections 5.3 and 5.4.2.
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
    last_log_index: int


@dataclass(frozen=True)
class Vote:
    term: int
    granted: bool


@dataclass(frozen=True)
class AppendEntries:
    """Entries after `prev_log_index`, whose entry is of `prev_log_term`.

    Without entries, it is a heartbeat.
    """

    term: int
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int


@dataclass(frozen=True)
class Appended:
    """The log matches the leader's through `match_index`."""

    term: int
    match_index: int


@dataclass(frozen=True)
class Refused:
    """The entries don't fit; perhaps those after `prev_log_index` do."""

    term: int
    prev_log_index: int


Message = RequestVote | Vote | AppendEntries | Appended | Refused


class RaftServer:
    def __init__(self, context: Context[Message]):
        self._context = context
        self._role: Literal["follower", "candidate", "leader"] = "follower"
        self._term: int = context.store.get("term") or 0
        self._voted_for: int | None = context.store.get("voted_for")
        self._log = context.store.get("log", list[Entry]) or []
        self._commit_index = 0  # The last committed entry, counting from 1
        self._votes: set[int] = set()
        # Of a leader: the next entry to send to each follower, and the last one that is known to match.
        self._next_index: dict[int, int] = {}
        self._match_index: dict[int, int] = {}

    def inspect(self) -> dict[str, Any]:
        return {"role": self._role, "term": self._term, "log": self._log, "commitIndex": self._commit_index}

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
        if isinstance(message, RequestVote):
            await self._answer(sender, message)
            return
        if message.term < self._term:
            return
        match message:
            case Vote(granted=True):
                self._count(sender)
            case AppendEntries():
                self._step_down(message.term)
                await self._append(sender, message)
            case Appended() if self._role == "leader":
                self._acknowledge(sender, message.match_index)
            case Refused() if self._role == "leader":
                self._next_index[sender] = message.prev_log_index + 1
                self._send_entries(sender)

    async def on_command(self, command: str) -> None:
        """A client's command. Only a leader takes it."""
        if self._role != "leader":
            return
        term = self._term
        self._log.append(Entry(term, command))
        length = len(self._log)
        self._replicate()
        await self._save()
        # The leader is one of the majority as soon as the entry is on its disk.
        if self._term == term:
            self._acknowledge(self._context.id, length)

    async def _append(self, leader: int, message: AppendEntries) -> None:
        """Brings this log into line with the leader's."""
        prev_log_index, entries = message.prev_log_index, message.entries
        if self._term_at(prev_log_index) != message.prev_log_term:
            self._context.send(leader, Refused(message.term, self._before_term_at(prev_log_index)))
            return
        # Only a conflict cuts the log. An old message may hold fewer entries than have arrived since.
        for place, entry in enumerate(entries, start=prev_log_index):
            if place == len(self._log) or self._log[place].term != entry.term:
                self._log[place:] = entries[place - prev_log_index :]
                break
        match_index = prev_log_index + len(entries)
        # What lies beyond may be left of an earlier term.
        self._commit_index = max(self._commit_index, min(message.leader_commit, match_index))
        await self._save()
        self._context.send(leader, Appended(message.term, match_index))

    def _before_term_at(self, length: int) -> int:
        """Where the leader should try next: it skips a whole term that doesn't fit."""
        if length > len(self._log):
            return len(self._log)
        term = self._term_at(length)
        return next(place for place, entry in enumerate(self._log) if entry.term == term)

    def _acknowledge(self, server: int, match_index: int) -> None:
        """So many entries are on this server's disk."""
        known = max(match_index, self._match_index.get(server, 0))
        self._match_index[server] = known
        self._next_index[server] = known + 1
        counts = sorted(self._match_index.values())
        reached = counts[(len(counts) - 1) // 2]  # A majority has at least as many.
        # An entry of an earlier term is committed by one of this term that follows it, and never by being counted
        # (section 5.4.2).
        if self._term_at(reached) == self._term:
            self._commit_index = reached

    def _replicate(self) -> None:
        for peer in self._context.peers:
            self._send_entries(peer)
        self._context.set_timer(HEARTBEAT, "heartbeat")

    def _send_entries(self, peer: int) -> None:
        prev_log_index = self._next_index[peer] - 1
        self._context.send(
            peer,
            AppendEntries(
                self._term,
                prev_log_index,
                self._term_at(prev_log_index),
                self._log[prev_log_index:],
                self._commit_index,
            ),
        )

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
            self._context.send(peer, RequestVote(term, self._term_at(length), length))

    async def _answer(self, candidate: int, request: RequestVote) -> None:
        is_free = self._voted_for in (None, candidate)
        if request.term < self._term or not is_free or not self._is_up_to_date(request):
            self._context.send(candidate, Vote(self._term, granted=False))
            return
        self._voted_for = candidate
        self._wait_for_leader()
        await self._save()
        self._context.send(candidate, Vote(request.term, granted=True))

    def _is_up_to_date(self, request: RequestVote) -> bool:
        length = len(self._log)
        return (request.last_log_term, request.last_log_index) >= (self._term_at(length), length)

    def _count(self, voter: int) -> None:
        if self._role != "candidate":
            return
        self._votes.add(voter)
        if len(self._votes) > (len(self._context.peers) + 1) / 2:
            self._role = "leader"
            self._next_index = {peer: len(self._log) + 1 for peer in self._context.peers}
            self._match_index = {server: 0 for server in self._context.peers}
            self._match_index[self._context.id] = len(self._log)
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
        timeout = SHORTEST_TIMEOUT + self._context.random() * (LONGEST_TIMEOUT - SHORTEST_TIMEOUT)
        self._context.set_timer(timeout, "election")

    async def _save(self) -> None:
        self._context.store.set("term", self._term)
        self._context.store.set("voted_for", self._voted_for)
        self._context.store.set("log", self._log)
        await self._context.store.sync()
