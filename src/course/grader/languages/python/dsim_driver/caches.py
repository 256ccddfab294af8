"""Caches that refer to the solution's classes and functions, and would keep the modules of ended lives in memory."""

from __future__ import annotations

import functools
import gc
import itertools
import typing
from typing import Any, Callable

_LOADS_BETWEEN_COLLECTIONS = 20

_caches: list[Any] = []
_loads = itertools.count(1)


def cache(function: Callable[..., Any]) -> Any:
    """Like `functools.cache`, for a function that takes a class or a function of the solution."""
    _caches.append(functools.cache(function))
    return _caches[-1]


def prepare_reload() -> None:
    """Frees earlier modules. A module refers to itself through its functions, so that takes a collection."""
    # Otherwise, `Optional["Entry"]` would still mean the class of an earlier life.
    for clear in getattr(typing, "_cleanups", ()):
        clear()
    if next(_loads) % _LOADS_BETWEEN_COLLECTIONS == 0:
        for each in _caches:
            each.cache_clear()
        gc.collect()
