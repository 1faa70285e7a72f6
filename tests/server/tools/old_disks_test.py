"""Snapshots, backups and former volumes count only for the writes that they have."""
import os
import shutil
import signal
import unittest

from real_cluster import ClusterTest, ReplyError, ask, ask_all, wait_until

SETTINGS = "timing: {request_timeout: 2s, gossip_interval: 100ms, anti_entropy_interval: 1h}\n"
LOCKS = [f"{prefix}{i}" for prefix in ("cas:", "lock:") for i in range(20)]
NOTICE = "its disk has gone back"


class OldDisksTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(3, SETTINGS)
        self.at = ("--address", self.nodes.address)
        self.await_health()

    def await_health(self):
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)

    def take_snapshot(self, name):
        process = self.nodes.processes[name]
        process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WNOWAIT)
        shutil.copytree(self.nodes.data(name), self.nodes.data(name) + ".other")
        process.send_signal(signal.SIGCONT)

    def swap(self, name):
        """The stopped node gets its other directory, or an empty one."""
        data = self.nodes.data(name)
        os.makedirs(data + ".other", exist_ok=True)
        os.rename(data, data + ".last")
        os.rename(data + ".other", data)
        os.rename(data + ".last", data + ".other")

    def lock_without_n3(self):
        self.nodes.stop("n3")
        for lock in LOCKS:
            wait_until(lambda: self.answer("SET", lock, "first", "NX") is not None or
                       self.answer("GET", lock) == b"first", f"{lock} is taken")
        wait_until(lambda: set(ask_all(self.nodes.port, [("GET", lock) for lock in LOCKS])) ==
                   {b"first"}, "all locks are held")

    def answer(self, *words, name="n1"):
        try:
            return ask(self.nodes.ports[name][0], *words)
        except ReplyError:
            return None

    def start(self, *names):
        for name in names:
            self.nodes.launch(name)
        for name in names:
            wait_until(lambda: self.nodes.info(name)["loading"] == "0", f"{name} has started")

    def reports(self, name):
        return self.nodes.info(name)["partitions_with_losses"] != "0"

    def assert_no_lock_is_granted(self, name):
        granted = [lock for lock in LOCKS if self.answer("SET", lock, "second", "NX", name=name)]
        self.assertEqual(granted, [])

    def assert_locks_are_held(self):
        for lock in LOCKS:
            wait_until(lambda: self.answer("GET", lock) == b"first", f"{lock} is held")
        self.assert_no_lock_is_granted("n1")

    def test_a_snapshot_costs_no_lock_even_if_its_witness_has_restarted(self):
        self.take_snapshot("n1")
        self.lock_without_n3()
        self.nodes.stop("n1", "n2")
        self.swap("n1")
        self.start("n2")
        self.start("n1", "n3")
        self.assert_no_lock_is_granted("n3")
        self.assert_locks_are_held()
        self.await_health()
        self.assertIn(NOTICE, self.nodes.log("n1"))

    def test_two_snapshots_are_reported_until_the_right_disks_return(self):
        for name in "n1", "n2":
            self.take_snapshot(name)
        self.lock_without_n3()
        self.start("n3")
        self.await_health()
        self.nodes.stop("n1", "n2")
        for name in "n1", "n2":
            self.swap(name)
        self.start("n1", "n2")
        wait_until(lambda: self.reports("n1") and self.reports("n2"), "both report the loss")
        self.assert_no_lock_is_granted("n3")
        for name in "n1", "n2":
            self.nodes.stop(name)
            self.swap(name)
            self.start(name)
            self.nodes.wait()
        self.assert_locks_are_held()

    def test_kills_are_not_taken_for_rollbacks(self):
        self.lock_without_n3()
        self.nodes.kill()
        self.nodes.start()
        self.assert_locks_are_held()
        self.await_health()
        for name in self.nodes.founders:
            self.assertNotRegex(self.nodes.log(name), NOTICE + "|which were not synced")

    def restore(self, name):
        shutil.rmtree(self.nodes.data(name))
        self.dunlin("backup", "restore", self.nodes.directory + "/backups", "--node", name,
                    "--dir", self.nodes.data(name))

    def test_a_restored_node_hides_no_second_loss(self):
        self.dunlin("backup", "create", self.nodes.directory + "/backups", *self.at)
        self.lock_without_n3()
        self.nodes.stop("n1", "n2")
        self.restore("n1")
        self.swap("n2")
        self.start("n1", "n2", "n3")
        wait_until(lambda: self.reports("n1") and self.reports("n2"), "both report the loss")
        self.assert_no_lock_is_granted("n3")

    def test_a_restored_node_among_empty_ones_still_takes_their_volumes(self):
        self.dunlin("backup", "create", self.nodes.directory + "/backups", *self.at)
        identity = self.nodes.info("n1")["cluster_id"]
        self.lock_without_n3()
        self.nodes.stop("n1", "n2")
        self.restore("n1")
        self.swap("n2")
        self.swap("n3")
        self.start("n1", "n2", "n3")
        wait_until(lambda: self.reports("n2") and self.nodes.info("n2")["cluster_id"], "n2 reports")
        self.assertEqual(self.nodes.info("n2")["cluster_id"], identity)
        self.nodes.stop("n2")
        self.swap("n2")
        self.start("n2")
        wait_until(lambda: self.dunlin("cluster", "accept-loss", "--yes", *self.at) and
                   self.answer("GET", LOCKS[0]) == b"first", "the volume's locks are back")

    def test_two_restored_nodes_beside_an_empty_one_report_a_loss(self):
        self.dunlin("backup", "create", self.nodes.directory + "/backups", *self.at)
        self.lock_without_n3()
        self.nodes.stop("n1", "n2")
        self.restore("n1")
        self.restore("n2")
        self.swap("n3")
        self.start("n1", "n2", "n3")
        wait_until(lambda: all(map(self.reports, self.nodes.founders)), "all report the loss")
        self.assert_no_lock_is_granted("n1")

    def test_a_cluster_that_is_restored_whole_reports_nothing(self):
        self.lock_without_n3()
        self.start("n3")
        self.await_health()
        self.dunlin("backup", "create", self.nodes.directory + "/backups", *self.at)
        ask(self.nodes.port, "SET", "later", "lost")
        self.nodes.stop()
        for name in self.nodes.founders:
            self.restore(name)
        self.nodes.start()
        self.await_health()
        self.assert_locks_are_held()
        self.assertIsNone(ask(self.nodes.port, "GET", "later"))


class GrownClusterTest(ClusterTest):
    def test_a_founder_on_a_snapshot_from_when_it_was_alone_grants_no_lock_again(self):
        nodes = self.cluster(1, SETTINGS)
        at = "--address", nodes.address
        nodes.stop("n1")
        shutil.copytree(nodes.data("n1"), nodes.data("n1") + ".alone")
        nodes.start()
        for name in "n2", "n3":
            nodes.launch(name, "--join", nodes.address)
            wait_until(lambda: f"add {name}:" in self.dunlin("cluster", "plan", *at),
                       f"{name} is planned")
        self.dunlin("cluster", "commit", "--wait", *at)
        self.dunlin("cluster", "health", "--wait", "60s", *at)
        self.assertEqual(ask(nodes.port, "SET", "cas:lock", "first", "NX"), b"OK")
        nodes.stop("n1")
        shutil.rmtree(nodes.data("n1"))
        os.rename(nodes.data("n1") + ".alone", nodes.data("n1"))
        nodes.launch("n1")
        replies = []
        wait_until(lambda: replies.append(ask(nodes.port, "SET", "cas:lock", "second", "NX")) or
                   replies, "n1 answers")
        self.assertEqual(replies, [None])


if __name__ == "__main__":
    unittest.main()
