"""flask-session and flask-caching. See applications_test.py."""
import itertools
from http.cookies import SimpleCookie

import flask
from application import (HOUR, LIBRARY, MANY, ROUND, URL, browse, check_left_session,
                         check_sessions, expect, expect_expiry, leave_session, serve, server,
                         wait_until)
from flask_caching import Cache
from flask_session import Session

app = flask.Flask(__name__)
app.testing = True


def visit(where, cookies):
    headers = {"Cookie": "; ".join(f"{name}={value}" for name, value in cookies.items())}
    response = app.test_client(use_cookies=False).get(where, headers=headers)
    given = SimpleCookie(response.headers.get("Set-Cookie", ""))
    cookies.update({name: cookie.value for name, cookie in given.items()})
    return int(response.text)


def flask_session():
    app.config.update(SESSION_TYPE="redis", SESSION_REDIS=server, PERMANENT_SESSION_LIFETIME=HOUR)
    Session(app)

    @app.route("/<action>")
    def page(action):
        if action == "count":
            flask.session["visits"] = flask.session.get("visits", 0) + 1
        elif action == "logout":
            flask.session.clear()
        return str(flask.session.get("visits", 0))

    check_left_session(visit)
    check_sessions(visit, "session:")
    leave_session(visit)

    app.config.update(PERMANENT_SESSION_LIFETIME=1)
    cookies = {}
    visit("/count", cookies)
    wait_until(lambda: not server.exists("session:" + cookies["session"]))
    expect(visit("/show", cookies), 0)
    app.config.update(PERMANENT_SESSION_LIFETIME=HOUR)
    serve(browse(visit))


def flask_caching():
    cache = Cache(app, config={"CACHE_TYPE": "RedisCache", "CACHE_REDIS_URL": URL,
                               "CACHE_DEFAULT_TIMEOUT": HOUR})
    computed = itertools.count(1)

    @app.route("/page")
    @cache.cached()
    def page():
        return str(next(computed))

    @cache.memoize()
    def price(_):
        return next(computed)

    expect([cache.get("left"), cache.has("item7")], [ROUND - 1 if ROUND > 1 else None, False])
    expect([visit("/page", {}), visit("/page", {}), price("milk"), price("milk")], [1, 1, 2, 2])
    cache.delete_memoized(price)
    expect(price("milk"), 3)
    expect([cache.add("hits", 10), cache.add("hits", 20)], [True, False])
    expect_expiry("flask_cache_hits")
    expect([cache.cache.inc("sum", 5), cache.cache.dec("sum"), cache.get("sum")], [5, 4, 4])
    cache.set("brief", 1, 1)
    wait_until(lambda: not cache.has("brief"))
    cache.set_many(MANY)
    expect(cache.get_many(*MANY), list(MANY.values()))

    server.set("other", "stays")
    cache.clear()
    expect([server.keys(), visit("/page", {})], [[b"other"], 4])
    cache.delete("view//page")
    cache.set("left", ROUND)
    serve(lambda action, name: cache.cache.inc(name) if action == "count" else cache.get(name) or 0)


{"flask-session": flask_session, "flask-caching": flask_caching}[LIBRARY]()
