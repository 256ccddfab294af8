"""Spreads requests over servers."""

from dataclasses import dataclass
from typing import Awaitable, Callable, Sequence

from dsim import RemoteError, now

Call = Callable[[str, str], Awaitable[str]]
"""Sends a request to a server: `await call(server, request)`. Raises RemoteError if the server answers with an error."""

ERRORS_IN_A_ROW = 3
TIME_OUT = 10_000


@dataclass(eq=False)
class Server:
    name: str
    open: int = 0  # The number of requests in flight.
    errors: int = 0  # The number of errors since the server's last success.
    back_at: int = 0  # When the server's ejection ends.


class Balancer:
    def __init__(self, servers: Sequence[str], call: Call):
        self._call = call
        self._servers: dict[str, Server] = {}
        self.update(servers)

    def update(self, servers: Sequence[str]) -> None:
        """Replaces the list of servers."""
        self._servers = {name: self._servers.get(name) or Server(name) for name in servers}

    async def send(self, request: str) -> str:
        """The answer of one of the servers."""
        server = self._choose()
        server.open += 1
        try:
            answer = await self._call(server.name, request)
        except RemoteError:
            self._learn(server, has_failed=True)
            raise
        else:
            self._learn(server, has_failed=False)
            return answer
        finally:
            server.open -= 1

    def _choose(self) -> Server:
        servers = list(self._servers.values())
        if not servers:
            raise LookupError("There is no server.")
        healthy = [server for server in servers if now() >= server.back_at]
        # If most servers look unhealthy, the cause is probably elsewhere, so use them all.
        candidates = healthy if 2 * len(healthy) >= len(servers) else servers
        return min(candidates, key=lambda server: server.open)

    def _learn(self, server: Server, *, has_failed: bool) -> None:
        if now() < server.back_at:
            return
        # A server keeps its error count when its ejection ends, so one more error ejects it again.
        server.errors = server.errors + 1 if has_failed else 0
        if server.errors >= ERRORS_IN_A_ROW:
            server.back_at = now() + TIME_OUT
