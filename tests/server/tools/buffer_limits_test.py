#!/usr/bin/env python3
"""A value that a cluster has accepted can be read, however small its buffers are set.

    tests/server/tools/buffer_limits_test.py PATH/dunlin
"""
import os
import unittest

from real_cluster import Client, ClusterTest, ask, ask_all

KEYSPACES = ("keyspaces: [{name: default, r: 3, w: 3},\n"
             "            {name: cas, prefix: 'cas:', linearizable: true}]\n")
MIB = 1 << 20


class LargeValues(ClusterTest):
    def assert_links_held(self, cluster):
        for name in cluster.founders:
            self.assertNotIn("does not read its replies", cluster.log(name))

    def test_values_above_the_output_limits_are_read_also_after_the_limit_is_lowered(self):
        small = "peer_output: 1MiB, client_output: 64KiB"
        cluster = self.cluster(3, f"{KEYSPACES}limits: {{value: 6MiB, {small}}}\n")
        self.assertIn("limits.peer_output: raised to 24MiB, which limits.value needs",
                      cluster.log("n1"))
        values = {key: os.urandom(6 * MIB) for key in ("a", "b", "cas:a", "cas:b")}
        for key, value in values.items():
            self.assertEqual(ask(cluster.port, "SET", key, value), b"OK")

        def read_everywhere():
            for port, _ in cluster.ports.values():
                self.assertTrue(ask_all(port, [("GET", key) for key in values]) ==
                                list(values.values()))
                self.assertTrue(ask(port, "MGET", "a", "absent") == [values["a"], None])
            self.assert_links_held(cluster)

        read_everywhere()
        cluster.stop()
        cluster.settings = f"{KEYSPACES}limits: {{value: 1KiB, memory: 16MiB, {small}}}\n"
        cluster.start()
        read_everywhere()

    def test_siblings_are_read_although_together_they_exceed_the_limits(self):
        cluster = self.cluster(
            3, KEYSPACES + "limits: {value: 256KiB, peer_output: 1MiB, memory: 16MiB}\n")
        values = [os.urandom(MIB // 4) for _ in range(24)]
        with Client(cluster.port) as client:
            for value in values:
                client.ask("DSET", "k", "", value)
        for port, _ in cluster.ports.values():
            self.assertTrue(sorted(ask(port, "DGET", "k")[1:]) == sorted(values))
        self.assert_links_held(cluster)


if __name__ == "__main__":
    unittest.main()
