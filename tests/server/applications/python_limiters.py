"""limits, django-redis and redis-py's Lock, as their manuals use them. See limiters_test.py."""
import sys

import redis

LIBRARY, URL, PREFIX = sys.argv[1], f"redis://127.0.0.1:{sys.argv[2]}", sys.argv[3]
LIMIT, HOUR = 100, 3600


def with_limits():
    import limits
    storage = limits.storage.storage_from_string(URL)
    item = limits.RateLimitItemPerHour(LIMIT, namespace=PREFIX)
    return {"hit": lambda name: limits.strategies.FixedWindowRateLimiter(storage).hit(item, name)}


def locking(make_lock):
    locks = {}

    def lock(name):
        locks[name] = make_lock(name)
        return locks[name].acquire(blocking=False)

    return {"lock": lock, "extend": lambda name: locks[name].extend(HOUR),
            "unlock": lambda name: locks[name].release() is None}


def with_django_redis():
    from django.conf import settings
    from django.core.cache import cache
    settings.configure(CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache",
                                           "LOCATION": URL, "KEY_PREFIX": PREFIX}})

    def hit(name):
        cache.add(name, 0, HOUR)
        return cache.incr(name) <= LIMIT

    return {"hit": hit} | locking(lambda name: cache.lock(name, timeout=HOUR))


def with_redis_py():
    client = redis.from_url(URL)
    return locking(lambda name: client.lock(PREFIX + name, timeout=HOUR))


def main():
    actions = {"limits": with_limits, "django-redis": with_django_redis,
               "redis-py": with_redis_py}[LIBRARY]()
    for line in sys.stdin:
        action, name = line.split()
        try:
            print("yes" if actions[action](name) else "no", flush=True)
        except redis.RedisError as error:
            print("failed:", error, flush=True)


main()
