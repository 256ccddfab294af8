"""Sells the seats of a concert. They are counted in one item of a DynamoDB table."""

from __future__ import annotations

import random
from typing import Any, Awaitable, Callable, Literal, TypeVar

from dsim import RemoteError, sleep

Result = TypeVar("Result")


class BoxOffice:
    """The item also says which orders are counted, so that the counter and the orders can't disagree."""

    def __init__(self, send: Send, event: str):
        self._table = Table(send)
        self._key = {"event": event}

    async def sell(self, order: str, seats: int) -> bool:
        """Returns whether the order has its seats. If it has them already, it takes no more."""
        is_sold = await self._update(
            "ADD seats :taken, orders :orders",
            "seats >= :seats AND NOT contains(orders, :order)",
            {":taken": -seats, ":seats": seats, ":order": order, ":orders": {order}},
        )
        # Either too few seats are left, or this order is already counted.
        return is_sold or order in (await self._read()).get("orders", ())

    async def cancel(self, order: str, seats: int) -> None:
        """Gives the seats of an order back, once. `seats` is how many it had."""
        await self._update(
            "ADD seats :seats DELETE orders :orders",
            "contains(orders, :order)",
            {":seats": seats, ":order": order, ":orders": {order}},
        )

    async def left(self) -> int:
        """How many seats are left, every confirmed sale counted."""
        return (await self._read())["seats"]

    async def _update(self, update: str, condition: str, values: dict[str, Any]) -> bool:
        """Returns whether the condition held. The condition fails once the update is applied, so a retry is safe."""

        async def attempt() -> bool:
            try:
                await self._table.update_item(
                    Key=self._key,
                    UpdateExpression=update,
                    ConditionExpression=condition,
                    ExpressionAttributeValues=values,
                )
                return True
            except ClientError as error:
                if error.response["Error"]["Code"] == "ConditionalCheckFailedException":
                    return False
                raise

        return await self._insist(attempt)

    async def _read(self) -> dict[str, Any]:
        response = await self._insist(lambda: self._table.get_item(Key=self._key, ConsistentRead=True))
        return response["Item"]

    async def _insist(self, attempt: Callable[[], Awaitable[Result]]) -> Result:
        """Tries again until the table answers, after pauses that grow."""
        pause = 20
        while True:
            try:
                return await attempt()
            except (ClientError, ReadTimeoutError):
                await sleep(pause * random.uniform(0.5, 1.5))
                pause = min(2 * pause, 500)


# The part of Amazon's SDK that you need. Everything below is finished.

Send = Callable[[str, dict[str, Any]], Awaitable[Any]]
"""How requests reach the table. The tests play it."""


class ClientError(Exception):
    """Like the class of this name in botocore: `error.response["Error"]["Code"]` says what has gone wrong."""

    def __init__(self, response: dict[str, Any], operation: str):
        self.response = response
        error = response["Error"]
        super().__init__(f"An error occurred ({error['Code']}) when calling the {operation} operation: {error['Message']}")


class ReadTimeoutError(Exception):
    """No response came. The request was carried out, or it wasn't."""


class Table:
    """Like boto3's `Table`, but asynchronous, and without retries.

    A `ClientError` has one of these codes:

    - `ConditionalCheckFailedException`: the condition doesn't hold. Nothing was written.
    - `ProvisionedThroughputExceededException`: too many requests. Nothing was written.

    After a `ReadTimeoutError`, you don't know whether an update was carried out.
    """

    def __init__(self, send: Send):
        self._send = send

    async def get_item(self, *, Key: dict[str, str], ConsistentRead: bool = False, **options: Any) -> dict[str, Any]:
        """Returns `{"Item": …}`. Without `ConsistentRead`, any replica answers, and it may be behind."""
        return await self._request("Get", Key=Key, ConsistentRead=ConsistentRead, **options)

    async def update_item(self, *, Key: dict[str, str], UpdateExpression: str, **options: Any) -> dict[str, Any]:
        """Carries out all actions at once, or nothing.

        `UpdateExpression` has one or more actions:

        - `ADD seats :n` adds to a number, and `ADD names :s` adds the elements of a set. What isn't there yet begins as
          0 or empty.
        - `DELETE names :s` takes elements out of a set.
        - `SET a = :v, b = b - :n` sets attributes, and `REMOVE a` removes one.

        Several actions of a kind stand behind each other with commas: `ADD seats :n, names :s DELETE others :o`.

        The options:

        - `ConditionExpression` is a string such as `seats >= :n`, `contains(names, :v)` or `attribute_exists(names)`,
          combined with `AND`, `OR`, `NOT` and parentheses.
        - `ExpressionAttributeValues` and `ExpressionAttributeNames` say what `:n` and `#name` stand for.
        - With `ReturnValues`, the result has `Attributes`.
        """
        return await self._request("Update", Key=Key, UpdateExpression=UpdateExpression, **options) or {}

    async def _request(self, operation: Literal["Get", "Update"], **request: Any) -> Any:
        try:
            return await self._send(operation, request)
        except RemoteError as error:
            code, _, message = str(error).partition(": ")
            if code == "TimeoutError":
                raise ReadTimeoutError(message) from None
            raise ClientError({"Error": {"Code": code, "Message": message}}, f"{operation}Item") from None
