#!/usr/bin/env python3
"""What a sweep in CI leaves and accepts: failures' folders, the index, known failures, bad files.

    tests/harness/sweep/saved_failures_test.py build/quick/bin/dunlin-sim
"""
import contextlib
import html
import json
import os
import pty
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import unquote
from xml.etree import ElementTree

SIM = str(Path(sys.argv.pop(1)).resolve())

NODE = "cluster: shop\nnode: a\nmembers:\n" + "".join(
    f"  - {{name: {name}, address: '127.0.0.1:800{i}'}}\n"
    for i, name in enumerate("abc"))
LOAD = "duration: 1s\nclients: [{name: web, rate: {between: 20..60}}]\n"
WRITES = "figures: [{figure: writes, at_most: 1}]"
FAST = "objectives: [{within: 1us, at_least: 99%}]"
# Nothing repairs n3, which breaks a promise of the engine. The clock has no part in that.
DIVERGES = """
duration: 1s
converge_within: 1s
cluster: {anti_entropy_interval: 0, handoff_interval: 0, read_repair: false,
          keyspace: {sloppy: false}}
clients: [{name: web, nodes: n1}]
operations: [{at: 500ms, client: web1, set: k1}]
faults:
  - {at: 400ms, for: 500ms, kind: crash, nodes: n3}
"""
CLOCK = "  - {at: 100ms, kind: clock_step, nodes: n2, by: 1ms}\n"


def write(path, text):
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text)
    return path


def scenario(name, expect="", more="", folder="."):
    return write(f"{folder}/{name}.yaml", f"name: {name}\n{LOAD}expect: {{{expect}}}\n{more}")


def replace(path, pattern, text):
    write(path, re.sub(pattern, text, Path(path).read_text()))


def accept(said):
    """Pastes the entries that a run has printed."""
    entries = re.findall(r'^  - \{.*?"\}\n', said, re.M | re.S)
    return write("known.yaml", "known_failures:\n" + "".join(entries))


class InFolder(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def sim(self, words, *more, code=0):
        done = subprocess.run([SIM, *words.split(), *more], text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, env=os.environ | {"NO_COLOR": "1"})
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def assert_in_index(self, folder, *texts):
        page = html.unescape(Path(folder, "index.html").read_text())
        summary = Path(folder, "summary.md").read_text().replace("\\", "")
        for text in texts:
            self.assertIn(text, page)
            self.assertIn(text, summary)


class Folders(InFolder):
    def fail_and_move(self):
        write("ours/node.yaml", NODE)
        scenario("shop", WRITES, "cluster: {config: node.yaml}", "ours")
        self.assertIn(" replay out/shop-seed7\n", self.sim("run ours --seed 7 -o out", code=1))
        result = json.loads(Path("out/results.jsonl").read_text())
        os.rename("out/shop-seed7", "copy")
        shutil.rmtree("ours")
        shutil.rmtree("out")
        return result

    def test_a_copied_folder_needs_nothing_else(self):
        result = self.fail_and_move()
        for words in "copy", "copy/scenario.yaml", "copy/scenario.yaml --seed 7":
            self.assertRegex(self.sim(f"replay {words}", code=1),
                             f"seed 7 .*\n +{result['because']}")
            self.assertIn(result["hash"], self.sim(f"run {words} --jsonl", code=1))
        self.assertIn(result["hash"], self.sim("verify copy/scenario.yaml"))
        self.assertIn("seed 1 ", self.sim("replay copy --seed 1", code=1))
        self.sim("shrink copy --seconds 1")
        self.assertIn("seed 7.", Path("copy/shrunk.yaml").read_text())
        self.assertIn("writes of the run", self.sim("run copy/shrunk.yaml", code=1))

    def test_a_folder_of_another_program_replays_and_says_so(self):
        self.fail_and_move()
        self.assertNotIn("made by", self.sim("replay copy", code=1))
        replace("copy/scenario.yaml", "# release: .*", "# release: 0.5.0+abc")
        self.assertRegex(self.sim("replay copy", code=1), "(?s)seed 7 .*made by dunlin-sim 0.5.0")
        replace("copy/scenario.yaml", "# failing seed.*\n", "")
        self.assertIn("--seed N", self.sim("replay copy", code=2))
        self.assertIn("no scenario.yaml", self.sim("replay .", code=2))

    def test_a_program_is_found_from_the_folder_but_needs_consent(self):
        write("ours/app.sh", "echo our Error; exit 1")
        write("ours/app.yaml", "name: app\nclients: [{program: [sh, app.sh]}]")
        self.sim("run ours --programs --seed 3 -o out", code=1)
        self.assertIn("--programs", self.sim("shrink out/app-seed3", code=2))
        self.assertIn("our Error", self.sim("shrink out/app-seed3 --programs"))

    def test_on_a_terminal_replay_ends_with_the_cause(self):
        result = self.fail_and_move()
        ours, theirs = pty.openpty()
        said = b""
        with subprocess.Popen([SIM, "replay", "copy"], stdout=theirs), contextlib.suppress(OSError):
            os.close(theirs)
            while piece := os.read(ours, 65536):
                said += piece
        os.close(ours)
        self.assertEqual(said.decode().splitlines()[-1].strip(), result["because"])
        self.assertNotIn(b"siblings_max", said)
        self.assertIn("siblings_max", self.sim("replay copy", code=1))

    def test_one_number_of_seeds_is_one_seed_and_says_so(self):
        path = scenario("good")
        self.assertRegex(self.sim("run --seeds 20", path), r"(?s)1\.\.20.*seed 20 .*\n1 passed")
        self.assertNotIn("1..20", self.sim("run --seed 20", path))


class Index(InFolder):
    def assert_links_all_pages(self, folder, runs):
        pages = sorted(page.resolve() for page in Path(runs).rglob("page.html"))
        self.assertGreaterEqual(len(pages), 2)
        for name, pattern in ("index.html", r'href="(.*?)"'), ("summary.md", r"[^\\]\]\((.*)\)"):
            links = re.findall(pattern, Path(folder, name).read_text())
            self.assertEqual(sorted(Path(folder, unquote(link)).resolve() for link in links), pages)

    def test_its_commands_replay_the_failure_here_and_in_a_copy(self):
        self.sim("run --seed 7 -o", "my runs", scenario("one", FAST), code=1)
        here, moved = re.findall(r"(?m)^ *(\S*dunlin-sim replay .*)",
                                 Path("my runs", "summary.md").read_text())
        self.assert_in_index("my runs", here, moved)
        self.assertIn(f'"replay":{json.dumps(here)}',
                      Path("my runs/one-seed7/page.html").read_text())
        shutil.copytree("my runs", "copy")
        path = {"PATH": f"{os.path.dirname(SIM)}:{os.defpath}"}
        for command, folder in (here, "."), (moved, "copy"):
            done = subprocess.run(command, shell=True, cwd=folder, env=path, capture_output=True)
            self.assertEqual(done.returncode, 1, done.stderr)

    def test_shards_and_their_merge_have_an_index(self):
        files = scenario("good"), scenario("one", FAST), scenario("two", FAST)
        self.sim("run --seeds 1..4 --shard 1/2 -o out", *files, code=1)
        self.assert_links_all_pages("out/shard-1-of-2", "out/shard-1-of-2")
        self.sim("merge out", code=1)
        self.assert_in_index("out", "shard 2 of 2 is missing", "2 of 1..3")
        self.sim("run --seeds 1..4 --shard 2/2 -o out", *files, code=1)
        os.rename("out", "a (b) #c")
        self.sim("merge -o whole", "a (b) #c", code=1)
        self.assert_links_all_pages("whole", "a (b) #c")
        self.assert_in_index("whole", "Other runs with this cause")
        self.assert_in_index("whole", "4 passed, 8 failed", "4 of 4 runs (one)",
                             "4 of 4 runs (two)")
        summary = Path("whole", "summary.md").read_text()
        self.assertIn("| good | 1..4 | 4 | 0 | 0 | 0 |", summary)
        self.assertRegex(summary, r"\| one: requests within 0.001 ms \| 99% \| 0% \| . \| 4 of 4")

    def test_it_says_why_a_run_has_no_verdict(self):
        path = scenario("old", more="reaches: [{figure: restarts, at_least: 1}]")
        self.sim("run -o out", path, code=6)
        self.assert_in_index("out", "out of date: restarts is 0")

    def test_a_programs_words_stay_text(self):
        words = '<b>"x"</b>  *y* [z](w) `c` | \\ &amp;'
        run = scenario("app"), "--", "sh", "-c", 'printf %s "$0"; exit 1', words
        said = self.sim("run -o out", *run, code=1)
        self.assertNotIn("<b>", Path("out/index.html").read_text())
        self.assertIn(words, html.unescape(Path("out/index.html").read_text()))
        self.assertIn(r'\<b\>"x"\</b\>  \*y\* \[z\](w) \`c\` \| \\ \&amp;',
                      Path("out", "summary.md").read_text())
        self.sim("run -o out --known", accept(said), *run)

    def test_a_bad_file_is_in_every_report(self):
        scenario("good", folder="ours")
        write("ours/node.yaml", NODE)
        write("ours/known.yaml", "known_failures:\n")
        self.assertIn("1 passed", self.sim("run ours"))
        self.sim("explore ours --runs 1 -o search")
        write("ours/<bad>.yaml", "cluster: {nodes: 3}\n")
        write("ours/mixed.yaml", "known_failures:\nname: mixed\n")
        for words in "run ours --shard 1/2 -o out", "run ours --shard 2/2 -o out", "merge out":
            self.sim(f"{words} --junit j.xml", code=2)
            suite = ElementTree.parse("j.xml").getroot()
            self.assertEqual((suite.get("tests"), suite.get("errors")), ("2", "2"))
            self.assertIn("ours/<bad>.yaml:1: name", suite.findtext("testcase/error"))
        self.assert_in_index("out", "2 bad files", "ours/<bad>.yaml:1: name")


class Known(InFolder):
    def test_a_pasted_entry_is_reported_and_the_sweep_goes_on(self):
        path = scenario("shop_with_a_name_that_makes_the_entry_wrap", f"{FAST}, {WRITES}")
        accept(self.sim("run --pretty -o before", path, code=1))
        said = self.sim("run --seeds 1..3 --fail-fast --known known.yaml --junit j.xml -o out",
                        path)
        self.assertIn("0 passed, 0 failed, 3 known\n", said)
        self.assertNotIn("No run matched", said)
        suite = ElementTree.parse("j.xml").getroot()
        self.assertEqual((suite.get("failures"), suite.get("skipped")), ("0", "3"))
        self.assertIn("known failure: ", suite.find("testcase/skipped").get("message"))
        self.assert_in_index("out", "Known failures", "3 of 3 runs")
        self.assertIn("3 known", self.sim("merge out"))
        self.sim("merge before", code=1)
        self.assertIn("1 known", self.sim("merge before --known known.yaml"))

    def test_an_entry_hides_no_other_failure(self):
        for known, name, expect in [
                (WRITES, "other", WRITES),
                (WRITES, "shop", WRITES.replace("1", "2")),
                (WRITES, "shop", WRITES.replace("writes", "reads")),
                (WRITES, "shop", WRITES.replace("writes", "writes, clients: web")),
                (FAST, "shop", FAST.replace("99", "50"))]:
            accept(self.sim("run", scenario("shop", known), code=1))
            said = self.sim("run --known known.yaml", scenario(name, expect), code=1)
            self.assertIn("No run matched these known failures:\n      known.yaml:2\n", said)

    def test_a_known_objective_does_not_hide_a_bound_of_the_same_run(self):
        accept(self.sim("run", scenario("shop", FAST), code=1))
        said = self.sim("run --known known.yaml", scenario("shop", f"{FAST}, {WRITES}"), code=1)
        self.assertIn("also      figures: writes is too high", said)

    def test_a_known_cost_does_not_hide_a_bound_of_the_same_run(self):
        cost = "longest_step: 1ns"
        accept(self.sim("run", scenario("shop", cost), code=1))
        self.sim("run --known known.yaml shop.yaml")
        said = self.sim("run --known known.yaml", scenario("shop", f"{cost}, {WRITES}"),
                        code=1)
        self.assertIn("also      figures: writes is too high", said)

    def test_a_known_failure_to_converge_does_not_hide_a_demanded_cost(self):
        text = f"name: shop{DIVERGES}"
        accept(self.sim("run", write("shop.yaml", text), code=3))
        write("shop.yaml", text + "expect: {longest_step: 1ns}\n")
        self.assertIn("also      step_time", self.sim("run --known known.yaml shop.yaml", code=3))

    def test_shrink_leaves_its_output_alone_if_the_run_passes(self):
        before = Path(scenario("sound")).read_text()
        self.sim("shrink sound.yaml --out sound.yaml", code=1)
        self.assertEqual(Path("sound.yaml").read_text(), before)

    def test_another_assertion_of_a_program_is_new(self):
        run = scenario("app"), "--", sys.executable, write("app.py", "assert 1 > 2\n")
        accept(self.sim("run -o out", *run, code=1))
        self.sim("run -o out --known known.yaml", *run)
        write("app.py", "assert 3 > 4\n")
        self.sim("run -o out --known known.yaml", *run, code=1)

    def test_scenarios_and_folders_stand_for_their_failures(self):
        files = scenario("one", WRITES, folder="open"), scenario("two", FAST, folder="open")
        self.sim("run open -o out", code=1)
        for known in "open", "out", "out/one-seed1 --known open/two.yaml":
            self.assertIn("2 known", self.sim(f"run --seed 5 --known {known}", *files))
        scenario("one", WRITES, "# fails by: lost_writes\n", "open")
        self.assertIn("does not fail as expected", self.sim("run open --known open", code=1))

    def test_a_wide_or_misspelled_entry_is_refused(self):
        for entry in ("scenario: a", "failure: 'a: b'", "scenario: a, failure: figures",
                      "faults: [crush], failure: 'a: b'", "faults: [''], failure: 'a: b'",
                      "senario: a", "scenario: [a"):
            write("known.yaml", f"known_failures:\n  - {{{entry}}}\n")
            self.assertIn("known.yaml:2",
                          self.sim("run --known known.yaml", scenario("good"), code=2))

    def test_a_search_goes_on_after_a_known_claim(self):
        search = f"explore {scenario('shop', WRITES)} -j 1 --runs 2 --storms 0 --fail-fast"
        accept(self.sim(f"{search} --shrink-seconds 0 -o first", code=1))
        self.sim("replay", *Path("first").glob("*-seed1"), code=1)
        self.assertIn("1 known", self.sim("merge first --known known.yaml"))
        self.assertRegex(self.sim(f"{search} --shrink-seconds 0 --known first -o second"),
                         r"(?s)known  run 1 .*\n2 runs")

    def test_a_search_compares_the_faults_that_shrinking_leaves(self):
        search = "explore found.yaml -j 1 --runs 1 --shrink-seconds 1 --known open -o out"
        write("found.yaml", "name: found" + DIVERGES + CLOCK)
        write("open/old.yaml", "name: old" + DIVERGES + CLOCK)
        self.sim(search, code=3)
        write("open/old.yaml", "# needs faults: crash\nname: old" + DIVERGES + CLOCK)
        self.assertIn("runs with a known failure: 1", self.sim(search))
        self.sim("run found.yaml --known open", code=3)


if __name__ == "__main__":
    unittest.main()
