"""A dead node is given up by the commit that removes it, unless another node may need its data."""
import unittest

from real_cluster import ClusterTest, ask, ask_all, wait_until

KEYS = [f"key:{i}" for i in range(200)]
TIMING = "timing: {gossip_interval: 200ms, suspect_after: 1s, dead_after: 1s}\n"
GIVEN_UP = "n4 is dead, and is given up"


class DeadNodeTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(5, TIMING)
        self.at = ("--address", self.nodes.address)
        ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS])
        for name in self.nodes.founders:
            wait_until(lambda: not any(row[b"may_have_more"] for row in self.members(name)),
                       f"{name} has seen all others without hints")

    def members(self, name):
        rows = ask(self.nodes.ports[name][0], "CLUSTER", "MEMBERS")
        return [dict(zip(row[::2], row[1::2])) for row in rows]

    def start(self, name):
        self.nodes.launch(name)
        wait_until(lambda: sum(row[b"reached"] for row in self.members(name)) >= 4,
                   f"{name} is back")
        wait_until(lambda: sum(row[b"reached"] for row in self.members("n1")) >= 4,
                   f"n1 reaches {name}")

    def change(self, *words, code=0):
        return self.dunlin("cluster", *words, *self.at, code=code)

    def assert_gone(self):
        wait_until(lambda: len(self.members("n1")) == 4, "n4 is no member")
        self.assertEqual(set(ask_all(self.nodes.port, [("GET", key) for key in KEYS])), {b"v"})

    def test_an_orderly_restart_blocks_neither_a_backup_nor_the_removal(self):
        self.nodes.kill("n4")
        self.nodes.stop("n2")
        self.start("n2")
        self.dunlin("backup", "create", f"{self.directory}/backups", *self.at)
        self.assertIn(GIVEN_UP, self.change("remove", "n4", "--now", "--wait"))
        self.assert_gone()

    def test_an_orderly_restart_does_not_hide_the_crash_before_it(self):
        self.nodes.kill("n4")
        self.nodes.kill("n2")
        self.start("n2")
        self.nodes.stop("n2")
        self.start("n2")
        said = self.change("remove", "n4", "--now")
        self.assertIn("n2 must compare with it after a restart", said)
        self.assertNotIn(GIVEN_UP, said)
        self.assertIn("`dunlin cluster give-up n4 --now`", self.change("remove", "n4", "--now"))

    def test_a_repeated_removal_gives_up_a_node_that_the_first_had_to_wait_for(self):
        self.nodes.kill("n4")
        self.nodes.stop("n2")
        self.assertNotIn(GIVEN_UP, self.change("remove", "n4", "--now"))
        self.start("n2")
        self.assertIn("`dunlin cluster remove n4 --now`", self.change("plan"))
        self.assertIn(GIVEN_UP, self.change("remove", "n4", "--now", "--wait"))
        self.assert_gone()


if __name__ == "__main__":
    unittest.main()
