"""A worker that reads a Kinesis stream together with others."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Awaitable, Callable

from dsim import RemoteError, sleep


class Worker:
    def __init__(self, name: str, send: Send):
        self._name = name
        self._kinesis = Kinesis(send)
        self._leases = LeaseTable(send)
        self._application = Application(send)

    async def run(self) -> None:
        """Reads records for as long as the worker lives."""
        # This works for a single worker that never stops, with shards that never change.
        iterators: list[str] = []
        for shard in (await self._kinesis.list_shards())["Shards"]:
            response = await self._kinesis.get_shard_iterator(
                ShardId=shard["ShardId"], ShardIteratorType="TRIM_HORIZON"
            )
            iterators.append(response["ShardIterator"])
        while True:
            for place, iterator in enumerate(iterators):
                response = await self._kinesis.get_records(ShardIterator=iterator)
                for record in response["Records"]:
                    await self._application.handle(record)
                iterators[place] = response.get("NextShardIterator", iterator)
            await sleep(500)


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
