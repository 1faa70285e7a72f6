#!/usr/bin/env python3
"""Value tables on real nodes: with a member down, in a backup, and under the store's tools.

    tests/server/tools/large_values_test.py build/release/bin/dunlin
"""
import json
import os
import pathlib
import random
import unittest

from real_cluster import ClusterTest, ReplyError, ask, ask_all, wait_until

SETTINGS = """store: {memtable: 128KiB, log_segment: 128KiB}
timing: {gossip_interval: 50ms, handoff_interval: 100ms, anti_entropy_interval: 200ms}
"""
KEYS = [b"k%03d" % i for i in range(200)]


class LargeValues(ClusterTest):
    def setUp(self):
        super().setUp()
        self.random, self.held = random.Random(1), {}

    def write(self, cluster, keys):
        values = {key: self.random.randbytes(4096) for key in keys}
        ask_all(cluster.port, [("SET", *pair) for pair in values.items()])
        self.held.update(values)

    def read(self, port, keys):
        return dict(zip(keys, ask_all(port, [("GET", key) for key in keys])))

    def await_own_copies(self, cluster, name):
        wait_until(lambda: [rows[0][4] if rows else None for rows in ask_all(
            cluster.ports[name][0], [("DLOCAL", key) for key in self.held])] ==
            list(self.held.values()), f"{name} has every value")

    def value_tables(self, folder):
        said = self.dunlin("store", "stats", folder, "--json")
        return json.loads(said.splitlines()[0])["value_tables"]

    def table_with(self, folder, key):
        return next(table for table in pathlib.Path(folder).glob("*.table")
                    if self.held[key] in table.read_bytes())

    def test_values_that_have_left_the_page_cache_are_read_from_the_disk(self):
        cluster = self.cluster(1, "keyspaces: [{name: default, n: 1, r: 1, w: 1}]\n"
                                  "limits: {row_cache: 0}\n")
        self.write(cluster, KEYS)
        ask(cluster.port, "SAVE")
        tables = list(pathlib.Path(self.directory).rglob("*.table"))
        self.assertTrue(tables)
        for table in tables:
            with table.open("rb") as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        self.assertEqual(self.read(cluster.port, self.random.sample(KEYS, len(KEYS))), self.held)
        cluster.stop()

    def test_a_member_that_was_down_gets_them_and_a_backup_has_them(self):
        cluster, backups = self.cluster(3, SETTINGS), f"{self.directory}/backups"
        self.write(cluster, KEYS)
        cluster.kill("n3")
        for _ in range(3):
            self.write(cluster, self.random.sample(KEYS, 120))
        cluster.launch("n3")
        self.await_own_copies(cluster, "n3")
        self.dunlin("backup", "create", backups, "--address", cluster.address)
        cluster.stop()
        for folder in (cluster.data("n3"), f"{backups}/backup-000001/n1"):
            self.assertGreater(self.value_tables(folder), 0)
            self.dunlin("store", "check", folder)
        self.assertIn("ok, 200 keys", self.dunlin("backup", "verify", backups))
        restored = self.cluster(1)
        self.dunlin("backup", "restore", backups, "--address", restored.address)
        self.assertEqual(self.read(restored.port, KEYS), self.held)

    def test_the_repair_of_a_damaged_value_costs_its_key_alone(self):
        cluster = self.cluster(1, SETTINGS)
        self.write(cluster, KEYS)
        cluster.stop()
        folder, lost = cluster.data("n1"), KEYS[0]
        table, value = self.table_with(folder, lost), self.held.pop(lost)
        table.write_bytes(table.read_bytes().replace(value, value[::-1]))
        self.assertIn(table.name, self.dunlin("store", "check", folder, code=1))
        self.dunlin("store", "repair", "--yes", folder)
        cluster.launch("n1")
        wait_until(lambda: self.read(cluster.port, KEYS[1:]) == self.held, "the others are served")
        self.assertRaises(ReplyError, ask, cluster.port, "GET", lost)

    def test_a_repair_without_the_manifest_gives_no_file_the_number_of_a_lost_value_table(self):
        cluster = self.cluster(3, SETTINGS.replace("store: {", "store: {table: 8KiB, "))
        self.write(cluster, KEYS[:45])  # too few for a compaction to replace the first table
        self.await_own_copies(cluster, "n3")
        cluster.stop("n3")
        folder = pathlib.Path(cluster.data("n3"))
        # The footer marks a value table. These five are of one flush, and come after its keys.
        lost = sorted(table.stem for table in folder.glob("*.table")
                      if table.read_bytes()[-28] == 1)[:5]
        for file in folder.glob("[0-9]*"):
            if file.suffix == ".manifest" or file.stem >= lost[0]:
                file.unlink()
        self.dunlin("store", "repair", "--yes", str(folder))
        self.assertGreater(max(folder.glob("*.manifest")).stem, lost[-1])
        cluster.launch("n3")
        self.await_own_copies(cluster, "n3")
        cluster.stop()
        self.dunlin("store", "check", str(folder))


if __name__ == "__main__":
    unittest.main()
