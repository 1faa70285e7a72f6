"""Sells numbered tickets under a lock. With FIXED=1, the write checks that it is not too late."""
import os
import time
from contextlib import suppress
from pathlib import Path

import redis  # type: ignore

db = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=3)


def sell() -> None:
    last = int(db.get("cas:sold"))
    if not os.environ.get("FIXED"):
        db.set("cas:sold", last + 1)  # the bug: the lease may have ended since the read
    elif not db.execute_command("SET", "cas:sold", last + 1, "IFEQ", last):
        return
    ticket = Path(os.environ["DUNLIN_SHARED"], str(last + 1))
    assert not ticket.exists(), f"ticket {last + 1} is sold twice"
    ticket.touch()


db.set("cas:sold", 0, nx=True)
for _ in range(5):
    with suppress(redis.exceptions.LockNotOwnedError), db.lock("cas:lock", timeout=1, sleep=0.4):
        sell()
    time.sleep(0.5)
