"""The defaults describe a real cluster.   usage: defaults_test.py DUNLIN_SIM"""
import json
import re
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

sys.path.insert(0, str(Path(__file__).parents[2] / "support"))
from simulated_runs import SIM, SimulatorTest, sets  # noqa: E402

# What the files of `dunlin init` say, and why a scenario does not assume it.
DIFFERENCES = {
    "keyspaces": "the keyspace `cas:` would change the guarantees of a file's keys by their name",
}
REGIONS = """duration: 4s
cluster:
  nodes: 6
  hedge_after: 200ms
  keyspace: {n: {us: 3, eu: 3}, r: local, w: local}
  node_settings: [{nodes: all, datacentre: eu}, {nodes: n1..n3, datacentre: us}]
network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}
clients:
  - {name: web, count: 4, rate: 300, mix: {get: 1, set: 1}}
  - {name: idle, rate: 0.01, key_prefix: x, keys: 3000, value_size: 4000, mix: {get: 1}}
expect: {objectives: [{within: 5ms, at_least: 99%}]}
"""
IDLE_FAULT = "faults=[{at: %s, kind: slow, nodes: n3, step_cost: 1us}]"
HARMLESS = [
    ["clients.web.start=2s", "clients.idle.start=2s", "duration=6s"],
    ["clients.idle.stored=true"],
    *([IDLE_FAULT % at] for at in ("0s", "100ms", "2s")),
    ["cluster.names=[ash, elm, fir, oak, yew, box]", "cluster.node_settings[1].nodes=ash..fir"],
]


class Defaults(SimulatorTest):
    def test_a_file_with_retired_settings_runs_as_one_without(self):
        self.write("duration: 300ms\ncluster: {nodes: 3}\nclients: [{mix: {set: 5, scan: 1}}]\n")
        plain = self.result()["hash"]
        self.write("duration: 300ms\ncluster: {nodes: 3, scan: node, dbsize: cluster,\n"
                   "  refusal_code: {one_of: [err, unsupported]}}\n"
                   "clients: [{mix: {set: 5, scan: 1}}]\n")
        self.assertEqual(self.result()["hash"], plain)

    def dunlin(self, *words: str) -> str:
        return subprocess.check_output([SIM.with_name("dunlin"), *words], cwd=self.folder,
                                       text=True)

    def test_each_difference_from_the_files_of_init_has_a_reason(self) -> None:
        self.dunlin("init", "10.0.0.1", "10.0.0.2", "10.0.0.3", "--out", "real")
        node = yaml.safe_load(self.read("real/n1.yaml"))
        documented = dict(re.findall(r"^\| `(\w+)` \| (.*?) \|", self.dunlin("settings"), re.M))
        simulated = json.loads(self.sim("schema"))["definitions"]["cluster"]["properties"]
        given = {**node.get("timing", {}), **node.get("store", {}), **node.get("limits", {}),
                 **{key: value for key, value in node.items()
                    if key in simulated and not isinstance(value, dict)}}
        self.assertEqual({key for key, value in given.items()
                          if str(value).lower() != documented.get(key)}, set(DIFFERENCES))
        rest = {key: value for key, value in node.items() if key not in DIFFERENCES}
        rest["keyspaces"] = node["keyspaces"][:1]
        (self.folder / "real/n1.yaml").write_text(yaml.safe_dump(rest))
        self.write("duration: 300ms\ndisk: {read_latency: 100ms}\nclients: [{count: 3, rate: 2000,"
                   " keys: 2000, value_size: 1000, stored: true, mix: {get: 9, set: 1}}]\n")
        readers = int(documented["read_threads"])
        real, other = (self.result("cluster.config=real/n1.yaml", f"disk.queue_depth={depth}",
                                   "duration=1s")["hash"] for depth in (readers, readers - 1))
        self.assertEqual(self.result("duration=1s")["hash"], real)
        self.assertNotEqual(real, other)

    def test_each_of_four_nodes_holds_half_of_the_keys_with_two_copies(self) -> None:
        self.write("duration: 2s\ncluster: {nodes: 4, keyspace: {n: 2, r: 2, w: 2, sloppy: no}}\n"
                   "clients: [{count: 4, rate: 1000, retries: 1, keys: 50000, mix: {get: 1}}]\n")
        for node in range(1, 5):
            figures = self.result(f"faults=[{{at: 0s, kind: crash, nodes: n{node}}}]")["figures"]
            self.assertAlmostEqual(figures["answered_permille"], 500, delta=50)

    def measure(self, *changes: str) -> dict:
        self.sim("compare", "s.yaml", "--seeds", "1..3", "-o", "out", *sets(*changes))
        return json.loads(self.read("out/baseline.json"))["shop"]

    def test_harmless_changes_move_no_figure_beyond_its_interval(self) -> None:
        self.write(REGIONS)
        before = self.measure()
        for changes in HARMLESS:
            after = self.measure(*changes)
            self.assertEqual(after["missed"], 0, changes)
            for name, figure in before.items():
                if isinstance(figure, list):
                    with self.subTest(changes=changes, figure=name):
                        self.assertLessEqual(max(figure[1], after[name][1]),
                                             min(figure[2], after[name][2]))

    def test_a_fault_can_still_meet_the_start(self) -> None:
        self.write(REGIONS)
        self.result(IDLE_FAULT % "0s", "cluster.forms_first=false", code=1)

    def test_stored_keys_take_no_time_and_fit_where_a_preload_fits(self) -> None:
        self.write("duration: 1s\ncluster: {store: {memtable: 256KiB, log_segment: 256KiB}}\n"
                   "disk: {capacity: 6MB, reports_free_space: true}\nclients: [{rate: 500, "
                   "keys: 2500, value_size: 1000, values: random, stored: true, mix: {get: 1}}]\n")
        self.assertLess(self.result()["figures"]["step_microseconds_max"], 1000)
        self.assertIn("do not fit", self.result("disk.capacity=2MB", code=1)["because"])

    def test_stored_keys_leave_no_compaction_to_the_load(self) -> None:
        self.write("duration: 10s\ndisk: {iops: 500}\nclients: [{rate: 100, keys: 40000, "
                   "value_size: 1000, values: random, stored: true, mix: {get: 1}}]\n")
        figures = self.result()["figures"]
        self.assertEqual(figures["compactions"], 0)
        self.assertEqual(figures["disk_saturated_milliseconds_max"], 0)

    def test_times_of_centuries_mean_never(self) -> None:
        self.write("duration: 3s\nclients: [{name: web, count: 3, retries: 3, mix: {set: 1}}]\n"
                   "faults: [{at: 1s, kind: crash, nodes: n1}]\n")
        for key in ("faults[0].for", "converge_within", "clients.web.timeout", "clients.web.stop",
                    "clients.web.read_after", "network.connection_timeout", "expect.sample_every"):
            with self.subTest(key):
                self.assertEqual(self.result(f"{key}=18446744073s")["figures"],
                                 self.result(f"{key}=100 days")["figures"])


if __name__ == "__main__":
    unittest.main()
