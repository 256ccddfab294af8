import time


class RateLimiter:
    def __init__(self, limit: int, window_ms: int):
        pass

    def allow(self, client: str) -> bool:
        """Whether this request may pass.

        `time.time()` is the time, in seconds.
        """
        raise NotImplementedError("allow() is yours to write.")
