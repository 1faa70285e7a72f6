#!/usr/bin/env python3
"""An operator gets into a node whose clients have used up limits.clients.

    tests/server/tools/operator_access_test.py PATH/dunlin
"""
import hashlib
import os
import resource
import unittest
import urllib.request
from unittest import mock

from real_cluster import (DUNLIN, Client, Cluster, ClusterTest, ReplyError, free_ports,
                          wait_until)

LIMIT, RESERVE = 20, 16
FULL = "^ERR max number of clients reached$"
LIMITS = f"limits: {{clients: {LIMIT}}}\n"
USERS = ("password: of-the-operator\n"
         "users: [{name: app, keys: ['*'], allow: [read, write], password_sha256: '%s'}]\n"
         % hashlib.sha256(b"of-the-app").hexdigest())
APP, OPERATOR = ("app", "of-the-app"), ("of-the-operator",)


class Access(ClusterTest):
    def connect(self, port, login=()):
        return self.enterContext(Client(port, login=login))

    def fill(self, port, login=()):
        """Opens connections until one is refused, and returns the others."""
        held = []
        with self.assertRaisesRegex(ReplyError, FULL):
            while len(held) < 2000:
                client = self.connect(port, login)
                client.ask("PING")
                held.append(client)
        return held

    def reload_with(self, cluster, settings, until="has reloaded"):
        cluster.configure("n1", f"cluster: shop\npartitions: 16\n{settings}{cluster.members()}")
        cluster.reload("n1", until=until)

    def test_the_tools_work_on_a_full_cluster_without_passwords(self):
        cluster = self.cluster(3, LIMITS)
        at = ("--address", cluster.address)
        self.dunlin("cluster", "health", "--wait", "100s", *at)
        self.dunlin("put", "k", "v", *at)
        for port, _ in cluster.ports.values():
            self.fill(port)
        self.assertNotIn("UNREACHABLE", self.dunlin("cluster", "status", *at))
        for words in (("cluster", "health"), ("cluster", "address"), ("copies", "k"),
                      ("cluster", "weight", "n1", "2"), ("cluster", "plan"), ("cluster", "cancel"),
                      ("cluster", "upgrade"), ("cluster", "scrub"), ("checkpoint", "create"),
                      ("cluster", "keyspace", "locks", "prefix=lock:", "--now", "--wait"),
                      ("cluster", "probe", f"{self.directory}/measured", "--seconds", "1"),
                      ("backup", "create", f"{self.directory}/backup"),
                      ("export", f"{self.directory}/keys"), ("import", f"{self.directory}/keys")):
            with self.subTest(words):
                self.dunlin(*words, *at)

    def test_an_operator_finds_and_ends_the_application(self):
        cluster = Cluster(f"{self.directory}/cluster", 1, LIMITS + USERS)
        self.addCleanup(cluster.kill)
        cluster.login = OPERATOR
        cluster.start()
        self.fill(cluster.port, APP)
        with self.assertRaisesRegex(ReplyError, FULL):
            self.connect(cluster.port).ask("HELLO", 2, "AUTH", *APP)
        with mock.patch.dict(os.environ, DUNLIN_PASSWORD=OPERATOR[0]):
            self.dunlin("cluster", "health", "--wait", "100s", "--address", cluster.address)
        operator = self.connect(cluster.port)
        with self.assertRaisesRegex(ReplyError, "^NOAUTH"):
            operator.ask("CLIENT", "LIST")
        with self.assertRaisesRegex(ReplyError, "^WRONGPASS"):
            operator.ask("AUTH", "a-guess")
        operator.ask("AUTH", *OPERATOR)
        self.assertEqual(operator.ask("CLIENT", "LIST").count(b" user=app "), LIMIT)
        operator.ask("RESET")
        with self.assertRaisesRegex(ReplyError, "^NOAUTH"):
            operator.ask("CLIENT", "LIST")
        operator.ask("AUTH", *OPERATOR)
        self.assertEqual(operator.ask("CLIENT", "KILL", "USER", "app"), LIMIT)
        self.assertEqual(self.connect(cluster.port, APP).ask("SET", "k", "v"), b"OK")

    def test_no_leak_uses_up_the_reserve(self):
        metrics = f"127.0.0.1:{free_ports(1)[0]}"
        cluster = self.cluster(1, f"{LIMITS}listen_metrics: {metrics}\n")
        held = self.fill(cluster.port)
        operator = self.connect(cluster.port)
        operator.ask("CLIENT", "LIST")
        for greeting in (), ("INFO",), ("CONFIG", "GET", "save"), ("CLIENT", "SETNAME", "app"):
            leaked = []
            for _ in range(2 * RESERVE):
                leaked.append(self.connect(cluster.port))
                if greeting:
                    leaked[-1].ask(*greeting)
            with self.assertRaisesRegex(ReplyError, FULL):
                leaked[0].receive()
            self.assertEqual(operator.ask("PING"), b"PONG")
        with self.assertRaisesRegex(ReplyError, FULL):
            leaked[-1].ask("SET", "k", "v")
        self.assertRaises(ConnectionError, leaked[-1].receive)
        self.assertIsNone(held[0].ask("GET", "k"))
        # Clients that look like operators leave half of it to newcomers.
        for _ in range(2 * RESERVE):
            self.connect(cluster.port).ask("SLOWLOG", "LEN")
        late = self.connect(cluster.port)
        for _ in range(RESERVE // 2 - 1):
            self.connect(cluster.port).ask("INFO")
        self.assertEqual(late.info()["connected_clients"], str(LIMIT + RESERVE))
        with urllib.request.urlopen(f"http://{metrics}/metrics") as page:
            self.assertRegex(page.read().decode(), rf"(?m)^dunlin_reserved_clients\b.* {RESERVE}$")
        self.assertIn(b"cmd=ping", late.ask("CLIENT", "LIST"))

    def test_a_reload_raises_and_lowers_the_limit(self):
        cluster = self.cluster(1, "limits: {clients: 20, memory: 16MiB}\n")
        held = self.fill(cluster.port)
        waiting = self.connect(cluster.port)
        waiting.ask("INFO")
        self.reload_with(cluster, "limits: {clients: 30, memory: 16MiB}\n")
        self.assertEqual(waiting.ask("PING"), b"PONG")
        held += [waiting] + self.fill(cluster.port)
        self.assertEqual(len(held), 30)
        self.reload_with(cluster, "limits: {clients: 5, memory: 16MiB}\n")
        self.assertEqual(self.fill(cluster.port), [])
        self.assertEqual({client.ask("PING") for client in held}, {b"PONG"})
        self.assertEqual(cluster.info("n1")["maxclients"], "5")
        self.assertNotIn("need a restart", cluster.log("n1"))
        self.reload_with(cluster, "limits: {clients: 9000, memory: 64MiB}\n")
        self.assertIn("takes 4096 clients at once, not 9000", cluster.log("n1"))

    def test_a_reload_goes_as_far_as_the_descriptors(self):
        cluster = Cluster(f"{self.directory}/cluster", 1)
        self.addCleanup(cluster.kill)
        cluster.configure("n1", f"cluster: shop\npartitions: 16\n{LIMITS}{cluster.members()}")
        cluster.spawn("n1", DUNLIN, "serve", "--config", f"{cluster.directory}/n1.yaml",
                      preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (300, 300)))
        cluster.wait()
        self.reload_with(cluster, "limits: {clients: 1000}\n")
        self.assertIn("not 1000: the system allows 300 file descriptors", cluster.log("n1"))
        held = self.fill(cluster.port)
        self.assertGreater(len(held), 100)
        for _ in range(200):
            self.connect(cluster.port)
        self.assertEqual(held[0].ask("SET", "k", "v"), b"OK")
        self.assertEqual(self.connect(cluster.port).ask("SAVE"), b"OK")
        self.assertNotIn("cannot accept", cluster.log("n1"))
        resource.prlimit(cluster.processes["n1"].pid, resource.RLIMIT_NOFILE, (100, 100))
        self.reload_with(cluster, LIMITS, until="cannot reload")
        wait_until(lambda: held[0].info()["reload_failed"] == "1", "it shows the failure")
        self.assertGreater(int(held[0].info()["maxclients"]), 100)


if __name__ == "__main__":
    unittest.main()
