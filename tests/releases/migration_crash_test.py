"""After a crash at any point of a migration, the next start completes it, and has every key.

    tests/releases/migration_crash_test.py build/quick/bin/dunlin build/quick/tests/libcrash_at.so
"""
import itertools
import json
import os
import pathlib
import shutil
import signal
import sys
import tempfile
import unittest

from nodes import LAST_VERSION, MIGRATED, Cluster, until

import side_by_side

DUNLIN, PRELOAD = (os.path.abspath(sys.argv.pop(1)) for _ in range(2))
HERE = pathlib.Path(__file__).resolve().parent


class Crashes:
    """`environment` says what a crash is."""

    def start_with_a_crash(self, node, point):
        """False if the start, a lone node's conversion, and the stop end before that point."""
        self.cluster.log_path(node.name).unlink()
        process = self.cluster.spawn(
            node.name, DUNLIN, "serve", "--config", f"{node.directory}.yaml",
            env={**os.environ, **self.environment, "DUNLIN_CRASH_AT": str(point),
                 "LD_PRELOAD": PRELOAD, "ASAN_OPTIONS": "verify_asan_link_order=0"})
        until("it has crashed or started", lambda: process.poll() is not None or (
            MIGRATED in node.notes() and (len(self.cluster.nodes) > 1 or (
                node.ask("PING") and node.figure("partitions_to_convert") == 0))))
        process.terminate()
        code = node.wait()
        self.assertIn(code, (0, -signal.SIGKILL), node.notes())
        return code != 0

    def sweep(self, stored, name, count, version, check):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.cluster = self.enterContext(Cluster(DUNLIN, folder, count, version))
        [node] = [node for node in self.cluster.nodes if node.name == name]
        migrated_by = set()
        for point in itertools.count(1):
            for one in self.cluster.nodes:
                shutil.rmtree(one.directory, ignore_errors=True)
                shutil.copytree(stored / one.name, one.directory)
            self.cluster.request_migration()
            if not self.start_with_a_crash(node, point):
                break
            self.cluster.start()
            migrated_by.add("next" if MIGRATED in node.notes() else "first")
            self.assertEqual(node.figure("cluster_version"), LAST_VERSION, f"point {point}")
            check(node, f"point {point}")
            self.cluster.stop()
            self.cluster.request_migration(node)
            self.assertIn("needs no migration", node.notes(), f"point {point}")
        self.assertEqual(migrated_by, {"first", "next"})

    def sweep_lone_node(self, release):
        facts = json.loads((HERE / release / "keys.json").read_text())

        def check(node, point):
            keys = facts["single"]
            self.assertEqual({key: node.values(key) for key in keys}, keys, point)
            self.assertEqual(node.figure("partitions_with_losses"), 0, point)
        self.sweep(HERE / release / "single", "n1", 1, facts.get("version", 6), check)

    def test_a_node_of_release_0_1(self):
        self.sweep_lone_node("0.1")

    def test_a_node_at_version_8(self):
        self.sweep_lone_node("0.4/at8")

    def test_a_node_at_version_12(self):
        self.sweep_lone_node("0.8/at12")

    def test_a_node_that_reports_a_loss_at_version_12(self):
        state = json.loads((HERE / "0.8/reported_loss/state.json").read_text())

        def check(node, point):
            until(f"the loss is reported after {point}",
                  lambda: self.cluster.total("partitions_with_losses") == state["losses"])
            self.assertEqual({key: node.values(key) for key in state["keys"]}, state["keys"], point)
        self.sweep(HERE / "0.8/reported_loss", "n2", 4, state["version"], check)


class Kill(Crashes, unittest.TestCase):
    environment = {}


class PowerCut(Crashes, unittest.TestCase):
    environment = {"DUNLIN_CRASH_FORGETS": "1"}


if __name__ == "__main__":
    side_by_side.main()
