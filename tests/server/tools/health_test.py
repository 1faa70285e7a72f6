"""What `health` and `status` say of real nodes, compared with what their requests then do."""
import json
import subprocess
import unittest

from real_cluster import DUNLIN, Client, ClusterTest, ReplyError, ask, wait_until

AT_RISK = 4
KEYS = 200
QUICK = "timing: {gossip_interval: 50ms, reconnect_after: 50ms%s}\n"


class Health(ClusterTest):
    """A move is held up by a member that is down at its commit."""

    def found(self, count, keyspace="", timing=""):
        self.nodes = self.cluster(count, QUICK % timing + keyspace)
        self.access = ("--address", self.nodes.address)

    def change(self, *words):
        return self.dunlin("cluster", *words, *self.access)

    def status(self, *words):
        return subprocess.run([DUNLIN, "cluster", "status", *words, *self.access],
                              capture_output=True, text=True).stdout

    def writes(self):
        return json.loads(self.status("--json"))["keyspaces"][0]["failures"][0]["writes"]

    def kill(self, name):
        self.nodes.kill(name)
        for other in self.nodes.processes:
            self.nodes.await_log(other, f"{name} is no longer linked")

    def refused_writes(self):
        refused = 0
        with Client(self.nodes.port) as client:
            for i in range(KEYS):
                try:
                    client.ask("SET", f"k{i}", "v")
                except ReplyError:
                    refused += 1
        return refused

    def restart(self, name):
        self.nodes.launch(name)
        self.nodes.wait()

    def test_a_dead_joining_node_uses_up_the_margin_of_writes(self):
        self.found(3)
        self.kill("n3")
        self.nodes.launch("n4", "--join", self.nodes.address)
        self.nodes.await_log("n4", "is planned")
        self.assertRegex(self.status(), "waits for `dunlin cluster commit`: add n4")
        self.change("commit")
        self.nodes.await_log("n1", "n4 has arrived")
        self.kill("n4")
        self.restart("n3")
        wait_until(lambda: "3 of 4 nodes serve" in self.status(), "n3 serves")
        self.assertEqual(self.refused_writes(), 0)
        said = self.dunlin("cluster", "health", "--wait", "1s", *self.access, code=AT_RISK)
        self.assertIn("No other node may fail", said)
        self.assertEqual(self.writes()["may_fail"], 0)
        self.kill("n2")
        stopped = self.writes()["stopped"]
        self.assertGreater(stopped, 0)
        self.assertAlmostEqual(self.refused_writes() / KEYS, stopped, delta=0.1)

    def test_a_leaving_node_is_no_fallback(self):
        self.found(4, "keyspaces: [{n: 2, r: 1, w: 2}]\n")
        self.kill("n4")
        self.assertEqual(self.writes()["may_fail"], 0)
        self.change("remove", "n2")
        self.change("commit")
        self.assertEqual((self.refused_writes(), self.writes()["stopped"]), (0, 0))
        self.kill("n3")
        stopped = self.writes()["stopped"]
        self.assertAlmostEqual(self.refused_writes() / KEYS, stopped, delta=0.1)

    def test_waits_have_their_reasons_while_all_nodes_are_up(self):
        self.found(3, timing=", handoff_interval: 0")
        self.kill("n3")
        ask(self.nodes.port, "SET", "gone", "v")
        ask(self.nodes.port, "DEL", "gone")
        self.restart("n3")
        lines = ("3 of 3 nodes serve", "hints for n3 wait: n1 has `handoff_interval: 0`",
                 "keeps 1 tombstone: n1 keeps hints for", "; wait for hinted handoff")
        wait_until(lambda: all(map(self.status().__contains__, lines)), f"status says {lines}")
        self.assertIn(lines[1], json.loads(self.status("--json"))["waits"])

    def test_expired_keys_that_wait_for_a_dead_node_come_with_a_remedy(self) -> None:
        self.found(3)
        self.kill("n3")
        ask(self.nodes.port, "SET", "brief", "v", "PX", "100")
        line = " s: n3 is away; start or remove the absent node"
        wait_until(lambda: line in self.status(), f"status says {line}")


if __name__ == "__main__":
    unittest.main()
