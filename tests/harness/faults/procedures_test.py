"""The faults `await_health`, `place` and `procedures` act as an operator does."""
import os
import re
import subprocess
import sys
import tempfile
import unittest

SIM = sys.argv.pop(1)
DRAWN = f"{os.path.dirname(__file__)}/../../../scenarios/drawn/drawn_operators.yaml"
SCENARIO = """name: steps
duration: 8s
cluster:
  nodes: 4
  partitions: 8
  gossip_interval: 100ms
  node_settings: [{nodes: n1 n2, rack: a}, {nodes: n3, rack: b}, {nodes: n4, rack: c}]
clients: [{count: 1, rate: 5, keys: 5, mix: {set: 1}}]
"""


def steps_of(path, seed=1):
    told = subprocess.run([SIM, "replay", path, "--seed", str(seed)], stdout=subprocess.PIPE,
                          text=True, check=True).stdout
    return {what: float(at) for at, what in re.findall(r"\[ *([\d.]+)\] harness > (.*)", told)}


def time_of_last_fault(first, wait="{at: 1001ms, kind: await_health}"):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(f"{SCENARIO}faults: [{first}, {wait}, {{at: 2s, kind: pause, nodes: n1}}]")
        file.flush()
        return steps_of(file.name)["pauses n1"]


class ProceduresTest(unittest.TestCase):
    def test_a_healthy_cluster_is_waited_for_only_while_the_command_looks(self):
        self.assertEqual(time_of_last_fault("{at: 1s, kind: checkpoint, nodes: n1}"), 2.1)

    def test_a_cluster_at_risk_is_waited_for_until_the_time_is_over(self):
        self.assertEqual(time_of_last_fault("{at: 1s, kind: crash, nodes: n3}",
                                            "{at: 1001ms, for: 3s, kind: await_health}"), 5)

    def test_a_change_of_racks_is_waited_for(self):
        self.assertGreater(time_of_last_fault("{at: 1s, kind: place, from: n2, to: n3}"), 2.1)

    def test_histories_have_every_procedure(self):
        missing = {"wipes", "old copy", "to add", "to remove", "to replace", "give it up", "weight",
                   "rack", "new program", "raise", "backs", "last checkpoint", "wait for health",
                   "running disk"}
        for seed in range(1, 200):
            if missing:
                steps = " ".join(steps_of(DRAWN, seed))
                missing = {word for word in missing if word not in steps}
        self.assertEqual(missing, set())


if __name__ == "__main__":
    unittest.main()
