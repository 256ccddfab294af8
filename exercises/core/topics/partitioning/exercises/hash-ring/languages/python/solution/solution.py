"""Decides which servers store a key, and moves few keys when servers come and go."""

import hashlib
from bisect import bisect_left


class HashRing:
    def __init__(self, tokens: int):
        """`tokens` says how many positions a server of weight 1 takes on the ring."""
        self._tokens = tokens
        # The tokens, sorted by position. Server names break ties, so join order doesn't matter.
        self._ring: list[tuple[int, str]] = []

    def add(self, server: str, weight: int = 1) -> None:
        self.remove(server)
        self._ring += [(stable_hash(f"{server} {token}"), server) for token in range(self._tokens * weight)]
        self._ring.sort()

    def remove(self, server: str) -> None:
        self._ring = [token for token in self._ring if token[1] != server]

    def owners_of(self, key: str, count: int) -> list[str]:
        """The servers that store a key, the first owner first."""
        first = bisect_left(self._ring, (stable_hash(key), ""))
        owners: dict[str, None] = {}  # A dict keeps the order.
        for step in range(len(self._ring)):
            if len(owners) == count:
                break
            owners[self._ring[(first + step) % len(self._ring)][1]] = None
        return list(owners)


def stable_hash(text: str) -> int:
    """A whole number from 0 up to 2**32, spread evenly however similar the texts are, and the same in every process."""
    return int.from_bytes(hashlib.blake2b(text.encode(), digest_size=4).digest(), "big")
