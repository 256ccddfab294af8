"""Two sketches that servers can fill separately and merge later."""

import hashlib
import math


class HyperLogLog:
    """Estimates how many different items it has seen."""

    def __init__(self, precision: int):
        self._other_bits = 32 - precision
        self._registers = [0] * 2**precision

    def add(self, items: list[str]) -> None:
        for item in items:
            # All items of a register share the bits that chose it, so the position comes from the other bits.
            index, rest = divmod(hash32(item, 0), 2**self._other_bits)
            position = self._other_bits - rest.bit_length() + 1
            self._registers[index] = max(self._registers[index], position)

    def estimate(self) -> float:
        size = len(self._registers)
        alpha = 0.7213 / (1 + 1.079 / size)
        # This is a harmonic mean, so one lucky register can't dominate.
        raw = alpha * size * size / sum(2**-register for register in self._registers)
        empty = self._registers.count(0)
        return size * math.log(size / empty) if raw <= 2.5 * size and empty > 0 else raw

    def registers(self) -> list[int]:
        return list(self._registers)

    def merge(self, registers: list[int]) -> None:
        if len(registers) != len(self._registers):
            raise ValueError("The sketches have different precisions.")
        self._registers = [max(pair) for pair in zip(self._registers, registers)]


class CountMinSketch:
    """Estimates how often it has seen each item."""

    def __init__(self, width: int, depth: int):
        self._width = width
        self._rows = [[0] * width for _ in range(depth)]

    def add(self, item: str, count: int) -> None:
        for seed, row in enumerate(self._rows):
            row[self._column(item, seed)] += count

    def estimate(self, item: str) -> int:
        # Collisions only add to a counter, so the smallest one is the closest.
        return min(row[self._column(item, seed)] for seed, row in enumerate(self._rows))

    def counters(self) -> list[list[int]]:
        return [list(row) for row in self._rows]

    def merge(self, counters: list[list[int]]) -> None:
        if len(counters) != len(self._rows) or any(len(row) != self._width for row in counters):
            raise ValueError("The sketches have different sizes.")
        self._rows = [[a + b for a, b in zip(own, other)] for own, other in zip(self._rows, counters)]

    def _column(self, item: str, seed: int) -> int:
        # Each row has its own hash function, so items that collide in one row rarely collide in the next.
        return hash32(item, seed) % self._width


def hash32(item: str, seed: int) -> int:
    """A whole number from 0 up to 2**32, spread evenly however similar the items are, and the same in every process."""
    return int.from_bytes(hashlib.blake2b(f"{seed} {item}".encode(), digest_size=4).digest(), "big")
