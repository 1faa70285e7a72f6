#!/usr/bin/env python3
"""Rate limiters and locks, unchanged, against three real nodes. Needs `scripts/install deep`.

    tests/server/tools/limiters_test.py build/release/bin/dunlin OnDunlin OnRedis

Each program in tests/server/applications gets a library, a port and a prefix for its keys. It
serves requests from its standard input: "hit a" asks a limit of 100 an hour, and "lock a",
"extend a" and "unlock a" work on a lock. It prints "yes", "no", or "failed: " and the library's
error. OnRedis shows that the programs themselves are right.
"""
import os
import select
import signal
import subprocess
import unittest
from pathlib import Path

import yaml
from applications_test import INSTALLED, INTERPRETERS, PROGRAMS, SETTINGS, count_errors
from real_cluster import PATIENCE_SECONDS, ClusterTest, ask, wait_until
from redis_server import start_redis

LIMIT = 100


def initial_settings(test):
    """A file of `dunlin init`, without the logins and without what places a node."""
    test.dunlin("init", *["127.0.0.1"] * 3, "--out", f"{test.directory}/init")
    file = yaml.safe_load(Path(test.directory, "init/n1.yaml").read_text())
    for key in ("node", "directory", "listen", "listen_peers", "cluster", "members", "password",
                "users"):
        del file[key]
    return yaml.safe_dump(file)


class Program:
    def __init__(self, test, program, library, port, prefix):
        self.test, self.port = test, port
        self.process = test.enterContext(subprocess.Popen(
            [*INTERPRETERS[os.path.splitext(program)[1]], f"{PROGRAMS}/{program}", library,
             str(port), prefix],
            env=os.environ | {"NODE_PATH": f"{INSTALLED}/node_modules"},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0))
        test.addCleanup(self.process.kill)

    def send(self, request, count=1):
        self.process.stdin.write(f"{request}\n".encode() * count)

    def has_answer(self, seconds):
        return bool(select.select([self.process.stdout], [], [], seconds)[0])

    def answer(self):
        self.test.assertTrue(self.has_answer(PATIENCE_SECONDS))
        answer = self.process.stdout.readline().decode().strip()
        self.test.assertRegex(answer, "^(yes$|no$|failed: .*(INDOUBT|UNAVAILABLE))")
        return answer

    def ask(self, request):
        self.send(request)
        return self.answer()


class Libraries:
    def test_rate_limit_redis(self):
        self.check(self.limit, "node_limiters.js", "rate-limit-redis")

    def test_rate_limiter_flexible(self):
        self.check(self.limit, "node_limiters.js", "rate-limiter-flexible")

    def test_limits(self):
        self.check(self.limit, "python_limiters.py", "limits")

    def test_django_redis_incr(self):
        self.check(self.limit, "python_limiters.py", "django-redis")

    def test_laravel_rate_limiter(self):
        self.check(self.limit, "php_limiters.php", "laravel")

    def test_laravel_throttle(self):
        self.check(self.limit, "php_limiters.php", "laravel-throttle")

    def test_redlock(self):
        self.check(self.lock, "node_limiters.js", "redlock")

    def test_redis_py_lock(self):
        self.check(self.lock, "python_limiters.py", "redis-py")

    def test_django_redis_lock(self):
        self.check(self.lock, "python_limiters.py", "django-redis")

    def test_laravel_lock(self):
        self.check(self.lock, "php_limiters.php", "laravel")

    def test_php_session_locking(self):
        self.check(self.lock, "php_limiters.php", "sessions")


class Uses:
    def limit(self, programs, number, kill):
        """The names of all rounds share a slot. A hit in doubt may count, and is not admitted."""
        request, ports = f"hit {{user}}{number}", {program.port for program in programs}
        doubts = -sum(count_errors(port)["errorstat_INDOUBT"] for port in ports)
        answers = [program.ask(request) for program in programs]  # Laravel's first is a race
        kill(lambda: [program.send(request, 60) for program in programs], programs[0])
        answers += [program.answer() for program in programs for _ in range(60)]
        doubts += sum(count_errors(port)["errorstat_INDOUBT"] for port in ports)
        self.assertIn(answers.count("yes"), range(LIMIT - doubts, LIMIT + 1), answers)
        self.assertEqual(programs[0].ask(request), "no")

    def lock(self, programs, number, kill):
        holder, other = programs
        self.assertEqual([holder.ask("lock report"), other.ask("lock report")], ["yes", "no"])
        kill(lambda: other.send("lock report", 3), other)
        self.assertNotIn("yes", [other.answer() for _ in range(3)])
        if not holder.process.args[1].endswith(".php"):  # these cannot extend one
            self.assertEqual(holder.ask("extend report"), "yes")
        self.assertEqual([other.ask("lock report"), holder.ask("unlock report")], ["no", "yes"])
        for program in programs:
            program.send("lock report")
        answers = [program.answer() for program in programs]
        self.assertEqual(sorted(answers), ["no", "yes"])
        self.assertEqual(programs[answers.index("yes")].ask("unlock report"), "yes")


def kill_none(send, _):
    send()


class WithRedis:
    def check(self, use, program, library, prefixes=("a:",)):
        port = start_redis(self)
        use([Program(self, program, library, port, prefixes[0]) for _ in range(2)], 0, kill_none)


class WithDunlin:
    def check(self, use, program, library, prefixes=("cas:", "")):
        """Each prefix is used without faults. With the last one, each node then dies once, also the
        key's owner."""
        cluster = self.cluster(3, SETTINGS + initial_settings(self))
        ports = {name: clients for name, (clients, _) in cluster.ports.items()}
        for port in ports.values():
            wait_until(lambda: ask(port, "KEYS", "*") == [], "the cluster has its version")
        programs = {}
        for prefix in prefixes:
            for earlier in programs.values():
                earlier.process.kill()
            programs = {name: Program(self, program, library, port, prefix)
                        for name, port in ports.items()}
            use([programs["n1"], programs["n2"]], 0, kill_none)
        for number, victim in enumerate(ports, 1):
            programs.pop(victim).process.kill()
            use(list(programs.values()), number,
                lambda send, first: self.kill_under(cluster, victim, send, first))
            cluster.launch(victim)
            wait_until(lambda: ask(ports[victim], "PING"), f"{victim} serves")
            self.dunlin("cluster", "health", "--wait", "100s", "--address", cluster.address)
            programs[victim] = Program(self, program, library, ports[victim], prefixes[-1])

    def kill_under(self, cluster, victim, send, first):
        """It hangs first, so that its death meets the requests that it owns."""
        cluster.processes[victim].send_signal(signal.SIGSTOP)
        send()
        first.has_answer(1)
        cluster.kill(victim)
        # A node that has answered since has seen its links to the killed one close.
        for other in cluster.processes:
            self.assertEqual(ask(cluster.ports[other][0], "PING"), b"PONG")


class OnRedis(Libraries, Uses, WithRedis, ClusterTest):
    pass


class OnDunlin(Libraries, Uses, WithDunlin, ClusterTest):
    pass


if __name__ == "__main__":
    unittest.main()
