"""A cluster's only founder does not become a second cluster when it loses its disk."""
import pathlib
import shutil
import unittest

from real_cluster import Cluster, ClusterTest, ask, wait_until


class SoleFounderTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.enterContext(Cluster(self.directory, 1))

    def assert_refuses_to_start(self, *options):
        self.nodes.launch("n1", *options)
        self.assertEqual(self.nodes.exit_code("n1"), 2)
        self.assertRegex(self.nodes.log("n1").splitlines()[-1], "`join: .*--found")

    def found(self):
        self.dunlin("serve", "--config", f"{self.directory}/n1.yaml", "--found")

    def grow_and_lose_the_disk(self):
        """n1 has then accepted a write alone, has been dialled by n2, and was killed."""
        nodes, at = self.nodes, ("--address", self.nodes.address)
        nodes.start()
        ask(nodes.port, "SET", "old", "v")
        nodes.launch("n2", "--join", nodes.address)
        nodes.await_log("n2", "is planned")
        self.dunlin("cluster", "commit", "--wait", *at)
        nodes.stop()
        shutil.rmtree(nodes.data("n1"))
        nodes.start()
        ask(nodes.port, "SET", "alone", "v")
        ask(nodes.port, "SAVE")
        nodes.launch("n2", "--join", nodes.address)
        nodes.await_log("n1", "has lost the map")
        nodes.kill("n1")

    def test_the_refusal_outlasts_a_crash_and_join_ends_it(self):
        self.grow_and_lose_the_disk()
        self.assert_refuses_to_start()
        wait_until(lambda: self.nodes.info("n2"), "n2 answers")
        self.nodes.launch("n1", "--join", f"127.0.0.1:{self.nodes.ports['n2'][0]}")
        self.nodes.wait()
        wait_until(lambda: self.nodes.contents() == {b"old": [b"v"]}, "n1 has rejoined")
        self.assertEqual(self.nodes.info("n1")["checkpoints"], "0")
        self.assertIn("alone", self.dunlin("store", "dump", f"{self.nodes.data('n1')}/before-join"))

    def test_a_node_that_is_rightly_alone_gets_its_data_back_and_ignores_the_stranger(self):
        self.grow_and_lose_the_disk()
        self.found()
        refusals = self.nodes.log("n1").count("of another cluster")
        self.nodes.launch("n1")
        self.nodes.await_log("n1", "of another cluster", refusals + 1)
        self.nodes.stop()
        self.nodes.start()
        self.assertEqual(ask(self.nodes.port, "GET", "alone"), b"v")

    def test_a_founder_whose_stored_map_is_damaged_stays_in_its_cluster(self):
        self.damage_the_map(is_restored=False)

    def test_so_does_one_that_is_restored_from_a_backup(self):
        self.damage_the_map(is_restored=True)

    def damage_the_map(self, is_restored):
        nodes = self.nodes
        nodes.settings += "store: {compression: none}\n"
        nodes.start()
        ask(nodes.port, "SET", "old", "v")
        nodes.launch("n2", "--join", nodes.address)
        nodes.await_log("n2", "is planned")
        self.dunlin("cluster", "commit", "--wait", "--address", nodes.address)
        identity = nodes.info("n1")["cluster_id"]
        backups = f"{self.directory}/backups"
        self.dunlin("backup", "create", backups, "--address", nodes.address)
        nodes.stop()
        if is_restored:
            shutil.rmtree(nodes.data("n1"))
            self.dunlin("backup", "restore", backups, "--node", "n1", "--dir", nodes.data("n1"))
        address = b"127.0.0.1:%d" % nodes.ports["n2"][1]
        for table in pathlib.Path(nodes.data("n1")).glob("*.table"):
            table.write_bytes(table.read_bytes().replace(address, address[::-1]))
        nodes.launch("n1")
        nodes.await_log("n1", "a block cannot be read")
        nodes.launch("n2", "--join", nodes.address)
        wait_until(lambda: nodes.info("n1")["cluster_id"] == identity or
                   "another cluster" in nodes.log("n1"), "n1 has met n2")
        self.assertNotIn("another cluster", nodes.log("n1"))
        wait_until(lambda: ask(nodes.port, "GET", "old") == b"v", "n1 serves")

    def test_founding_happens_once(self):
        self.nodes.settings += "founding: once\n"
        self.assert_refuses_to_start()
        self.found()
        self.nodes.start()
        self.nodes.stop()
        shutil.rmtree(self.nodes.data("n1"))
        self.assert_refuses_to_start()

    def test_a_node_that_other_machines_can_reach_needs_founding_by_default(self):
        everywhere = "--password", "a long secret", "--listen-peers", "0.0.0.0:1"
        behind_a_proxy = "--advertise-peers", f"db1.example:{self.nodes.ports['n1'][1]}"
        for options in everywhere, behind_a_proxy:
            self.assert_refuses_to_start(*options)
        self.found()
        self.nodes.launch("n1", *behind_a_proxy)
        self.nodes.wait()
        self.nodes.stop()
        shutil.rmtree(self.nodes.data("n1"))
        self.assert_refuses_to_start(*behind_a_proxy)
        self.nodes.launch("n1", "--founding", "always", *behind_a_proxy)
        self.nodes.wait()

    def test_a_node_on_loopback_or_with_data_needs_no_founding(self):
        for options in (), ("--founding", "once"):
            self.nodes.launch("n1", *options)
            self.nodes.wait()
            self.nodes.stop()

    def test_init_protects_a_sole_founder_on_loopback_too(self):
        out = pathlib.Path(self.directory, "files")
        self.assertIn("--found", self.dunlin("init", "localhost", "--out", out))
        self.dunlin("init", "localhost", "--join", out / "n1.yaml")
        self.assertIn("founding: once", (out / "n1.yaml").read_text())
        self.assertNotIn("founding:", (out / "n2.yaml").read_text())

    def test_the_ticket_of_init_founds_once(self):
        self.dunlin("init", "localhost", "--out", self.directory)
        self.nodes.settings += "founding: once\n"
        self.nodes.start()
        self.nodes.stop()
        shutil.rmtree(self.nodes.data("n1"))
        self.assert_refuses_to_start()


if __name__ == "__main__":
    unittest.main()
