"""Empty directories found a cluster only when an operator says so, and only once."""
import os
import pathlib
import shutil
import subprocess
import time
import unittest

from real_cluster import (DUNLIN, Cluster, ClusterTest, ReplyError, adjacent_free_ports, ask,
                          free_ports, wait_until)

ADVICE = "for one node only: "
# An unmarked node takes clients after half of this, if a member is down.
SOON = "timing: {request_timeout: 4s}\n"


class FoundingTest(ClusterTest):
    def unmarked(self, count, settings=""):
        nodes = self.enterContext(Cluster(f"{self.directory}/nodes", count, settings))
        nodes.unmarked.clear()
        return nodes

    def mark(self, nodes, name):
        self.dunlin("serve", "--found", "--dir", nodes.data(name))
        return pathlib.Path(nodes.data(name), "may-found")

    def assert_waits(self, nodes, *names):
        """Starts them, or all founders."""
        for name in names or nodes.founders:
            nodes.launch(name)
        for name in names or nodes.founders:
            wait_until(lambda: nodes.info(name)["founding_warning"], f"{name} waits")
            for command in ("GET", "k"), ("SET", "k", "v"), ("SET", "cas:lock", "second", "NX"):
                with self.assertRaisesRegex(ReplyError, "^UNAVAILABLE.*Mount the volumes.*--found"):
                    ask(nodes.ports[name][0], *command)
            self.assertEqual(nodes.info(name)["cluster_id"], "")

    def await_health(self, nodes):
        self.dunlin("cluster", "health", "--wait", "100s", "--address", nodes.address)

    def fill(self, nodes):
        self.await_health(nodes)
        ask(nodes.port, "SET", "k", "old")
        ask(nodes.port, "SET", "cas:lock", "first", "NX")

    def assert_filled(self, nodes):
        self.await_health(nodes)
        self.assertEqual(ask(nodes.port, "GET", "k"), b"old")
        self.assertIsNone(ask(nodes.port, "SET", "cas:lock", "second", "NX"))

    def unmount(self, nodes):
        nodes.stop()
        for name in nodes.founders:
            os.rename(nodes.data(name), nodes.data(name) + ".volume")
            os.mkdir(nodes.data(name))

    def mount(self, nodes, name):
        shutil.rmtree(nodes.data(name))
        os.rename(nodes.data(name) + ".volume", nodes.data(name))


class SeveralFoundersTest(FoundingTest):
    def test_nodes_without_their_volumes_serve_nothing_until_these_return(self):
        nodes = self.cluster(3)
        self.fill(nodes)
        self.unmount(nodes)
        self.assert_waits(nodes)
        for command in "health", "status":
            said = self.dunlin("cluster", command, "--address", nodes.address, code=4)
            self.assertRegex(said, "0 of 3 nodes serve\n.*has no data.*Mount the volumes.*--found")
        nodes.stop()
        self.assert_waits(nodes)  # to have waited is no past
        nodes.stop()
        for name in nodes.founders:
            self.mount(nodes, name)
        nodes.start()
        self.assert_filled(nodes)

    def test_volumes_may_return_one_by_one_to_nodes_that_wait(self):
        nodes = self.cluster(3)
        self.fill(nodes)
        self.unmount(nodes)
        self.assert_waits(nodes)
        for name in nodes.founders:
            nodes.stop(name)
            self.mount(nodes, name)
            nodes.launch(name)
            wait_until(lambda: all(nodes.info(one)["write_floor_valid"] == "1" and
                                   nodes.info(one)["partitions_not_held"] == "0"
                                   for one in nodes.founders), "all have compared")
        self.assert_filled(nodes)

    def test_the_logged_command_founds_a_cluster_that_waits_and_only_once(self):
        nodes = self.unmarked(3)
        self.assert_waits(nodes)
        nodes.await_log("n2", ADVICE)
        command = nodes.log("n2").split(ADVICE)[1].splitlines()[0]
        subprocess.run(command, shell=True, check=True, cwd="/", env={}, capture_output=True)
        self.fill(nodes)
        wait_until(lambda: "may-found" not in os.listdir(nodes.data("n2")), "the mark is used up")

    def test_a_first_start_that_is_killed_can_still_found(self):
        nodes = self.unmarked(3, SOON)
        mark = self.mark(nodes, "n1")
        nodes.launch("n1")
        nodes.await_log("n1", "takes clients")
        nodes.kill("n1")
        self.assertTrue(mark.exists())
        nodes.start()
        self.fill(nodes)

    def test_one_mark_lets_founders_serve_while_another_is_late(self):
        nodes = self.unmarked(3, SOON + "keyspaces: [{name: default, n: 1, r: 1, w: 1}]\n")
        self.assert_waits(nodes, "n1", "n2")
        self.mark(nodes, "n2")
        wait_until(lambda: not nodes.info("n1")["founding_warning"], "n1 has heard of the mark")
        served = 0
        for i in range(100):
            try:
                served += ask(nodes.port, "SET", f"key{i}", "v") == b"OK"
            except ReplyError as error:
                self.assertNotIn("--found", str(error))
        self.assertTrue(0 < served < 100, served)

    def test_a_mark_that_was_never_used_lapses(self):
        nodes = self.unmarked(3)
        long_ago = time.time() - 3700
        os.utime(self.mark(nodes, "n3"), (long_ago, long_ago))
        self.assert_waits(nodes)

    def test_nodes_that_are_all_restored_need_no_mark(self):
        nodes, backups = self.cluster(2), f"{self.directory}/backups"
        self.await_health(nodes)  # without keys, so that only their records tell of a past
        self.dunlin("backup", "create", backups, "--address", nodes.address)
        self.unmount(nodes)
        for name in nodes.founders:
            self.dunlin("backup", "restore", backups, "--node", name, "--dir", nodes.data(name))
        nodes.launch("n1")
        nodes.await_log("n1", "starts from a copy")
        nodes.kill("n1")
        nodes.start()
        wait_until(lambda: ask(nodes.port, "SET", "k", "v") == b"OK", "the cluster serves")

    def test_a_founder_with_data_starts_although_its_join_address_is_down(self):
        nodes = self.cluster(3)
        self.fill(nodes)
        nodes.stop()
        nodes.settings += f"join: 127.0.0.1:{free_ports(1)[0]}\n"
        nodes.start()
        self.assert_filled(nodes)


class SoleFounderTest(FoundingTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.enterContext(Cluster(self.directory, 1))

    def test_after_the_loss_of_its_disk_it_waits_and_then_joins(self):
        nodes = self.nodes
        nodes.start()
        ask(nodes.port, "SET", "old", "v")
        nodes.launch("n2", "--join", nodes.address)
        nodes.await_log("n2", "is planned")
        self.dunlin("cluster", "commit", "--wait", "--address", nodes.address)
        nodes.stop()
        nodes.launch("n1", "--join", f"127.0.0.1:{nodes.ports['n2'][0]}")
        wait_until(lambda: nodes.info("n1")["map_version"] != "1", "n1 starts while n2 is down")
        nodes.stop()
        shutil.rmtree(nodes.data("n1"))
        self.assert_waits(nodes)
        self.dunlin("cluster", "status", "--address", nodes.address, code=4)
        self.assertIn("add `join: ", nodes.log("n1"))
        nodes.stop()
        nodes.launch("n2", "--join", nodes.address)
        wait_until(lambda: nodes.info("n2"), "n2 answers")
        nodes.launch("n1", "--join", f"127.0.0.1:{nodes.ports['n2'][0]}")
        nodes.wait()
        wait_until(lambda: nodes.contents() == {b"old": [b"v"]}, "n1 has rejoined")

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

    def test_a_backup_from_before_the_growth_makes_no_second_cluster(self):
        nodes, backups = self.nodes, f"{self.directory}/backups"
        nodes.start()
        self.dunlin("backup", "create", backups, "--address", nodes.address)
        nodes.launch("n2", "--join", nodes.address)
        nodes.await_log("n2", "is planned")
        self.dunlin("cluster", "commit", "--wait", "--address", nodes.address)
        restored = f"{self.directory}/restored"
        self.assertIn("only member", self.dunlin("backup", "restore", backups, "--node", "n1",
                                                 "--dir", restored, "--address", nodes.address,
                                                 code=1))
        self.assertFalse(os.path.exists(restored))

    def test_only_always_founds_without_a_mark(self):
        self.nodes.start()
        for settings in "", "founding: once\n", "founding: loopback\n":
            self.nodes.stop()
            shutil.rmtree(self.nodes.data("n1"))
            self.nodes.settings = settings
            self.assert_waits(self.nodes)
        self.nodes.stop()
        self.nodes.launch("n1", "--founding", "always")
        wait_until(lambda: ask(self.nodes.port, "SET", "k", "v") == b"OK", "it serves")

    def test_data_that_the_last_release_has_set_apart_is_not_served(self):
        self.nodes.start()
        self.nodes.stop()
        pathlib.Path(self.nodes.data("n1"), "must-join").touch()
        self.nodes.launch("n1")
        self.assertEqual(self.nodes.exit_code("n1"), 2)
        self.assertIn("Move that directory away", self.nodes.log("n1"))


class FirstStartTest(FoundingTest):
    def test_a_trial_founds_freely_and_a_node_with_a_directory_does_not(self):
        for flags, waits in ((), False), (("--dir", "elsewhere"), True):
            clients, peers = free_ports(2)
            self.servers.spawn(clients, DUNLIN, "serve", "--listen", f"127.0.0.1:{clients}",
                               "--listen-peers", f"127.0.0.1:{peers}", *flags, cwd=self.directory)
            wait_until(lambda: ask(clients, "PING"), "it answers")
            self.assertEqual(b"founding_warning:has no data" in ask(clients, "INFO"), waits)

    def test_init_gives_one_ticket_on_loopback_and_prints_the_command_elsewhere(self):
        for host, tickets in ("localhost", ["n1.yaml.founds"]), ("10.0.0.1", []):
            out = pathlib.Path(self.directory, host)
            self.assertIn("n1.yaml --found", self.dunlin("init", host, host, host, "--out", out))
            self.assertNotIn("--found", self.dunlin("init", host, "--join", out / "n1.yaml"))
            self.assertEqual([one.name for one in out.glob("*.founds")], tickets)

    def test_the_founder_that_starts_first_takes_the_ticket(self):
        port, here = adjacent_free_ports(2), pathlib.Path(self.directory)
        self.dunlin("init", f"127.0.0.1:{port}", f"127.0.0.1:{port + 1}", "--dir", ".",
                    "--out", here)
        self.servers.spawn("n2", DUNLIN, "serve", "--config", here / "n2.yaml")
        self.servers.await_log("n2", "serves")
        self.assertEqual(list(here.glob("*.founds")), [])
        self.assertTrue((here / "n2/may-found").exists())

    def test_a_relative_directory_starts_at_the_file_unless_only_the_old_place_has_data(self):
        port, here = adjacent_free_ports(), pathlib.Path(self.directory)
        self.dunlin("init", f"127.0.0.1:{port}", "--dir", "data", "--out", here / "shop")
        command = DUNLIN, "serve", "--config", "shop/n1.yaml"
        self.servers.spawn("n1", *command, cwd=here)
        self.servers.await_log("n1", "is confirmed")
        self.servers.stop()
        os.rename(here / "shop/data", here / "data")
        self.servers.spawn("n1", *command, cwd=here)
        self.assertEqual(self.servers.exit_code("n1"), 2)
        self.assertIn("./data/n1 has data", self.servers.log("n1"))


if __name__ == "__main__":
    unittest.main()
