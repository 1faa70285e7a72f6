#!/usr/bin/env python3
"""What people and programs are told of objectives, of groups of clients, and of doubtful files.

    tests/harness/sweep/objectives_test.py build/quick/bin/dunlin-sim
"""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

SIM = str(Path(sys.argv.pop(1)).resolve())

# Of 400 requests the 100 of the pause wait, and all but the last five of them for over 50 ms.
PAUSED = """
name: shop
duration: 4s
clients:
  - {name: web, rate: 100, gaps: even, in_flight: 100, timeout: 5s, mix: {get: 1}}
  - {name: batch, rate: 5, mix: {set: 1}}
faults: [{at: 1s, for: 1s, kind: partition, groups: [all, web]}]
expect:
  objectives:
    - {clients: web, requests: reads, within: 50ms, at_least: %s}
    - {requests: writes, at_least: 100%%}
"""


class Objectives(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def sim(self, *arguments, code=0):
        done = subprocess.run([SIM, *arguments], cwd=self.folder, capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def run_text(self, text, *options, code=0):
        (self.folder / "s.yaml").write_text(text)
        return self.sim("run", "s.yaml", "--jobs", "1", *options, code=code)

    def test_each_output_has_the_measured_value_and_the_groups(self):
        text = self.run_text(PAUSED % "70%", "--junit", "j.xml", "--out", "out").stdout
        result = json.loads((self.folder / "out/results.jsonl").read_text())
        junit = ElementTree.parse(self.folder / "j.xml").findtext(".//system-out")
        objective = result["objectives"][0]
        self.assertAlmostEqual(objective["measured_percent"], 76, delta=1)
        self.assertEqual([group["name"] for group in result["clients"]], ["web", "batch"])
        self.assertEqual([node["name"] for node in result["nodes"]], ["n1", "n2", "n3"])
        for output in text, junit:
            self.assertRegex(output, rf"met .*reads of web within 50 ms: 7[\d.]+% "
                                     rf"\({objective['good']} of {objective['due']}\)")
            self.assertRegex(output, r"clients +web +batch\n +requests due +398 ")
            self.assertRegex(output, r"n3 +[\d.]+% +[\d.]+%")

    def test_a_missed_objective_fails(self):
        self.assertIn("MISSED  shop: reads of web", self.run_text(PAUSED % "80%", code=1).stdout)

    def test_merge_tells_what_the_sweep_told(self):
        told = self.run_text(PAUSED % "70%", "--seeds", "1..3", "--jsonl", "--out", "out")
        merged = self.sim("merge", "out", "--jsonl")
        self.assertIn("missed in 0 of 3 runs", told.stderr)
        self.assertEqual((merged.stdout, merged.stderr), (told.stdout, told.stderr))

    def test_a_summary_has_the_longest_outage_and_not_their_sum(self):
        done = self.run_text("name: s\nduration: 3s\n"
                             "clients: [{rate: 50, timeout: 200ms, in_flight: 1}]\n"
                             "faults: [{at: 1s, for: 1s, kind: pause, nodes: all}]\n",
                             "--seeds", "1..3", "--jsonl")
        longest = max(json.loads(line)["figures"]["outage_milliseconds_max"]
                      for line in done.stdout.splitlines())
        self.assertRegex(done.stderr, f"in all: .*longest outage {longest} ms; rate not reached")

    def test_a_file_that_cannot_mean_what_it_says_gets_a_warning(self):
        load = "name: s\nduration: 1s\nclients: [{rate: 20}%s]\n"
        self.assertEqual(self.run_text(load % "").stderr, "")
        for text, words in (
                (load % "" + "faults: [{at: 500ms, for: 24h, kind: crash, nodes: n3}]",
                 "faults[0].for"),
                (load % "" + "faults: [{at: 0.5s, for: {between: 1h..2h}, kind: stop, nodes: n3}]",
                 "faults[0].for"),
                (load % ", {start: 1h}", "clients[1].start"),
                (load % "" + "expect: {objectives: [{at_least: 99.99%}]}", "means 100%"),
                (load % "" + "expect: {figures: [{figure: availability_permille, at_least: 99}]}",
                 "write 99%")):
            self.assertIn(words, self.run_text(text).stderr)

    def test_wrong_keys_are_refused_with_their_cause(self):
        for text, words in (("expect: {objectives: [{at_least: 101%}]}", "up to 100%"),
                            ("expect: {objectives: [{within: 1ms}]}", "needs at_least"),
                            ("expect: {objectives: [{clients: web, at_least: 9%}]}", "no group"),
                            ("clients: [{application: lock}]", "needs ttl"),
                            ("clients: [{application: rate_limit}]", "needs limit"),
                            ("clients: [{application: rate_limit, limit: 1, window: 1us}]",
                             "longer window"),
                            ("clients: [{limit: 3}]", "goes with application: rate_limit")):
            self.assertIn(words, self.run_text("name: s\n" + text, code=2).stderr)


unittest.main()
