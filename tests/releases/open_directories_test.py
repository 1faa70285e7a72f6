#!/usr/bin/env python3
"""What each release has stored (make_directories.py) opens whole, and then behaves.
Below the last release's cluster version, it opens only after `dunlin serve --migrate`.

    tests/releases/open_directories_test.py build/release/bin/dunlin
"""
import glob
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

sys.dont_write_bytecode = True
from nodes import (LAST_VERSION, MIGRATED, NEW_VERSION, OTHER_DATABASE,  # noqa: E402
                   PATIENCE_SECONDS, YEAR_3000, Cluster, Node, Refused, until)
import side_by_side  # noqa: E402

DUNLIN = os.path.abspath(sys.argv.pop(1))
HERE = os.path.dirname(os.path.abspath(__file__))


def run(*words):
    return subprocess.run([DUNLIN, *words], capture_output=True, text=True,
                          timeout=PATIENCE_SECONDS)


class Release:
    """The claims for one release at one cluster version, whose folder is `stored`."""

    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        with open(f"{self.stored}/keys.json") as file:
            self.keys = json.load(file)
        self.version, self.deadlines = self.keys.get("version", 6), self.keys.get("deadlines", {})

    def make_cluster(self, count, **more):
        self.cluster = self.enterContext(Cluster(DUNLIN, self.folder, count, self.version, **more))

    def copy(self, name, count):
        shutil.copytree(f"{self.stored}/{name}", self.folder, dirs_exist_ok=True)
        # A longer request_timeout would delay the collection of tombstones, which tests wait for.
        self.make_cluster(count, timeouts="5s")
        self.expected = self.keys[name]
        self.deadlines = {key: at for key, at in self.deadlines.items() if key in self.expected}
        self.assert_sound()
        return self.cluster.nodes

    def open(self, name, count):
        nodes = self.copy(name, count)
        self.cluster.request_migration()
        return nodes

    def assert_sound(self):
        for node in self.cluster.nodes:
            check = run("store", "check", node.directory)
            self.assertEqual(check.returncode, 0, check.stdout + check.stderr)

    def assert_whole(self, node):
        self.assertEqual({key: node.values(key) for key in self.expected}, self.expected)
        self.assertEqual({key: node.ask("PEXPIRETIME", key) for key in self.deadlines},
                         self.deadlines)

    def live_keys_of_database_0(self):
        return [key for key, values in self.expected.items()
                if values and not key.startswith(OTHER_DATABASE)]

    def count_on(self, nodes):
        for key in self.expected.keys() & {"typed:hits", "typed:window", "cas:token"}:
            for node in nodes:
                total = int(self.expected[key][0]) + 1
                self.assertEqual(node.ask("INCR", key), total)
                self.expected[key] = [str(total)]

    def write_over_old_keys(self, node):
        node.ask("SET", "early:10", "new")
        self.assertEqual(node.ask("DEL", "early:11"), 1)
        node.ask("SET", "early:16", "back")
        node.ask("DSET", "early:17", node.ask("DGET", "early:17")[0], "ab")
        node.ask("DSET", "early:18", "", "c")
        self.expected.update({"early:10": ["new"], "early:11": [], "early:16": ["back"],
                              "early:17": ["ab"], "early:18": ["a", "b", "c"]})
        if "rewritten" in self.expected:
            node.ask("DSET", "rewritten", node.ask("DGET", "rewritten")[0], "once more")
            self.expected["rewritten"] = ["once more"]
        if "cas:lock" in self.expected:
            self.assertIsNone(node.ask("SET", "cas:lock", "yours", "NX"))
            self.assertEqual(node.ask("SET", "cas:released", "yours", "NX"), "OK")
            self.assertEqual(node.ask("HINCRBY", "cas:hash", "visits", 1), 4)
            self.assertEqual(node.ask("SADD", "cas:set", "b", "c"), 1)
            self.expected.update({"cas:released": ["yours"], "cas:set": ["", "a", "b", "c"],
                                  "cas:hash": ["name=\0\xff", "visits=4"]})
        self.count_on([node])
        self.assert_whole(node)

    def await_calm(self):
        for figure in ("partitions_to_convert", "hints_pending", "partitions_not_held"):
            until(f"{figure} is 0", lambda: self.cluster.total(figure) == 0)
        self.cluster.await_health()

    def await_collection(self):
        until("what has expired is removed",
              lambda: not any(node.ask("DLOCAL", "typed:expired") for node in self.cluster.nodes))
        until("the tombstones are collected", lambda: self.cluster.total("tombstones") == 0
              and self.cluster.total("tombstones_removed") > 0)

    def stop_and_find_only_live_keys(self):
        for node in self.cluster.nodes:
            self.assertEqual(node.figure("objects_unreadable"), 0)
        for node in self.cluster.nodes:
            node.stop()
        self.assert_sound()
        copies = {}
        for node in self.cluster.nodes:
            for line in run("store", "dump", node.directory, "--json").stdout.splitlines():
                entry = json.loads(line)
                if entry["space"] not in ("meta", "deadline"):
                    copies[entry["key"]] = copies.get(entry["key"], 0) + 1
        self.assertEqual(copies, {key: min(len(self.cluster.nodes), 2 if "log:" in key else 3)
                                  for key, values in self.expected.items() if values})

    def update_old_keys(self, nodes):
        """Returns the deadlines. make_directories.py says what each key holds."""
        later = (int(time.time()) + 9000) * 1000
        for command, reply in (
                (("SET", "early:12", "new", "EX", 9000), "OK"),
                (("SET", "early:13", "brief", "PX", 1), "OK"),
                (("PEXPIREAT", "early:14", later), 1), (("PEXPIRE", "early:15", 1), 1),
                (("PEXPIREAT", "early:27", later), 1), (("PEXPIRE", "early:28", 1), 1),
                (("PEXPIREAT", "early:29", later), 1), (("EXPIRE", "early:26", 9000), 0),
                (("SET", "early:22", "taken", "NX"), None), (("SET", "early:46", "a", "NX"), "OK"),
                (("INCR", "early:36"), 1), (("INCRBY", "number", 2), 42)):
            self.assertEqual(nodes[0].ask(*command), reply, command)
        self.assertEqual([nodes[-1].ask("INCR", key) for key in ("early:36", "number")], [2, 43])
        with self.assertRaisesRegex(Refused, "not an integer"):
            nodes[0].ask("INCR", "early:23")
        self.expected.update({"early:12": ["new"], "early:13": [], "early:15": [], "early:28": [],
                              "early:46": ["a"], "early:36": ["2"], "number": ["43"]})
        set_at = nodes[0].ask("PEXPIRETIME", "early:12")
        self.assertGreaterEqual(set_at, later)
        return {"early:12": set_at, "early:14": later, "early:27": later, "early:29": later}

    def import_two_keys(self):
        with open(f"{self.folder}/keys.resp", "w") as file:
            for words in (("SET", "session", "v", "PXAT", str(YEAR_3000)), ("SET", "number", "40")):
                file.write(f"*{len(words)}\r\n" + "".join(f"${len(w)}\r\n{w}\r\n" for w in words))
        self.cluster.command("import", file.name)

    def check_the_raise(self, nodes):
        self.cluster.start()
        until("the cluster takes writes", lambda: nodes[0].ask("SET", "number", 1))
        self.await_calm()
        self.assertEqual(nodes[0].figure("cluster_version"), max(self.version, LAST_VERSION))
        self.assert_whole(nodes[-1])
        self.count_on(nodes)
        self.cluster.command("cluster", "upgrade", "--wait", "80s")
        self.assertEqual(nodes[0].figure("cluster_version"), NEW_VERSION)
        self.count_on(nodes)
        self.write_over_old_keys(nodes[0])
        self.import_two_keys()
        self.expected["session"] = ["v"]
        deadlines = self.update_old_keys(nodes) | {"session": YEAR_3000} | self.deadlines
        for node in nodes:
            node.stop(signal.SIGKILL)
        self.cluster.start()
        self.await_calm()
        self.assert_whole(nodes[-1])
        live = {key: deadlines.get(key, -1) for key in self.live_keys_of_database_0()}
        self.assertEqual({key: nodes[-1].ask("PEXPIRETIME", key)
                          for key in nodes[0].ask("KEYS", "*")}, live)
        until("tombstones and expired keys are removed",
              lambda: self.cluster.total("tombstones") == 0 and not any(
                  node.ask("DLOCAL", f"early:{i}") for node in nodes for i in (13, 15, 28)))
        self.stop_and_find_only_live_keys()

    def test_a_node_is_raised_and_its_old_keys_expire_and_count(self):
        self.check_the_raise(self.open("single", 1))

    def test_a_cluster_is_raised_and_its_old_keys_expire_and_count(self):
        self.check_the_raise(self.open("cluster", 4))

    def assert_migration_waits_for_a_request(self, node):
        files = node.files()
        for options in (), ("--check",):
            self.assertEqual(node.serve_once(DUNLIN, self.cluster.settings, *options), 2)
            self.assertRegex(node.notes(),
                             f"at cluster version {self.version},.*release 0.9.*--migrate")
        self.assertEqual(node.files(), files)
        self.cluster.request_migration()
        self.assertEqual(node.files(), files | {f"{node.directory}/migrate": b""})

    def test_a_killed_node_opens_and_is_migrated_and_converted_once(self):
        [node] = self.copy("single", 1)
        if self.version < LAST_VERSION:
            self.assert_migration_waits_for_a_request(node)
        self.cluster.start()
        self.assertEqual(MIGRATED in node.notes(), self.version < LAST_VERSION)
        self.assert_whole(node)
        self.write_over_old_keys(node)
        self.await_calm()
        if "version" not in self.keys:  # of 0.1 or 0.2
            self.assertIn("has converted the data of an earlier release", node.notes())
        self.await_collection()
        self.assertEqual(node.ask("DBSIZE"), len(self.live_keys_of_database_0()))
        node.stop(signal.SIGKILL)
        self.cluster.start()
        self.assert_whole(node)
        self.assertNotRegex(node.notes(), f"converts|{MIGRATED}")
        self.stop_and_find_only_live_keys()

    def test_a_checkpoint_is_restored(self):
        [node] = self.copy("single", 1)
        shutil.rmtree(node.directory)
        [checkpoint] = glob.glob(f"{self.stored}/single/n1/checkpoint-*")
        restore = run("store", "restore", checkpoint, node.directory)
        self.assertEqual(restore.returncode, 0, restore.stderr)
        self.expected = self.keys["checkpoint"]
        self.cluster.start()
        self.assertEqual(MIGRATED in node.notes(), self.version < LAST_VERSION)
        self.assert_whole(node)

    def test_another_name_or_number_of_partitions_is_refused(self):
        [node] = self.open("single", 1)
        for right, wrong, why in (("partitions: 16", "partitions: 32", "fixed when a cluster"),
                                  ("partitions: 16", "partitions: 8", "partitions"),
                                  ("cluster: flock", "cluster: herd", "belongs to node n1")):
            settings = self.cluster.settings.replace(right, wrong)
            self.assertEqual(node.serve_once(DUNLIN, settings), 1)
            self.assertIn(why, node.notes())
        self.cluster.start()
        self.assert_whole(node)

    def test_a_cluster_opens_replaces_a_disk_and_takes_a_new_node(self):
        nodes = self.open("cluster", 4)
        self.cluster.start(*nodes[:3])
        self.assertEqual(self.cluster.total("partitions_not_held"), 0)
        self.assertGreater(self.cluster.total("hints_pending"), 0)
        until("they are linked", lambda: all(nodes[0].values(key) == values
                                             for key, values in self.expected.items()))
        self.cluster.start(nodes[3])
        self.await_calm()
        self.assertGreater(self.cluster.total("hints_delivered"), 0)
        self.write_over_old_keys(nodes[3])
        self.await_collection()
        self.assert_whole(nodes[1])

        nodes[1].stop(signal.SIGKILL)
        shutil.rmtree(nodes[1].directory)
        self.cluster.start(nodes[1])
        self.await_calm()
        self.assert_whole(nodes[1])

        nodes.append(Node(self.cluster, "n5"))
        nodes[4].launch(DUNLIN, self.cluster.common, "--join", nodes[0].clients)
        until("n5 is planned",
              lambda: "add n5" in self.cluster.command("cluster", "plan", code=None))
        self.cluster.command("cluster", "commit", "--wait")
        self.await_calm()
        self.assert_whole(nodes[4])
        self.stop_and_find_only_live_keys()


class ReleaseWithBackups(Release):
    def open_backup(self, count):
        self.make_cluster(count)
        self.expected = self.keys["backup"]
        self.backups = shutil.copytree(f"{self.stored}/backups", f"{self.folder}/backups")
        self.backup_command("verify")
        return self.cluster.nodes

    def backup_command(self, command, *options):
        done = run("backup", command, self.backups, *options)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_a_backup_is_restored_into_a_new_cluster_of_another_size(self):
        nodes = self.open_backup(3)
        self.cluster.start()
        self.await_calm()
        self.backup_command("restore", "--address", nodes[0].clients)
        self.assert_whole(nodes[1])
        self.write_over_old_keys(nodes[2])

    def test_each_member_is_restored_from_a_backup(self):
        nodes = self.open_backup(4)
        for node in nodes:
            self.backup_command("restore", "--node", node.name, "--dir", node.directory)
        self.cluster.start()
        self.await_calm()
        self.assertEqual(nodes[0].figure("cluster_version"), max(self.version, LAST_VERSION))
        self.assert_whole(nodes[1])
        self.write_over_old_keys(nodes[2])


for stored in map(os.path.dirname, sorted(glob.glob(f"{HERE}/**/keys.json", recursive=True))):
    versions = glob.glob(f"{os.path.dirname(stored)}/at*")
    newest = max(versions, key=lambda path: int(path.rpartition("/at")[2]), default=stored)
    name = "Raised_" if stored == newest else "Unraised_"
    name += re.sub(r"\W", "_", os.path.relpath(stored, HERE))
    globals()[name] = type(name, (
        ReleaseWithBackups if os.path.exists(f"{stored}/backups") else Release,
        unittest.TestCase), {"stored": stored})

if __name__ == "__main__":
    side_by_side.main()
