"""A store that keeps transactions apart."""

from dataclasses import dataclass, field
from typing import Literal, NamedTuple

Level = Literal["snapshot", "serializable"]


class Version(NamedTuple):
    value: int
    commit: int  # the number of the commit that wrote this version


@dataclass
class Transaction:
    snapshot: int  # the last commit that this transaction sees
    reads: set[str] = field(default_factory=set)
    writes: dict[str, int] = field(default_factory=dict)


class Store:
    def __init__(self, level: Level):
        self.level = level
        self._versions: dict[str, list[Version]] = {}  # the versions of each key, oldest first
        self._transactions: dict[int, Transaction] = {}
        self._commits = 0
        self._last = 0

    def begin(self) -> int:
        """Begins a transaction, and returns its number."""
        self._last += 1
        self._transactions[self._last] = Transaction(snapshot=self._commits)
        return self._last

    def read(self, transaction: int, key: str) -> int | None:
        """The value of a key as it was when the transaction began, unless the transaction has written it."""
        own = self._transactions[transaction]
        own.reads.add(key)
        if key in own.writes:
            return own.writes[key]
        versions = reversed(self._versions.get(key, []))
        return next((version.value for version in versions if version.commit <= own.snapshot), None)

    def write(self, transaction: int, key: str, value: int) -> None:
        self._transactions[transaction].writes[key] = value

    def commit(self, transaction: int) -> bool:
        """Whether the transaction has committed."""
        own = self._transactions.pop(transaction)
        # A read-only transaction could have run at the moment of its snapshot.
        if not own.writes:
            return True
        # A transaction that writes takes effect at its commit, so the keys that it relies on must be unchanged.
        keys = own.writes.keys() | (own.reads if self.level == "serializable" else set())
        if any(self._is_changed(key, own.snapshot) for key in keys):
            return False
        self._commits += 1
        for key, value in own.writes.items():
            self._versions.setdefault(key, []).append(Version(value, self._commits))
        return True

    def _is_changed(self, key: str, snapshot: int) -> bool:
        versions = self._versions.get(key)
        return bool(versions) and versions[-1].commit > snapshot
