#!/usr/bin/env python3
"""The stories in README and the manual are printed, and the strict keyspace survives a power loss.

    tests/harness/commands/readme_test.py README.md build/release/bin
"""
import pathlib
import re
import sys
import tempfile
import unittest

from tutorial_test import PAGE, assert_shows, blocks_of, run, script_of

ROOT = pathlib.Path(PAGE).parent


def simulate(scenario, options=""):
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "quorum.yaml").write_text(scenario)
        return run(f"dunlin-sim run quorum.yaml --jobs 1 {options}", directory)


class Readme(unittest.TestCase):
    def test_the_scenario_fails_as_shown_and_passes_without_fallbacks(self):
        scenario, story = re.search(r"^```yaml\n(.*?)^```\n.*?^```text\n\$ .*?\n(.*?)^```",
                                    (ROOT / "README.md").read_text(), re.M | re.S).groups()
        code, printed = simulate(scenario)
        self.assertEqual(code, 1, printed)
        assert_shows(self, printed, story, scenario)
        code, printed = simulate(scenario.replace("w: 2}", "w: 2, sloppy: false}"), "--seeds 1..3")
        self.assertEqual(code, 0, printed)

    def test_the_failure_replays_and_shrinks_by_the_commands_shown(self) -> None:
        page = (ROOT / "README.md").read_text()
        scenario, = re.findall(r"(?ms)^```yaml\n(.*?)^```", page)
        blocks = [block for block in blocks_of(page) if "quorum.yaml" in block[0]]
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "quorum.yaml").write_text(scenario)
            code, printed = run(script_of(blocks, 0), directory)
            self.assertEqual(code, 0, printed)
            self.assertTrue(pathlib.Path(directory, "run.html").exists())
            self.assertIn("operations:", pathlib.Path(directory, "small.yaml").read_text())

    def test_the_cart_fails_and_shrinks_as_its_page_shows_and_passes_with_contexts(self):
        blocks = blocks_of((ROOT / "docs/simulation/scenarios.md").read_text())
        with tempfile.TemporaryDirectory() as directory:
            code, printed = run(script_of(blocks, 0), directory)
            scenario = pathlib.Path(directory, "cart.yaml").read_text()
        self.assertEqual(code, 0, printed)
        assert_shows(self, printed, blocks[0][1], scenario)
        code, printed = simulate(scenario.replace("{set: 1}", "{put: 1}"))
        self.assertEqual(code, 0, printed)

    def test_the_worked_example_of_a_failure_has_the_story_that_the_manual_shows(self):
        blocks = blocks_of((ROOT / "docs/simulation/failures.md").read_text())[:1]
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "scenarios").symlink_to(ROOT / "scenarios")
            code, printed = run(script_of(blocks, 0), directory)
        self.assertEqual(code, 0, printed)
        commands, story = blocks[0]
        self.assertIn("<==", story)
        assert_shows(self, printed, story, commands)

    def test_the_first_run_of_a_program_goes_as_its_page_shows(self):
        blocks = blocks_of((ROOT / "docs/simulation/programs.md").read_text())
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "scenarios").symlink_to(ROOT / "scenarios")
            code, printed = run(script_of(blocks, 0).replace("python3", sys.executable), directory)
        self.assertEqual(code, 0, printed)
        assert_shows(self, printed, blocks[0][1], blocks[0][0])

    def test_a_suite_has_the_findings_that_its_page_and_the_readme_show(self) -> None:
        page = blocks_of((ROOT / "docs/simulation/test.md").read_text())[0]
        readme, = re.findall(r"(?s)\$ (dunlin-sim test .*?)\n(.*?)```",
                             (ROOT / "README.md").read_text())
        code, printed = run(readme[0], ROOT)
        self.assertEqual(code, 1, printed)
        for command, shown in (page, readme):
            assert_shows(self, printed, shown, command)

    def test_the_strict_recipe_survives_a_power_loss_and_needs_its_dw(self):
        scenario = (ROOT / "scenarios/strict_survives_power_loss.yaml").read_text()
        recipe = re.search(r"keyspace: \{(.*)\}", scenario)[1]
        pages = "".join((ROOT / page).read_text() for page in ("README.md", "docs/guarantees.md"))
        self.assertEqual(set(re.findall(r"`([^`]*, strict: true[^`]*)`", pages)), {recipe})
        code, printed = simulate(scenario)
        self.assertEqual(code, 0, printed)
        code, printed = simulate(scenario.replace(
            f"keyspace: {{{recipe}}}", "checks_strict: false\n  keyspace: {strict: true, dw: 0}"))
        self.assertEqual(code, 1, printed)
        self.assertRegex(printed, "stale_reads|monotonic_reads|durability")


if __name__ == "__main__":
    unittest.main()
