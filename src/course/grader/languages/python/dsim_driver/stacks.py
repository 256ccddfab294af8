"""Finds the lines at which the tasks of a life wait."""

from __future__ import annotations

import asyncio
from typing import Any

from . import wire
from .life import Life


def list_stacks(life: Life) -> list[dict[str, Any]]:
    # The task of a call is kept under the call's number, with a minus.
    calls = {task: -number for number, task in life.objects.items() if number < 0}
    tasks = [task for reference in life.loop.tasks if (task := reference()) and not task.done()]
    return [{**_follow(task), **({"call": calls[task]} if task in calls else {})} for task in tasks]


def _follow(task: Any) -> dict[str, Any]:
    """Follows a task through its coroutines, and on into the task that it awaits."""
    frames: list[Any] = []
    seen = set()
    is_asleep = False
    while isinstance(task, asyncio.Task) and task not in seen:
        seen.add(task)
        coroutine = task.get_coro()
        while frame := getattr(coroutine, "cr_frame", None):
            is_asleep = frame.f_code is asyncio.sleep.__code__
            if file := wire.own(frame.f_code.co_filename):
                frames.append([frame.f_code.co_name, file, frame.f_lineno])
            coroutine = coroutine.cr_await
        task = task._fut_waiter
    return {"frames": frames[:-21:-1], "timer": is_asleep}
