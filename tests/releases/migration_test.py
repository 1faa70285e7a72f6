"""What a migration must keep and refuse, on stored directories (make_directories.py).

    tests/releases/migration_test.py build/quick/bin/dunlin
"""
import json
import os
import pathlib
import shutil
import sys
import tempfile
import unittest

import yaml
from nodes import (KEYSPACES, LAST_VERSION, LINEARIZABLE, MIGRATED, NEW_VERSION, OTHER_DATABASE,
                   Cluster, Refused, until)

import side_by_side

DUNLIN = os.path.abspath(sys.argv.pop(1))
HERE = pathlib.Path(__file__).resolve().parent
PACKAGED_CAS = yaml.safe_load((HERE / "0.9/files/package.yaml").read_text())["keyspaces"][1]
PACKAGED = f"  - {json.dumps(PACKAGED_CAS)}\n"


class Stored(unittest.TestCase):
    def copy(self, stored, version, keys):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        shutil.copytree(stored, folder, dirs_exist_ok=True)
        self.cluster = self.enterContext(Cluster(DUNLIN, folder, 4, version))
        self.expected = keys
        return self.cluster.nodes

    def copy_version(self, version):
        stored = HERE / f"0.8/at{version}"
        keys = json.loads((stored / "keys.json").read_text())["cluster"]
        return self.copy(stored / "cluster", version, keys)

    def copy_state(self, name):
        self.state = json.loads((HERE / f"0.8/{name}/state.json").read_text())
        return self.copy(HERE / f"0.8/{name}", self.state["version"], self.state["keys"])

    def migrate(self, *nodes):
        self.cluster.request_migration(*nodes)
        self.cluster.start(*nodes)
        for node in nodes or self.cluster.nodes:
            self.assertIn(MIGRATED, node.notes())
            self.assertEqual(node.figure("cluster_version"), LAST_VERSION)

    def restart(self):
        self.cluster.kill()
        self.cluster.start()

    def raise_version(self):
        self.cluster.command("cluster", "upgrade", "--wait", "80s")
        self.assertEqual(self.cluster.nodes[0].figure("cluster_version"), NEW_VERSION)

    def assert_whole(self, *nodes):
        for node in nodes or self.cluster.nodes:
            self.assertEqual({key: node.values(key) for key in self.expected}, self.expected)


class IgnoredSettings(Stored):
    def settings_with(self, entry):
        return self.cluster.common + KEYSPACES + entry + self.cluster.members()

    def assert_refused(self, version, entry, why):
        node, *_ = self.copy_version(version)
        for options in ("--migrate",), ():
            files = node.files()
            self.assertEqual(node.serve_once(DUNLIN, self.settings_with(entry), *options), 2)
            self.assertRegex(node.notes(), f"version {version}, which ignores {why} of the "
                                           "keyspace 'cas'.*`dunlin cluster keyspace`")
            self.assertEqual(node.files(), files)
            # The file may also change between the request and the start.
            self.assertEqual(node.serve_once(DUNLIN, self.settings_with(""), "--migrate"), 0)

    def test_the_packaged_entry_is_refused_below_version_10(self):
        for version in 6, 8, 9:
            self.assert_refused(version, PACKAGED, "the entry")

    def test_linearizable_is_refused_below_version_9(self):
        for version in 6, 8:
            self.assert_refused(version, LINEARIZABLE, "`linearizable`")

    def test_a_restored_member_is_refused_likewise(self):
        node, *_ = self.copy_version(8)
        shutil.rmtree(node.directory)
        backups = shutil.copytree(HERE / "0.8/at8/backups", f"{self.cluster.directory}/backups")
        self.cluster.tool("backup", "restore", backups, "--node", "n1", "--dir", node.directory)
        self.assertEqual(node.serve_once(DUNLIN, self.settings_with(PACKAGED)), 2)
        self.assertIn("ignores the entry", node.notes())

    def test_the_packaged_entry_stays_in_force_from_version_10_on(self):
        self.copy_version(10)
        self.cluster.settings = self.settings_with(PACKAGED)
        self.migrate()
        self.cluster.await_health()
        self.assert_whole()

    def test_under_a_chosen_map_the_packaged_entry_stays_ignored(self):
        nodes = self.copy_state("chosen_map")
        self.cluster.settings = self.settings_with(PACKAGED)
        for step in self.migrate, self.restart, self.raise_version, self.restart:
            step()
            self.cluster.await_health()
            for node in nodes:
                with self.assertRaisesRegex(Refused, "linearizable"):
                    node.ask("WATCH", "cas:key")


class Databases(Stored):
    def assert_export_has_all_databases(self):
        first = self.cluster.nodes[0]
        self.migrate()
        self.cluster.await_health()
        first.ask_other_database("SET", f"{OTHER_DATABASE}new", "value")
        self.expected[f"{OTHER_DATABASE}new"] = ["value"]
        backups, export = (f"{self.cluster.directory}/{name}" for name in ("backups", "export"))
        # The test's own ports are just entering a chosen map.
        until("a backup is made", lambda: "another cluster map" not in self.cluster.command(
            "backup", "create", backups, code=None))
        self.assertIn("has siblings", self.cluster.command("export", export, code=3))
        for words in ("import", export), ("backup", "restore", backups):
            self.assertEqual(first.ask_other_database("DEL", f"{OTHER_DATABASE}new"), 1)
            self.cluster.command(*words, *(["--overwrite"] if "restore" in words else []))
            self.assertEqual(first.values(f"{OTHER_DATABASE}new"), ["value"])
        self.assertEqual(first.figure("cluster_version"), LAST_VERSION)

    def test_an_export_before_the_raise_has_all_databases_under_the_first_map(self):
        self.copy_version(8)
        self.assert_export_has_all_databases()

    def test_so_it_has_under_a_map_from_before_databases(self):
        self.copy_state("chosen_map")
        self.assert_export_has_all_databases()


class States(Stored):
    def test_a_chosen_map_stays_in_force_and_can_be_changed(self):
        nodes = self.copy_state("chosen_map")
        for step in self.migrate, self.restart:
            step()
            self.cluster.await_health()
            self.assert_whole()
            self.assertEqual(sum(bool(node.ask("DLOCAL", "log:early:1")) for node in nodes), 3)
        self.cluster.command("cluster", "keyspace", "log", "n=4", "--now", "--wait")
        self.raise_version()
        self.cluster.await_health()
        self.assert_whole()
        self.assertTrue(all(node.ask("DLOCAL", "log:early:1") for node in nodes))

    def test_a_waiting_move_ends_when_the_absent_node_returns(self):
        first, second, absent, leaver = nodes = self.copy_state("waiting_move")
        self.migrate(first, second, leaver)
        until("they are linked", lambda: all(first.values(key) == values
                                             for key, values in self.expected.items()))
        self.cluster.command("cluster", "commit", "--wait", "1s", code=3)
        self.assertEqual(absent.serve_once(DUNLIN, self.cluster.settings), 2)
        self.migrate(absent)
        self.cluster.command("cluster", "commit", "--wait", "80s")
        self.cluster.kill(nodes.pop().name)
        self.cluster.await_health()
        self.assert_whole()
        self.raise_version()
        self.assert_whole()
        live = [key for key, values in self.expected.items() if values]
        for node in nodes:
            self.assertEqual([key for key in live if not node.ask("DLOCAL", key)], [])

    def test_a_loss_of_version_12_is_reported_until_it_is_accepted(self):
        first, *_ = self.copy_state("reported_loss")
        for step in self.migrate, self.restart, self.raise_version, self.restart:
            step()
            until("all are in sync", lambda: self.cluster.total("partitions_not_held") == 0)
            until("the loss is reported", lambda: self.cluster.total("partitions_with_losses")
                  == self.state["losses"])
            said = self.cluster.command("cluster", "accept-loss", code=1)
            self.assertRegex(said, "(?s)n2: has lost data.*n3: has lost data")
        self.assertIn("is accepted", self.cluster.command("cluster", "accept-loss", "--yes"))
        self.cluster.await_health()
        self.restart()
        self.cluster.await_health()
        self.assertEqual(self.cluster.total("partitions_with_losses"), 0)
        self.assert_whole()
        self.assertEqual(first.ask("SET", "cas:lock", "mine", "NX"), "OK")


if __name__ == "__main__":
    side_by_side.main()
