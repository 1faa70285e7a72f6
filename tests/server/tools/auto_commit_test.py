"""Real nodes that let new ones in by themselves, and what `cluster status` says until then."""
import subprocess
import unittest

from real_cluster import DUNLIN, ClusterTest, ask, wait_until

TIMING = "timing: {auto_commit_after: %s, gossip_interval: 100ms}\n"
QUICK = TIMING % "300ms"


class AutoCommit(ClusterTest):
    def arrive(self, name):
        self.nodes.configure(name, QUICK + f"join: '{self.nodes.address}'\n")
        self.nodes.serve(name)
        self.nodes.await_log(name, "is planned as a new member")

    def operate(self, *words):
        return self.dunlin("cluster", *words, "--address", self.nodes.address)

    def await_reason(self, reason):
        command = [DUNLIN, "cluster", "status", "--address", self.nodes.address]
        wait_until(lambda: f"the automatic commit waits: {reason}"
                   in subprocess.run(command, capture_output=True, text=True).stdout,
                   f"status says: {reason}")
        self.assertEqual(self.nodes.info("n1")["members"], "3")

    def restart(self, name, settings):
        self.nodes.stop(name)
        self.nodes.settings = settings
        self.nodes.launch(name)

    def test_a_plan_waits_for_each_condition_and_is_then_committed(self):
        self.nodes = self.cluster(3, QUICK)
        ask(self.nodes.port, "SET", "k", "v")
        self.operate("add", "n5", "--peers", "127.0.0.1:1", "--clients", "127.0.0.1:2")
        self.arrive("n4")
        self.await_reason("n5 does not ask to join")
        self.operate("weight", "n2", "2")
        self.await_reason("the plan has more than joins")
        self.nodes.kill("n3")
        self.operate("cancel")
        self.await_reason("n3 does not answer")
        self.nodes.settings = TIMING % "0"
        self.nodes.launch("n3")
        wait_until(lambda: "auto_commit_after" in self.nodes.info("n1")["auto_commit_waits_for"],
                   "the setting of n3 is missed")
        self.restart("n3", QUICK)
        self.nodes.await_log("n4", "takes clients")
        self.operate("commit", "--wait")
        self.assertEqual(self.nodes.info("n4")["members"], "4")
        self.assertEqual(ask(self.nodes.ports["n4"][0], "GET", "k"), b"v")

    def test_a_plan_waits_until_it_is_old_enough(self):
        self.nodes = self.cluster(3, TIMING % "1h")
        self.arrive("n4")
        self.assertIn("the cluster lets it in by itself", self.nodes.log("n4"))
        self.await_reason("the plan must stay as it is for another 3")


if __name__ == "__main__":
    unittest.main()
