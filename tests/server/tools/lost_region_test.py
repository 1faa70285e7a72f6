"""The nodes of one data centre give up another one that is destroyed, and had the majority."""
import fcntl
import os
import re
import shutil
import subprocess
import tempfile
import unittest

from real_cluster import DUNLIN, Cluster, ClusterTest, ReplyError, ask, ask_all, wait_until

SETTINGS = """timing: {request_timeout: 2s, gossip_interval: 100ms, anti_entropy_interval: 300ms}
keyspaces:
  - {name: default, prefix: '', n: {east: 3, west: 2}, r: local, w: local}
  - {name: cas, prefix: 'cas:', n: {east: 3, west: 2}, linearizable: true, home: east}
  - {name: orders, prefix: 'order:', n: {east: 3, west: 2}, r: 1, w: 5, sloppy: false}
"""
REGIONAL = """  - {name: cache, prefix: 'cache:', n: {east: 3}}
  - {name: own, prefix: 'own:', n: {west: 2}, linearizable: true}
"""
EAST, WEST = ("n1", "n2", "n3"), ("n4", "n5")
ORDERS = [f"order:{i}" for i in range(40)]


class Regions(Cluster):
    def place_of(self, name):
        return f"datacentre: {'east' if name in EAST else 'west'}, "


class LostRegionTest(ClusterTest):
    def begin(self, settings):
        self.nodes = Regions(tempfile.mkdtemp(dir=self.directory), 5, settings)
        self.addCleanup(self.nodes.kill)
        self.nodes.start()
        self.dunlin("cluster", "health", "--wait", "60s", "--address", self.nodes.address)
        self.west = self.nodes.ports["n4"][0]
        wait_until(lambda: ask_all(self.west, [("SET", key, "paid") for key in ORDERS]), "orders")

    def give_up(self, *words, code=0, through="n4"):
        return self.dunlin("cluster", "give-up", "--force", *words, "--address",
                           f"127.0.0.1:{self.nodes.ports[through][0]}", code=code)

    def test_locks_stay_stopped_until_the_named_losses_are_accepted(self):
        self.begin(SETTINGS)
        self.assertIn("answers: stop it first", self.give_up("--datacentre", "east", code=1))
        self.nodes.stop(*EAST)
        self.assertIn("of no member", self.give_up("--datacentre", "north", code=1))
        shown = self.give_up("--datacentre", "east", code=1)
        self.assertEqual([f"Keyspace {name} may lose" in shown
                          for name in ("default", "cas", "orders")], [True, True, False])
        with self.assertRaisesRegex(ReplyError, "UNAVAILABLE"):
            ask(self.west, "SET", "cas:lock", "west", "NX")

        shown = self.give_up("--datacentre", "east", "--accept-loss", "--wait")
        self.assertIn("Keyspace cas", shown)
        wait_until(lambda: ask(self.west, "INCR", "cas:counter"), "linearizable keys work")
        self.assertEqual(ask_all(self.west, [("GET", key) for key in ORDERS]), [b"paid"] * 40)
        self.assertEqual(ask(self.west, "SET", "order:new", "paid"), b"OK")

        self.nodes.launch("n1")
        wait_until(lambda: "was removed from the cluster" in self.nodes.log("n1"), "n1 is refused")

    def test_a_refusal_for_too_few_hosts_names_a_step_that_works(self):
        self.begin(SETTINGS)
        self.nodes.kill(*EAST, "n5")
        words = "--datacentre", "east", "--accept-loss"
        self.assertIn("only 1 host in data centre west, for 2 replicas. Start a lost node there "
                      "again, if need be on an empty disk", self.give_up("n5", *words, code=1))
        self.start_empty("n5")
        self.assertIn("the map can change again", self.give_up(*words))

    def lose_the_east_and_disks(self, *names):
        self.nodes.kill(*EAST, *names)
        self.start_empty(*names)

    def start_empty(self, *names):
        for name in names:
            shutil.rmtree(self.nodes.data(name))
            self.nodes.launch(name)
        for name in names:
            wait_until(lambda: self.nodes.info(name)["partitions_with_holes"] != "0", "holes")

    def test_one_command_also_accepts_the_named_loss_of_a_survivors_disk(self):
        self.begin(SETTINGS + "  - {name: pair, prefix: 'pair:', n: {east: 1, west: 1}}\n")
        self.lose_the_east_and_disks("n5")
        shown = self.give_up("--datacentre", "east", "--accept-loss", "--wait", "60s")
        self.assertIn("Keyspace pair may lose", shown)
        self.assertNotIn("not accepted", shown)
        wait_until(lambda: ask(self.west, "INCR", "cas:counter"), "linearizable keys work")

    def kill_after_the_forced_map(self, *words):
        """Its standard error is a full pipe, so it stops where it would say that all agreed."""
        reading, writing = os.pipe()
        self.addCleanup(os.close, reading)
        self.addCleanup(os.close, writing)
        os.write(writing, bytes(fcntl.fcntl(writing, fcntl.F_GETPIPE_SZ)))
        with subprocess.Popen([DUNLIN, "cluster", "give-up", "--force", *words, "--address",
                               f"127.0.0.1:{self.west}"],
                              stdout=subprocess.DEVNULL, stderr=writing) as command:
            try:
                wait_until(lambda: int(self.nodes.info("n4")["map_version"]) > 1000000, "forced")
            finally:
                command.kill()

    def test_a_killed_command_shows_and_accepts_its_loss_when_it_is_repeated(self):
        self.begin(SETTINGS + "  - {name: pair, prefix: 'pair:', n: {east: 1, west: 1}}\n")
        self.lose_the_east_and_disks("n5")
        words = "--datacentre", "east", "--accept-loss", "--wait", "30s"
        self.kill_after_the_forced_map(*words)
        self.assertNotIn("may lose", self.give_up("--datacentre", "east"))
        self.assertIn("Keyspace pair may lose", self.give_up(*words))
        wait_until(lambda: ask(self.west, "INCR", "cas:counter"), "linearizable keys work")
        self.assertIn("nothing is left to force", self.give_up(*words))
        self.nodes.kill("n5")
        self.assertIn("of no member", self.give_up("--datacentre", "wets", code=1))

    def test_a_repeated_command_accepts_no_loss_that_it_does_not_name(self):
        self.begin(SETTINGS + "  - {name: pair, prefix: 'pair:', n: {east: 1, west: 1}}\n"
                              "  - {name: own, prefix: 'own:', n: {west: 1}}\n")
        self.lose_the_east_and_disks("n5")
        self.kill_after_the_forced_map("--datacentre", "east", "--accept-loss")
        shown = self.give_up("--datacentre", "east", "--accept-loss")
        self.assertEqual(re.findall(r"Keyspace (\w+) may have lost", shown), ["own"])

    def test_a_loss_that_was_not_named_stays_reported(self):
        self.begin(SETTINGS + "  - {name: pair, prefix: 'pair:', n: {east: 1, west: 1}}\n"
                              "  - {name: own, prefix: 'own:', n: {west: 1}}\n")
        self.lose_the_east_and_disks("n5")
        shown = self.give_up("--datacentre", "east", "--accept-loss")
        self.assertEqual(re.findall(r"Keyspace (\w+) may have lost", shown), ["own"])
        self.assertNotIn("Keyspace own may lose", shown)
        self.assertIn("not accepted", shown)
        self.assertNotEqual(self.nodes.info("n5")["partitions_with_losses"], "0")

    def test_too_many_different_n_do_not_refuse_a_give_up(self):
        counts = ["{east: 3, west: 2}", "{east: 1, west: 1}", "2", "{east: 2, west: 1}", "3",
                  "{east: 2, west: 2}", "4", "{east: 1, west: 2}", "{east: 3, west: 1}",
                  "{west: 2}", "{east: 3}"]
        self.begin("keyspaces:\n" + "".join(
            f"  - {{name: k{i}, prefix: '{f'k{i}:' if i else ''}', n: {n}}}\n"
            for i, n in enumerate(counts)))
        self.nodes.kill(*EAST)
        shown = self.give_up("--datacentre", "east", "--move-to", "west", "--accept-loss", "--wait")
        self.assertRegex(shown, r"The n of keyspace k\d becomes \{west: \d\}")
        self.assertEqual(ask_all(self.west, [("SET", f"k{i}:", 1) for i in range(len(counts))]),
                         [b"OK"] * len(counts))

    def test_a_keyspace_without_another_data_centre_moves_only_where_the_operator_says(self):
        self.begin(SETTINGS + REGIONAL)
        self.nodes.stop(*EAST)
        words = "--datacentre", "east", "--accept-loss", "--wait"
        self.assertIn("would have no replica left", self.give_up(*words, code=1))
        self.assertIn("no member that stays", self.give_up(*words, "--move-to", "east", code=1))
        wait_until(lambda: ask(self.west, "SET", "own:counter", 1), "west serves its own keys")
        shown = self.give_up(*words, "--move-to", "west")
        self.assertEqual(("Keyspace cache" in shown, "Keyspace own" in shown), (True, False))
        self.assertEqual(ask(self.west, "INCR", "own:counter"), 2)
        wait_until(lambda: ask(self.west, "SET", "cache:page", "new"), "the cache takes writes")

    def test_nodes_that_are_given_up_in_a_plan_take_no_quorum_along_unasked(self):
        self.begin(SETTINGS)
        self.nodes.stop(*WEST)
        at = "--address", self.nodes.address
        self.dunlin("cluster", "keyspace", "default", "n=east:3", *at)
        self.dunlin("cluster", "keyspace", "cas", "n=east:3", *at)
        self.dunlin("cluster", "keyspace", "orders", "n=east:3", *at)
        for name in WEST:
            self.dunlin("cluster", "give-up", name, *at)
        shown = self.dunlin("cluster", "commit", *at, code=1)
        self.assertEqual(("Keyspace default" in shown, "Keyspace cas" in shown), (True, False))
        self.dunlin("cluster", "commit", "--accept-loss", "--wait", *at)

    def test_a_given_up_node_and_a_lost_disk_are_reported_as_a_loss(self):
        self.begin("keyspaces: [{name: default, n: {east: 2, west: 1}, linearizable: true}]\n")
        at = "--address", f"127.0.0.1:{self.west}"
        self.nodes.kill("n1", "n2")
        shutil.rmtree(self.nodes.data("n2"))
        self.dunlin("cluster", "give-up", "n1", "--now", *at)
        self.nodes.launch("n2")
        wait_until(lambda: self.nodes.info("n2")["partitions_with_losses"] != "0", "n2 reports")

    def test_no_forced_map_leaves_the_cluster_without_a_serving_node(self):
        self.begin(SETTINGS)
        self.assertIn("only nodes that join or leave", self.give_up(*EAST, *WEST, code=1))

    def test_a_minority_takes_no_lock_along(self):
        self.begin(SETTINGS)
        self.nodes.stop(*WEST)
        shown = self.give_up("--datacentre", "west", code=1, through="n1")
        self.assertEqual(("Keyspace default" in shown, "Keyspace cas" in shown), (True, False))


if __name__ == "__main__":
    unittest.main()
