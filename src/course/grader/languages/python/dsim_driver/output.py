"""Turns what the solution writes to its standard output and standard error into the effects of the running event."""

from __future__ import annotations

import contextlib
import io
import os
import sys
from typing import Callable, Iterator

_MAX_UNSENT = 10_000
"""How many bytes of an unfinished event's output the grader shows."""


class Output(io.RawIOBase):
    """Both streams end here, as they do in a terminal."""

    is_used = False
    """Whether anything has been written since the last reply was sent."""

    def __init__(self, find_places: Callable[[], str], note: Callable[[str, str], None]):
        """`note` takes a line, and the places at which it was begun."""
        self._find_places = find_places
        self._note = note
        self._line = b""
        self._places = ""
        self._unsent: io.FileIO | None = None
        self._unsent_size = 0

    @contextlib.contextmanager
    def capture(self) -> Iterator[None]:
        """Afterward, the streams are the real ones again, so that the grader gets the traceback of a crash."""
        if name := os.environ.get("DSIM_UNSENT"):
            with contextlib.suppress(OSError):
                self._unsent = io.FileIO(name, "w")
        # The wrappers are kept here, because a solution may replace them, and deleting one would flush it.
        streams = [io.TextIOWrapper(self, "utf-8", "backslashreplace", "\n", write_through=True) for _ in range(2)]
        sys.stdout, sys.stderr = streams
        try:
            yield
        finally:
            sys.stdout, sys.stderr = sys.__stdout__, sys.__stderr__

    def write(self, data: bytes) -> int:
        self.is_used = True
        if self._unsent and self._unsent_size < _MAX_UNSENT:
            self._unsent_size += len(data)
            try:
                self._unsent.write(data)
            except OSError:  # A full disk mustn't fail the solution.
                self._unsent = None
        if not self._line:
            self._places = self._find_places()
        *lines, self._line = (self._line + data).split(b"\n")
        for line in lines:
            self._note(line.decode(errors="replace"), self._places)
        return len(data)

    def end_line(self) -> None:
        """Shows text without a line end, which would otherwise turn up in a later call."""
        if self._line:
            self._note(self._line.decode(errors="replace"), self._places)
            self._line = b""

    def drop_line(self) -> None:
        self._line = b""

    def mark_sent(self) -> None:
        self.is_used = False
        if self._unsent:
            self._unsent.seek(0)
            self._unsent.truncate()
            self._unsent_size = 0

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        """For `faulthandler` and other processes, which must not write into the replies."""
        return 2

    def close(self) -> None:
        """Stays open, because the next life needs it."""
