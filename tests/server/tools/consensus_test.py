"""Linearizable keyspaces on real processes, with the tools and with redis-py."""
import concurrent.futures
import pathlib
import re
import time
import unittest

import redis
from real_cluster import Cluster, ClusterTest, ReplyError, ask, wait_until


class Consensus(ClusterTest):
    def settings_of_init(self):
        self.dunlin("init", *["127.0.0.1"] * 3, "--out", f"{self.directory}/files")
        text = pathlib.Path(self.directory, "files/n1.yaml").read_text()
        return re.search(r"^keyspaces:\n(  .*\n)+", text, re.M)[0]

    def test_a_founder_that_never_starts_is_given_up_and_the_locks_stay(self):
        cluster = Cluster(f"{self.directory}/cluster", 3, self.settings_of_init())
        self.addCleanup(cluster.kill)
        at = ("--address", cluster.address)
        for name in ("n1", "n2"):
            cluster.launch(name)
        wait_until(lambda: ask(cluster.port, "PING"), "n1 takes clients")
        self.dunlin("cluster", "give-up", "n3", "--now", "--wait", *at)
        self.dunlin("cluster", "upgrade", "--wait", "2m", *at)
        wait_until(lambda: ask(cluster.port, "HSET", "cas:h", "f", "v") >= 0, "hashes are offered")

    def test_the_keyspace_of_init_loses_no_increment_with_a_member_down(self):
        cluster = self.cluster(3, self.settings_of_init())
        wait_until(lambda: ask(cluster.port, "SET", "cas:n", 0), "the cluster has its version")
        cluster.processes["n3"].kill()
        for name in ("n1", "n2"):
            wait_until(lambda: ask(cluster.ports[name][0], "SET", "cas:n", 0), "n3 is missed")

        def add_one(pipeline):
            count = int(pipeline.get("cas:n"))
            pipeline.multi()
            pipeline.set("cas:n", count + 1)

        def work(name):
            with redis.Redis("127.0.0.1", cluster.ports[name][0]) as client:
                for _ in range(10):
                    client.transaction(add_one, "cas:n")

        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            list(pool.map(work, ["n1", "n2"] * 2))
        self.assertEqual(ask(cluster.port, "GET", "cas:n"), b"40")
        self.dunlin("put", "cas:n", "text", "--address", cluster.address)
        self.assertEqual(ask(cluster.port, "GET", "cas:n"), b"text")
        self.dunlin("del", "cas:n", "--address", cluster.address)
        self.assertIsNone(ask(cluster.port, "GET", "cas:n"))

    def test_keys_from_before_keep_one_value_also_through_a_restore_and_an_import(self):
        cluster = self.cluster(3)
        at, backup = ("--address", cluster.address), f"{self.directory}/backup"
        wait_until(lambda: ask(cluster.port, "INCRBY", "lock:n", 5), "the cluster has its version")
        for value in ("a", "b"):
            ask(cluster.port, "DSET", "lock:s", "", value)
        self.dunlin("backup", "create", backup, *at)
        said = self.dunlin("cluster", "keyspace", "locks", "prefix=lock:", "linearizable=true", *at)
        self.assertIn("becomes linearizable", said)
        self.dunlin("cluster", "commit", *at)
        wait_until(lambda: ask(cluster.port, "WATCH", "lock:s"), "the change has ended")
        self.assertEqual(ask(cluster.port, "DGET", "lock:s")[1:], [b"b"])
        self.assertEqual(ask(cluster.port, "INCR", "lock:n"), 6)
        with self.assertRaisesRegex(ReplyError, "linearizable"):
            ask(cluster.port, "DSET", "lock:s", "", "c")
        ask(cluster.port, "SET", "lock:s", "later", "IFEQ", "b", "EX", 1000)
        self.dunlin("export", f"{self.directory}/keys", *at)

        said = self.dunlin("backup", "restore", backup, "--overwrite", *at, code=3)
        self.assertIn("has siblings, one value loaded", said)
        self.assertEqual(ask(cluster.port, "MGET", "lock:n", "lock:s"), [b"5", b"b"])
        self.dunlin("import", f"{self.directory}/keys", *at)
        self.assertEqual(ask(cluster.port, "MGET", "lock:n", "lock:s"), [b"6", b"later"])
        self.assertGreater(ask(cluster.port, "TTL", "lock:s"), 0)

    def test_on_and_off_again_fails_no_request_and_restores_the_settings(self):
        cluster = self.cluster(3, "keyspaces: [{n: 3, r: 1, w: 3, pw: 1, siblings: error}]\n")
        at = ("--address", cluster.address)
        wait_until(lambda: ask(cluster.port, "INCR", "ready"), "the cluster has its version")

        def settings():
            return re.findall(rb"default_\w+:\w+", ask(cluster.port, "INFO", "cluster"))

        def change():
            for mode in "true", "false":
                self.dunlin("cluster", "keyspace", "default", f"linearizable={mode}", "--now",
                            "--wait", *at)

        before, count = settings(), 0
        self.assertIn(b"default_w:3", before)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            changing = pool.submit(change)
            while not changing.done():
                for port, _ in cluster.ports.values():
                    count += 1
                    self.assertEqual(ask(port, "INCR", "n"), count)
                    ask(port, "SET", "k", count)
                    self.assertEqual(int(ask(cluster.port, "GET", "k")), count)
                time.sleep(0.01)
            changing.result()
        self.assertEqual(settings(), before)
        for value in "ab":
            ask(cluster.port, "DSET", "s", "", value)
        with self.assertRaisesRegex(ReplyError, "SIBLINGS"):
            ask(cluster.port, "GET", "s")


unittest.main()
