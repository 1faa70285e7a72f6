"""Logs out at one web server while the other's node is cut off. FIXED=1 makes the logout hold."""
import os
import time

import redis  # type: ignore

here, _, there = (redis.Redis.from_url(f"redis://{address}", socket_timeout=3)
                  for address in os.environ["DUNLIN_NODES"].split(","))
# The bug: outside of cas:, this cluster answers a read from one replica.
SESSION = "cas:session:ada" if os.environ.get("FIXED") else "session:ada"


def is_logged_in() -> bool:
    try:
        return there.get(SESSION) is not None
    except redis.RedisError:
        return False


here.set(SESSION, "token", ex=3600)
time.sleep(1)
assert is_logged_in()
here.execute_command("DSIM", "FAULT", "{kind: partition, groups: [n3, rest]}")
time.sleep(10)  # until the others have noticed
here.delete(SESSION)
assert not is_logged_in(), "the session is accepted after its logout"
