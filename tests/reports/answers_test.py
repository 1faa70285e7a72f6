"""What compare and tradeoff answer, and how soon.   usage: answers_test.py DUNLIN_SIM"""
import csv
import json
import re
import signal
import subprocess
import sys
import time
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.path.insert(0, str(Path(__file__).parents[1] / "support"))
from simulated_runs import SIM, SimulatorTest, sets  # noqa: E402

SHOP = """duration: 2s
network: {link: {latency: {p50: 1ms, p99: 5ms}}}
clients: [{name: web, count: 3, rate: 100, stored: true, mix: {get: 1, set: 1}}]
"""
NAMES = ["bob's", "a'`touch marker`'b", 'a"`touch marker`"b', "`touch marker`", "@x\\1_{y} &#<$1"]


class Answers(SimulatorTest):
    def answer(self, *words: str) -> str:
        told = self.sim("compare", "s.yaml", "--seeds", "1..3", "-o", "out", *words)
        answer = re.findall("<h1>(.*)</h1>", self.read("out/page.html"))[0]
        self.assertIn(answer, told)
        return answer

    def test_compare_begins_with_its_answer(self) -> None:
        self.write(SHOP)
        quorums = ("--vary", "cluster.keyspace.r=1,3", *sets("clients.web.mix={get: 1}"))
        self.assertRegex(self.answer(*quorums), r"^The read p50 goes from .*r=1\) to .*r=3\)")
        self.assertNotRegex(self.read("out/page.html"),
                            r"write p|writes \(|>objectives|>unknown|answered \(")
        self.assertEqual(
            self.answer(*quorums, *sets("expect.objectives=[{within: 4ms, at_least: 60%}]")),
            "The objectives are met only by cluster.keyspace.r=1.")
        self.assertIn("no more than their intervals", self.answer("--vary", "seed_offset=0,10"))

    def test_clients_without_a_rate_are_compared_by_their_throughput(self) -> None:
        # Each client waits 2 ms for an answer, and 8 ms more.
        self.write("duration: 2s\ncluster: {keyspace: {r: 1}}\nnetwork: {link: {latency: 1ms}}\n"
                   "clients: [{name: web, think_time: 8ms, mix: {get: 1}}]\n")
        counts = ("--vary", "clients.web.count=1,4")
        self.assertRegex(self.answer(*counts), "^The number of answers a second goes from")
        for metrics in ((), ("--metric", "reads")):
            self.answer(*counts, *metrics)
            rows = csv.DictReader(self.read("out/compare.csv").splitlines())
            for row, rate in zip(rows, (100, 400), strict=True):
                self.assertAlmostEqual(float(row["answers_per_second"]), rate, delta=rate / 30)
            self.assertNotIn("could not draw", self.read("out/page.html"))
        self.write(SHOP)
        self.answer(*counts)
        self.assertNotIn("a second", self.read("out/page.html"))

    def test_the_answer_does_not_blame_the_tail_if_all_requests_are_slower(self) -> None:
        self.write("duration: 4s\nclients: [{count: 3, rate: 500, mix: {get: 1}}]\n")
        links = "network.link.latency=1ms,{kind: pareto, low: 10ms, shape_hundredths: 2000}"
        self.assertRegex(self.answer("--vary", links), "^The read p(50|99) goes from")

    def test_the_answer_names_lost_writes_and_the_limits_of_a_ramp(self) -> None:
        self.write(SHOP + "cluster: {keyspace: {dw: 0}}\ndisk: {unsynced: lost}\n"
                   "faults: [{at: 1500ms, kind: crash, nodes: all}]\n")
        lost = sum(self.result("faults[0].how=power", "expect.sample_every=0", seed=seed)
                   ["figures"]["writes_lost"] for seed in (1, 2, 3))
        self.assertIn(f"how=power loses acknowledged writes ({lost} over all seeds).",
                      self.answer("--vary", "faults[0].how=kill,power"))
        self.write(SHOP + "expect: {objectives: [{within: 50ms, at_least: 99%}]}\n")
        self.assertRegex(self.answer("--vary", "cluster.step_cost=1us,1ms",
                                     *sets("clients.web.ramp_to=900")),
                         r"is at least [89]\d\d a second with .*1us and [2-6]\d\d a second")
        pause = "faults=[{at: 200ms, for: 200ms, kind: pause, nodes: n1}]"
        self.assertRegex(self.answer("--vary", "faults[0].for=1ms,300ms",
                                     *sets("clients.web.ramp_to=900", pause)),
                         r"=1ms and at least .*=300ms \(but its run misses the objectives\)")

    def test_oracles_that_are_off_change_no_figure(self) -> None:
        self.write(SHOP + "cluster: {keyspace: {r: 1, w: 1}}\n"
                   "faults: [{at: 1s, for: 500ms, kind: partition, groups: [n1, rest]}]\n")
        self.answer()
        unjudged = self.read("out/baseline.json")
        self.answer("--metric", "requests_judged")
        self.assertEqual(self.read("out/baseline.json"), unjudged)
        self.assertGreater(json.loads(unjudged)["shop"]["stale"][0], 0)

    def test_names_stay_text_in_every_plot(self) -> None:
        for name in NAMES:
            text = json.dumps(name)
            self.write(SHOP + f"proves: {text}\ntradeoff: {{faults_mean: {text}}}\n"
                       f"cluster: {{keyspaces: [{{name: {text}, prefix: {text}}}],\n"
                       f"          node_settings: [{{nodes: all, datacentre: {text}}}]}}\n")
            (self.folder / f"{name}.yaml").write_text(self.read("s.yaml"))
            self.sim("compare", "s.yaml", f"{name}.yaml", "--seed", "1", "-o", "out",
                     "--vary", f"cluster.keyspaces.{name}.w=1,2")
            self.sim("tradeoff", f"{name}.yaml", "--seed", "1", "--r", "1", "--w", "1", "-o", "t")
            self.assertEqual(list(self.folder.rglob("marker")), [])
            texts = {path.stem: "".join(ElementTree.parse(path).getroot().itertext())
                     for path in self.folder.rglob("*.svg")}
            self.assertIn(f"cluster.keyspaces.{name}.w", texts["curves"])

    def test_labels_keep_the_letters_of_a_name(self) -> None:
        names = ["zürich", "a" + "é" * 100]
        self.write(SHOP)
        self.sim("compare", "s.yaml", "--seed", "1", "-o", "out", "--vary", "seed_offset=0,1",
                 "--vary", "proves=" + ",".join(names))
        for plot in ("curves", "latency", "latency_narrow"):
            text = "".join(ElementTree.parse(self.folder / f"out/{plot}.svg").getroot().itertext())
            for name in names:
                self.assertIn(name[:20], text)

    def latencies(self, request: str, percentile: str) -> list[float]:
        """One for each setting of a tradeoff."""
        return [float(row["ms"])
                for row in csv.DictReader(self.read("out/latency.csv").splitlines())
                if (row["request"], row["percentile"]) == (request, percentile)]

    def test_one_seed_orders_the_settings_by_their_quorums(self) -> None:
        self.write(SHOP.replace("rate: 100, stored: true", "rate: 20").replace("2s", "20s"))
        told = self.sim("tradeoff", "s.yaml", "--r", "1", "--seed", "1", "-o", "out")
        writes, reads = self.latencies("write", "99"), self.latencies("read", "99")
        self.assertEqual(writes, sorted(set(writes)))
        self.assertLess(max(reads) / min(reads), 1.02)  # one bucket of the histogram
        self.assertIn(": 99 % of reads take", told)
        self.assertIn("read + write, p99<", self.read("out/choice.svg"))

    def test_a_write_meets_the_same_delays_however_long_its_read_took(self) -> None:
        self.write("duration: 20s\nnetwork: {link: {latency: {p50: 1ms, p99: 5ms}}}\n"
                   "clients: [{count: 3, rate: 20, mix: {get: 1, put: 1}}]\n")
        self.sim("tradeoff", "s.yaml", "--w", "1", "--seed", "1", "-o", "out")
        tails = self.latencies("write", "99.9")
        self.assertLess(max(tails) / min(tails), 1.1)

    def test_a_first_page_comes_early_and_outlasts_an_interrupt(self) -> None:
        for command, duration, unfinished in (("compare", "10h", "answered, after 0 of 1000 runs"),
                                              ("tradeoff", "60s", "is unfinished")):
            self.write(SHOP.replace("2s", duration))
            with subprocess.Popen(
                    [SIM, command, "s.yaml", "--seeds", "1..1000", "-j1", "-o", command],
                    cwd=self.folder, stdout=subprocess.PIPE, text=True,
                    preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as process:
                while process.poll() is None and not (self.folder / command / "page.html").exists():
                    time.sleep(0.1)
                process.send_signal(signal.SIGINT)
                self.assertIn("The page:", process.communicate()[0])
            self.assertEqual(process.returncode, -signal.SIGINT)
            self.assertIn(unfinished, self.read(f"{command}/page.html"))
            self.assertNotIn("could not draw", self.read(f"{command}/page.html"))
        self.assertFalse((self.folder / "compare/baseline.json").exists())


if __name__ == "__main__":
    unittest.main()
