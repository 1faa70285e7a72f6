#!/usr/bin/env python3
"""What the commands of dunlin-sim print and write, held against each other.

    tests/harness/commands/sim_commands_test.py build/release/bin/dunlin-sim
"""
import csv
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest

SIM = os.path.abspath(sys.argv.pop(1))

GOOD = """name: good
duration: 2s
clients:
  - {name: left, count: 2, rate: 40, keys: 3, mix: {read: 1, set: 1}}
  - {name: right, rate: 20, keys: 3, mix: {get: 1, put: 1, delete: 1}}
faults: [{at: 1s, for: 300ms, kind: crash, nodes: n2, how: kill}]
"""
OPEN = GOOD.replace("rate: 40", "rate: {between: 20..60}")
BAD = """name: bad
duration: 1s
clients: [{rate: 30, keys: 3, mix: {read: 1, set: 1}}]
faults: [{at: 500ms, for: 300ms, kind: crash, nodes: n2, how: kill}]
expect: {figures: [{figure: restarts, at_most: 0}]}
"""
# About half of all runs have more than 20 operations.
COIN = """name: coin
duration: 1s
clients: [{rate: 20, keys: 3, mix: {read: 1}}]
expect: {figures: [{figure: operations, at_most: %d}]}
"""
# Whether a disk refuses anything is up to the seed, however small the case gets.
RARE = """name: rare
duration: 1s
cluster: {nodes: 1, keyspace: {n: 1}}
disk: {write_error: 1/2000}
clients: [{rate: 5, keys: 1, mix: {set: 1}}]
expect: {figures: [{figure: disk_errors, at_most: 0}]}
"""
QUORUMS = """name: quorums
duration: 6s
cluster: {nodes: 4, request_timeout: 250ms%s}
clients:
  - {name: hot, count: 10, nodes: "n1..n3", rate: 120, start: 1s, keys: 40, mix: {read: 1, set: 1}}
"""
CUT_OFF = """faults: [{at: 2s, for: 3s, kind: partition, groups: ["n1..n3 hot", n4]}]
tradeoff: {n: [3], r: [1, 2, 3], w: [1, 2, 3], faults_mean: n4 is cut off}
"""
REGIONS = """name: regions
duration: 3s
cluster:
  nodes: 4
  keyspace: {n: {us: 2, eu: 2}, r: local, w: local}
  node_settings: [{nodes: n1 n2, datacentre: us}, {nodes: n3 n4, datacentre: eu}]
network: {datacentres: [{from: us, to: eu, link: {latency: 40ms}}]}
clients: [{count: 4, datacentre: us, rate: 40, start: 1s, mix: {get: 1, set: 1}}]
tradeoff: {w: [local, each]}
"""


def text_of(path):
    with open(path) as file:
        return file.read()


def table(path):
    """The rows of a CSV file; columns that share a name have its last value."""
    with open(path) as file:
        return list(csv.DictReader(file))


def operations(path):
    """Every operation of a history: how it began and how it ended."""
    under_way, whole = {}, []
    for line in map(json.loads, text_of(path).splitlines()):
        if line["type"] == "invoke":
            under_way[line["process"]] = line
        else:
            whole.append((under_way.pop(line["process"]), line))
    return whole


def share(times, part):
    return sorted(times)[int(len(times) * part)]


class Commands(unittest.TestCase):
    def setUp(self):
        self.directory = tempfile.TemporaryDirectory()
        self.addCleanup(self.directory.cleanup)
        os.chdir(self.directory.name)
        self.addCleanup(os.chdir, "/")

    def run_sim(self, *words, code=0):
        """Returns what it printed."""
        done = subprocess.run([SIM, *words], capture_output=True, text=True)
        self.assertEqual(done.returncode, code, f"{words}: {done.stdout}{done.stderr}")
        return done.stdout

    def write(self, name, text):
        with open(name, "w") as file:
            file.write(text)
        return name

    def test_a_directory_stands_for_the_scenarios_below_it_without_links(self):
        os.makedirs("all/deep")
        os.makedirs("all/.hidden")
        os.makedirs("empty")
        self.write("all/good.yaml", GOOD)
        self.write("all/deep/coin.yml", COIN % 1000)
        self.write("all/.hidden/bad.yaml", BAD)
        self.write("all/notes.txt", BAD)
        os.symlink("deep/coin.yml", "all/former.yaml")
        os.symlink("..", "all/deep/circle")
        lines = self.run_sim("run", "all", "--jsonl", "--jobs", "1").splitlines()
        self.assertEqual([json.loads(line)["file"] for line in lines],
                         ["all/deep/coin.yml", "all/good.yaml"])
        self.run_sim("run", "empty", code=2)

    def test_a_replay_says_when_another_program_made_the_result(self):
        def notice(*words):
            return subprocess.run([SIM, "replay", *words], capture_output=True, text=True).stderr

        self.run_sim("run", self.write("bad.yaml", BAD), "--out", "out", "--junit", "j.xml", code=1)
        result = json.loads(text_of("out/results.jsonl"))
        stamp = f"{result['release']}+{result['commit']}"
        self.assertIn(f"{result['release']}\ncommit {result['commit']}\n", self.run_sim("--version"))
        self.assertIn(f'name="commit" value="{result["commit"]}"', text_of("j.xml"))
        self.assertIn(f"--made-by {stamp} ", self.run_sim("run", "bad.yaml", code=1))
        self.assertEqual(notice("bad.yaml", "--made-by", stamp), "")
        self.assertIn("made by dunlin-sim 0.1.0+abc,", notice("bad.yaml", "--made-by", "0.1.0+abc"))
        self.run_sim("shrink", "bad.yaml", "--seed", "1", "-o", "case.yaml")
        for path in "case.yaml", "out/bad-seed1/scenario.yaml":
            self.assertEqual(notice(path), "")
            self.write("other.yaml", text_of(path).replace(stamp, "0.1.0+abc"))
            self.assertIn("made by dunlin-sim 0.1.0+abc,", notice("other.yaml"))

    def story(self, *words):
        """(seconds, who, what) of each line."""
        told = self.run_sim("replay", "good.yaml", "--seed", "3", *words)
        found = re.findall(r"^\[ *([\d.]+)\] (\S+) > (.*)$", told, re.MULTILINE)
        return [(float(at), who, what) for at, who, what in found]

    def test_a_story_has_only_what_was_asked_for(self):
        self.write("good.yaml", GOOD)
        whole = self.story()
        part = self.story("--from", "500ms", "--until", "1500ms")
        self.assertEqual(part, [line for line in whole if 0.5 <= line[0] <= 1.5])
        self.assertTrue(part and len(part) < len(whole))
        node = self.story("--node", "n2")
        self.assertTrue(node and all(who == "n2" or "n2" in what for _, who, what in node))
        self.assertTrue(set(line for line in whole if line[1] == "n2") <= set(node))
        key = self.story("--key", "k1")
        self.assertTrue(any("sets k1" in what for _, _, what in key))
        self.assertFalse([what for _, _, what in key if re.search(r"\bk[02]\b", what)])
        messages = self.story("--messages")
        self.assertTrue(any("sends" in what for _, _, what in messages))
        self.assertFalse(any("sends" in what for _, _, what in whole))
        every = self.story("--verbose", "--node", "n2", "--from", "600ms", "--until", "700ms")
        self.assertTrue(every and all(who == "n2" and 0.6 <= at <= 0.7 for at, who, _ in every))
        self.run_sim("replay", "good.yaml", "--key", "k9", code=2)
        self.run_sim("replay", "good.yaml", "--node", "n9", code=2)

    def test_what_a_seed_draws_runs_by_itself_in_the_same_way(self):
        self.write("open.yaml", OPEN)
        for seed in "1", "2":
            self.write("drawn.yaml", self.run_sim("replay", "open.yaml", "--seed", seed, "--print"))
            self.assertNotIn("between", text_of("drawn.yaml"))
            both = [self.run_sim("run", name, "--seed", seed, "--jsonl") for name in
                    ("open.yaml", "drawn.yaml")]
            self.assertEqual(*(json.loads(one)["hash"] for one in both))

    def test_the_files_of_a_replay_tell_of_the_same_run(self):
        self.write("good.yaml", GOOD)
        told = self.run_sim("replay", "good.yaml", "--seed", "3", "--history", "run.json",
                            "--trace", "trace.json", "--shiviz", "run.log", "--html", "run.html")
        self.run_sim("replay", "good.yaml", "--seed", "3", "--history", "run.edn")
        figures = dict(re.findall(r"^ +(\w+) +(\d+)$", told, re.MULTILINE))
        whole = operations("run.json")
        self.assertEqual(len(whole), int(figures["operations"]))
        for kind in "read", "write":
            times = [end["time"] - begin["time"] for begin, end in whole
                     if end["f"] == kind and end["type"] == "ok"]
            self.assertEqual(len(times), int(figures[kind + "s"]))
            middle = int(figures[f"{kind}_microseconds_p50"])
            self.assertAlmostEqual(share(times, 0.5) / 1000 / middle, 1, delta=0.05)
        edn = text_of("run.edn").splitlines()
        self.assertEqual(len(edn), 2 * len(whole))
        self.assertTrue(all(line.startswith("{:index") for line in edn))
        spans = [event for event in json.loads(text_of("trace.json"))["traceEvents"]
                 if "end" in event.get("args", {})]
        self.assertEqual(len(spans), len(whole))
        self.assertIn(' n2 {"', text_of("run.log"))
        self.assertIn("<title>", text_of("run.html"))

    def test_verify_compares_two_runs_and_what_is_expected(self):
        self.write("good.yaml", GOOD)
        ran = json.loads(self.run_sim("run", "good.yaml", "--seed", "2", "--jsonl"))
        said = self.run_sim("verify", "good.yaml", "--seeds", "1..2")
        self.assertEqual([line.split()[0] for line in said.splitlines()], ["same", "same"])
        self.assertIn(ran["hash"], said)
        self.run_sim("verify", "good.yaml", "--seed", "2", "--expect", ran["hash"])
        self.run_sim("verify", "good.yaml", "--seed", "1", "--expect", ran["hash"], code=1)

    def test_shrink_writes_a_small_case_that_fails_for_the_same_reason(self):
        self.write("bad.yaml", BAD)
        said = self.run_sim("shrink", "bad.yaml", "--seed", "1", "-o", "small.yaml", "--repeatable")
        self.assertRegex(said, r"^[0-3] of \d\d operations, 1 of 1 faults")
        self.assertIn("name: small\n", text_of("small.yaml"))
        self.assertIn("restarts of the run is 1", self.run_sim("run", "small.yaml", code=1))
        self.write("good.yaml", GOOD)
        self.run_sim("shrink", "good.yaml", "--seed", "1", "-o", "none.yaml", code=1)
        self.assertFalse(os.path.exists("none.yaml"))

    def test_a_case_of_thirty_thousand_operations_can_be_read(self):
        self.write("long.yaml", "name: long\nduration: 60ms\nclients: [{name: a}]\noperations:\n" +
                   "  - {at: 55ms, client: a1, node: n1, get: k0}\n" * 30000)
        self.run_sim("run", "long.yaml")

    def test_a_file_without_end_is_refused(self):
        done = subprocess.run([SIM, "run", "/dev/zero"], capture_output=True, text=True)
        self.assertEqual(done.returncode, 2)
        self.assertIn("larger than 128MiB", done.stderr)

    def test_a_case_fails_without_being_told_the_seed(self):
        self.write("rare.yaml", RARE)
        ran = map(json.loads, self.run_sim("run", "rare.yaml", "--seeds", "1..1000", "--jsonl",
                                           code=1).splitlines())
        seed = next(run["seed"] for run in ran if run["result"] != "passed" and run["seed"] > 1)
        self.run_sim("shrink", "rare.yaml", "--seed", str(seed), "-o", "case.yaml", "--repeatable")
        self.run_sim("run", "case.yaml", code=1)
        self.run_sim("shrink", "case.yaml", "-o", "again.yaml", "--repeatable")
        self.run_sim("run", "again.yaml", code=1)

    def test_a_failure_is_certain_when_all_that_leads_to_it_was_replayed(self):
        self.write("any.yaml", COIN % 1000)
        ran = json.loads(self.run_sim("run", "any.yaml", "--seed", "1", "--jsonl"))
        self.write("coin.yaml", COIN % (ran["figures"]["operations"] - 1))
        said = self.run_sim("likelihood", "coin.yaml", "--seed", "1", "--runs", "8", "-o", "out")
        points = table("out/likelihood.csv")
        shares = [100 * int(point["failed"]) // int(point["runs"]) for point in points]
        told = [int(percent) for percent in re.findall(r"s +(\d+) %  ", said)]
        self.assertEqual(shares, told)
        self.assertEqual(shares[-1], 100)
        self.assertLess(shares[0], 100)
        self.run_sim("likelihood", "any.yaml", "--seed", "1", code=1)

    def test_the_tables_of_a_tradeoff_agree(self):
        self.write("quorums.yaml", QUORUMS % "" + CUT_OFF)
        said = self.run_sim("tradeoff", "quorums.yaml", "-o", "out", "--seed", "1",
                            "--r", "1..2", "--w", "2,3..3")
        settings = table("out/settings.csv")
        self.assertEqual([(row["n"], row["r"], row["w"], row["default"]) for row in settings],
                         [("3", r, w, "1" if r == w == "2" else "0") for r in "12" for w in "23"])
        latency, choice = table("out/latency.csv"), table("out/choice.csv")
        answered = table("out/availability.csv")
        page = text_of("out/page.html")
        for i, row in enumerate(settings):
            name = row["setting"]
            self.assertIn(f"\n{name}", "\n" + said)
            self.assertIn(name, page)
            slowest = {line["request"]: line for line in latency
                       if line["setting"] == name and line["percentile"] == "99.9"}
            for kind in "read", "write":
                self.assertEqual(slowest[kind]["ms"], row[f"{kind}_p999_ms"])
                self.assertLessEqual(float(slowest[kind]["low"]), float(slowest[kind]["ms"]))
                self.assertLessEqual(float(slowest[kind]["ms"]), float(slowest[kind]["high"]))
            both = float(row["read_p999_ms"]) + float(row["write_p999_ms"])
            self.assertAlmostEqual(float(choice[i]["read_and_write_ms"]), both, delta=0.00001)
            self.assertLessEqual(float(choice[i]["frontier"]), both + 0.00001)
            # n4 is away from 2 s to 5 s, and strict quorums have no stand-ins.
            strict = [(float(line["second"]), float(line["answered"])) for line in answered
                      if line["setting"] == name and line["quorum"] == "strict"]
            self.assertTrue(all(share == 1 for second, share in strict if not 1.9 < second < 5.3))
            self.assertTrue(any(share < 1 for _, share in strict) or row["w"] != "3")
        for two, three in (0, 1), (2, 3):
            self.assertLess(float(settings[three]["strict_writes"]),
                            float(settings[two]["strict_writes"]) - 0.1)

    def test_a_tradeoff_of_two_regions_takes_local_and_each_and_marks_only_its_advice(self):
        self.write("regions.yaml", REGIONS)
        said = self.run_sim("tradeoff", "regions.yaml", "-o", "out", "--seed", "1",
                            "--r", "local,3")
        rows = {row["setting"]: row for row in table("out/choice.csv")}
        self.assertEqual(list(rows), [f"R={r} W={w}" for r in ("local", 3)
                                      for w in ("local", "each")])
        self.assertLess(float(rows["R=local W=local"]["read_and_write_ms"]), 10)
        self.assertGreater(float(rows["R=local W=each"]["read_and_write_ms"]), 80)
        self.assertEqual(re.findall(r">(R=[^<]*)(?:\s*<[^>]*>)+(advised|nearest)<",
                                    text_of("out/choice.svg")),
                         [("R=3 W=local", "advised")])
        # With two replicas in a data centre, R=local needs both: it fails while one is down.
        self.assertEqual([name for name, row in rows.items() if row["mark"]], ["R=3 W=local"])
        for text in said, text_of("out/page.html"):
            self.assertIn("between us and eu 40.0 ms (40.0 ms); a write to disk 0.03 ms", text)
        self.write("quorums.yaml", QUORUMS % "")
        done = subprocess.run([SIM, "tradeoff", "quorums.yaml", "-o", "out", "--w", "2,each"],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 2)
        self.assertIn("an n for each data centre", done.stderr)

    def test_a_users_words_stay_text_in_the_page_of_a_tradeoff(self):
        self.write("quorums.yaml", QUORUMS % "" + CUT_OFF.replace("n4 is cut", "<mark> & cut"))
        said = self.run_sim("tradeoff", "quorums.yaml", "-o", "out", "--seed", "1", "--r", "2",
                            "--w", "2")
        self.assertIn("<mark> & cut off", said)
        self.assertNotIn("<mark>", text_of("out/page.html"))
        self.assertIn("while &#60;mark&#62; &#38; cut off", text_of("out/page.html"))

    def test_the_name_of_a_keyspace_stays_text_in_a_history(self):
        name = 'the "hot" \\ keys\n</script>'
        self.write("good.yaml", GOOD + "cluster: {keyspace: {name: %s}}" % json.dumps(name))
        for history in "run.json", "run.edn":
            self.run_sim("replay", "good.yaml", "--seed", "1", "--history", history)
        self.assertEqual({begin["keyspace"] for begin, _ in operations("run.json")}, {name})
        text = re.search(r':keyspace ("(\\.|[^"\\])*"), :n ', text_of("run.edn"))[1]
        self.assertEqual(json.loads(text), name)

    def test_faults_that_would_end_early_are_refused(self):
        flap = "{at: 0, for: 2s, kind: flap, from: n1, to: n2, period: %s}"
        for faults in (flap % "100us", ", ".join([flap % "500us"] * 3),
                       "{at: 0, for: 2s, kind: random, kinds: [pause], every: 1us, lasting: 1ms}"):
            self.write("many.yaml", f"name: many\nduration: 2s\nfaults: [{faults}]\n")
            done = subprocess.run([SIM, "run", "many.yaml"], capture_output=True, text=True)
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, r"many.yaml:3: faults\[\d\]: a run has room for")

    def test_results_json_has_the_lines_of_the_latest_run(self):
        self.write("good.yaml", GOOD + "cluster: {limits: {peer_output: 1GiB, clients: 1000000}}")
        for _ in range(2):
            said = self.run_sim("run", "good.yaml", "--json", "--timeout", "0", "--out", "out")
            self.assertEqual(text_of("out/results.json"), said)

    def test_the_largest_seeds_and_their_hashes_survive_a_merge(self):
        self.write("good.yaml", GOOD)
        for first, kinds in (2**63 - 1, [int, str]), (2**64 - 2, [str, str]):
            said = self.run_sim("run", "good.yaml", "--seeds", f"{first}..{first + 1}", "--jsonl",
                                "--out", "out")
            seeds = [json.loads(line)["seed"] for line in said.splitlines()]
            self.assertEqual(seeds, [kind(first + i) for i, kind in enumerate(kinds)])
            self.assertEqual(self.run_sim("merge", "out", "--jsonl"), said)

    def test_merge_names_a_line_that_is_wrong(self):
        self.write("good.yaml", GOOD)
        said = self.run_sim("run", "good.yaml", "--seeds", "1..2", "--jsonl", "--out", "out")
        first, second = said.splitlines(keepends=True)
        run = json.loads(second)
        wrong = {"seed": -1, "hash": 7, "result": "won", "nodes": [{}] * 1000, "clients": [3],
                 "figures": [], "cpu_seconds": 1e30, "known": "yes"}
        lines = {f'"{name}" is missing or wrong': json.dumps(run | {name: value}) + "\n"
                 for name, value in wrong.items()}
        lines['"scenario" is missing'] = "[]\n"
        lines["too big integer"] = json.dumps(run | {"seed": 2**63}) + "\n"
        lines["'}' expected"] = second.replace(", ", " ", 1)
        for cause, line in lines.items():
            self.write("out/results.jsonl", first + line)
            done = subprocess.run([SIM, "merge", "out"], capture_output=True, text=True)
            self.assertEqual(done.returncode, 5, cause)
            self.assertIn(f"cannot read line 2 of out/results.jsonl: {cause}", done.stderr)

    def test_a_tradeoff_and_freshness_measure_what_a_history_tells(self):
        calm = self.write("calm.yaml", QUORUMS % ", keyspace: {r: 1, w: 3}")
        self.run_sim("replay", calm, "--seed", "1", "--history", "run.json")
        said = self.run_sim("freshness", calm, "--seed", "1", "--no-probes")
        self.write("quorums.yaml", QUORUMS % "" + CUT_OFF)
        self.run_sim("tradeoff", "quorums.yaml", "-o", "out", "--seed", "1", "--r", "1", "--w", "3")
        for kind in "read", "write":
            times = [end["time"] - begin["time"] for begin, end in operations("run.json")
                     if end["f"] == kind and end["type"] == "ok"]
            middle = share(times, 0.5) / 1e6
            fresh = re.search(kind + r"s +50 % in +([\d.]+) ms", said)
            self.assertAlmostEqual(float(fresh[1]), middle, delta=0.01)
            row = next(row for row in table("out/latency.csv")
                       if row["request"] == kind and row["percentile"] == "50")
            # The run is repeated until there are enough for the 99.9th percentile.
            self.assertIn(int(row["requests"]), range(3100, 3100 + 2 * len(times)))
            # Its keys have other names, and so other owners.
            self.assertAlmostEqual(float(row["ms"]) / middle, 1, delta=0.25)


if __name__ == "__main__":
    unittest.main()
