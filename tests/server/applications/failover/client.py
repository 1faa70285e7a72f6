"""A client of failover_test.py, which explains it."""
import itertools
import os
import time

import redis

nodes = [address.split(":") for address in os.environ["DUNLIN_NODES"].split(",")]
sentinel = redis.Sentinel(nodes, socket_timeout=3, sentinel_kwargs={
    "username": "watcher", "password": "looks", "socket_timeout": 3})
db = sentinel.master_for("shop", password="secret")
for number in itertools.count():
    try:
        db.set("redis-py", number)
        print("ok", flush=True)
    except redis.RedisError as error:
        print("failed:", error, flush=True)
    time.sleep(0.005)
