"""Django's sessions and cache, on its own backend or on django-redis. See applications_test.py."""
import django
from application import (HOUR, LIBRARY, MANY, ROUND, URL, browse, check_left_session,
                         check_sessions, expect, expect_expiry, leave_session, serve, server,
                         wait_until)
from django.conf import settings
from django.core.cache import cache
from django.http import HttpResponse
from django.test import Client
from django.urls import path

BACKENDS = {"django": "django.core.cache.backends.redis.RedisCache",
            "django-redis": "django_redis.cache.RedisCache"}


def page(request, action):
    if action == "count":
        request.session["visits"] = request.session.get("visits", 0) + 1
    elif action == "logout":
        request.session.flush()
    return HttpResponse(str(request.session.get("visits", 0)))


urlpatterns = [path("<action>", page)]


def visit(where, cookies):
    client = Client()
    client.cookies.load(cookies)
    response = client.get(where)
    cookies.update({name: cookie.value for name, cookie in response.cookies.items()})
    return int(response.content)


def check_cache():
    cache.set("cart", {"milk": 2}, HOUR)
    expect(cache.get("cart"), {"milk": 2})
    expect([cache.add("cart", 1), cache.add("hits", 10, HOUR)], [False, True])
    expect([cache.incr("hits"), cache.incr("hits", 5), cache.decr("hits")], [11, 16, 15])
    expect_expiry(":1:hits")
    expect([cache.touch("cart", None), server.ttl(":1:cart")], [True, -1])
    expect([cache.touch("cart", HOUR), cache.touch("absent", HOUR)], [True, False])
    expect_expiry(":1:cart")
    expect([cache.delete("cart"), "cart" in cache], [True, False])
    expect([cache.get_or_set("page", 1), cache.get_or_set("page", 2)], [1, 1])
    cache.set("brief", 1, 1)
    wait_until(lambda: cache.get("brief") is None)
    expect(cache.add("brief", 2), True)

    cache.set_many(MANY, HOUR)
    expect(cache.get_many(MANY), MANY)
    expect_expiry(":1:item7")
    cache.delete_many(["item0", "item1"])
    expect(len(cache.get_many(MANY)), len(MANY) - 2)


def check_extensions_of_django_redis():
    expect(0 < cache.ttl("item7") <= HOUR, True)
    expect([cache.persist("item7"), cache.ttl("item7")], [True, None])
    expect(cache.expire("item7", HOUR), True)
    expect(sorted(cache.keys("item1?")), [f"item1{i}" for i in range(10)])
    expect(set(cache.iter_keys("item*")), set(MANY) - {"item0", "item1"})
    expect(cache.delete_pattern("item2?"), 10)
    expect(cache.keys("item2*"), ["item2"])


def count_in_cache(action, name):
    if action == "show":
        return cache.get(name, 0)
    cache.add(name, 0, HOUR)
    return cache.incr(name)


def main():
    settings.configure(
        SECRET_KEY="of the test", ALLOWED_HOSTS=["*"], ROOT_URLCONF=__name__,
        MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware"],
        SESSION_ENGINE="django.contrib.sessions.backends.cache",
        SESSION_COOKIE_NAME="session", SESSION_COOKIE_AGE=HOUR,
        CACHES={"default": {"BACKEND": BACKENDS[LIBRARY], "LOCATION": URL}})
    django.setup()
    expect(cache.get_many(["left", *MANY]), {"left": ROUND - 1} if ROUND > 1 else {})
    check_left_session(visit)
    check_sessions(visit, ":1:django.contrib.sessions.cache")
    check_cache()
    if LIBRARY == "django-redis":
        check_extensions_of_django_redis()
    cache.clear()
    expect([cache.get_many(MANY), server.keys()], [{}, []])
    cache.set("left", ROUND, HOUR)
    leave_session(visit)
    ways = [browse(visit), count_in_cache]
    serve(lambda action, name: ways[int(name) % 2](action, name))


main()
