"""Vector clocks: Fidge (1988) and Mattern (1989)."""

from dataclasses import dataclass
from typing import Literal, Sequence

VectorClock = dict[str, int]
"""How many events of each process are known. A process that isn't mentioned has none."""

Relation = Literal["before", "after", "equal", "concurrent"]


@dataclass(frozen=True)
class Version:
    """What somebody has written, and the clock of that edit."""

    text: str
    clock: VectorClock


class ProcessClock:
    """The clock of one process."""

    def __init__(self, name: str):
        self._name = name
        self._clock: VectorClock = {}

    def tick(self) -> VectorClock:
        # Each event builds a new dict, because callers may keep the last one.
        self._clock = {**self._clock, self._name: self._clock.get(self._name, 0) + 1}
        return self._clock

    def receive(self, sent: VectorClock) -> VectorClock:
        known = {name: max(count, self._clock.get(name, 0)) for name, count in sent.items()}
        self._clock = {**self._clock, **known}
        return self.tick()


def compare(a: VectorClock, b: VectorClock) -> Relation:
    match is_ahead(a, b), is_ahead(b, a):
        case True, True:
            return "concurrent"
        case True, False:
            return "after"
        case False, True:
            return "before"
        case _:
            return "equal"


def reconcile(versions: Sequence[Version]) -> list[Version]:
    current: list[Version] = []
    for version in versions:
        relations = {compare(version.clock, other.clock) for other in versions}
        is_copy = any(compare(version.clock, other.clock) == "equal" for other in current)
        if "before" not in relations and not is_copy:
            current.append(version)
    return current


def is_ahead(one: VectorClock, other: VectorClock) -> bool:
    """Whether one clock knows of an event that the other doesn't know of."""
    return any(count > other.get(name, 0) for name, count in one.items())
