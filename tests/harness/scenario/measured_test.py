"""A run measures what its file describes, or says that it did not.

usage: measured_test.py DUNLIN_SIM
"""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SIM = os.path.abspath(sys.argv.pop(1))
READERS = "duration: 1s\nclients: [{rate: 300, keys: 500, mix: {get: 1}, stored: %s}]\n"
WIPE = "faults: [{at: 900ms, kind: disk_wipe, nodes: all}]"
BUSY = """duration: 400ms
cluster: {nodes: 3, step_cost: 300us}
clients:
  - {name: normal, node: any, rate: 200, start: 200ms, mix: {get: 1}}
  - {name: hot, node: any, rate: 4000, keys: 1, start: 250ms, stop: 280ms, mix: {get: 1}}
expect: {objectives: [{clients: normal, within: 5ms, at_least: 95%}]}
"""


class Measured(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))

    def sim(self, text, words="run s.yaml", code=0):
        Path("s.yaml").write_text("name: s\n" + text)
        done = subprocess.run([SIM, *words.split()], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout[:2000] + done.stderr)
        return done.stdout

    def figures(self, text):
        return json.loads(self.sim(text, "run s.yaml --jsonl"))["figures"]

    def test_reads_of_an_empty_store_get_a_note(self):
        self.assertIn("found no value", self.sim(READERS % "false"))

    def test_stored_keys_are_found_and_outlive_a_power_cut(self):
        found = self.figures(READERS % "true" + "disk: {unsynced: lost}\nfaults: "
                             "[{at: 300ms, for: 1ms, kind: crash, how: power, nodes: all}]")
        self.assertEqual([found[name] for name in ("keys_stored", "reads_empty", "writes_lost")],
                         [500, 0, 0])

    def test_stored_keys_count_as_lost_even_if_nobody_used_them(self):
        found = self.figures(READERS % "true" + WIPE)
        self.assertEqual(found["writes_lost"], 500)

    def test_no_story_blames_a_tree_for_its_stored_keys(self):
        self.sim(READERS.replace("get", "set") % "true", "replay s.yaml --html page.html")
        self.assertNotIn("does not fit the key", Path("page.html").read_text())

    def test_the_index_shows_what_a_passing_run_has_lost(self):
        self.sim(READERS % "true" + WIPE, "run s.yaml -o out")
        self.assertIn("500", Path("out", "summary.md").read_text())

    def test_a_budget_leaves_seeds_out_and_fails_nothing(self):
        said = self.sim(READERS % "true", "run s.yaml --seeds 1..1000000 --budget 1 -q --jobs 1")
        self.assertRegex(said, r"0 failed, \d+ not run")

    def test_under_overload_the_objectives_decide(self):
        text = ("duration: 4s\ncluster: {step_cost: 2ms, request_timeout: 300ms}\n"
                "clients: [{count: 3, rate: 900, mix: {get: 1}}]\n")
        self.assertIn("processor was saturated", self.sim(text))
        self.sim(text + "expect: {objectives: [{within: 50ms, at_least: 90%}]}", code=1)

    def test_bytes_between_zones_are_the_copies_that_cross(self):
        found = self.figures(
            "duration: 1s\ncluster: {node_settings: [{nodes: n1, rack: a}, {nodes: n2, rack: b},"
            " {nodes: n3, rack: c}]}\n"
            "clients: [{rate: 100, keys: 9999, value_size: 10kB, values: random, mix: {set: 1}}]")
        self.assertAlmostEqual(found["bytes_between_racks"] / found["writes"], 20_500, delta=1000)
        self.assertEqual(found["bytes_between_datacentres"], 0)

    def test_a_shrunk_case_needs_no_slower_links(self):
        self.sim(BUSY, "shrink s.yaml --seed 1 --repeatable --seconds 4 --quiet -o small.yaml")
        # Links that shrink has left alone take 500us at most.
        has_links = "network:" in Path("small.yaml").read_text()
        self.sim(BUSY, "run small.yaml" + has_links * " --set network.link.latency=500us", 1)


unittest.main()
