"""A refused scenario names all its errors, and loads once the advice is pasted into it.

usage: advice_test.py DUNLIN_SIM
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import yaml

SIM = sys.argv.pop(1)

# What was guessed, and a part of the line that must be advised.
GUESSES = {
    "seeds: 20": "remove    seeds",
    "network: {latency: 5ms}": "network: {link: {latency: 5ms}}",
    "network.latency: 5ms": "network: {link: {latency: 5ms}}",
    "network: {jitter: 500us, latency: 5ms}": "{link: {latency: 4500us..5500us}}",
    "network: {link: {latency: 5ms, jitter: 1ms, loss: 0.01}}": "{latency: 4ms..6ms, loss: 1%}",
    "cluster: {nodes: 5, racks: 3}": "{nodes: n3..n4, rack: r2}, {nodes: n5, rack: r3}",
    "cluster: {datacenters: {eu: 3, us: 2}}": "{nodes: n4..n5, datacentre: us}",
    "datacenters: [{name: eu, nodes: 2}, {name: us, nodes: 2}]": "nodes: 4",
    "cluster: {hinted_handoff: false}": "{keyspace: {sloppy: false}}",
    "cluster: {memtable: 64M}": "{store: {memtable: 64MiB}}",
    "network: {bandwidth: 100Mbit}": "{bandwidth: 12500kB}",
    "cluster: {nodes:5}": "cluster: {nodes: 5}",
    "nodes: 5\nkeyspace: {r: 3}": "cluster: {nodes: 5, keyspace: {r: 3}}",
    "faults: [{name: x, at: 1s, kind: heal}]": "write     {at: 1s, kind: heal}",
    "duration: 10": "duration: 10s",
    "faults: [{at: 1s, kind: stop, node: n1, nodes: n2}]": "kind: stop, nodes: n1}",
    "clients: {node: n1, keys: 15k}": "clients: [{nodes: n1, keys: 15000}]",
    "workload: [{qps: 5, mix: [GET, set]}]": "clients: [{rate: 5, mix: {get: 1, set: 1}}]",
    "faults:\n- {at: 1s, kind: disk_full, node: n1}": "- {at: 1s, kind: disk, disk: {capacity",
    "faults: [{at: 1s, kind: join, nodes: n4 n5}]": "{founders: 3, nodes: 5}",
    "faults: [{at: 1s, until: 3s, crash: node2}]": "{at: 1s, for: 2s, kind: crash, nodes: n2}",
    "faults: [{at: 1m, knid: heal}]": "duration: 70s",
    "faults: [{at: 1s, kind: isolate, nodes: n1}]": "kind: partition, groups: [n1, rest]",
    "faults: [{repeat: 1..2, of: {at: 1s, kind: kill}}]": "of: {at: 1s, kind: crash, nodes: random",
    "cluster: {racks: [a, b]}\nfaults: [{at: 1s, kind: crash, nodes: a}]": 'nodes: "rack:a"',
    "expect: {p99: 20ms}": "{objectives: [{within: 20ms, at_least: 99%}]}",
    "expect: {availability: 99.9%}": "{objectives: [{at_least: 99.9%}]}",
    "expect: {siblings_max: 3}": "[{figure: siblings_max, at_most: 3}]",
    "expect: {figures: [{figure: max_siblings, max: 3}]}": "[{figure: siblings_max, at_most: 3}]",
    "expect: [stale_reads]": "{stale_reads: checked}",
}


def paste(text, said):
    scenario = yaml.load(text, yaml.BaseLoader)
    for line in said.splitlines():
        if place := re.match(r"\S+ (\w+)\[(\d+)\]", line):
            section, index = place[1], int(place[2])
        elif advice := re.match(r" +write +(?:- )?({.*)", line):
            scenario[section][index] = yaml.load(advice[1], yaml.BaseLoader)
        elif advice := re.match(r" +write +(.*)", line):
            scenario |= yaml.load(advice[1], yaml.BaseLoader)
        elif advice := re.match(r" +remove +(.*)", line):
            del scenario[advice[1]]
    return json.dumps(scenario)


class Advice(unittest.TestCase):
    def setUp(self):
        self.file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "x.yaml"

    def sim(self, text, code, words=("replay", "--print")):
        self.file.write_text(text)
        done = subprocess.run([SIM, *words, self.file], capture_output=True, text=True)
        self.assertEqual(done.returncode, code, text + done.stderr)
        return done.stderr if code else done.stdout

    def places(self, text):
        return re.findall(r"x\.yaml:(\d+: \S+):", self.sim(text, 2))

    def test_pasted_advice_loads(self):
        for guess, advice in GUESSES.items():
            with self.subTest(guess):
                text = f"name: x\n{guess}\n"
                said = self.sim(text, 2)
                self.assertIn(advice, said)
                self.sim(paste(text, said), 0)

    def test_no_line_is_offered_that_means_something_else(self):
        for wrong in ("cluster: {keyspace: {r: 9}}", "network: {link: {bandwidth: fast}}",
                      "disk: {spindles: 4}"):
            self.assertNotRegex(self.sim(f"name: x\n{wrong}\n", 2), r"\n +(write|remove) ")

    def test_all_errors_come_at_once_in_the_order_of_the_file(self):
        for nodes in "3", "{between: 3..5}":
            text = (f"name: My Test\ncluster: {{nodes: {nodes}}}\nfaults:\n- 7\n- at: 1\n"
                    "  kind: crash\n  node: n9\ncolour: red\n")
            self.assertEqual(self.places(text), ["1: name", "4: faults[0]", "5: faults[1].at",
                                                 "7: faults[1].node", "8: colour"])

    def test_what_only_follows_from_an_error_is_not_reported(self):
        fault = "\nfaults: [{at: 40s, kind: crash, nodes: n5}]"
        self.assertEqual(self.places("name: x\nduration: long\ncluster: {nodes: five}" + fault),
                         ["2: duration", "3: cluster.nodes"])
        regions = ("name: x\ncluster:\n  nodes: %d\n  keyspace: {n: %s}\n  node_settings:\n"
                   "  - {nodes: n1..n3, datacentre: east}\n  - {nodes: n4..n6, datacentre: west}")
        self.assertEqual(self.places(regions % (5, "{east: 2, west: 2}")),
                         ["7: cluster.node_settings[1].nodes"])
        self.assertNotIn("'1s'", self.sim(regions % (6, "5, r: local, w: local"), 2))

    def test_lists_of_kinds_and_keys_are_whole(self):
        schema = json.loads(subprocess.check_output([SIM, "schema"]))["definitions"]
        said = self.sim("name: x\nfaults: [{at: 1s, kind: zzz}]\nexpect: {zzz: 1}", 2)
        known = {*schema["faults.entry.kind"]["else"]["enum"], *schema["expect"]["properties"]}
        self.assertEqual(known - set(re.findall(r"\w+", said)),
                         {"<<", "one_of", "weights", "datacenter_outage", "decommission"})

    def test_only_what_every_seed_draws_gets_a_warning(self):
        self.file.write_text(
            "name: x\ncluster: {keyspaces: [{name: a, prefix: a}, {name: b, prefix: b},"
            " {name: c, prefix: c}]}\nclients: [{key_prefix: {one_of: [a, b]}}]")
        done = subprocess.run([SIM, "replay", "--print", self.file], capture_output=True, text=True)
        self.assertEqual(re.findall("begin with '(.)'", done.stderr), ["c"])

    def warnings_of(self, clients, more=""):
        self.file.write_text(f"name: x\nclients: [{clients}]\n{more}")
        return subprocess.run([SIM, "replay", "--print", self.file], capture_output=True,
                              text=True, check=True).stderr

    def test_increments_of_stored_texts_get_a_warning_in_any_group(self):
        for clients, warns in (("{stored: true, mix: {incr: 1}}", True),
                               ("{stored: true}, {mix: {incr: 1}}", True),
                               ("{stored: true, values: counters}, {mix: {incr: 1}}", False),
                               ("{stored: true}, {key_prefix: c, mix: {incr: 1}}", False)):
            with self.subTest(clients):
                self.assertEqual("values: counters" in self.warnings_of(clients), warns)

    def test_an_objective_whose_clients_miss_the_top_of_a_ramp_gets_a_warning(self):
        objective = "expect: {objectives: [{clients: web, at_least: 90%}]}"
        for web, ramp, warns in (("stop: 3s", "rate: 10, ramp_to: 900", True),
                                 ("start: 3s", "rate: 10, ramp_to: 900", False),
                                 ("start: 3s", "rate: 900, ramp_to: 10", True),
                                 ("stop: 3s", "rate: 900", False)):
            with self.subTest(web=web, ramp=ramp):
                said = self.warnings_of(f"{{name: web, rate: 50, {web}}}, {{{ramp}}}", objective)
                self.assertEqual("top of the ramp" in said, warns)

    def test_a_ramp_whose_load_jumps_or_turns_gets_a_warning(self):
        rise = "{rate: 10, ramp_to: 500, stop: 3s}"
        for clients, said in ((rise + ", {rate: 900, start: 1s, stop: 2s}", "jumps at 1 s"),
                              (rise + ", {rate: 100}", "jumps at 3 s"),
                              (rise + ", {rate: 500, ramp_to: 10, start: 3s}", "turns at 3 s"),
                              (rise + ", {rate: 500, ramp_to: 900, start: 3s}", None),
                              (rise + ", {rate: 20, stop: 1s}, {think_time: 1s}", None),
                              ("{rate: 500, ramp_to: 10, start: 1s}", None),
                              ("{rate: 500, stop: 1s}, {rate: 10}", None)):
            with self.subTest(clients=clients):
                found = re.search(r"sum of their rates (\w+ at \d+ s)", self.warnings_of(clients))
                self.assertEqual(found and found[1], said)

    def test_other_spellings_give_the_same_run(self):
        text = ("name: x\nduration: 1s\ncluster: {node_settings: [{nodes: n1, %s: a}]}\n"
                "clients: [{rate: %s, mix: {get: 1, set: 1, %s: 1}}]\n"
                "faults: [{at: 500ms, kind: crash, %s: '%s:a'}]")
        usual, other = (json.loads(self.sim(text % words, 0, ("run", "--jsonl")))["hash"]
                        for words in (("datacentre", "90", "remove", "nodes", "datacentre"),
                                      ("datacenter", "90/s", "del", "node", "datacenter")))
        self.assertEqual(usual, other)


if __name__ == "__main__":
    unittest.main()
