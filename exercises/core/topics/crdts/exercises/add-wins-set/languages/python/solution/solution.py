"""A shopping cart as an add-wins set: Bieniusa et al., "An optimized conflict-free replicated set" (2012)."""

from dataclasses import dataclass, field


@dataclass(frozen=True)
class Addition:
    """One addition of an item. A device numbers its own additions, so device and number identify one."""

    item: str
    device: str
    number: int


@dataclass(frozen=True)
class State:
    """Plain data: it is sent to other devices and saved."""

    additions: frozenset[Addition] = frozenset()
    seen: dict[str, int] = field(default_factory=dict)
    """How many additions of each device are known, including those that were removed."""

    def has_seen(self, addition: Addition) -> bool:
        """Whether the addition is known. A known addition that is no longer present was removed."""
        return addition.number <= self.seen.get(addition.device, 0)


class Cart:
    def __init__(self, device: str, saved: State | None = None):
        """No other device has this name. `saved` is what `state()` returned before the app was closed."""
        self._device = device
        self._state = saved or State()

    def items(self) -> list[str]:
        return sorted({addition.item for addition in self._state.additions})

    def add(self, item: str) -> None:
        number = self._state.seen.get(self._device, 0) + 1
        # The new addition stands for all earlier ones of this item.
        self.remove(item)
        self._state = State(
            self._state.additions | {Addition(item, self._device, number)},
            {**self._state.seen, self._device: number},
        )

    def remove(self, item: str) -> None:
        others = frozenset(addition for addition in self._state.additions if addition.item != item)
        self._state = State(others, self._state.seen)

    def state(self) -> State:
        return self._state

    def merge(self, other: State) -> None:
        """Takes in the state of another device, perhaps an old one."""
        own = self._state
        both = own.additions & other.additions
        news = {addition for addition in other.additions if not own.has_seen(addition)}
        kept = {addition for addition in own.additions if not other.has_seen(addition)}
        devices = own.seen.keys() | other.seen.keys()
        seen = {device: max(own.seen.get(device, 0), other.seen.get(device, 0)) for device in sorted(devices)}
        self._state = State(both | news | kept, seen)
