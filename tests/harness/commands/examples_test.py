#!/usr/bin/env python3
"""Each file of scenarios/examples passes, and fails after the change that its comment names.

    tests/harness/commands/examples_test.py build/release/bin/dunlin-sim Short
"""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

SIM = os.path.abspath(sys.argv.pop(1))
SCENARIOS = pathlib.Path(__file__).resolve().parents[3] / "scenarios"

# What the verdict must then say, so that the example fails for the reason that it gives.
SHORT = {
    "capacity_with_a_node_down": "within 10 ms",
    "cart_in_two_regions": "cart_items_missing",
    "lock_with_set_nx": "locks_held_twice",
    "losing_a_rack": "writes_lost",
    "lost_updates": "lost_concurrency",
    "power_cut": "writes_lost",
    "rate_limiter_in_a_partition": "rate_limit_overshoot_max",
    "reading_the_last_write": "stale_reads",
    "restart_under_load": "reads of web within 20 ms",
}
LONG = {"sessions_through_an_outage": "within 100 ms"}
TIMERS = r"request_timeout|hedge_after|_interval|suspect_after|dead_after|reconnect_after"


def changed(text):
    """As a reader would: in the scenario, and not in its comment."""
    old, new = re.search(r"^# To see it fail, change `(.*?)` to[ \n#]+`(.*?)`", text, re.M).groups()
    scenario = re.sub(r"^#.*\n", "", text, flags=re.M)
    assert scenario.count(old) == 1, old
    return scenario.replace(old, new)


class Examples(unittest.TestCase):
    def simulate(self, text, seeds):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            file.write(text)
            file.flush()
            done = subprocess.run([SIM, "run", file.name, "--seeds", seeds, "--jsonl", "--jobs=1"],
                                  capture_output=True, text=True, check=False)
        self.assertNotIn("warning", done.stderr)
        return done, [json.loads(line) for line in done.stdout.splitlines()]

    def try_examples(self, reasons, seeds):
        for name, reason in reasons.items():
            with self.subTest(name):
                text = (SCENARIOS / "examples" / f"{name}.yaml").read_text()
                done, _ = self.simulate(text, seeds)
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
                done, (result,) = self.simulate(changed(text), "1..1")
                self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
                self.assertIn(reason, f"{result['property']}: {result['because']}")


class Short(Examples):
    def test_each_passes_and_then_fails_as_it_says(self):
        self.try_examples(SHORT, "1..2")

    def test_each_is_tried_and_listed_and_has_the_default_timers(self):
        files = sorted((SCENARIOS / "examples").iterdir())
        self.assertEqual([file.stem for file in files], sorted(SHORT | LONG))
        for file in files:
            self.assertIn(file.name, (SCENARIOS / "README.md").read_text())
            self.assertNotRegex(file.read_text(), TIMERS)


class Long(Examples):
    def test_each_passes_and_then_fails_as_it_says(self):
        self.try_examples(LONG, "1..1")


if __name__ == "__main__":
    unittest.main()
