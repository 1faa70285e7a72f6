#!/usr/bin/env python3
"""Session and cache libraries, unchanged, against three real nodes. Needs `scripts/install deep`.

    tests/server/tools/applications_test.py build/release/bin/dunlin OnDunlin OnRedis

Each program in tests/server/applications gets a port, a folder and the number of a round. It checks
that what the round before has left is still there, uses its library, and leaves something for the
next round. OnRedis shows that the programs themselves are right.
"""
import os
import subprocess
import unittest

from real_cluster import PATIENCE_SECONDS, ClusterTest, ask, wait_until
from redis_server import start_redis

HERE = os.path.dirname(os.path.abspath(__file__))
PROGRAMS = os.path.join(HERE, "../applications")
INSTALLED = os.path.join(HERE, "../../../build/applications")
INTERPRETERS = {".js": ["node"], ".py": ["/usr/bin/python3", "-B"], ".php": ["php"]}


class Libraries:
    def run_round(self, program, library, port, number):
        self.assertTrue(os.path.exists(f"{INSTALLED}/installed"), "run scripts/install deep")
        done = subprocess.run(
            [*INTERPRETERS[os.path.splitext(program)[1]], f"{PROGRAMS}/{program}", library,
             str(port), self.directory, str(number)],
            env=os.environ | {"NODE_PATH": f"{INSTALLED}/node_modules",
                              "PYTHONPATH": f"{INSTALLED}/django/usr/lib/python3/dist-packages"},
            capture_output=True, text=True, timeout=PATIENCE_SECONDS)
        self.assertEqual((done.returncode, done.stdout), (0, "passed\n"),
                         f"{library}, round {number}:\n{done.stdout}{done.stderr}")

    def test_connect_redis(self):
        self.check("node_apps.js", "connect-redis")

    def test_keyv(self):
        self.check("node_apps.js", "keyv")

    def test_cache_manager(self):
        self.check("node_apps.js", "cache-manager")

    def test_django_sessions_and_cache(self):
        self.check("django_apps.py", "django")

    def test_django_redis(self):
        self.check("django_apps.py", "django-redis")

    def test_flask_session(self):
        self.check("flask_apps.py", "flask-session")

    def test_flask_caching(self):
        self.check("flask_apps.py", "flask-caching")

    def test_php_sessions(self):
        self.check("php_sessions.php", "phpredis")


class OnRedis(Libraries, ClusterTest):
    def check(self, program, library):
        port = start_redis(self)
        for number in (1, 2):
            self.run_round(program, library, port, number)


class OnDunlin(Libraries, ClusterTest):
    def check(self, program, library):
        cluster = self.cluster(3, "scan: cluster\n")
        ports = {name: clients for name, (clients, _) in cluster.ports.items()}
        for port in ports.values():
            wait_until(lambda: ask(port, "KEYS", "*") == [], "the cluster has its version")
        self.run_round(program, library, ports["n1"], 1)

        cluster.kill("n1")
        # A node that has answered since has seen its links to n1 close.
        self.assertEqual([ask(ports[name], "PING") for name in ("n2", "n3")], [b"PONG"] * 2)
        self.run_round(program, library, ports["n2"], 2)

        cluster.launch("n1")
        wait_until(lambda: ask(ports["n1"], "KEYS", "*"), "n1 serves")
        self.run_round(program, library, ports["n1"], 3)


if __name__ == "__main__":
    unittest.main()
