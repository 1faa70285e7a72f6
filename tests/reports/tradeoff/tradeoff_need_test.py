"""A need that is stated to tradeoff, and its answer.   usage: tradeoff_need_test.py DUNLIN_SIM"""
import json
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "support"))
from simulated_runs import SIM, SimulatorTest, sets  # noqa: E402

ONE_REGION = "duration: 2s\nclients: [{name: web, count: 3, rate: 900, mix: {get: 1, set: 1}}]\n"
TIE_BREAKER = """duration: 2s
cluster:
  nodes: 5
  hedge_after: 120ms
  node_settings: [{nodes: n1 n2, datacentre: us}, {nodes: n3 n4, datacentre: eu},
                  {nodes: n5, datacentre: tie}]
  keyspace: {n: {us: 2, eu: 2}, r: local, w: local, sloppy: false}
network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}
clients: [{name: us, datacentre: us, count: 3, rate: 500, mix: {get: 1, set: 1}},
          {name: eu, datacentre: eu, count: 3, rate: 500, mix: {get: 1, set: 1}}]
"""
NODE = """node: a
members:
  - {name: a, address: "127.0.0.1:8001", datacentre: us}
  - {name: b, address: "127.0.0.1:8002", datacentre: eu}
  - {name: c, address: "127.0.0.1:8003", datacentre: tie}
keyspaces: [{name: default, n: {us: 1, eu: 1}, r: local, w: local}]
"""


class Needs(SimulatorTest):
    def tradeoff(self, *words):
        told = self.sim("tradeoff", "s.yaml", "--seed", "1", "-o", "out", *words)
        return told, json.loads(self.read("out/tradeoff.json"))

    def test_the_answer_comes_first_and_its_setting_passes_the_need_in_a_run(self):
        objective = "{requests: writes, within: 20ms, at_least: 90%}"
        self.write(ONE_REGION + "cluster: {nodes: 4}\n"
                   "tradeoff: {guarantees: [fresh_reads], minimise: read_latency,\n"
                   f"  objectives: [{objective}, {{during: node_down, at_least: 95%}}]}}\n")
        told, report = self.tradeoff("--r", "1,2", "--w", "2,3")
        choice = report["answer"]["choice"]
        # R=1 W=3 reads faster, but does not write while a node is down.
        self.assertTrue(told.startswith("Use N=3 R=2 W=2, sloppy: false for keyspace default.\n"))
        self.assertEqual(next(iter(report)), "answer")
        self.assertIn(choice["config"], told)
        self.assertEqual([line for line in told.splitlines() if line.startswith("dunlin ")],
                         ["dunlin cluster keyspace n=3 r=2 w=2 sloppy=false",
                          "dunlin cluster plan", "dunlin cluster commit --wait"])
        self.assertEqual([result["verdict"] for result in choice["results"]], ["met"] * 3)
        members = ", ".join(f"{{name: n{i}, address: '127.0.0.1:800{i}'}}" for i in (1, 2, 3))
        (self.folder / "n1.yaml").write_text(f"node: n1\nmembers: [{members}]\n" + choice["config"])
        self.write(ONE_REGION + "cluster: {config: n1.yaml}\n"
                   f"expect: {{objectives: [{objective}], stale_reads: checked}}\n"
                   "faults: [{at: 500ms, for: 1s, kind: crash, nodes: n3}]\n")
        self.sim("run", "s.yaml", "--seed", "1")

    def test_two_regions_get_the_nearest_settings_and_the_tie_breaker_is_left_alone(self):
        self.write(TIE_BREAKER + "tradeoff:\n  guarantees: [fresh_reads]\n"
                   "  objectives: [{during: partition, at_least: 95%},\n"
                   "               {fresh_after: 1ms, at_least: 90%},\n"
                   "               {fresh_after: 200ms, at_least: 90%}]\n")
        told, report = self.tradeoff("--r", "local", "--w", "local,each")
        self.assertTrue(told.startswith("No measured setting meets the need"))
        self.assertEqual({near["w"]: [result["verdict"] for result in near["results"]]
                          for near in report["answer"]["nearest"]},
                         {"each": ["met", "missed", "met", "met"],
                          "local": ["missed", "met", "missed", "met"]})
        local = report["settings"][0]["during"]
        self.assertGreater(local["partition"]["stale"]["low"], 0.2)
        self.assertEqual(local["datacentre_down"]["answered"]["value"], 1)

    def test_a_nodes_file_has_clients_only_where_replicas_are(self):
        (self.folder / "s.yaml").write_text(NODE)
        told, report = self.tradeoff("--n", "2", "--r", "local", "--w", "local", "--json",
                                     *sets("duration=3s", "tradeoff.guarantees=[none]"))
        self.assertEqual(told, self.read("out/tradeoff.json"))
        self.assertEqual(list(report["faults"]), ["node_down", "datacentre_down", "partition"])
        self.assertEqual(report["need"], [])
        during = report["settings"][0]["during"]["partition"]
        self.assertEqual(during["answered"]["value"], 1)
        self.assertGreater(during["stale"]["low"], 0.2)

    def answered(self, load, fault, *words):
        """The shares of all requests, of reads and of writes, for the first setting."""
        self.write(load)
        during = self.tradeoff(*words)[1]["settings"][0]["during"][fault]
        return [during[kind]["value"] for kind in ("answered", "reads", "writes")]

    def test_conditional_writes_are_not_answered_without_a_majority(self):
        for mix, spelling, share in (("setnx: 1", "commands", 0), ("get: 3, set: 1", "hashes", .75),
                                     ("incr: 1", "commands", 1)):
            load = TIE_BREAKER.replace("get: 1, set: 1", mix).replace("500", "50")
            self.assertAlmostEqual(self.answered(load + f"spelling: {spelling}", "datacentre_down",
                                                 "--r", "local", "--w", "local")[0],
                                   share, delta=0.08, msg=mix)

    def test_probes_need_the_quorums_that_the_clients_need(self):
        for clients, shares in (("mix: {get: 1, set: 1}", [0, 1]), ("mix: {incr: 1}", [0, 0]),
                                ("mix: {read: 1, put: 1}", [0, 0]),
                                ("mix: {read: 1, put: 1}, request: {r: 1}", [1, 1]),
                                ("mix: {read: 1, watch: 1}, request: {r: 1}", [1, 0])):
            load = f"duration: 1s\nclients: [{{count: 3, rate: 100, {clients}}}]\n"
            self.assertEqual(self.answered(load, "node_down", "--r", "3", "--w", "1")[1:], shares,
                             clients)

    def test_clients_that_ask_for_a_smaller_quorum_get_stale_reads(self):
        self.write("duration: 1s\nclients: [{count: 3, rate: 100, request: {r: 1}}]\n"
                   "tradeoff: {guarantees: [fresh_reads]}\n")
        told, report = self.tradeoff("--r", "2", "--w", "2")
        self.assertFalse(report["answer"]["fits"])
        self.assertIn("quorums of their own", told)
        self.assertGreater(report["settings"][0]["during"]["partition"]["stale"]["low"], 0.1)

    def test_a_cluster_that_would_not_run_the_advised_setting_is_refused(self):
        for text, cause in (
                ("cluster: {node_settings: [{nodes: n1, old_program: true}]}", "old_program"),
                ("faults: [{at: 1s, kind: keyspaces, cluster: {keyspace: {w: 3}}}]",
                 "the fault keyspaces")):
            self.write(ONE_REGION + text)
            self.assert_refused(cause)

    def assert_refused(self, cause):
        done = subprocess.run([SIM, "tradeoff", "s.yaml", "-o", "out"], cwd=self.folder,
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 2, cause)
        self.assertIn(cause, done.stderr)

    def test_a_need_that_cannot_be_measured_is_refused(self):
        for need, cause in (("guarantees: [fresh]", "fresh_reads"),
                            ("guarantees: [none, overlap]", "none does not go with others"),
                            ("minimise: money", "write_latency"),
                            ("objectives: [{during: rack_down, at_least: 9%}]", "two racks"),
                            ("objectives: [{during: faults, at_least: 9%}]", "has no faults"),
                            ("objectives: [{clients: app, at_least: 9%}]", "app"),
                            ("objectives: [{fresh_after: 1s, within: 1s, at_least: 9%}]",
                             "write two objectives")):
            self.write(ONE_REGION + f"tradeoff: {{{need}}}\n")
            self.assert_refused(cause)


if __name__ == "__main__":
    unittest.main()
