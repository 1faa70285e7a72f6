"""MGET, MSET, stored counters, Sentinel's master.   usage: workloads_test.py DUNLIN_SIM"""
import collections
import json
import re
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "support"))
from simulated_runs import SimulatorTest, sets  # noqa: E402

BATCHES = """duration: 1s
cluster: {nodes: 6, keyspace: {sloppy: false}}
clients: [{name: web, count: 2, nodes: n1 n2, rate: 100, keys: 60, stored: true,
           keys_per_get: 10, keys_per_set: 4, mix: {get: 1, set: 1}}]
"""
COUNTERS = """duration: 1s
clients: [{name: web, count: 3, rate: 200, keys: 30, stored: true, values: counters,
           mix: {get: 1, incr: 1}}]
"""


class Workloads(SimulatorTest):
    def test_a_command_is_one_request_and_each_key_an_operation(self) -> None:
        self.write(BATCHES)
        many, one = (self.result(*changes)["figures"]
                     for changes in ((), ("clients.web.keys_per_get=1",)))
        self.assertEqual(many["reads"] / 10 + many["writes"] / 4, many["requests_due"])
        self.assertEqual(many["reads_empty"], 0)
        self.assertGreater(many["read_microseconds_p50"], one["read_microseconds_p50"])

    def test_no_process_of_the_history_has_two_operations_at_once(self) -> None:
        self.write(BATCHES)
        self.sim("replay", "s.yaml", "--seed", "1", "--history", "history.json")
        under_way: collections.Counter = collections.Counter()
        for line in map(json.loads, self.read("history.json").splitlines()):
            under_way[line["process"]] += 1 if line["type"] == "invoke" else -1
            self.assertIn(under_way[line["process"]], (0, 1))

    def test_one_key_without_a_quorum_fails_its_command_and_raises_no_alarm(self) -> None:
        self.write(BATCHES + "faults: [{at: 1s, kind: crash, nodes: n5 n6}]\n")
        figures = self.result("duration=40s", "clients.web.rate=5")["figures"]
        self.assertLess(figures["answered_permille"], 500)

    def test_a_refused_connection_weighs_as_much_as_an_answer(self) -> None:
        self.write(BATCHES + "faults: [{at: 1s, kind: crash, nodes: all}]\n")
        figures = self.result("duration=2s", "clients.web.keys_per_set=10")["figures"]
        self.assertEqual(figures["attempts_succeeded_permille"], figures["answered_permille"])

    def test_a_stale_key_of_a_command_is_found_and_shrinks(self) -> None:
        self.write(BATCHES + "expect: {stale_reads: checked}\n"
                   "network: {link: {latency: {p50: 1ms, p99: 30ms}}}\n")
        busy = ("clients.web.read_after=0", "clients.web.node=any")
        weak = sets(*busy, "cluster.keyspace={r: 1, w: 1}")
        self.result(*busy)
        self.sim("shrink", "s.yaml", "--seed", "1", *weak, "-o", "small.yaml")
        self.assertIn("stale_reads at", self.sim("run", "small.yaml", code=1))

    def test_stored_counters_take_increments(self) -> None:
        self.write(COUNTERS)
        for keyspace in ("{sloppy: true}", "{linearizable: true}"):
            figures = self.result("cluster.keyspace=" + keyspace)["figures"]
            self.assertGreater(figures["writes"], 50)
            self.assertEqual((figures["writes_declined"], figures["reads_empty"]), (0, 0))

    def test_a_fault_on_the_master_follows_the_failover(self) -> None:
        self.write("duration: 14s\ncluster: {nodes: 5}\n"
                   "clients: [{rate: 10, discovery: sentinel_events, mix: {get: 1}}]\n"
                   "faults: [{at: 2s, for: 11s, kind: crash, nodes: master},\n"
                   "         {at: 10s, for: 1s, kind: crash, nodes: master}]\n")
        self.result()
        story = self.sim("replay", "s.yaml", "--seed", "1", "--history", "history.json")
        requests = [line for line in map(json.loads, self.read("history.json").splitlines())
                    if line["type"] == "invoke"]
        used = [[line["node"] for line in requests if line["time"] < at][-1] for at in (2e9, 1e10)]
        self.assertEqual(re.findall(r"kills (n\d)", story), used)
        self.assertNotEqual(*used)

    def test_clients_with_discovery_stay_in_their_data_centre(self) -> None:
        self.write("duration: 4s\ncluster:\n  nodes: 4\n  node_settings:\n"
                   "    [{nodes: n1..n2, datacentre: east}, {nodes: n3..n4, datacentre: west}]\n"
                   "  keyspace: {n: {east: 2, west: 2}, r: local, w: local}\nclients:\n" +
                   "".join(f"  - {{datacentre: west, count: 2, rate: 10, discovery: {habit}}}\n"
                           for habit in ("cluster", "sentinel_events", "sentinel_first",
                                         "sentinel_random")))
        self.sim("replay", "s.yaml", "--seed", "1", "--history", "history.json")
        used = {line["node"] for line in map(json.loads, self.read("history.json").splitlines())
                if line["type"] == "invoke" and line["time"] < 4e9}
        self.assertEqual(used, {"n3", "n4"})

    def test_what_cannot_work_is_refused_with_its_cause(self) -> None:
        self.write(BATCHES)
        for changes, cause in (
                (["clients.web.keys=5"], "above the group's 5 keys"),
                (["clients.web.ttl=1s"], "MSET takes none"),
                (["clients.web.stored=no", "clients.web.values=counters"], "need stored"),
                (["faults=[{at: 0s, kind: crash, nodes: master}]"], "discovery")):
            self.assertIn(cause, self.sim("run", "s.yaml", *sets(*changes), code=2))


if __name__ == "__main__":
    unittest.main()
