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
        self.write(ONE_REGION + "tradeoff: {guarantees: [fresh_reads], minimise: read_latency,\n"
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
            done = subprocess.run([SIM, "tradeoff", "s.yaml", "-o", "out"], cwd=self.folder,
                                  capture_output=True, text=True)
            self.assertEqual(done.returncode, 2, need)
            self.assertIn(cause, done.stderr)


if __name__ == "__main__":
    unittest.main()
