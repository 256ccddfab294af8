"""The state machine of a group: a key-value machine for each shard that the group holds."""

import json
from dataclasses import asdict, dataclass

from groups import SHARDS, shard_of
from machine import KvMachine, Reply, Request

# These two travel between groups as messages, and the group that gets one puts it into its log.


@dataclass(frozen=True)
class Handoff:
    """A shard with its values and sessions. `epoch` counts its moves, including this one."""

    shard: int
    epoch: int
    state: str


@dataclass(frozen=True)
class Received:
    """The new owner has committed that handoff."""

    shard: int
    epoch: int


def command_of(content: Request | Handoff | Received) -> str:
    return json.dumps([type(content).__name__, asdict(content)])


@dataclass
class Shard:
    epoch: int  # The latest move that this group took part in. It outlasts the data, to recognize a delayed handoff.
    data: KvMachine | None = None
    to: int | None = None  # The group that the shard is moving to. Meanwhile, the data is frozen.


class ShardedMachine:
    def __init__(self, group: int):
        self._group = group
        self._shards = [Shard(0, KvMachine() if group == 0 else None) for _ in range(SHARDS)]

    def get(self, key: str) -> Reply:
        data = self._served(key)
        return data.get(key) if data else Reply("wrong-group")

    def handoffs(self) -> list[tuple[int, Handoff]]:
        """The shards that their new owners haven't confirmed yet."""
        return [
            (shard.to, Handoff(number, shard.epoch, shard.data.snapshot()))
            for number, shard in enumerate(self._shards)
            if shard.data and shard.to is not None
        ]

    def apply(self, command: str) -> Reply:
        name, fields = json.loads(command)
        if name == "Request":
            return self._execute(Request(**fields))
        number, epoch = fields["shard"], fields["epoch"]
        known = self._shards[number].epoch
        if name == "Handoff" and epoch > known:
            self._shards[number] = Shard(epoch, _restored(fields["state"]))
        if name == "Received" and epoch == known:
            self._shards[number] = Shard(epoch)
        return Reply("ok")

    def snapshot(self) -> str:
        return json.dumps([[shard.epoch, shard.data and shard.data.snapshot(), shard.to] for shard in self._shards])

    def restore(self, state: str) -> None:
        self._shards = [Shard(epoch, data and _restored(data), to) for epoch, data, to in json.loads(state)]

    def _execute(self, request: Request) -> Reply:
        """Ownership is checked here, in log order. A move may have been committed since the request arrived."""
        data = self._served(request.key)
        if not data:
            return Reply("wrong-group")
        if request.kind == "move" and request.to != self._group and data.is_new(request):
            shard = self._shards[shard_of(request.key)]
            shard.epoch += 1
            shard.to = request.to
        return data.execute(request)

    def _served(self, key: str) -> KvMachine | None:
        shard = self._shards[shard_of(key)]
        return shard.data if shard.to is None else None


def _restored(state: str) -> KvMachine:
    data = KvMachine()
    data.restore(state)
    return data
