"""The tools point out what an operator may have overlooked."""
import unittest

from real_cluster import ClusterTest, ask


class OversightsTest(ClusterTest):
    def test_two_nodes_with_three_replicas_are_degraded_but_may_be_restarted(self):
        at = ("--address", self.cluster(2).address)
        self.assertRegex(self.dunlin("cluster", "health", "--wait", *at),
                         "(?s)^DEGRADED.*has only 2 of its 3 replicas")
        for name in ("default", "cas"):
            self.dunlin("cluster", "keyspace", name, "n=2", "--now", "--wait", *at)
        self.assertNotIn("replicas", self.dunlin("cluster", "health", "--wait", *at))

    def test_status_names_checkpoints(self):
        node = self.cluster(1)
        for _ in range(2):
            ask(node.port, "SAVE")
        self.assertIn("n1: keeps the disk space of 2 checkpoints",
                      self.dunlin("cluster", "status", "--address", node.address))

    def test_a_node_with_tiny_settings_warns_and_serves(self):
        node = self.cluster(1, "store: {memtable: 1KiB}\n")
        self.assertEqual(ask(node.port, "SET", "key", "v"), b"OK")
        self.assertIn("store.memtable: is below 64KiB", node.log("n1"))
        self.assertEqual(node.log("n1").count("is below"), 1)


if __name__ == "__main__":
    unittest.main()
