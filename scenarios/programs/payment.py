"""Books 20 payments, and retries each after an error. FIXED=1 makes the retry harmless."""
import os
import time

import redis  # type: ignore

db = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=3)

# The account remembers each payment's id, in the same key as the sum.
ONCE = """if redis.call('HSETNX', KEYS[1], ARGV[1], 1) == 1 then
    redis.call('HINCRBY', KEYS[1], 'sum', 1)
end
return redis.call('HGET', KEYS[1], 'sum')"""


def book(payment: int) -> int:
    while True:
        try:
            if os.environ.get("FIXED"):
                return int(db.eval(ONCE, 1, "cas:paid", payment))
            return int(db.incr("cas:paid"))  # the bug: an error does not mean that nothing was done
        except redis.RedisError:
            time.sleep(0.2)


for payment in range(1, 21):
    counted = book(payment)
    assert counted == payment, f"{payment} payments, counted {counted}"
