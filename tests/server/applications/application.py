"""What the Python programs share: their arguments, and the checks of a site with sessions."""
import collections
import sys
import time
import unittest

import redis

LIBRARY, PORT, FOLDER, ROUND = sys.argv[1], int(sys.argv[2]), sys.argv[3], int(sys.argv[4])
URL = f"redis://127.0.0.1:{PORT}"
HOUR = 3600
MANY = {f"item{i}": i for i in range(60)}

expect = unittest.TestCase().assertEqual
server = redis.from_url(URL)


def wait_until(condition):
    """The test that runs this program has the deadline."""
    while not condition():
        time.sleep(0.02)


def expect_expiry(key):
    expect(0 < server.ttl(key) <= HOUR, True, f"{key} expires within an hour")


def check_left_session(visit):
    """visit(path, cookies) returns the number of the page, and updates the cookies."""
    if ROUND > 1:
        with open(f"{FOLDER}/cookie") as file:
            expect(visit("/count", {"session": file.read()}), 2)


def check_sessions(visit, prefix):
    cookies = {}
    expect([visit(path, cookies) for path in ("/count", "/count", "/show")], [1, 2, 2])
    expect_expiry(prefix + cookies["session"])
    stolen = dict(cookies)
    visit("/logout", cookies)
    expect(visit("/show", stolen), 0)


def browse(visit):
    """For serve(): each name is a browser with its own cookies."""
    browsers = collections.defaultdict(dict)
    return lambda action, name: visit(f"/{action}", browsers[name])


def serve(answer):
    """Ends the round, and answers the test's requests with answer(action, name)."""
    print("passed", flush=True)
    for line in sys.stdin:
        try:
            print(answer(*line.split()), flush=True)
        except redis.ResponseError as error:
            print("failed:", error, flush=True)


def leave_session(visit):
    cookies = {}
    visit("/count", cookies)
    with open(f"{FOLDER}/cookie", "w") as file:
        file.write(cookies["session"])
