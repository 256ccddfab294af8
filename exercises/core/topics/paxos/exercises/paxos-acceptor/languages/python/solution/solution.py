"""An acceptor of Paxos. Lamport: "Paxos Made Simple" (2001), section 2.2."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from dsim import Context, Store


@dataclass(frozen=True)
class Proposal:
    ballot: int
    value: str


@dataclass(frozen=True)
class Answer:
    """The answer to a prepare request."""

    is_promised: bool
    accepted: Proposal | None = None
    """A promise reports the proposal with the highest ballot that the acceptor has accepted."""


class Acceptor:
    def __init__(self, store: Store):
        """Made when the process starts, and again after each crash."""
        self._store = store
        self._promised: int = store.get("promised") or 0  # The acceptor accepts no proposal below this ballot.
        self._accepted = store.get("accepted", Proposal)

    async def prepare(self, ballot: int) -> Answer:
        """Phase 1: a proposer asks for the promise to accept nothing below its ballot."""
        if ballot < self._promised:
            return Answer(is_promised=False)
        self._promised = ballot
        answer = Answer(is_promised=True, accepted=self._accepted)
        await self._save()
        return answer

    async def accept(self, proposal: Proposal) -> bool:
        """Phase 2: a proposer asks the acceptor to accept its proposal. Returns whether it has."""
        if proposal.ballot < self._promised:
            return False
        # Accepting a ballot also promises it, even if its prepare request never arrived.
        self._promised = proposal.ballot
        self._accepted = proposal
        await self._save()
        return True

    async def _save(self) -> None:
        """Saves the state. No proposer may hear of a change before it is on disk."""
        self._store.set("promised", self._promised)
        self._store.set("accepted", self._accepted)
        await self._store.sync()


# Your acceptor on a network, and the proposers that ask it. There is nothing to change here, but it is worth reading.


@dataclass(frozen=True)
class Prepare:
    ballot: int


@dataclass(frozen=True)
class Promise:
    ballot: int
    accepted: Proposal | None


@dataclass(frozen=True)
class Accept:
    proposal: Proposal


@dataclass(frozen=True)
class Accepted:
    ballot: int


Message = Prepare | Promise | Accept | Accepted

ACCEPTORS = (0, 1, 2)
MAJORITY = 2


class PaxosNode:
    """Nodes 0 to 2 are asked, and the others propose."""

    def __init__(self, context: Context[Message]):
        self._context = context
        self._acceptor = Acceptor(context.store)
        self._value = ""
        self._ballot = 0
        self._promises: dict[int, Proposal | None] = {}
        self._proposal: Proposal | None = None
        self._accepted: set[int] = set()
        self._chosen: str | None = None

    def inspect(self) -> dict[str, Any]:
        return {"ballot": self._ballot, "proposal": self._proposal, "chosen": self._chosen}

    def on_command(self, value: str) -> None:
        """A value that it would like to be chosen."""
        self._value = value
        self._begin()

    def on_timer(self, tag: str) -> None:
        """Nothing has come of the last ballot."""
        if self._chosen is None:
            self._begin()

    async def on_message(self, sender: int, message: Message) -> None:
        match message:
            case Prepare(ballot):
                answer = await self._acceptor.prepare(ballot)
                if answer.is_promised:
                    self._context.send(sender, Promise(ballot, answer.accepted))
            case Accept(proposal):
                if await self._acceptor.accept(proposal):
                    self._context.send(sender, Accepted(proposal.ballot))
            case Promise(ballot, accepted) if ballot == self._ballot:
                self._promises[sender] = accepted
                if len(self._promises) >= MAJORITY and self._proposal is None:
                    self._propose()
            case Accepted(ballot) if ballot == self._ballot:
                self._accepted.add(sender)
                if len(self._accepted) >= MAJORITY and self._proposal:
                    self._chosen = self._proposal.value

    def _begin(self) -> None:
        # Ballots of two proposers are never equal.
        self._ballot = (self._ballot // 10 + 1) * 10 + self._context.id
        self._promises = {}
        self._accepted = set()
        self._proposal = None
        for acceptor in ACCEPTORS:
            self._context.send(acceptor, Prepare(self._ballot))
        self._context.set_timer(100 + 300 * self._context.random(), "next ballot")

    def _propose(self) -> None:
        """Proposes its own value, unless another one may already be chosen.

        If acceptors of the majority have accepted proposals, that may be the one of the highest ballot. So its value is
        proposed again.
        """
        reported = [proposal for proposal in self._promises.values() if proposal]
        latest = max(reported, key=lambda proposal: proposal.ballot, default=None)
        self._proposal = Proposal(self._ballot, latest.value if latest else self._value)
        for acceptor in ACCEPTORS:
            self._context.send(acceptor, Accept(self._proposal))
