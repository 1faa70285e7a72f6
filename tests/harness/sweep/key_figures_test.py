"""The figures that runs and sweeps end with.   usage: key_figures_test.py DUNLIN_SIM"""
import re
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2] / "support"))
from simulated_runs import SimulatorTest, sets  # noqa: E402

STALE = """duration: 2s
cluster: {keyspace: {n: 3, r: 1, w: 1}}
network: {link: {latency: {p50: 1ms, p99: 10ms}}}
clients: [{count: 6, node: any, rate: 100, keys: 10000, read_after: 0, mix: {set: 1}}]
"""
# A request is one step of 2 ms, so the node carries 500 a second at most.
RAMP = """duration: 10s
cluster: {nodes: 1, keyspace: {n: 1, r: 1, w: 1}, step_cost: 2ms}
clients: [{name: web, count: 3, rate: 20, ramp_to: 700, mix: {get: 1}}]
expect: {objectives: [{within: 100ms, at_least: 99%}]}
"""


def figures_in(text: str) -> dict[str, str]:
    return dict(re.findall(r"^ {6}(\w+(?: \w+)?)  +(.*)", text.split("figures of shop")[1], re.M))


class KeyFigures(SimulatorTest):
    def test_terminal_summary_and_index_have_the_figures_of_the_runs(self) -> None:
        self.write(STALE)
        runs = [self.result(seed=seed)["figures"] for seed in (1, 2)]
        total = {name: runs[0][name] + runs[1][name] for name in runs[0]}
        told = figures_in(self.sim("run", "s.yaml", "--seeds", "1..2", "-o", "out"))
        self.assertRegex(told["stale reads"],
                         rf"^{total['stale_reads']} of {total['reads']} \(.*up to \d+ ms old")
        self.assertEqual(told["failures"], f"0 of {total['requests_due']}")
        self.assertEqual(told["lost writes"], f"0 of {total['writes']}")
        self.assertAlmostEqual(float(told["rate"].split()[0]), 200, delta=30)
        slowest = max(run["write_microseconds_p99"] for run in runs) / 1000
        self.assertTrue(told["write latency"].endswith(f" {slowest:.3g} ms"))
        self.assertEqual(len(told), 7)
        for text in told.values():
            for name in ("summary.md", "index.html"):
                self.assertIn(text, self.read(f"out/{name}"))

    def test_a_read_is_as_old_as_the_first_write_that_it_misses(self) -> None:
        self.write("""duration: 4s
cluster: {keyspace: {n: 3, r: 1, w: 1}}
clients: [{name: w, nodes: n1, rate: 50, keys: 1, mix: {set: 1}},
          {name: r, nodes: n3, rate: 50, keys: 1, mix: {get: 1}}]
faults: [{at: 1s, for: 2s, kind: partition, groups: [n3, rest]}]
""")
        for rate in (50, 300):
            age = self.result(f"clients.w.rate={rate}")["figures"]["staleness_milliseconds_max"]
            self.assertAlmostEqual(age, 2000, delta=300)

    def test_the_line_of_a_pass_names_stale_reads(self) -> None:
        self.write(STALE)
        for form in ((), ("--pretty",)):
            self.assertRegex(self.sim("run", "s.yaml", *form).split("figures")[0], "reads stale")

    def test_a_ramp_names_its_limit_and_what_saturated_also_after_a_merge(self) -> None:
        self.write(RAMP)
        sweep = ("run", "s.yaml", "--seeds", "1..2")
        told = figures_in(self.sim(*sweep, code=1))
        limit = float(told["highest rate"].split()[0])
        self.assertIn("processor of n1, saturated from", told["bottleneck"])
        for factor, code in ((0.7, 0), (1.3, 1)):
            self.result("clients.web.ramp_to=~", f"clients.web.rate={limit * factor:.0f}",
                        "duration=3s", code=code)
        for shard in ("1/2", "2/2"):
            self.sim(*sweep, "--shard", shard, "-o", "out", code=1)
        self.assertEqual(figures_in(self.sim("merge", "out", code=1)), told)

    def test_the_busiest_resource_is_the_one_that_limits_the_load(self) -> None:
        regions = ("cluster: {node_settings: [{nodes: n1 n2, datacentre: us}, "
                   "{nodes: n3, datacentre: eu}]}\nnetwork: {datacentres: [{from: us, to: eu, "
                   "shared: SHARED, link: {latency: 1ms, bandwidth: 1MB}}]}")
        writes = "nodes: n1, rate: 700, value_size: 1KB, values: random, mix: {set: 1}"
        reads = "node: any, rate: 150, stored: true, value_size: 10KB, mix: {get: 1}"
        for limit, world, load in (
                ("line from us to eu", regions.replace("SHARED", "true"), writes),
                ("link from n1 to n3", regions.replace("SHARED", "false"), writes),
                ("network of client1",
                 "cluster: {keyspace: {r: 1}}\nnetwork: {host_bandwidth: 1MB}",
                 reads),
                ("processor of n1", "cluster: {step_cost: 50us}\ndisk: {sync_latency: 5ms}",
                 writes),
                ("disk of n", "disk: {sync_latency: 5ms, bandwidth: 1MB}", writes),
                ("disk of n", "disk: {sync_latency: 5ms}", "think_time: 0, mix: {set: 1}")):
            with self.subTest(world=world, load=load):
                self.write(f"duration: 2s\n{world}\n"
                           f"clients: [{{start: 1s, keys: 200, {load}}}]\n")
                self.assertRegex(figures_in(self.sim("run", "s.yaml"))["busiest"], "^" + limit)

    def test_no_host_is_blamed_for_a_saturated_line(self) -> None:
        self.write("duration: 3s\ncluster: {node_settings: [{nodes: n1 n2, datacentre: us}, "
                   "{nodes: n3, datacentre: eu}]}\nnetwork: {datacentres: [{from: us, to: eu, "
                   "shared: true, link: {latency: 1ms, bandwidth: 100KB}}]}\n"
                   "clients: [{nodes: n1, rate: 200, value_size: 2KB, mix: {set: 1}}]\n")
        self.assertIn("a network link was saturated", self.sim("run", "s.yaml"))

    def test_a_ramp_that_finds_no_limit_says_so(self) -> None:
        self.write(RAMP)
        gentle = ("run", "s.yaml", *sets("clients.web.ramp_to=50"))
        self.assertIn("the ramp went no higher", self.sim(*gentle))
        self.assertIn("no rate met the objectives",
                      self.sim(*gentle, *sets("expect.objectives[0].within=1ms"), code=1))

    def test_a_ramp_that_missed_on_its_way_does_not_read_as_a_pass(self) -> None:
        self.write(RAMP.replace("700", "200"))
        crash = "faults=[{at: 2s, for: 2s, kind: crash, nodes: n1}]"
        for changes, code in (((), 0), ((crash,), 1), ((crash, "expect=~"), 0)):
            told = figures_in(self.sim("run", "s.yaml", *sets(*changes), code=code))
            self.assertIn("went no higher", told["highest rate"])
            self.assertEqual("missed on the way" in told["highest rate"], crash in changes)

    def test_a_ramp_that_the_pools_of_its_clients_limit_names_them(self) -> None:
        self.write(RAMP.replace("2ms", "1us") + "network: {link: {latency: 5ms}}\n")
        self.assertEqual(figures_in(self.sim("run", "s.yaml"))["bottleneck"], "nothing saturated")
        told = figures_in(self.sim("run", "s.yaml", *sets("clients.web.in_flight=1"), code=1))
        self.assertIn("in_flight", told["bottleneck"])

    def test_a_ramp_that_begins_overloaded_is_saturated_from_its_start(self) -> None:
        self.write("""duration: 10s
cluster: {step_cost: 250us}
clients: [{count: 6, rate: 2500, ramp_to: 3000, keys: 1000, stored: true, mix: {get: 3, set: 1}}]
""")
        self.assertLess(self.result()["ramp"]["saturated_at"], 2550)

    def test_a_queue_that_drains_after_the_peak_does_not_date_the_saturation(self) -> None:
        self.write(RAMP)
        rise = "{name: web, count: 3, rate: 20, ramp_to: 900, stop: 5s, mix: {get: 1}}"
        for after in ("rate: 20", "rate: 900, ramp_to: 20, start: 5s, stop: 6s"):
            with self.subTest(after=after):
                ramp = self.result(f"clients=[{rise}, {{{after}, mix: {{get: 1}}}}]",
                                   code=1)["ramp"]
                self.assertGreater(ramp["saturated_at"], 400)
        falling = self.result("clients.web.rate=900", "clients.web.ramp_to=20", code=1)["ramp"]
        self.assertLess(falling["saturated_at"], 700)

    def test_neither_a_burst_nor_the_way_down_moves_the_limit(self) -> None:
        self.write(RAMP)
        rise = "{name: web, count: 3, rate: 20, ramp_to: 900, stop: 5s, mix: {get: 1}}"
        alone = self.result(f"clients=[{rise}]", code=1)["ramp"]["highest_met"]
        for beside in ("rate: 1500, start: 500ms, stop: 600ms",
                       "rate: 900, ramp_to: 20, start: 5s"):
            with self.subTest(beside=beside):
                ramp = self.result(f"clients=[{rise}, {{{beside}, mix: {{get: 1}}}}]",
                                   code=1)["ramp"]
                self.assertAlmostEqual(ramp["highest_met"], alone, delta=alone / 5)

    def test_neither_a_passing_fault_nor_a_lack_of_samples_moves_the_limit(self) -> None:
        # A pause opens connections that a large pool would otherwise open near the limit.
        self.write(RAMP.replace("count: 3", "count: 3, in_flight: 4"))
        calm = self.result(code=1)["ramp"]
        paused = self.result("faults=[{at: 1s, for: 1s, kind: pause, nodes: n1}]", code=1)["ramp"]
        self.assertAlmostEqual(paused["highest_met"], calm["highest_met"], delta=30)
        self.assertGreater(paused["saturated_at"], 450)  # the pause ends at 156 a second
        early = self.result("clients=[{rate: 20, ramp_to: 700, mix: {get: 1}}, "
                            "{name: b, rate: 20, stop: 1s}]", "expect.objectives[0].clients=b")
        self.assertLess(early["ramp"]["highest_met"], 110)

    def test_a_run_that_an_oracle_ends_does_not_claim_to_have_lost_nothing(self) -> None:
        self.write(STALE + "expect: {stale_reads: checked}\n")
        for command in ("run", "replay"):
            told = figures_in(self.sim(command, "s.yaml", "--seed", "1", code=1))
            self.assertIn("not counted", told["lost writes"])

    def test_shards_that_ended_by_their_budget_merge_unless_runs_are_missing(self) -> None:
        self.write("duration: 1s\nclients: [{rate: 20}]\n")
        for shard in ("1/2", "2/2"):
            self.sim("run", "s.yaml", "--seeds", "1..100000", "--budget", "1", "--shard", shard,
                     "-o", "out", "-j1")
        self.assertIn("not run", self.sim("merge", "out", "-q"))
        (self.folder / "out/shard-1-of-2/results.jsonl").write_text("")
        self.sim("merge", "out", "-q", code=5)


if __name__ == "__main__":
    unittest.main()
