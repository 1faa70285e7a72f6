"""Each excuse has its sentence in the guarantees, and a scenario that needs it."""
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

SIM = sys.argv.pop(1)
ROOT = pathlib.Path(__file__).resolve().parents[3]
NEEDED_BY = {
    "copies_destroyed": "copies_of_the_time",
    "power_loss": "killed_before_its_sync",
    "faulty_node": "old_disks_write_below_the_floor",
    "read_misses_lost_copy": "old_disk_that_reaches_nobody",
    "clock_skew": "write_placed_beyond_a_slow_clock",
    "map_lost": "members_forget_that_a_node_leaves",
    "backup_damaged": "backup_finds_rot_first",
    "backup_without_members": "backup_lacks_an_early_write",
    "near_fault": "drain_follows_a_brief_partition",
    "beyond_fault_model": "ballots_repeat_after_rollbacks",
}
SLOW_STEP_AND_LOSS = """name: two_findings
duration: 3s
cluster: {partitions: 4}
clients: [{rate: 20, stop: 1s, mix: {set: 1}}]
faults: [{at: 2s, for: 10ms, kind: disk_wipe, nodes: all}]
expect: {longest_step: 1us, durability: %s}
"""


def run(text):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(text)
        file.flush()
        return json.loads(subprocess.run([SIM, "run", file.name, "--jsonl"], check=False,
                                         capture_output=True).stdout)


class Excuses(unittest.TestCase):
    def test_each_row_quotes_the_guarantees(self):
        table = (ROOT / "harness/tables/excuses.h").read_text()
        rows = dict(re.findall(r'X\(\w+, (\w+),[\s\\]*"(.*)"\)', table))
        # No scenario is known that meets the race of a repeated write.
        self.assertEqual(rows.keys(), NEEDED_BY.keys() | {"repeated_write"})
        guarantees = " ".join((ROOT / "docs/guarantees.md").read_text().split())
        self.assertEqual([text for text in rows.values() if text not in guarantees], [])

    def test_a_run_counts_the_rows_that_it_uses(self):
        for name, case in NEEDED_BY.items():
            text = next(ROOT.glob(f"scenarios/cases/*/{case}.yaml")).read_text()
            self.assertIn(name, run(text.replace("model: true", "model: false"))["excuses"])

    def test_a_finding_of_cost_hides_no_later_one_of_safety(self):
        self.assertEqual(run(SLOW_STEP_AND_LOSS % "measured")["property"], "step_time")
        self.assertEqual(run(SLOW_STEP_AND_LOSS % "checked")["property"], "durability")


if __name__ == "__main__":
    unittest.main()
