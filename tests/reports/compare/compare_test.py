"""compare, --set, and the probes of reports.   usage: compare_test.py DUNLIN_SIM"""
import csv
import json
import os
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

SIM = os.path.abspath(sys.argv.pop(1))
SHOP = """name: shop
duration: 1500ms
cluster: {nodes: 3, step_cost: 1ms}
clients: [{name: web, count: 6, rate: 100, start: 1s, mix: {get: 1}}]
expect: {objectives: [{within: 30ms, at_least: 90%}]}
"""
TAIL = """name: shop
duration: 6s
cluster: {nodes: 5, partitions: 64}
clients:
  - {name: web, count: 4, rate: 200, nodes: n1..n4, keys: 200, mix: {get: 4, set: 1}}
  - {name: pay, count: 1, rate: 1, nodes: n1..n4, key_prefix: "pay:", mix: {get: 1}}
faults: [{at: 2s, for: 2s, kind: crash, how: power, nodes: n5}]
"""
REGIONS = """name: regions
duration: 8s
cluster:
  node_settings: [{nodes: n1 n2, datacentre: us}, {nodes: n3, datacentre: eu}]
  keyspace: {r: 1, w: 1, dw: 0}
network: {datacentres: [{from: us, to: eu, link: {latency: 80ms}}]}
clients: [{name: us, datacentre: us, rate: 0.1, keys: 10000}, {name: eu, datacentre: eu, rate: 0.1}]
faults: [{at: 4s, for: 2s, kind: partition, groups: ["region:us", "region:eu"]}]
"""


def rows_of(path: str) -> list[dict[str, str]]:
    return list(csv.DictReader(Path(path).read_text().splitlines()))


class Commands(unittest.TestCase):
    def setUp(self) -> None:
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        Path("shop.yaml").write_text(SHOP)

    def sim(self, words: str, code: int = 0) -> str:
        done = subprocess.run([SIM, *shlex.split(words)], capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stderr if code == 2 else done.stdout


class Compare(Commands):
    def test_it_names_the_highest_rate_that_meets_the_objectives(self) -> None:
        words = ("compare shop.yaml --vary clients.web.rate=100,900,2400 --vary cluster.nodes=3,12 "
                 "--set clients.web.count=12 --seeds 1..2 -o out --jobs ")
        said = self.sim(words + "1")
        self.assertIn("seeds:\n  cluster.nodes=3: 100\n  cluster.nodes=12: 900\n", said)
        self.assertEqual(said, self.sim(words + "2"))
        rows = rows_of("out/compare.csv")
        self.assertEqual([row["seeds_missed"] for row in rows], list("002022"))
        self.assertEqual(rows[0]["requests"], rows[1]["requests"])
        self.assertEqual((rows[0]["write_p50_ms"], rows[0]["read_p999_ms"]), ("", ""))

    def test_a_tail_that_grows_on_some_seeds_is_a_regression(self) -> None:
        Path("tail.yaml").write_text(TAIL)
        self.sim("compare tail.yaml -o base")
        self.sim("compare tail.yaml --baseline base")
        said = self.sim("compare tail.yaml --baseline base --set cluster.hedge_after=500ms", 1)
        self.assertRegex(said, "WORSE.*p99")

    def test_any_metric_has_a_curve_over_a_numeric_key(self) -> None:
        self.sim("compare shop.yaml --vary clients.web.rate=100,400 --metric reads -o out")
        for row, reads in zip(rows_of("out/compare.csv"), (50, 200)):
            self.assertAlmostEqual(float(row["reads"]), reads, delta=reads / 5)
        self.assertIn("clients.web.rate", Path("out/curves.svg").read_text())

    def test_a_failed_plot_costs_no_other(self) -> None:
        Path("out/latency.svg").mkdir(parents=True)
        self.sim("compare shop.yaml --vary clients.web.rate=100,400 -o out", 4)
        self.assertTrue(Path("out/curves.svg").exists())
        self.assertIn("<svg", Path("out/page.html").read_text())

    def test_only_a_change_beyond_the_noise_is_a_regression(self) -> None:
        self.sim("compare shop.yaml -o base")
        again = "compare shop.yaml --baseline base "
        self.sim(again + "--seeds 6..10")
        self.sim(again + "--set cluster.step_cost=100us")
        self.assertIn("WORSE  shop: read p50",
                      self.sim(again + "--set network.link.latency=1ms", 1))
        self.assertIn("objectives missed",
                      self.sim(again + "--set expect.objectives[0].within=1ms", 1))
        self.assertIn("requests answered",
                      self.sim(again + "--set 'faults=[{at: 1.2s, kind: crash, nodes: all}]'", 1))
        self.assertIn("none of these variants", self.sim(again + "--vary cluster.nodes=4", 2))
        self.assertIn("overwrite", self.sim(again + "-o ./base", 2))

    def test_mistakes_are_refused_before_anything_runs(self) -> None:
        many = ",".join(str(i) for i in range(3, 20))
        for vary, said in [("cluster.nodez=3", "cluster.nodez: unknown key"),
                           ("clients.wb.rate=1", "no entry 'wb': write web"),
                           ("cluster.nodes=3,many", "--set cluster.nodes=many: cluster.nodes"),
                           ("cluster.nodes=3,", "no empty value"),
                           ("clients.web.rate=10,000", "without commas"),
                           ("name.first=a", "a single value"),
                           ("'cluster=&a [*a]'", "not one value"),
                           (f"cluster.nodes={many} --vary clients.web.rate={many}",
                            "289 combinations")]:
            self.assertIn(said, self.sim(f"compare shop.yaml -o out --vary {vary}", 2))
            self.assertFalse(Path("out").exists())

    def test_names_and_values_stay_text(self) -> None:
        odd = "<i>`touch x`,\"'%s&#x;]]>|\\n @ROWS@ é.yaml"
        Path(odd).write_text(SHOP)
        self.sim(f"compare shop.yaml {shlex.quote(odd)} --vary 'cluster.keyspace={{r: 1, "
                 "w: 3}' --seed 1 -o out")
        self.assertEqual([(row["file"], row["cluster.keyspace"])
                          for row in rows_of("out/compare.csv")],
                         [("shop.yaml", "{r: 1, w: 3}"), (odd, "{r: 1, w: 3}")])
        self.assertNotIn("<i>", Path("out/page.html").read_text())
        drawn = "".join(ElementTree.parse("out/latency.svg").getroot().itertext())
        for word in odd.removesuffix(".yaml").split():
            self.assertIn(word, drawn.replace("\N{WORD JOINER}", ""))
        self.assertFalse(Path("out/x").exists())

    def test_a_replay_keeps_what_was_set(self) -> None:
        Path("edited.yaml").write_text(SHOP.replace("30ms", "1 ms").replace("nodes: 3", "nodes: 4"))
        wanted = json.loads(self.sim("run edited.yaml --jsonl", 1))["hash"]
        for out in "", "-o out":
            result = json.loads(self.sim("run shop.yaml --jsonl --set cluster.nodes=4 "
                                         f"--set 'expect.objectives.0.within=1 ms' {out}", 1))
            self.assertEqual(result["hash"], wanted)
            replay = shlex.join(shlex.split(result["replay"])[1:])
            self.assertIn("nodes: 4", self.sim(replay + " --print"))
            self.assertIn(result["because"], self.sim(replay, 1))


class Probes(Commands):
    def test_figures_need_no_samples_from_the_workload(self) -> None:
        Path("regions.yaml").write_text(REGIONS)
        self.sim("tradeoff regions.yaml --r 1 --w 1,3 --seed 1 -o out")
        quick, safe = rows_of("out/settings.csv")
        self.assertAlmostEqual(float(quick["fresh_after_ms"]), 80, delta=2)
        self.assertEqual((float(quick["strict_writes"]), float(safe["strict_writes"])), (1, 0))
        Path("calm.yaml").write_text(REGIONS.split("faults")[0])
        self.assertRegex(self.sim("freshness calm.yaml --seed 1"),
                         r"fresh +99.9 % after +(79|80)\.")

    def test_too_few_samples_are_unknown_and_meet_no_need(self) -> None:
        Path("blink.yaml").write_text(SHOP.replace("rate: 100", "rate: 1") +
                                      "faults: [{at: 1s, for: 1ms, kind: pause, nodes: n1}]\n"
                                      "tradeoff: {objectives: [{during: faults, at_least: 9%}]}")
        said = self.sim("tradeoff blink.yaml --r 2 --w 2 --seed 1 -o out --pretty")
        self.assertRegex(said, r"p[59]0 .*\n.*\nR=2 W=2 +[\d.]+ ms( +unknown){2} .* unknown\n")
        self.assertRegex(said, r"^No measured setting meets .*\n.*\n +Unknown .* too few samples")
        row = rows_of("out/settings.csv")[0]
        self.assertEqual((row["read_p999_ms"], row["fresh_after_ms"], row["strict_answered"]),
                         ("", "", ""))
        self.assertIn("unknown", Path("out/choice.svg").read_text())
        for path in [Path("out/page.html"), *Path("out").glob("*.csv")]:
            self.assertNotRegex(path.read_text(), r"\bnan\b")


if __name__ == "__main__":
    unittest.main()
