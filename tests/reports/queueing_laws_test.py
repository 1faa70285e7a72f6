"""The figures of drawn files obey the laws of queues, and the commands agree on them.

usage: queueing_laws_test.py DUNLIN_SIM FIRST_SEED LAST_SEED

In each file one resource of one node is slow, so that its demand per request is known.
"""
import csv
import json
import os
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SIM = os.path.abspath(sys.argv.pop(1))
SEEDS = range(int(sys.argv.pop(1)), int(sys.argv.pop(1)) + 1)
SECONDS = 10
MANY = 30_000  # keys, so that the cache holds 2 % of them


def drawn():
    """A resource, the seconds that a read takes of it, a file, and a source of further draws."""
    for seed in SEEDS:
        draw = random.Random(seed)
        micros, depth = draw.randint(4000, 9000), draw.randint(1, 4)
        for resource, size, keys, cluster, more in (
                ("processor", 100, 50, {"step_cost": f"{micros}us"}, {}),
                ("disk", 400, MANY, {}, {"disk": {"read_latency": f"{micros * depth}us",
                                                  "queue_depth": depth}}),
                ("disk", 400, MANY, {}, {"disk": {"iops": 10**6 // micros}}),
                ("network", 4000, 50, {},
                 {"network": {"link": {"bandwidth": 4000 * 10**6 // micros}}})):
            store = {"store": {"cache": "256KiB"}, "limits": {"row_cache": 0}}
            yield resource, micros / 1e6, {
                "name": "laws", "duration": f"{SECONDS}s", "seed_offset": seed,
                "cluster": {"nodes": 1, "keyspace": {"n": 1}, **cluster,
                            **(store if resource == "disk" else {})},
                "clients": [{"keys": keys, "stored": True, "value_size": size, "values": "random",
                             "mix": {"get": 1}}],
                **more}, draw


def sim(words):
    return subprocess.run([SIM, *words.split(), "laws.yaml"], capture_output=True, text=True,
                          check=True).stdout


def run(scenario, **load):
    scenario["clients"][0].update(load)
    Path("laws.yaml").write_text(json.dumps(scenario))
    return json.loads(sim("run --jsonl"))


def median_in(path, column):
    return float(next(csv.DictReader(Path(path).read_text().splitlines()))[column])


class Laws(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))

    def test_utilisation_is_throughput_times_demand(self):
        """Timers take steps too, so it is the difference to a lighter load."""
        for resource, demand, scenario, draw in drawn():
            with self.subTest(scenario):
                light = run(scenario, rate=round(0.2 / demand))
                result = run(scenario, rate=round(draw.uniform(0.5, 0.7) / demand))
                node = result["nodes"][0]
                share = f"{resource}_percent"
                reads = result["figures"]["reads"] - light["figures"]["reads"]
                self.assertAlmostEqual((node[share] - light["nodes"][0][share]) / 100,
                                       reads / SECONDS * demand, delta=0.03)
                self.assertEqual(node["saturated"], [])

    def test_requests_under_way_are_throughput_times_latency(self):
        """Little's law. The pool is always full, so each request waits for all the others."""
        for resource, demand, scenario, draw in drawn():
            with self.subTest(scenario):
                pool = draw.randint(12, 24)
                result = run(scenario, rate=round(3 / demand), in_flight=pool)
                sim("replay --requests requests.jsonl")
                _, *requests = map(json.loads, Path("requests.jsonl").read_text().splitlines())
                times = [request["reading"] / 1e9 for request in requests
                         if request["outcome"] == "answered" and request["ended"] < SECONDS * 1e9]
                latency = sum(times) / len(times)
                self.assertAlmostEqual(len(times) / SECONDS * latency / pool, 1, delta=0.05)
                self.assertAlmostEqual(latency / demand / pool, 1, delta=0.1)
                self.assertEqual(result["nodes"][0]["saturated"], [resource])

    def test_the_three_commands_agree(self):
        """tradeoff draws other keys and arrivals, and repeats the run."""
        for _, demand, scenario, _ in drawn():
            with self.subTest(scenario):
                scenario["clients"][0]["keys"] //= 10
                median = run(scenario, rate=round(0.3 / demand))["figures"]["read_microseconds_p50"]
                sim("compare --seed 1 -o c")
                sim("tradeoff --n 1 --seed 1 -o t")
                self.assertAlmostEqual(median_in("c/compare.csv", "read_p50_ms") * 1000 / median, 1,
                                       delta=0.02)
                self.assertAlmostEqual(median_in("t/latency.csv", "ms") * 1000 / median, 1,
                                       delta=0.1)


unittest.main()
