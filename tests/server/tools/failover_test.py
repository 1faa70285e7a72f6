#!/usr/bin/env python3
"""Libraries outlive their node, through Sentinel and through HAProxy, as docs/failover.md says.

    tests/server/tools/failover_test.py build/quick/bin/dunlin

Each program in tests/server/applications/failover writes to the cluster in DUNLIN_NODES in a loop,
and prints "ok" or "failed: " for each request. The pauses are printed, and not judged. Needs
`scripts/install deep`. Debian has no Jedis: set JEDIS_CLASSPATH to its jar and those that it needs.
"""
import contextlib
import os
import signal
import subprocess
import sys
import threading
import time
import unittest
from pathlib import Path

from peer_network import DividedCluster
from real_cluster import (SHIPPED_TIMING, Client, Cluster, ClusterTest, ReplyError, free_ports,
                          wait_until)

ROOT = Path(__file__).resolve().parents[3]
PROGRAMS = ROOT / "tests/server/applications/failover"
LOGINS = "password: secret\nusers:\n  - {name: watcher, password: looks, allow: []}\n"


class Program:
    def __init__(self, test, ports, *command):
        self.name = " ".join(os.path.basename(word) for word in command)
        self.process = test.enterContext(subprocess.Popen(
            command, stdout=subprocess.PIPE, text=True,
            env=os.environ | {"NODE_PATH": f"{ROOT}/build/applications/node_modules",
                              "DUNLIN_NODES": ",".join(f"127.0.0.1:{port}" for port in ports)}))
        self.successes, self.failures, self.failed_at = [], [], 0
        reader = threading.Thread(target=self.read)
        reader.start()
        test.addCleanup(reader.join)
        test.addCleanup(self.process.kill)

    def read(self):
        for line in self.process.stdout:
            if line == "ok\n":
                self.successes.append(time.monotonic())
            elif line.startswith("failed"):
                self.failures.append(line)
                self.failed_at = time.monotonic()


class Failover(ClusterTest):
    def start_cluster(self, settings, kind=Cluster):
        self.nodes = kind(f"{self.directory}/cluster", 3, SHIPPED_TIMING + settings)
        self.addCleanup(self.nodes.kill)
        self.nodes.login = ("secret",) if LOGINS in settings else ()
        self.ports = {name: ports[0] for name, ports in self.nodes.ports.items()}
        self.metrics = dict(zip(self.ports, free_ports(3)))
        self.launch(*self.ports)

    def launch(self, *names):
        for name in names:
            self.nodes.launch(name, "--listen-metrics", f"127.0.0.1:{self.metrics[name]}")
        self.await_health()

    def await_health(self):
        login = ["--password", *self.nodes.login] if self.nodes.login else []
        self.dunlin("cluster", "health", "--wait", "100s", "--address", self.nodes.address, *login)

    def await_successes(self):
        for program, had in [(program, len(program.successes)) for program in self.programs]:
            wait_until(lambda: len(program.successes) > had + 20, f"{program.name} succeeds")

    @contextlib.contextmanager
    def survive(self, what):
        self.await_successes()
        for program in self.programs:
            program.successes, program.failures = [time.monotonic()], []
        yield
        self.await_successes()
        for program in self.programs:
            times = program.successes[:]
            pause = max(later - earlier for earlier, later in zip(times, times[1:]))
            print(f"{what}: {program.name}: {pause:.2f} s, {len(program.failures)} failed")

    def freeze(self, name):
        with self.survive("freeze"):
            self.nodes.processes[name].send_signal(signal.SIGSTOP)
        self.nodes.processes[name].send_signal(signal.SIGCONT)
        self.await_health()

    def kill(self, name):
        with self.survive("kill"):
            self.nodes.kill(name)
        self.launch(name)

    def restart_all(self):
        with self.survive("rolling restart"):
            for name in self.ports:
                self.nodes.stop(name)
                self.await_successes()
                self.launch(name)


class Sentinels(Failover):
    def master(self):
        with Client(self.nodes.port, login=self.nodes.login) as client:
            port = int(client.ask("SENTINEL", "get-master-addr-by-name", "any")[1])
        return next(name for name in self.ports if self.ports[name] == port)

    def check(self, settings, *commands):
        self.start_cluster(settings)
        self.programs = [Program(self, self.ports.values(), *command) for command in commands]
        self.await_successes()
        self.freeze(self.master())
        self.kill(self.master())
        self.restart_all()
        for program in self.programs:
            self.assertEqual(program.failures, [], program.name)
        self.kill("n1")

    def test_libraries_with_a_login_of_their_own_for_sentinels(self):
        self.check(LOGINS, (sys.executable, PROGRAMS / "client.py"),
                   ("ruby", PROGRAMS / "client.rb"),
                   *(("node", PROGRAMS / "client.js", library)
                     for library in ("ioredis", "node-redis", "node-redis-resp3")))
        with Client(self.nodes.port) as client:
            for command in ("SENTINEL MASTERS", "SUBSCRIBE +switch-master", "ROLE"):
                self.assertRaisesRegex(ReplyError, "NOAUTH", client.ask, *command.split())
            client.ask("AUTH", "watcher", "looks")
            self.assertRaisesRegex(ReplyError, "NOPERM", client.ask, "GET", "redis-py")

    def test_libraries_that_cannot_log_in_to_sentinels(self):
        built = f"{self.directory}/go-redis"
        subprocess.run(["go", "build", "-o", built, PROGRAMS / "client.go"], check=True,
                       env=os.environ | {"GO111MODULE": "off", "GOPATH": "/usr/share/gocode",
                                         "GOCACHE": f"{ROOT}/build/go-cache"})
        self.check("", (built,), ("php", PROGRAMS / "client.php"))


class Partitions(Failover):
    def check(self, settings, *commands):
        """A client has left the node once 100 requests in a row succeed."""
        self.start_cluster(settings, DividedCluster)
        self.programs = [Program(self, self.ports.values(), *command) for command in commands]
        for name in self.ports:
            self.await_successes()
            self.nodes.cut, began = {name}, time.monotonic()
            wait_until(lambda: self.nodes.info(name)["serves_clients"] == "no", "it is unready")
            noticed = time.monotonic()
            for one in self.programs:
                wait_until(lambda: min(one.successes[-100:]) > max(one.failed_at, noticed),
                           f"{one.name} has left {name}")
                print(f"partition: {one.name}: fails for {max(one.failed_at - began, 0):.1f} s")
            self.nodes.cut = set()
            self.await_health()

    def test_sentinel_clients(self):
        self.check(LOGINS, (sys.executable, PROGRAMS / "client.py"),
                   *(("node", PROGRAMS / "client.js", one) for one in ("ioredis", "node-redis")))

    def test_cluster_clients(self):
        self.check("", *(("node", PROGRAMS / "client.js", one)
                         for one in ("ioredis-cluster", "node-redis-cluster")))

    def test_cluster_clients_with_few_keys_in_a_linearizable_cluster(self):
        commands = [("node", PROGRAMS / "client.js", "ioredis-cluster"),
                    ("node", PROGRAMS / "client.js", "node-redis-cluster"),
                    (sys.executable, PROGRAMS / "cluster_client.py")]
        self.check("redis_mode: both\nredirects: hosts\n"
                   "keyspaces: [{name: default, n: 3, linearizable: true}]\n",
                   *(("env", "KEYS=6", *command) for command in commands))

    def test_jedis(self):
        if not (path := os.environ.get("JEDIS_CLASSPATH")):
            print("SKIPPED: Jedis (JEDIS_CLASSPATH is not set)")
            return
        self.check("", *(("java", "-cp", path, PROGRAMS / "Client.java", mode)
                         for mode in ("sentinel", "cluster")))


class HAProxy(Failover):
    def ask(self, *words):
        with Client(self.port, login=self.nodes.login) as client:
            return client.ask(*words)

    def is_refused(self):
        with contextlib.suppress(ConnectionError):
            return not self.ask("PING")
        return True

    def test_the_shipped_file(self):
        self.start_cluster(LOGINS)
        self.port, = free_ports(1)
        text = (ROOT / "server/packaging/haproxy/haproxy.cfg").read_text()
        for name, port in self.ports.items():
            text = text.replace(f"10.0.0.{name[1:]}:7000 port 7900",
                                f"127.0.0.1:{port} port {self.metrics[name]}")
        self.assertNotIn("10.0.0.", text)
        file = Path(self.directory, "haproxy.cfg")
        file.write_text(text.replace(":6379", f":{self.port}"))
        self.servers.spawn("haproxy", "/usr/sbin/haproxy", "-db", "-f", file)
        wait_until(lambda: self.ask("PING"), "HAProxy answers")
        self.programs = [Program(self, [self.port], "node", PROGRAMS / "client.js", library)
                         for library in ("ioredis-plain", "node-redis-plain")]
        for fault in (self.freeze, self.kill):
            for name in self.ports:
                fault(name)
        self.restart_all()
        # Without a quorum, n1 still answers PING, but is not ready.
        self.nodes.kill("n2", "n3")
        wait_until(self.is_refused, "HAProxy sends nobody to n1")
        self.launch("n2", "n3")
        self.await_successes()


unittest.main()
