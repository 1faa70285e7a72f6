#!/usr/bin/python3
"""SCAN, KEYS and DBSIZE for plain and cluster clients of one host. Needs redis-cli."""
import subprocess
import unittest

import redis

from real_cluster import PATIENCE_SECONDS, ClusterTest, ask_all, wait_until

KEYS = sorted(b"key:%d" % i for i in range(600))


class EveryMaster(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(3)
        self.ports = [port for port, _ in self.nodes.ports.values()]
        wait_until(lambda: all(self.nodes.info(name)["members_up"] == "3"
                               for name in self.nodes.ports), "all are linked")
        ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS])

    def assert_plain_clients_see_all(self):
        for port in self.ports:
            with redis.Redis(port=port) as plain:
                self.assertEqual(sorted(plain.scan_iter(count=50)), KEYS)
                self.assertEqual(sorted(plain.keys()), KEYS)
                self.assertEqual(plain.dbsize(), len(KEYS))
                self.assertEqual(plain.info("keyspace")["db0"]["keys"], len(KEYS))

    def test_redis_cli_counts_each_key_once(self):
        said = subprocess.check_output(["redis-cli", "--cluster", "info", self.nodes.address],
                                       text=True, timeout=PATIENCE_SECONDS)
        self.assertIn(f"{len(KEYS)} keys in 3 masters", said)
        self.assert_plain_clients_see_all()

    def test_a_plain_client_that_has_used_the_keys_of_one_master_sees_all(self):
        with redis.Redis(port=self.nodes.port) as asking, \
                redis.Redis(port=self.nodes.port) as plain:
            asking.execute_command("CLUSTER SLOTS")
            share = list(asking.scan_iter())
            self.assertEqual(sorted(asking.keys()), KEYS)
            self.assertLess(len(share), len(KEYS))
            self.assertEqual({plain.get(key) for key in share}, {b"v"})
            plain.execute_command("CLUSTER NODES")
            self.assertEqual(sorted(plain.scan_iter(count=50)), KEYS)

    def test_redis_py_misses_no_key(self):
        client = self.enterContext(redis.RedisCluster(host="127.0.0.1", port=self.nodes.port))
        self.assertEqual(set(client.scan_iter(count=50)), set(KEYS))
        self.assertEqual({client.get(key) for key in KEYS}, {b"v"})
        self.assertEqual(set(client.scan_iter(count=50)), set(KEYS))
        for _ in range(2):
            self.assertEqual(sorted(client.keys()), KEYS)
            self.assertEqual(client.dbsize(), len(KEYS))
            client.nodes_manager.initialize()  # asks for the slots on a connection of the pool
        self.assert_plain_clients_see_all()


if __name__ == "__main__":
    unittest.main()
