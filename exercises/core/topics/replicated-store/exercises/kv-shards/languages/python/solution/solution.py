"""A server of the sharded key-value service. It runs Raft within its group, and hands shards to other groups."""

from typing import Any

from dsim import Context
from groups import group_of, members_of, within_group
from machine import Reply, Request
from raft import Message, RaftServer
from shards import Handoff, Received, ShardedMachine, command_of

HANDOFF_INTERVAL = 100


class KvServer:
    def __init__(self, context: Context[Message | Handoff | Received]):
        self._context = context
        self._machine = ShardedMachine(group_of(context.id))
        self._raft = RaftServer(within_group(context), self._machine)

    async def on_request(self, request: Request) -> Reply:
        if request.kind == "get":
            return self._machine.get(request.key) if await self._raft.read_index() else Reply("not-leader")
        reply = await self._raft.propose(command_of(request))
        if request.kind == "move":
            self._hand_off()
        return reply or Reply("not-leader")

    def on_start(self) -> None:
        self._hand_off()
        self._raft.on_start()

    def on_restart(self) -> None:
        self._hand_off()
        self._raft.on_restart()

    async def on_timer(self, tag: str) -> None:
        if tag == "handoff":
            self._hand_off()
        else:
            await self._raft.on_timer(tag)

    async def on_message(self, sender: int, message: Message | Handoff | Received) -> None:
        if not isinstance(message, Handoff | Received):
            await self._raft.on_message(sender, message)
            return
        is_committed = await self._raft.propose(command_of(message))
        # The old owner deletes its copy when it gets the confirmation, so the shard has to be safe here first.
        if is_committed and isinstance(message, Handoff):
            self._context.send(sender, Received(message.shard, message.epoch))

    def inspect(self) -> dict[str, Any]:
        return self._raft.inspect()

    def _hand_off(self) -> None:
        """The state machine says what is left to do, so whoever leads finishes what an earlier leader began."""
        self._context.set_timer(HANDOFF_INTERVAL, "handoff")
        if self._raft.is_leader:
            for group, handoff in self._machine.handoffs():
                for server in members_of(group):
                    self._context.send(server, handoff)
