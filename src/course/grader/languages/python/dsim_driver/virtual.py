"""Replaces everything that would differ between two runs: clocks, random numbers, process IDs and the order of sets."""

from __future__ import annotations

import asyncio
import builtins
import datetime
import os
import random
import sys
import time
import uuid
from typing import Callable

from . import wire
from .loop import as_completed

_EPOCH = 1_893_456_000_000  # 2030-01-01, when virtual time begins
_UUID_EPOCH = 0x01B21DD213814000  # From 1582-10-15 to 1970, in units of 100 ns


def install(now: Callable[[], float], seed: Callable[[], int]) -> None:
    """`now` gives the milliseconds that have passed, and `seed` a number that each process has for itself."""

    class VirtualDatetime(datetime.datetime):
        @classmethod
        def now(cls, tz=None):
            return cls.fromtimestamp(time.time(), tz)

        @classmethod
        def utcnow(cls):
            return cls.now(datetime.timezone.utc).replace(tzinfo=None)

        @classmethod
        def today(cls):
            return cls.now()

    time.time = lambda: (_EPOCH + now()) / 1000
    time.time_ns = lambda: round((_EPOCH + now()) * 1_000_000)
    time.monotonic = time.perf_counter = lambda: now() / 1000
    time.monotonic_ns = time.perf_counter_ns = lambda: round(now() * 1_000_000)
    time.clock_gettime = lambda clock: time.time() if clock == time.CLOCK_REALTIME else time.monotonic()
    time.clock_gettime_ns = lambda clock: round(time.clock_gettime(clock) * 1e9)
    for name in ("gmtime", "localtime", "ctime"):
        setattr(time, name, _with_virtual_default(getattr(time, name)))
    plain_strftime = time.strftime
    time.strftime = lambda format, moment=None: plain_strftime(format, moment or time.localtime())
    datetime.datetime = VirtualDatetime
    # For uuid4() and the module `secrets`.
    os.urandom = random._urandom = random.randbytes
    uuid.uuid1 = _uuid1
    # Without a seed, random.Random() would ask the operating system for one.
    plain_seed = random.Random.seed
    random.Random.seed = lambda self, a=None, version=2: plain_seed(self, random.getrandbits(64) if a is None else a, version)
    asyncio.as_completed = as_completed
    plain_getpid = os.getpid
    # The debugger's own threads need the real process.
    os.getpid = lambda: plain_getpid() if "debugpy" in sys._getframe(1).f_code.co_filename else 2 + seed() % 4_000_000

    def differing_hash(value: object) -> int:
        """In each process, Python gives a text another hash. Here, all nodes run in one."""
        caller = sys._getframe(1).f_code
        # Dictionaries that processes share need the hash that their keys had before.
        is_plain = caller.co_name == "__hash__" or not wire.own(caller.co_filename)
        return plain_hash(value) if is_plain else hash_in_process(value)

    def hash_in_process(value: object) -> int:
        if isinstance(value, (str, bytes)):
            return plain_hash((seed(), value))
        return plain_hash(tuple(map(hash_in_process, value)) if isinstance(value, tuple) else value)

    plain_hash = builtins.hash
    builtins.hash = differing_hash


def _with_virtual_default(convert: Callable[[float], object]) -> Callable[..., object]:
    return lambda seconds=None: convert(time.time() if seconds is None else seconds)


def _uuid1(node: int | None = None, clock_seq: int | None = None) -> uuid.UUID:
    """Python's own asks the operating system. Time stands still within an event, so random bits keep these IDs apart."""
    ticks = _UUID_EPOCH + time.time_ns() // 100 + random.randrange(10_000)
    stamp = (ticks & 0xFFFFFFFF) << 32 | (ticks >> 32 & 0xFFFF) << 16 | ticks >> 48
    sequence = random.getrandbits(14) if clock_seq is None else clock_seq & 0x3FFF
    return uuid.UUID(int=stamp << 64 | sequence << 48 | (random.getrandbits(48) if node is None else node), version=1)
