"""What clients and an operator see of a node whose clock stands alone."""
import os
import pathlib
import unittest

from real_cluster import DUNLIN, ClusterTest, ReplyError, ask, ask_all, wait_until

KEYS = [f"key:{i}" for i in range(60)]


class WrongClockTest(ClusterTest):
    def test_the_node_refuses_keys_and_the_tools_name_it_and_go_on(self):
        nodes = self.cluster(3)
        at = ("--address", nodes.address)
        wait_until(lambda: ask_all(nodes.port, [("SET", key, 1, "EX", 3600) for key in KEYS]),
                   "the keys are written")
        nodes.stop("n1")
        pathlib.Path(self.directory, "clock").write_text("7200\n")
        nodes.spawn("n1", DUNLIN + "_other_host", "serve", "--config", f"{nodes.directory}/n1.yaml",
                    env={**os.environ, "DUNLIN_HOST": self.directory})
        wait_until(lambda: nodes.info("n1")["clock_problem"], "n1 has heard the others")
        with self.assertRaisesRegex(ReplyError, "UNAVAILABLE.*clock"):
            ask(nodes.port, "GET", KEYS[0])
        self.assertEqual(nodes.info("n1")["serves_clients"], "no")
        for command in "health", "status":
            self.assertRegex(self.dunlin("cluster", command, *at, code=3),
                             "n1: serves no keys, because its clock is 2 hours ahead of those of")
        self.dunlin("cluster", "health", "--wait", "1s", *at, code=3)
        self.dunlin("export", f"{self.directory}/keys", *at)
        exported = pathlib.Path(self.directory, "keys").read_bytes()
        self.assertEqual([key for key in KEYS if f"{key}\r".encode() not in exported], [])
        other = nodes.ports["n2"][0]
        ask(other, "FLUSHDB")
        self.dunlin("import", f"{self.directory}/keys", *at)
        self.assertEqual(ask(other, "EXISTS", *KEYS), len(KEYS))


if __name__ == "__main__":
    unittest.main()
