#!/usr/bin/env python3
"""Session and cache libraries, unchanged, against three real nodes. Needs `scripts/install deep`.

    tests/server/tools/applications_test.py build/release/bin/dunlin OnDunlin OnRedis

Each program in tests/server/applications gets a port, a folder and the number of a round. It checks
that what the round before has left is still there, uses its library, leaves something for the next
round, and prints "passed". Then it serves requests from its standard input, one after the other:
"count 7" adds one to a number in session or cache entry 7, and "show 7" reads it. It prints the
number, or "failed: " and the library's error. OnRedis shows that the programs themselves are right.
"""
import collections
import os
import select
import signal
import subprocess
import tempfile
import unittest

from real_cluster import PATIENCE_SECONDS, ClusterTest, ask, wait_until
from redis_server import start_redis

HERE = os.path.dirname(os.path.abspath(__file__))
PROGRAMS = os.path.join(HERE, "../applications")
INSTALLED = os.path.join(HERE, "../../../build/applications")
INTERPRETERS = {".js": ["node"], ".py": ["/usr/bin/python3", "-B"], ".php": ["php"],
                ".rb": ["ruby"]}
# A loaded machine must not look like a dead node.
SETTINGS = """\
timing: {request_timeout: 30s, suspect_after: 30s, dead_after: 30s, gossip_interval: 200ms,
         handoff_interval: 200ms}
"""


class Application:
    """A program that has passed its round, and what each of its numbers may be."""

    def __init__(self, test, program, library, port, number):
        test.assertTrue(os.path.exists(f"{INSTALLED}/installed"), "run scripts/install deep")
        self.test, self.title = test, f"{library}, round {number}"
        self.errors = test.enterContext(tempfile.TemporaryFile())
        self.process = test.enterContext(subprocess.Popen(
            [*INTERPRETERS[os.path.splitext(program)[1]], f"{PROGRAMS}/{program}", library,
             str(port), test.directory, str(number)],
            env=os.environ | {"NODE_PATH": f"{INSTALLED}/node_modules",
                              "PYTHONPATH": f"{INSTALLED}/django/usr/lib/python3/dist-packages"},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.errors, bufsize=0))
        test.addCleanup(self.process.kill)
        self.names, self.waiting, self.failures = 0, collections.deque(), 0
        self.counted, self.in_doubt = collections.Counter(), collections.Counter()
        line = self.read_line()
        self.require(line == "passed\n", line)

    def require(self, condition, what):
        if not condition:
            self.errors.seek(0)
            self.test.fail(f"{self.title}: {what}\n{self.errors.read().decode()}")

    def has_output(self, seconds):
        return bool(select.select([self.process.stdout], [], [], seconds)[0])

    def read_line(self):
        self.require(self.has_output(PATIENCE_SECONDS), "no answer")
        return self.process.stdout.readline().decode()

    def send(self, requests):
        self.waiting += requests
        self.process.stdin.write("".join(f"{what} {name}\n" for what, name in requests).encode())

    def send_visitors(self, count):
        names = range(self.names, self.names + count)
        self.names += count
        self.send([(what, name) for name in names for what in ("count", "show", "count")])

    def take_answer(self, may_fail):
        """An acknowledged request counts once, and a failed one at most once."""
        (what, name), answer = self.waiting.popleft(), self.read_line()
        if may_fail and answer.startswith("failed: "):
            self.failures += 1
            self.in_doubt[name] += what == "count"
            return
        self.counted[name] += what == "count"
        right = [f"{self.counted[name] + more}\n" for more in range(self.in_doubt[name] + 1)]
        self.require(answer in right, f"{what} {name} gives {answer!r}, not one of {right}")

    def take_answers(self, may_fail=False):
        while self.waiting:
            self.take_answer(may_fail)

    def check_all_numbers(self):
        self.send([(what, name) for name in range(self.names) for what in ("count", "show")])
        self.take_answers()

    def end(self):
        self.process.stdin.close()
        self.require(self.process.wait(PATIENCE_SECONDS) == 0, "it ends with an error")


class Libraries:
    """`updates`: the commands with which a library sends updates while it serves requests."""

    def test_connect_redis(self):
        self.check("node_apps.js", "connect-redis", updates={"expire"})

    def test_keyv(self):
        self.check("node_apps.js", "keyv", updates=set())

    def test_cache_manager(self):
        self.check("node_apps.js", "cache-manager", updates=set())

    def test_django_sessions_and_cache(self):
        self.check("django_apps.py", "django", updates={"set", "incrby"})  # SET with NX

    def test_django_redis(self):
        self.check("django_apps.py", "django-redis", updates={"set"})

    def test_flask_session(self):
        self.check("flask_apps.py", "flask-session", updates=set())

    def test_flask_caching(self):
        self.check("flask_apps.py", "flask-caching", updates={"incrby"})

    def test_php_sessions(self):
        self.check("php_sessions.php", "phpredis", updates={"expire"})


class OnRedis(Libraries, ClusterTest):
    def check(self, program, library, updates):
        port = start_redis(self)
        Application(self, program, library, port, 1).end()
        application = Application(self, program, library, port, 2)
        application.send_visitors(4)
        application.check_all_numbers()
        application.end()


def count_errors(port):
    """How many error replies the node has given: of each kind, and to each command."""
    counts = collections.Counter()
    for line in ask(port, "INFO", "errorstats", "commandstats").decode().splitlines():
        name, _, fields = line.partition(":")
        if name.startswith(("errorstat_", "cmdstat_")):
            numbers = dict(field.split("=") for field in fields.split(","))
            counts[name] = int(numbers.get("count") or numbers["failed_calls"])
    return counts


class OnDunlin(Libraries, ClusterTest):
    def check(self, program, library, updates):
        cluster = self.cluster(3, SETTINGS)
        ports = {name: clients for name, (clients, _) in cluster.ports.items()}
        for port in ports.values():
            wait_until(lambda: ask(port, "KEYS", "*") == [], "the cluster has its version")
        Application(self, program, library, ports["n1"], 1).end()
        self.kill(cluster, "n1")
        Application(self, program, library, ports["n2"], 2).end()
        self.restart(cluster, "n1")

        application = Application(self, program, library, ports["n1"], 3)
        before = count_errors(ports["n1"])
        self.kill_under_requests(cluster, "n2", application, hangs_first=False)
        self.kill_under_requests(cluster, "n3", application, hangs_first=True)
        application.end()

        # Only an update can fail, and only as in doubt. django-redis also tries Lua.
        errors = count_errors(ports["n1"]) - before
        allowed = {"errorstat_INDOUBT", "errorstat_UNSUPPORTED",
                   *(f"cmdstat_{name}" for name in updates)}
        self.assertLessEqual(set(errors), allowed)
        self.assertEqual(application.failures, errors["errorstat_INDOUBT"], errors)

    def kill(self, cluster, name):
        cluster.kill(name)
        # A node that has answered since has seen its links to the killed one close.
        for other in cluster.processes:
            self.assertEqual(ask(cluster.ports[other][0], "PING"), b"PONG")

    def restart(self, cluster, name):
        cluster.launch(name)
        wait_until(lambda: ask(cluster.ports[name][0], "KEYS", "*"), f"{name} serves")
        self.dunlin("cluster", "health", "--wait", "100s", "--address", cluster.address)

    def kill_under_requests(self, cluster, name, application, hangs_first):
        """A node that runs may die at any point of a request. One that hangs first holds up the
        first update that it owns, so its death nearly always meets one."""
        if hangs_first:
            cluster.processes[name].send_signal(signal.SIGSTOP)
        application.send_visitors(30)
        while len(application.waiting) > 30 and application.has_output(1):
            application.take_answer(may_fail=False)
        self.kill(cluster, name)
        application.take_answers(may_fail=True)
        application.check_all_numbers()
        self.restart(cluster, name)
        application.check_all_numbers()


if __name__ == "__main__":
    unittest.main()
