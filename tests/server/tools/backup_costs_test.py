#!/usr/bin/env python3
"""A backup reads what is new and a sample of the rest, and still finds what has rotted.

    tests/server/tools/backup_costs_test.py build/release/bin/dunlin
"""
import collections
import json
import os
import pathlib
import time
import unittest

from real_cluster import ClusterTest, ask, ask_all

TURNS, VALUE = 8, 1000
# At any size, a node may survey its dead bytes or compact its keys meanwhile.
OWN_WORK = collections.Counter(reads=5000, bytes=20 << 20)


def reads_of(pid):
    lines = pathlib.Path(f"/proc/{pid}/io").read_text().splitlines()
    counts = dict(line.split(": ") for line in lines)
    return collections.Counter(reads=int(counts["syscr"]), bytes=int(counts["rchar"]))


def spoil(path, silently):
    """Rot leaves the time of the last write as it is."""
    before = path.stat()
    with open(path, "r+b") as file:
        file.seek(before.st_size // 2)
        file.write(b"rotten")
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns + (0 if silently else 10 ** 10)))


class BackupCosts(ClusterTest):
    def fill(self, keys):
        self.node = self.cluster(1, "store: {memtable: 4MiB, table: 768KiB}\n")
        self.backups = pathlib.Path(self.node.directory, "backups")
        ask_all(self.node.port, [("SET", f"k{i}", os.urandom(VALUE)) for i in range(keys)])
        ask(self.node.port, "SAVE")

    def reads_to_start(self):
        """The loader and a sanitizer make these, whatever the command is."""
        before = reads_of("self")
        self.dunlin("--version")
        return reads_of("self") - before

    def create(self, *options, code=0):
        """Returns its report, with the reads of the command and those of the node."""
        pid = self.node.processes["n1"].pid
        start = self.reads_to_start()
        node, own = reads_of(pid), reads_of("self") + start  # a child counts once it has ended
        said = self.dunlin("backup", "create", str(self.backups), "--json", *options,
                           "--address", self.node.address, code=code)
        return json.loads(said.splitlines()[0]) | {"command": reads_of("self") - own,
                                                   "node": reads_of(pid) - node}

    def large_tables(self):
        tables = max(self.backups.glob("backup-*")).glob("n1/*.table")
        return [path for path in tables if path.stat().st_size > 700000]

    def verify(self, code=0):
        return self.dunlin("backup", "verify", str(self.backups), code=code)

    def test_an_unchanged_key_costs_an_eighth_of_its_bytes_at_either_size(self):
        for keys in (4000, 40000):
            self.fill(keys)
            first = self.create()
            later = [self.create() for _ in range(TURNS)]
            # The command reads a new table from its socket, and again to check the blocks.
            for side, first_most, later_most in (("command", 2.6, 0.25), ("node", 1.3, 0.02)):
                total = sum((made[side] for made in later), collections.Counter())
                print(keys, side, dict(first[side]), "and in", TURNS, "more", dict(total))
                if side == "node":
                    first[side] -= OWN_WORK
                    total -= OWN_WORK
                self.assertLess(first[side]["bytes"], first_most * keys * VALUE)
                self.assertLess(total["bytes"] / TURNS, later_most * keys * VALUE)
                self.assertLess(first[side]["reads"], keys / 6)
                self.assertLess(total["reads"], TURNS * (keys / 100 + 60))
            self.assertIn(f"ok, {keys} keys", self.verify())

    def test_silent_rot_is_found_within_eight_backups_and_then_all_is_read(self):
        self.fill(8000)
        self.create()
        spoil(self.large_tables()[0], silently=True)
        self.assertIn("--read-all", self.verify(code=1))
        later = [self.create() for _ in range(TURNS)]
        self.assertEqual([made["unread_bytes"] for made in later].count(0), 1)
        self.verify()

    def test_a_table_that_was_written_or_removed_is_copied_at_once(self):
        self.fill(8000)
        self.create()
        for damage in (lambda path: spoil(path, silently=False), os.remove):
            one, *others = self.large_tables()
            damage(one)
            spoil(others[0], silently=True)
            self.assertEqual(self.create()["unread_bytes"], 0)
            self.verify()

    def test_a_limit_makes_a_backup_take_its_time(self):
        self.fill(2000)
        began = time.monotonic()
        made = self.create("--limit", "1MiB")
        self.assertGreater(made["copied_bytes"], 2000 * VALUE)
        # The last chunk, of 512 KiB at most, is not waited for.
        self.assertGreater(time.monotonic() - began, made["copied_bytes"] / 2**20 - 0.7)
        self.verify()

    def test_read_all_trusts_no_table(self):
        self.fill(8000)
        self.create()
        self.assertEqual(self.create("--read-all")["unread_bytes"], 0)

    def test_damage_on_a_node_has_all_linked_tables_read(self):
        self.fill(8000)
        self.create()
        ask_all(self.node.port, [("SET", "new", os.urandom(1000000)), ("SAVE",)])
        tables = pathlib.Path(self.node.data("n1")).glob("*.table")
        spoil(max(tables, key=os.path.getsize), silently=True)
        for _ in ("the backup finds it", "the node knows of it"):
            self.assertEqual(self.create(code=3)["unread_bytes"], 0)


if __name__ == "__main__":
    unittest.main()
