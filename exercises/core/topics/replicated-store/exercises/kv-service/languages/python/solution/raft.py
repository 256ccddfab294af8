"""Raft under a state machine.

Ongaro and Ousterhout: "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014), Figure 2 and
section 8. Ongaro's dissertation has ReadIndex in section 6.4.
"""

import asyncio
from dataclasses import dataclass
from typing import Any, Literal, Protocol

from dsim import Context

HEARTBEAT = 50
SHORTEST_TIMEOUT = 150
LONGEST_TIMEOUT = 300


class StateMachine(Protocol):
    def apply(self, command: str) -> Any: ...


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
    round: int  # How many reads the leader has begun. The answer repeats it, and so confirms the leader for those.


@dataclass(frozen=True)
class Appended:
    """The log matches the leader's through `match_index`."""

    term: int
    match_index: int
    round: int


@dataclass(frozen=True)
class Refused:
    """The entries don't fit; perhaps those after `prev_log_index` do."""

    term: int
    prev_log_index: int


Message = RequestVote | Vote | AppendEntries | Appended | Refused


class RaftServer:
    def __init__(self, context: Context[Message], machine: StateMachine):
        self._context = context
        self._machine = machine
        self._role: Literal["follower", "candidate", "leader"] = "follower"
        self._term: int = context.store.get("term") or 0
        self._voted_for: int | None = context.store.get("voted_for")
        self._log = context.store.get("log", list[Entry]) or []
        self._commit_index = 0  # The last committed entry, which has also been applied.
        self._votes: set[int] = set()
        # Of a leader: the next entry to send to each follower, and the last one that is known to match.
        self._next_index: dict[int, int] = {}
        self._match_index: dict[int, int] = {}
        # Of a leader: its latest round, and the latest one that each server has confirmed.
        self._round = 0
        self._confirmed: dict[int, int] = {}
        # Of a leader: the writes that wait, by the position of their entry, and the reads, by their round.
        self._proposals: dict[int, asyncio.Future[Any]] = {}
        self._reads: dict[int, asyncio.Future[bool]] = {}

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
                await self._count(sender)
            case AppendEntries():
                self._step_down(message.term)
                await self._append(sender, message)
            case Appended() if self._role == "leader":
                self._confirmed[sender] = max(message.round, self._confirmed.get(sender, 0))
                self._acknowledge(sender, message.match_index)
            case Refused() if self._role == "leader":
                self._next_index[sender] = message.prev_log_index + 1
                self._send_entries(sender)

    async def propose(self, command: str) -> Any:
        """Replicates a command, and returns what the state machine made of it.

        None if this server isn't the leader, or stops being it first. Then the command may still be committed later.
        """
        if self._role != "leader":
            return None
        applied = self._proposals[len(self._log) + 1] = asyncio.get_running_loop().create_future()
        await self._add(command)
        return await applied

    async def read_index(self) -> bool:
        """Waits until the state machine has everything that was committed before this call. False if it can't know."""
        if self._role != "leader":
            return False
        self._round += 1
        self._confirmed[self._context.id] = self._round
        is_safe = self._reads[self._round] = asyncio.get_running_loop().create_future()
        self._replicate()
        return await is_safe

    async def _add(self, command: str) -> None:
        """Adds an entry to the leader's log."""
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
        self._commit(min(message.leader_commit, match_index))
        await self._save()
        self._context.send(leader, Appended(message.term, match_index, message.round))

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
        reached = self._reached_by_majority(self._match_index)
        # An entry of an earlier term is committed by one of this term that follows it, and never by being counted
        # (section 5.4.2).
        if self._term_at(reached) == self._term:
            self._commit(reached)
        self._release_reads()

    def _commit(self, length: int) -> None:
        while self._commit_index < length:
            command = self._log[self._commit_index].command
            self._commit_index += 1
            if command:
                result = self._machine.apply(command)
                if self._commit_index in self._proposals:
                    self._proposals.pop(self._commit_index).set_result(result)

    def _release_reads(self) -> None:
        # Until it has committed an entry of its own term, a leader doesn't know how much its predecessors committed.
        if self._term_at(self._commit_index) != self._term:
            return
        confirmed = self._reached_by_majority(self._confirmed)
        for number in [number for number in self._reads if number <= confirmed]:
            self._reads.pop(number).set_result(True)

    def _reached_by_majority(self, numbers: dict[int, int]) -> int:
        """The highest number that a majority of the servers has reached."""
        reached = sorted(numbers.get(server, 0) for server in (self._context.id, *self._context.peers))
        return reached[(len(reached) - 1) // 2]

    def _replicate(self) -> None:
        for peer in self._context.peers:
            self._send_entries(peer)
        self._context.set_timer(HEARTBEAT, "heartbeat")

    def _send_entries(self, peer: int) -> None:
        prev_log_index = self._next_index[peer] - 1
        entries = self._log[prev_log_index:]
        self._context.send(
            peer,
            AppendEntries(
                self._term, prev_log_index, self._term_at(prev_log_index), entries, self._commit_index, self._round
            ),
        )

    def _term_at(self, length: int) -> int:
        """The term of the last entry in a log of this length."""
        return self._log[length - 1].term if 0 < length <= len(self._log) else 0

    # The election.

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

    async def _count(self, voter: int) -> None:
        if self._role != "candidate":
            return
        self._votes.add(voter)
        if len(self._votes) > (len(self._context.peers) + 1) / 2:
            self._role = "leader"
            self._next_index = {peer: len(self._log) + 1 for peer in self._context.peers}
            self._match_index = {self._context.id: len(self._log)}
            self._confirmed = {}
            self._context.cancel_timer("election")
            # The no-op entry commits what earlier leaders have left, without waiting for a client's write.
            await self._add("")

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
        # The next leader may put other commands at the positions that these wait for.
        while self._proposals:
            self._proposals.popitem()[1].set_result(None)
        while self._reads:
            self._reads.popitem()[1].set_result(False)

    def _wait_for_leader(self) -> None:
        timeout = SHORTEST_TIMEOUT + self._context.random() * (LONGEST_TIMEOUT - SHORTEST_TIMEOUT)
        self._context.set_timer(timeout, "election")

    async def _save(self) -> None:
        self._context.store.set("term", self._term)
        self._context.store.set("voted_for", self._voted_for)
        self._context.store.set("log", self._log)
        await self._context.store.sync()
