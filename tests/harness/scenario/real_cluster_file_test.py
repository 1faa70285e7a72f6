#!/usr/bin/env python3
"""Scenarios and trade-offs on the cluster of a node's own configuration file.

    tests/harness/scenario/real_cluster_file_test.py build/release/bin docs/deploy.md
"""
import csv
import glob
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import unittest

import yaml

sys.path.append(os.path.join(os.path.dirname(__file__), "../../support"))
from real_nodes import adjacent_free_ports  # noqa: E402

PROGRAMS, DEPLOY = (os.path.abspath(sys.argv.pop(1)) for _ in range(2))
PATIENCE_SECONDS = 120

LONG = "dunlin-0.dunlin.production.svc.cluster.local"
NODE = f"""cluster: shop
node: forest
listen: 10.9.8.1:7000
password: correct-horse
partitions: 16
vnodes: 4
members:
  - {{name: forest, address: "10.9.8.1:8000", datacentre: east, rack: a, weight: 2}}
  - {{name: db2, address: "10.9.8.2:8000", datacentre: east, rack: b}}
  - {{name: db3, address: "10.9.8.3:8000", datacentre: west, host: big}}
  - {{name: {LONG}, address: "10.9.8.4:8000", datacentre: west}}
keyspaces:
  - {{name: "<i>fast", prefix: "s:", n: 3, r: 1, w: 1}}
  - {{name: sites, prefix: "o:", n: {{east: 2, west: 2}}, r: local, w: each, sloppy: false}}
timing: {{hedge_after: 20ms}}
limits: {{value: 64KiB}}
store: {{sync: always, compression: [none, lz4]}}
"""
SCENARIO = """name: ours
duration: 2s
cluster: {config: %s}
clients: [{count: 2, rate: 20, start: 200ms, keys: 2, mix: {read: 1, set: 1}}]
"""
CRASH = "faults: [{at: 500ms, for: 300ms, kind: crash, nodes: %s, how: kill}]\n"
NO_RESTART = "expect: {figures: [{figure: restarts, at_most: 0}]}\n"


def write(name, text):
    with open(name, "w") as file:
        file.write(text)
    return name


def text_of(path):
    with open(path, errors="replace") as file:
        return file.read()


class RealClusterFile(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        os.chdir(directory.name)
        self.addCleanup(os.chdir, "/")
        write("node.yaml", NODE)

    def sim(self, *words, code=0):
        done = subprocess.run([f"{PROGRAMS}/dunlin-sim", *words], capture_output=True, text=True)
        self.assertEqual(done.returncode, code, f"{words}: {done.stdout}{done.stderr}")
        return done.stderr if code == 2 else done.stdout

    def cluster_of(self, config):
        printed = self.sim("replay", write("ours.yaml", SCENARIO % config), "--seed", "1",
                           "--print")
        return yaml.safe_load(printed)["cluster"]

    def assert_no_secrets(self, *texts):
        for text in texts:
            self.assertNotRegex(text, r"correct-horse|10\.9\.8\.")

    def test_members_keyspaces_and_settings_arrive(self):
        self.assertEqual(self.cluster_of("node.yaml"), {
            "nodes": 4, "names": ["forest", "db2", "db3", LONG],
            "node_settings": [{"nodes": "forest", "datacentre": "east", "rack": "a", "weight": 2},
                              {"nodes": "db2", "datacentre": "east", "rack": "b"},
                              {"nodes": "db3", "datacentre": "west", "host": "big"},
                              {"nodes": LONG, "datacentre": "west"}],
            "keyspace": {"name": "default"},
            "keyspaces": yaml.safe_load(NODE)["keyspaces"],
            "partitions": 16, "vnodes": 4, "hedge_after": "20ms", "limits": {"value": "64KiB"},
            "store": {"sync": "always", "compression": "none lz4"}})

    def test_the_scenario_overrides_the_file_key_by_key(self):
        cluster = self.cluster_of("node.yaml, nodes: 5, store: {sync: never}, hedge_after: 1ms, "
                                  "node_settings: [{nodes: n5, datacentre: west}]")
        self.assertEqual(cluster["store"], {"sync": "never", "compression": "none lz4"})
        self.assertEqual((cluster["hedge_after"], cluster["names"][4]), ("1ms", "n5"))
        self.assertEqual(len(cluster["node_settings"]), 5)

    def test_a_file_has_the_defaults_of_a_node(self):
        write("lone.yaml", "node: lone\nkeyspaces: [{n: 3, r: 2, dw: 2}]\n")
        self.assertEqual(self.cluster_of("lone.yaml"), {
            "nodes": 1, "names": ["lone"], "keyspace": {"n": 1, "r": 1, "w": 1, "dw": 1},
            "partitions": 1024, "vnodes": 256})

    def test_what_is_written_runs_alone_and_has_no_secrets(self):
        os.mkdir("tests")
        write("tests/ours.yaml", SCENARIO % "../node.yaml" + CRASH % LONG + NO_RESTART)
        run = json.loads(self.sim("run", "tests/ours.yaml", "--seed", "1", "--jsonl", "--out",
                                  "out", code=1))
        write("printed.yaml", self.sim("replay", "tests/ours.yaml", "--seed", "1", "--print"))
        self.sim("shrink", "tests/ours.yaml", "--seed", "1", "-o", "small.yaml", "--quiet")
        os.remove("node.yaml")
        for path in "printed.yaml", glob.glob("out/**/scenario.yaml", recursive=True)[0]:
            again = json.loads(self.sim("run", path, "--seed", "1", "--jsonl", code=1))
            self.assertEqual(again["hash"], run["hash"])
        self.assertIn("restarts", self.sim("run", "small.yaml", "--seed", "1", code=1))
        self.assert_no_secrets(*(text_of(path) for path in glob.glob("**/*.*", recursive=True)
                                 if os.path.isfile(path)))

    def test_shrinking_takes_named_nodes_away(self):
        write("named.yaml", "name: named\nduration: 1s\n"
              "cluster: {names: [forest, b, c], keyspace: {n: 1}}\n"
              "clients: [{nodes: forest, rate: 5}]\n" + CRASH % "b" + NO_RESTART)
        self.sim("shrink", "named.yaml", "--seed", "1", "-o", "small.yaml", "--quiet")
        self.assertEqual(yaml.safe_load(text_of("small.yaml"))["cluster"]["names"], ["b"])

    def test_measured_nodes_are_matched_by_name(self):
        def seconds_of_writes(node):
            write("two.yaml", "name: two\nduration: 3s\n"
                  "cluster: {names: [b, a], keyspace: {n: 2, w: 1, dw: 1}}\n"
                  f"clients: [{{nodes: {node}, rate: 1, start: 1s, mix: {{set: 1}}}}]\n"
                  "measured: {links: [{nodes: [1, 2], latency: {low: 50ms}}],\n"
                  "  disks: [{sync_latency: {low: 1ms}}, {sync_latency: {low: 30ms}}]}\n")
            self.sim("replay", "two.yaml", "--seed", "1", "--history", "run.json")
            begun, ended = map(json.loads, text_of("run.json").splitlines()[:2])
            return (ended["time"] - begun["time"]) / 1e9
        self.assertLess(seconds_of_writes("a"), 0.02)
        self.assertGreater(seconds_of_writes("b"), 0.02)

    def test_a_failure_names_the_node_as_the_file_does(self):
        write("ours.yaml", SCENARIO % "node.yaml" + "converge_within: 1us\n" +
              "faults: [{at: 1s, kind: crash, nodes: db3}]\n")
        self.assertRegex(self.sim("run", "ours.yaml", "--seed", "1", code=3),
                         "db3 does not serve|(forest|db2) still keeps")

    def test_shards_of_different_clusters_do_not_merge(self):
        write("ours.yaml", SCENARIO % "node.yaml")
        for shard, hedge in (1, "20ms"), (2, "20ms"), (2, "30ms"):
            write("node.yaml", NODE.replace("20ms", hedge))
            self.sim("run", "ours.yaml", "--seeds", "1..2", "--shard", f"{shard}/2", "--out",
                     f"{shard}-{hedge}")
        self.sim("merge", "1-20ms", "2-20ms")
        self.sim("merge", "1-20ms", "2-30ms", code=2)

    def test_a_mistake_is_reported_with_its_own_file_and_line(self):
        write("ours.yaml", SCENARIO % "node.yaml")
        for old, new, said in [("20ms", "soon", "node.yaml:15: timing.hedge_after: "),
                               ("r: 1,", "r: 4,", "node.yaml:13: keyspaces[0].r: "),
                               ("db2", "db 2", "node.yaml:9: members[1]: 'db 2' is no name"),
                               ("db2", "client1", "'client1' is also the name of"),
                               ("db2", "db3", "'db3' is also the name of")]:
            write("node.yaml", NODE.replace(old, new))
            self.assertRegex(self.sim("run", "ours.yaml", code=2),
                             "^ours.yaml:3: .*" + re.escape(said))
        write("node.yaml", NODE)
        self.assertIn("cluster: {config: FILE}", self.sim("run", "node.yaml", code=2))
        self.assertIn("a single node has nothing to choose",
                      self.sim("tradeoff", write("lone.yaml", "node: a\n"), "-o", "out", code=2))
        for text, said in [(SCENARIO % "gone.yaml", "3: cluster.config: gone.yaml:1: No such"),
                           (SCENARIO % "node.yaml, nodes: 3", "3: cluster.nodes: is 3, and 4"),
                           (SCENARIO % "node.yaml" + CRASH % "n2", "5: faults[0].nodes: 'n2'")]:
            self.assertIn("ours.yaml:" + said, self.sim("run", write("ours.yaml", text), code=2))

    def test_the_files_of_init_local_cluster_and_the_manual_run(self):
        dunlin = f"{PROGRAMS}/dunlin"
        subprocess.run([dunlin, "init", "a=localhost", "b=localhost", "c=localhost", "--out",
                        "init"], check=True, capture_output=True)
        write("manual.yaml", re.search(r"```yaml\n(cluster:.*?)```", text_of(DEPLOY), re.S)[1])
        port = str(adjacent_free_ports(2))
        with subprocess.Popen([dunlin, "local-cluster", "2", "--dir", "local", "--port", port],
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as local:
            until = time.monotonic() + PATIENCE_SECONDS
            while len(glob.glob("local/*.yaml")) < 2 and time.monotonic() < until:
                time.sleep(0.02)
            local.terminate()
        for path, nodes in ("init/b.yaml", 3), ("manual.yaml", 3), ("local/n1.yaml", 2):
            self.assertEqual(self.cluster_of(path)["nodes"], nodes)
            self.sim("run", "ours.yaml", "--seed", "1")

    def test_a_tradeoff_advises_on_the_keyspaces_of_the_file(self):
        write("load.yaml", SCENARIO.replace("config: %s", "nodes: 7, keyspace: {r: 3}") +
              "tradeoff: {r: [1], w: [1]}\n")
        said = self.sim("tradeoff", "load.yaml", "--config", "node.yaml", "-o", "out", "--seed=1")
        with open("out/settings.csv") as file:
            rows = {row["setting"]: row for row in csv.DictReader(file)}
        self.assertEqual({name: row["strict_guaranteed"] for name, row in rows.items()}, {
            "N=3 R=1 W=1": "0", "N=3 R=2 W=2": "1", "N=4 R=local W=each": "1",
            "N=4 R=3 W=4": "1", "N=4 R=local W=local": "0"})
        # Each data centre serves itself while it is cut off, unless writes need both.
        local, each = rows["N=4 R=local W=local"], rows["N=4 R=local W=each"]
        self.assertGreater(float(local["partition_strict_answered"]), 0.99)
        self.assertGreater(float(local["partition_strict_stale"]), 0.2)
        self.assertLess(float(each["partition_strict_answered"]), 0.8)
        self.assertEqual(each["partition_strict_stale"], "")  # no write is there to be missed
        advice = dict(re.findall(r"^Keyspace (\S+).*\n((?:  .*\n)+)", said, re.M))
        self.assertTrue(said.startswith("Keep N=3 R=2 W=2, sloppy: true for keyspace default."))
        self.assertIn("can be lost with one disk", advice["<i>fast"])
        self.assertIn("A read sees every acknowledged write", advice["sites"])
        page = text_of("out/page.html")
        self.assertNotIn("<i>fast", page)
        self.assertIn("4 simulated nodes", page)
        self.assert_no_secrets(said, *map(text_of, glob.glob("out/*")))


if __name__ == "__main__":
    unittest.main()
