"""The values of one shard, and the sessions of the clients that have written to it."""

import json
from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True)
class Request:
    kind: Literal["get", "put", "append", "move"]
    client: str
    seq: int  # Grows with each new request of this client. A retry has the same number.
    key: str
    value: str  # The value to write, which is empty for a get or a move.
    to: int | None = None  # The group that gets this key's shard. Only a move has it.


@dataclass(frozen=True)
class Reply:
    status: Literal["ok", "not-leader", "wrong-group"]
    value: str | None = None


class KvMachine:
    def __init__(self) -> None:
        self._values: dict[str, str] = {}
        self._sessions: dict[str, tuple[int, str]] = {}  # the number and the result of each client's latest write

    def get(self, key: str) -> Reply:
        return Reply("ok", self._values.get(key, ""))

    def is_new(self, request: Request) -> bool:
        return request.client not in self._sessions or request.seq > self._sessions[request.client][0]

    def execute(self, request: Request) -> Reply:
        """A move changes no value, but it counts for the session."""
        # The client no longer waits for an older request, so any reply will do for that.
        if self.is_new(request):
            if request.kind == "put":
                self._values[request.key] = request.value
            elif request.kind == "append":
                self._values[request.key] = self._values.get(request.key, "") + request.value
            self._sessions[request.client] = (request.seq, self._values.get(request.key, ""))
        return Reply("ok", self._sessions[request.client][1])

    def snapshot(self) -> str:
        """Sessions are state like any other. Without them, a retry would be applied again after a restore."""
        return json.dumps([self._values, self._sessions])

    def restore(self, state: str) -> None:
        self._values, self._sessions = json.loads(state)
