"""A lock for one of many workers, kept in an S3 object."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass, replace
from typing import Any, Awaitable, Callable, Literal

from dsim import RemoteError, now, sleep


@dataclass(frozen=True)
class LeaseOptions:
    key: str
    """The object that is the lock."""
    owner: str
    """Names this worker. No other one has the same name, not even this one after a restart."""
    duration: int
    """How long a lease lasts, in milliseconds."""


@dataclass(frozen=True)
class Lease:
    """The content of the lock object. It is never deleted, since each token follows from the last one."""

    owner: str
    token: int
    until: int
    """When the lease ends. A released lock has an expired lease."""


PAUSE = 50


class S3Lease:
    def __init__(self, send: Send, options: LeaseOptions):
        self._s3 = S3(send)
        self._options = options
        self._mine: Lease | None = None  # the lease that this worker has, or had

    async def acquire(self) -> int | None:
        """Returns the token of the new lease, higher than that of every lease before it.

        Returns None if somebody else has the lock.
        """
        while True:
            last, etag = await self._read()
            if last and last.until > now():
                if last.owner != self._options.owner:
                    return None
                # An earlier attempt has succeeded, and only its response was lost.
                self._mine = last
                return last.token
            lease = self._lease_from_now(last.token + 1 if last else 1)
            if await self._write(lease, etag):
                self._mine = lease
                return lease.token

    def is_held(self) -> bool:
        """Whether this worker may still act as the holder. It must say no before anybody else can say yes."""
        return self._mine is not None and now() < self._mine.until

    async def renew(self) -> bool:
        """Makes the lease last for its full duration again, with the same token. Returns False if the lock is lost."""
        while self.is_held():
            found, etag = await self._read()
            if not found or not self._mine or found.token != self._mine.token:
                break
            lease = self._lease_from_now(found.token)
            if await self._write(lease, etag):
                # The job may have ended meanwhile, and released the lock.
                if not self._mine:
                    break
                self._mine = lease
                return True
        return False

    async def release(self) -> None:
        """Releases the lock, so the next worker doesn't have to wait for the lease to expire."""
        # From now on this worker doesn't act as the holder, whatever becomes of the requests.
        mine, self._mine = self._mine, None
        while mine:
            found, etag = await self._read()
            if not found or found.token != mine.token or await self._write(replace(found, until=0), etag):
                return

    def _lease_from_now(self, token: int) -> Lease:
        """The lease counts from before the request, since the response may outlast it."""
        return Lease(self._options.owner, token, until=now() + self._options.duration)

    async def _read(self) -> tuple[Lease | None, str | None]:
        """Returns the lease and its ETag."""
        while True:
            try:
                response = await self._s3.get_object(Key=self._options.key)
                return Lease(**json.loads(response["Body"])), response["ETag"]
            except ClientError as error:
                if error.response["Error"]["Code"] == "NoSuchKey":
                    return None, None
            except ReadTimeoutError:
                pass
            await sleep(PAUSE)

    async def _write(self, lease: Lease, etag: str | None) -> bool:
        """Returns False if the write may have failed. Only reading the object then shows what happened."""
        condition = {"IfMatch": etag} if etag else {"IfNoneMatch": "*"}
        try:
            await self._s3.put_object(Key=self._options.key, Body=json.dumps(asdict(lease)), **condition)
            return True
        except (ClientError, ReadTimeoutError):
            await sleep(PAUSE)
            return False


# The part of Amazon's SDK that you need. Everything below is finished.

Send = Callable[[str, dict[str, str]], Awaitable[Any]]
"""How requests reach S3. The tests play it."""


class ClientError(Exception):
    """Like the class of this name in botocore: `error.response["Error"]["Code"]` says what has gone wrong."""

    def __init__(self, response: dict[str, Any], operation: str):
        self.response = response
        error = response["Error"]
        super().__init__(f"An error occurred ({error['Code']}) when calling the {operation} operation: {error['Message']}")


class ReadTimeoutError(Exception):
    """No response came. The request was carried out, or it wasn't."""


class S3:
    """Like boto3's client for S3, but asynchronous, with one bucket, text as content, and without retries.

    A `ClientError` has one of these codes:

    - `NoSuchKey` (404): there is no such object, also for a request with `IfMatch`.
    - `PreconditionFailed` (412): the condition of a PUT or DELETE doesn't hold.
    - `ConditionalRequestConflict` (409): another write of the object was under way. Nothing was written.
    - `SlowDown` (503): S3 is busy. Nothing was written.

    After a `ReadTimeoutError`, you don't know whether the request was carried out.
    """

    def __init__(self, send: Send):
        self._send = send

    async def get_object(self, *, Key: str) -> dict[str, str]:
        """Returns `{"Body": …, "ETag": …}`."""
        return await self._request("GetObject", Key=Key)

    async def put_object(self, *, Key: str, Body: str, **condition: str) -> dict[str, str]:
        """Returns `{"ETag": …}`.

        With `IfNoneMatch="*"` it creates an object, with `IfMatch=etag` it replaces the one that has this ETag.
        """
        return await self._request("PutObject", Key=Key, Body=Body, **condition)

    async def delete_object(self, *, Key: str, **condition: str) -> None:
        """With `IfMatch=etag`, it deletes only the object that has this ETag."""
        await self._request("DeleteObject", Key=Key, **condition)

    async def _request(self, operation: Literal["GetObject", "PutObject", "DeleteObject"], **request: Any) -> Any:
        try:
            return await self._send(operation, request)
        except RemoteError as error:
            code, _, message = str(error).partition(": ")
            if code == "TimeoutError":
                raise ReadTimeoutError(message) from None
            raise ClientError({"Error": {"Code": code, "Message": message}}, operation) from None
