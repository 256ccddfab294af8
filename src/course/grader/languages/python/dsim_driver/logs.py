"""Shows a log line or a warning as a new process would. Loggers, their handlers and known warnings outlast a crash here."""

from __future__ import annotations

import logging
import warnings
from typing import Callable

from . import wire


def install(find_life: Callable[[], object]) -> None:
    """A new handler replaces those that other lives have added to the logger from the same line."""
    plain_add = logging.Logger.addHandler

    def add_handler(logger: logging.Logger, handler: logging.Handler) -> None:
        places, life = wire.callers()[:1], find_life()
        for each in list(logger.handlers):
            earlier_places, earlier_life = getattr(each, "_dsim_origin", (None, life))
            if earlier_places == places and earlier_life != life:
                logger.removeHandler(each)
        handler._dsim_origin = (places, life)
        plain_add(logger, handler)

    logging.Logger.addHandler = add_handler


def forget_warnings() -> None:
    """Python shows a warning only once, until its filters change."""
    with warnings.catch_warnings():
        pass
