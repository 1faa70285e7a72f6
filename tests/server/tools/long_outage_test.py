"""While a member is dead, expired values take no space, and are not sent to it afterwards."""
import os
import unittest

from real_cluster import ClusterTest, ask, ask_all, wait_until

COUNT, SIZE = 1000, 4000
KEY_BYTES_MAX = 200
TIMING = ("timing: {gossip_interval: 100ms, suspect_after: 1s, dead_after: 500ms,\n"
          "         request_timeout: 5s, handoff_interval: 500ms}\n")


class LongOutageTest(ClusterTest):
    def figure(self, name, field):
        return int(self.nodes.info(name)[field])

    def test_the_member_gets_the_keys_without_their_values(self):
        self.nodes = self.cluster(3, TIMING)
        old, lasting = os.urandom(SIZE), os.urandom(SIZE)
        ask(self.nodes.port, "SET", "session:0", old)
        wait_until(lambda: ask(self.nodes.ports["n3"][0], "DLOCAL", "session:0"), "n3 has it")
        self.nodes.stop("n3")
        ask(self.nodes.port, "SET", "lasting", lasting, "EX", 3600)
        ask_all(self.nodes.port,
                [("SET", f"session:{i}", os.urandom(SIZE), "EX", 3) for i in range(COUNT)])
        for name in "n1", "n2":
            wait_until(lambda: self.figure(name, "expired_values_shed") >= COUNT, f"{name} sheds")
            wait_until(lambda: self.figure(name, "hint_bytes") < COUNT * KEY_BYTES_MAX,
                       f"{name} sheds its hints")
        self.assertGreater(self.figure("n1", "hints_pending"), COUNT / 2)

        self.nodes.launch("n3")
        for name in "n1", "n2":
            wait_until(lambda: self.figure(name, "hints_pending") == 0, f"{name} has delivered")
        self.assertLess(self.figure("n3", "log_bytes_written"), COUNT * SIZE / 8)
        port = self.nodes.ports["n3"][0]
        self.assertEqual(ask(port, "DLOCAL", "lasting")[0][4], lasting)
        self.assertNotIn(old, [sibling[4] for sibling in ask(port, "DLOCAL", "session:0")])


if __name__ == "__main__":
    unittest.main()
