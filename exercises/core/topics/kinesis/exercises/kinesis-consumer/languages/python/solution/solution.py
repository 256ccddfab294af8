"""A worker that reads a Kinesis stream together with others."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, Awaitable, Callable, NamedTuple

from dsim import RemoteError, now, sleep

LEASE_LASTS = 10_000
"""How many milliseconds a lease lasts unless it is renewed."""


class Seen(NamedTuple):
    """The counter of another worker's lease, and since when it hasn't changed."""

    counter: int
    since: int


class Worker:
    def __init__(self, name: str, send: Send):
        self._name = name
        self._kinesis = Kinesis(send)
        self._leases = LeaseTable(send)
        self._application = Application(send)
        self._seen: dict[str, Seen] = {}
        self._shards: dict[str, Any] = {}
        self._table: dict[str, Lease] = {}
        """The lease table, as this worker has last scanned or written it."""

    async def run(self) -> None:
        """Reads records for as long as the worker lives."""
        while True:
            # If the refresh is throttled, the worker uses what it knows, so its leases are still renewed.
            with suppress(ClientError):
                await self._refresh()
            await self._read_shards()
            await sleep(500)

    async def _refresh(self) -> None:
        self._shards = {shard["ShardId"]: shard for shard in (await self._kinesis.list_shards())["Shards"]}
        self._table = {lease.lease_key: lease for lease in await self._leases.scan()}

    async def _read_shards(self) -> None:
        shards, leases = self._shards, self._table

        def is_done(shard: str | None) -> bool:
            return shard not in shards or (shard in leases and leases[shard].checkpoint == "SHARD_END")

        for id, shard in shards.items():
            parents = shard.get("ParentShardId"), shard.get("AdjacentParentShardId")
            if not is_done(id) and all(map(is_done, parents)) and self._may_take(leases.get(id)):
                # If AWS refuses a call, the next round retries it.
                with suppress(ClientError):
                    await self._read_shard(id, leases.get(id))

    async def _read_shard(self, shard: str, before: Lease | None) -> None:
        """One write takes a lease or renews it. If another worker was faster, it fails, and nothing is read."""
        if before:
            lease = replace(before, lease_owner=self._name, lease_counter=before.lease_counter + 1)
        else:
            lease = Lease(shard, self._name, lease_counter=1, checkpoint="TRIM_HORIZON")
        await self._write(lease, before.lease_counter if before else None)
        if lease.checkpoint == "TRIM_HORIZON":
            start = {"ShardIteratorType": "TRIM_HORIZON"}
        else:
            start = {"ShardIteratorType": "AFTER_SEQUENCE_NUMBER", "StartingSequenceNumber": lease.checkpoint}
        iterator = await self._kinesis.get_shard_iterator(ShardId=shard, **start)
        response = await self._kinesis.get_records(ShardIterator=iterator["ShardIterator"])
        reached = lease.checkpoint
        for record in response["Records"]:
            await self._application.handle(record)
            reached = record["SequenceNumber"]
        if "NextShardIterator" not in response:
            reached = "SHARD_END"
        if reached != lease.checkpoint:
            renewed = replace(lease, lease_counter=lease.lease_counter + 1, checkpoint=reached)
            await self._write(renewed, lease.lease_counter)

    async def _write(self, lease: Lease, expected_counter: int | None) -> None:
        await self._leases.put(lease, expected_counter)
        self._table[lease.lease_key] = lease

    def _may_take(self, lease: Lease | None) -> bool:
        """Workers' clocks may differ, so what counts is how long we have seen no change."""
        if not lease or lease.lease_owner == self._name:
            return True
        seen = self._seen.get(lease.lease_key)
        if seen and seen.counter == lease.lease_counter:
            return now() - seen.since > LEASE_LASTS
        self._seen[lease.lease_key] = Seen(lease.lease_counter, now())
        return False


# Kinesis, the lease table and the application. Everything below is finished, and its errors have the codes that they
# have in AWS.

Send = Callable[[str, Any], Awaitable[Any]]
"""Carries out a call. The tests play AWS."""


class ClientError(Exception):
    """Like the class of this name in botocore: `error.response["Error"]["Code"]` says what has gone wrong."""

    def __init__(self, response: dict[str, Any], operation: str):
        self.response = response
        error = response["Error"]
        super().__init__(f"An error occurred ({error['Code']}) when calling the {operation} operation: {error['Message']}")


class Service:
    def __init__(self, send: Send):
        self._send = send

    async def _request(self, operation: str, request: Any = None) -> Any:
        try:
            return await self._send(operation, request)
        except RemoteError as error:
            code, _, message = str(error).partition(": ")
            raise ClientError({"Error": {"Code": code, "Message": message}}, operation) from None


class Kinesis(Service):
    """Like boto3's client for Kinesis, but asynchronous, with one stream, and without retries."""

    async def list_shards(self) -> dict[str, Any]:
        """All shards whose records can still be read, closed ones included. It can be throttled, like every call.

        Returns `{"Shards": [{"ShardId": …, "ParentShardId": …, "AdjacentParentShardId": …}, …]}`. The parent is the shard
        that this one came from. A merged one came from two, and the first ones have none.
        """
        return await self._request("ListShards")

    async def get_shard_iterator(self, *, ShardId: str, ShardIteratorType: str, **start: str) -> dict[str, Any]:
        """Returns `{"ShardIterator": …}`, for the type `TRIM_HORIZON` or `AFTER_SEQUENCE_NUMBER`.

        The latter needs a `StartingSequenceNumber`. Raises ProvisionedThroughputExceededException.
        """
        request = {"ShardId": ShardId, "ShardIteratorType": ShardIteratorType, **start}
        return await self._request("GetShardIterator", request)

    async def get_records(self, *, ShardIterator: str) -> dict[str, Any]:
        """Returns up to ten records: `{"Records": [{"SequenceNumber": …, "PartitionKey": …, "Data": …}, …]}`.

        With them comes a `NextShardIterator`. An open shard always has one, also when there is nothing new. A closed one
        has none after its last record.

        Raises ProvisionedThroughputExceededException after more than five calls a second for a shard, and
        ExpiredIteratorException for an iterator that is five minutes old.
        """
        return await self._request("GetRecords", {"ShardIterator": ShardIterator})


@dataclass(frozen=True)
class Lease:
    lease_key: str
    """The id of the shard."""
    lease_owner: str
    """The name of the worker that has it."""
    lease_counter: int
    """Has to grow with each write, so that others see that the worker is alive."""
    checkpoint: str
    """Where to go on.

    `TRIM_HORIZON` for the beginning, the sequence number of the last record that was handled, or `SHARD_END`.
    """


class LeaseTable(Service):
    """A table in DynamoDB that all workers share, with one lease for each shard."""

    async def scan(self) -> list[Lease]:
        """All leases. It can be throttled, like every call."""
        items = await self._request("Scan")
        return [Lease(each["leaseKey"], each["leaseOwner"], each["leaseCounter"], each["checkpoint"]) for each in items]

    async def put(self, lease: Lease, expected_counter: int | None) -> None:
        """Writes a lease, if its counter in the table is still the expected one.

        None expects that there is no such lease yet. Raises ConditionalCheckFailedException if it isn't, and
        ProvisionedThroughputExceededException.
        """
        await self._request("PutItem", {"lease": lease, "expectedCounter": expected_counter})


class Application(Service):
    """What the records are for."""

    async def handle(self, record: dict[str, str]) -> None:
        """Handles one record. It may be called again for the same one."""
        await self._request("handle", record)
