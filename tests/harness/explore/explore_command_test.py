#!/usr/bin/env python3
"""What `dunlin-sim explore` prints and leaves.

    tests/harness/explore/explore_command_test.py build/release/bin/dunlin-sim
"""
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

SIM = os.path.abspath(sys.argv.pop(1))

FAILS = """name: fails
duration: 1s
clients: [{rate: 30, keys: 3, mix: {read: 1, set: 1}}]
faults: [{at: 500ms, for: 300ms, kind: crash, nodes: n2, how: kill}]
expect: {figures: [{figure: restarts, at_most: 0}]}
"""
DIVERGES = """name: diverges
duration: 1s
converge_within: 2s
cluster: {handoff_interval: 0, keyspace: {sloppy: false}, anti_entropy_interval: 0,
          read_repair: false}
clients: [{name: a}]
operations: [{at: 500ms, client: a1, node: n1, set: k1}]
faults: [{at: 100ms, kind: crash, nodes: n2}]
"""


class Explore(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        # Without gnuplot, which costs more than these searches and is not needed for them.
        self.environment = {**os.environ, "PATH": "/nonexistent", "TMPDIR": str(self.folder)}

    def sim(self, words, code=0):
        done = subprocess.run([SIM, *words.split()], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, timeout=600)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def corpus(self, out):
        return sorted(path.name for path in (self.folder / out).glob("corpus/*.yaml"))

    def count(self, name, text):
        return int(re.search(name, text)[1])

    def test_a_seed_gives_the_same_search_and_another_seed_another(self):
        # Enough runs for mutants of several parents, whose choice depends on the runs before.
        def search(seed, runs, out):
            text = self.sim(f"explore --runs {runs} --jobs 1 --seed {seed} --out {out}")
            return re.sub(r"[\d.]+ s cpu", "", re.search(".*, hash .*", text)[0]), self.corpus(out)

        summary, corpus = search(1, 30, "a")
        self.assertRegex(summary, rf"^30 runs, corpus {len(corpus)},.* hash \w*[1-9a-f]")
        self.assertEqual(search(1, 30, "b"), (summary, corpus))
        offsets = [re.search(r"seed_offset: .*", (self.folder / "a/corpus" / name).read_text())[0]
                   for name in corpus]
        self.assertLess(len(set(offsets)), len(offsets))  # mutants have their parent's
        one, other = search(1, 2, "c"), search(2, 2, "d")
        self.assertEqual(len({text.split()[-1] for text in (summary, one[0], other[0])}), 3)
        self.assertFalse(set(one[1]) & set(other[1]))

    def test_the_end_names_missing_marks_and_plots_coverage(self):
        self.environment["PATH"] = os.environ["PATH"]
        text = self.sim("explore --runs 2 --jobs 2")
        reached, marks = map(int, re.search(r"marks (\d+)/(\d+)", text).groups())
        self.assertEqual(len(re.findall(r"^  [a-z_]+ +\w", text, re.M)), marks - reached)
        self.assertIn("fewer than 1 % of the runs: 0", text)
        plot = pathlib.Path(re.search(r"coverage over time: (.*)", text)[1])
        self.assertIn("2 runs, seed 1", plot.read_text())

    def test_storms_get_their_share_and_rare_marks_are_named(self):
        text = self.sim("explore --runs 110 --jobs 1")
        self.assertIn(self.count(r"storms \d+ \((\d+) %", text), range(55, 70))
        rare = re.findall(r"^  [a-z_]+ +0\.91 %", text, re.M)  # one run
        self.assertEqual(len(rare), self.count(r"fewer than 1 % of the runs: (\d+)", text))
        self.assertTrue(rare)
        self.assertIn("work: storms 2 (100 %)", self.sim("explore --runs 2 --storms 100"))
        self.assertNotIn("storms", self.sim("explore --runs 4 --storms 0"))

    def test_pairs_that_never_met_are_named_and_all_are_counted(self):
        text = self.sim("explore --runs 3 --jobs 1 --storms 100 --out out")
        rows = [row.split(",") for row in (self.folder / "out/pairs.csv").read_text().split()[1:]]
        unmet = [(first, second) for first, second, storms in rows if storms == "0"]
        self.assertIn(f"no storm drew: {len(unmet)} of {len(rows)}", text)
        self.assertLess(len(unmet), len(rows))
        self.assertEqual(re.findall(r"^  (\w+) \+ (\w+)$", text, re.M), unmet[:20])

    def test_the_folder_drawn_gets_five_eighths_of_what_the_storms_leave(self):
        (self.folder / "drawn").mkdir()
        for name in ("one", "two", "three"):
            (self.folder / f"drawn/{name}.yaml").write_text(
                FAILS.replace("fails", name).replace("rate: 30", "rate: 300"))
        text = self.sim("explore drawn --runs 80 -j 1 --storms 0 --shrink-seconds 0 -o out", code=1)
        self.assertIn(self.count(r"drawn \d+ \((\d+) %", text), range(55, 70))
        seen = map(json.loads, (self.folder / "out/findings.jsonl").read_text().splitlines())
        self.assertEqual(len({found["from"] for found in seen if found["source"] == "given"}), 3)

    def test_a_directory_without_scenarios_stands_for_those_directly_in_it(self):
        for path in "cases/a/wrong", "cases/a/search/deeper", "cases/b/wrong":
            (self.folder / path).parent.mkdir(parents=True)
            (self.folder / f"{path}.yaml").write_text("name: wrong\nnodes: 3\n")
        read = re.findall(r"(\S+)\.yaml:2", self.sim("explore --runs 1 cases", code=2))
        self.assertEqual(read, ["cases/a/wrong", "cases/b/wrong"])
        self.assertNotIn("deeper", self.sim("explore --runs 1 cases/a", code=2))

    def test_only_scenarios_with_the_text_are_run(self):
        self.sim("explore --runs 6 --jobs 1 --storms 0 --having crash --out search")
        entries = list((self.folder / "search").glob("corpus/*.yaml"))
        self.assertTrue(entries)
        for entry in entries:
            self.assertIn("crash", entry.read_text())

    def test_a_given_scenario_gets_a_fresh_seed_at_once(self):
        (self.folder / "fails.yaml").write_text(FAILS)
        offsets = set()
        for seed in (1, 2):
            self.sim(f"explore fails.yaml --runs 1 --seed {seed} --shrink-seconds 0 --out {seed}",
                     code=1)
            seen = json.loads((self.folder / f"{seed}/findings.jsonl").read_text())
            self.assertEqual(seen["source"], "given")
            offsets.add(self.count(r"seed_offset: (\d+)", (self.folder / seen["case"]).read_text()))
        self.assertEqual(len(offsets - {0}), 2)

    def test_a_failure_is_left_as_a_smaller_case_with_its_story(self):
        (self.folder / "fails.yaml").write_text(FAILS)
        text = self.sim("explore fails.yaml --runs 100 --jobs 1 --fail-fast --out out "
                        "--shrink-seconds 300", code=1)
        self.assertRegex(text, r"FAIL  run 1  [\d.]+ s cpu  figures: restarts")
        seen = json.loads((self.folder / "out/findings.jsonl").read_text())
        self.assertEqual((seen["run"], seen["property"], seen["from"]),
                         (1, "figures", "fails.yaml"))
        self.assertIn("restarts", self.sim("run " + seen["case"], code=1))
        case = self.folder / seen["case"]
        self.assertNotIn("rate:", case.read_text())
        self.assertIn("kills", (case.parent / (case.stem + "-seed1") / "story.txt").read_text())

    def test_the_search_goes_on_after_a_failure_and_shards_are_merged(self):
        (self.folder / "diverges.yaml").write_text(DIVERGES)
        words = "--runs 5 --jobs 1 --shrink-seconds 0 --out out --shard"
        self.assertIn("5 runs", self.sim(f"explore diverges.yaml {words} 1/2", code=3))
        self.assertIn("shard 2 of 2 is missing", self.sim("merge out", code=3))
        self.sim(f"explore {words} 2/2")
        self.assertTrue(set(self.corpus("out/shard-1-of-2")) & set(self.corpus("out/shard-2-of-2")))
        merged = self.sim("merge out", code=3)
        self.assertIn("1 failed", merged)
        self.assertNotIn("shard 2", merged)

    def test_shards_of_one_seed_draw_different_scenarios(self):
        for shard in (1, 2):
            self.sim(f"explore --runs 1 --jobs 1 --shard {shard}/2 --out {shard}")
        self.assertNotEqual(self.corpus("1/shard-1-of-2"), self.corpus("2/shard-2-of-2"))

    def test_the_claim_of_each_scenario_is_announced_once(self):
        for name in ("one", "two"):
            (self.folder / f"{name}.yaml").write_text(FAILS.replace("fails", name))
        text = self.sim("explore one.yaml two.yaml --runs 16 -j 1 --storms 0 --shrink-seconds 0",
                        code=1)
        self.assertGreater(self.count(r"(\d+) failed \(2 kinds", text), 2)
        self.assertEqual(text.count("FAIL  run"), 2)

    def test_a_full_disk_is_named(self):
        (self.folder / "fails.yaml").write_text(FAILS)
        (self.folder / "out").mkdir()
        (self.folder / "out/findings.jsonl").symlink_to("/dev/full")
        text = self.sim("explore fails.yaml --runs 1 --shrink-seconds 0 --out out", code=4)
        self.assertIn("findings.jsonl: No space left", text)

    def test_a_corpus_is_continued_in_spite_of_a_damaged_entry(self):
        self.sim("explore --runs 4 --jobs 1 --storms 0 --out out")
        kept = self.corpus("out")
        (self.folder / "out/corpus" / kept[0]).write_text("name: [")
        text = self.sim("explore out --runs 12 --jobs 1 --storms 0 --seed 2 --out more")
        self.assertIn("1 kept entries were skipped", text)
        self.assertTrue(set(kept[1:]) & set(self.corpus("more")))
        self.assertEqual(self.corpus("out"), kept)

    def start(self, words):
        search = subprocess.Popen([SIM, *words.split()], cwd=self.folder, env=self.environment,
                                  text=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                                  start_new_session=True)
        self.addCleanup(search.kill)
        return search

    def wait_until(self, condition):
        deadline = time.monotonic() + 300
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def test_an_interrupt_sums_up_and_loses_nothing(self):
        search = self.start("explore --seconds 500 --jobs 2 --out out")
        self.wait_until(lambda: len(self.corpus("out")) >= 2)
        os.killpg(search.pid, signal.SIGINT)  # as Ctrl-C does: the jobs get it too
        text = search.communicate(timeout=300)[0]
        self.assertEqual(search.returncode, -signal.SIGINT)
        self.assertEqual(self.count(r"corpus (\d+)", text), len(self.corpus("out")))
        self.assertIn(" 0 failed", text)

    def test_a_job_that_dies_is_a_finding_and_the_search_goes_on(self):
        search = self.start("explore --seconds 500 --jobs 1 --shrink-seconds 0 --out out")
        self.wait_until(lambda: self.corpus("out"))
        children = pathlib.Path(f"/proc/{search.pid}/task/{search.pid}/children")
        os.kill(int(children.read_text().split()[0]), signal.SIGKILL)
        self.assertRegex(search.stdout.readline(), "^FAIL .* crash: .*signal: Killed")
        case = search.stdout.readline().split()[-1]
        before = set(self.corpus("out"))
        self.wait_until(lambda: set(self.corpus("out")) - before)
        search.terminate()
        self.assertIn("1 failed (1 kinds)", search.communicate(timeout=300)[0])
        self.assertIn("signal: Killed", (self.folder / case).read_text())

    def test_mistakes_are_named(self):
        (self.folder / "wrong.yaml").write_text("name: wrong\nnodes: 3\n")
        (self.folder / "empty").mkdir()
        for words, said in (("", "for how long"), ("--seconds 1.5", "--seconds"),
                            ("--runs 1 --shard 3/2", "--shard"),
                            ("--runs 1 --storms 101", "--storms"),
                            ("--runs 1 wrong.yaml", "wrong.yaml:2"),
                            ("--runs 1 missing.yaml", "missing.yaml"),
                            ("--runs 1 empty", "empty has neither"),
                            ("--runs 1 --out wrong.yaml", "wrong.yaml")):
            self.assertIn(said, self.sim("explore " + words, code=2))


if __name__ == "__main__":
    unittest.main()
