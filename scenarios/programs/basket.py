"""Adds items to a cart that others use too. With FIXED=1, a read merges all siblings."""
import os
import random
import sys
import time
from pathlib import Path

import redis  # type: ignore

db = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=3)
added = Path(os.environ["DUNLIN_SHARED"])  # a file for each item that was acknowledged


def read_cart() -> tuple[bytes, set[str]]:
    context, *siblings = db.execute_command("DGET", "cart")
    if not os.environ.get("FIXED"):
        siblings = siblings[:1]  # the bug: a write with this context replaces all of them
    return context, {item for sibling in siblings for item in sibling.decode().split()}


if sys.argv[1:] == ["audit"]:
    missing = {file.name for file in added.iterdir()} - read_cart()[1]
    assert not missing, f"{len(missing)} items are missing, such as {min(missing)}"
else:
    for letter in "abcd":
        time.sleep(random.uniform(0.5, 1.5))
        item = letter + os.environ["DUNLIN_CLIENT"][-1]
        context, items = read_cart()
        db.execute_command("DSET", "cart", context, " ".join(sorted(items | {item})))
        (added / item).touch()
