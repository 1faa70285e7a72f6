#!/usr/bin/env python3
"""dunlin export and dunlin import on real processes. The class Redis needs redis-server.

    tests/server/tools/import_export_test.py build/release/bin/dunlin Files Redis
"""
import fcntl
import os
import pathlib
import re
import resource
import subprocess
import unittest

from real_cluster import (DUNLIN, Cluster, ClusterTest, ask, ask_all, encode, free_ports,
                          wait_until)
from redis_server import start_redis

VALUES = {b"": b"empty key", b"empty value": b"", b"\x00\xff\r\n%s": bytes(range(256)),
          b"large": os.urandom(300000)} | {b"k%d" % i: b"%d" % i for i in range(1500)}
CONTENTS = {key: [value] for key, value in VALUES.items()}
SETS = [("SET", key, value) for key, value in VALUES.items()]
YEAR_3000 = 32503680000000


class Files(ClusterTest):
    def write(self, data):
        path = f"{self.directory}/keys.resp"
        with open(path, "wb") as file:
            file.write(data)
        return path

    def test_an_export_has_each_key_once_and_imports_elsewhere(self):
        old = self.cluster(3, "keyspaces: [{name: default, n: 2}, "
                              "{name: carts, prefix: 'cart:', n: 2, siblings: error}]\n")
        ask_all(old.port, SETS + [("SET", "gone", "x"), ("DEL", "gone")] +
                [("DSET", key, "", value) for key in ("pair", "cart:1") for value in "ba"])
        path = f"{self.directory}/keys.resp"
        said = self.dunlin("export", path, "--address", old.address, code=3)
        for line in ("(2 values): pair", "(2 values): cart:1", "one value exported: 2",
                     f"exported {len(VALUES) + 2} keys"):
            self.assertIn(line, said)
        new = self.cluster(2)
        self.assertIn(f"imported {len(VALUES) + 2} keys",
                      self.dunlin("import", path, "--address", new.address))
        found = new.contents()
        self.assertIn(found.pop(b"cart:1"), ([b"a"], [b"b"]))
        self.assertEqual(found, CONTENTS | {b"pair": [ask(old.port, "GET", "pair")]})

        before = os.stat(path)
        old.kill("n3")
        self.assertIn("n3: no node answers",
                      self.dunlin("export", path, "--address", old.address, code=1))
        self.assertEqual(os.stat(path).st_ino, before.st_ino)

    def test_an_export_that_was_cut_or_changed_fails(self):
        cluster = self.cluster(1)
        ask(cluster.port, "MSET", "a", "1", "b", "2")
        self.dunlin("export", f"{self.directory}/whole", "--address", cluster.address)
        with open(f"{self.directory}/whole", "rb") as file:
            whole = file.read()
        cases = [whole[:size] for size in range(0, len(whole), 3)] + [
            whole.replace(encode("SET", "a", "1"), b""), whole.replace(b"\r\n", b"\n"),
            whole[:whole.rindex(b"*2")] + whole, whole + b"*3\r\n", b"REDIS0010", b"SET a 1\n",
            whole.replace(b"\n1\r", b"\n100\r")]
        for data in cases:
            self.assertIn("keys.resp", self.dunlin("import", self.write(data), "--address",
                                                   cluster.address, code=1), data)

    def test_blank_lines_around_commands_are_passed_over(self):
        cluster = self.cluster(1)
        one, two = encode("SET", "a", "\n"), encode("SET", "b", "\r\n" * 50000)
        for blank in (b"\n", b"\r\n\r\n", b" \t\n", b"\xef\xbb\xbf"):
            path = self.write(blank + one + blank + two + blank)
            self.assertIn("imported 2 keys",
                          self.dunlin("import", path, "--address", cluster.address))
        self.assertEqual(cluster.contents(), {b"a": [b"\n"], b"b": [b"\r\n" * 50000]})
        self.assertIn("is empty", self.dunlin("import", self.write(b"\n"), "--address",
                                              cluster.address, code=1))

    def test_a_failed_export_through_a_link_leaves_the_earlier_one(self):
        cluster, link = self.cluster(1), f"{self.directory}/latest"
        target = pathlib.Path(self.directory, "keys.resp")
        export = ("export", link, "--address", cluster.address)
        os.symlink("keys.resp", link)
        self.dunlin(*export)
        earlier = target.read_bytes()
        target.chmod(0o600)
        ask_all(cluster.port, SETS)
        done = subprocess.run(
            [DUNLIN, *export], capture_output=True,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (5000, 5000)))
        self.assertEqual((done.returncode, target.read_bytes()), (1, earlier))
        with open(f"{target}.partial", "w") as other:
            fcntl.flock(other, fcntl.LOCK_EX)
            self.assertIn("another export", self.dunlin(*export, code=1))
        self.dunlin(*export)
        self.assertTrue(os.path.islink(link))
        self.assertIn(VALUES[b"large"], target.read_bytes())
        self.assertEqual(target.stat().st_mode & 0o777, 0o600)

    def test_an_import_ends_when_the_cluster_is_full(self):
        cluster = self.cluster(1)
        resource.prlimit(cluster.processes["n1"].pid, resource.RLIMIT_FSIZE, (1, 1))
        path = self.write(b"".join(encode("SET", i, "x" * 9000) for i in range(9000)))
        self.assertIn("import failed",
                      self.dunlin("import", path, "--address", cluster.address, code=1))

    def test_what_a_file_cannot_give_is_named(self):
        cluster = self.cluster(1, "databases: 1\nlimits: {key: 16, value: 100}\n")
        path = self.write(b"".join(encode(*command) for command in [
            ("set", "twice", "1"), ("HSET", "hash", "f", "v"), ("SET", "brief", "v", "EX", 999),
            ("SET", "long" * 5, "v"), ("SET", "big", "v" * 101), ("SELECT", 2),
            ("SET", "other", "v"), ("SELECT", 0), ("SET", "twice", "2")]))
        said = self.dunlin("import", path, "--address", cluster.address, code=3)
        for pattern in ("not a plain SET.*HSET.*: hash", "too large.*: longlong",
                        "too large.*: big", "another database.*: other", "too large: 2"):
            self.assertRegex(said, pattern)
        self.assertEqual(cluster.contents(), {b"twice": [b"2"], b"brief": [b"v"]})

    def test_deadlines_and_counters_are_exported_and_imported(self):
        old, new, path = self.cluster(2), self.cluster(1), f"{self.directory}/keys.resp"
        ask_all(old.port, [
            ("SET", "session", "v", "PXAT", YEAR_3000), ("SET", "gone", "v", "PXAT", 1),
            ("SET", "kept", "v", "EX", 9000), ("PERSIST", "kept"), ("SET", "sum", 10),
            ("INCRBY", "sum", 5), ("DECR", "counter"), ("PEXPIREAT", "counter", YEAR_3000 + 1)])
        self.assertIn("exported 4 keys", self.dunlin("export", path, "--address", old.address))
        self.dunlin("import", path, "--address", new.address)
        self.assertEqual(new.contents(), {b"session": [b"v"], b"kept": [b"v"], b"sum": [b"15"],
                                          b"counter": [b"-1"]})
        deadlines = [("PEXPIRETIME", key) for key in ("session", "kept", "sum", "counter")]
        self.assertEqual(ask_all(new.port, deadlines), [YEAR_3000, -1, -1, YEAR_3000 + 1])
        self.assertEqual(ask(new.port, "INCR", "sum"), 16)
        self.assertIn("without its expiry: 2",
                      self.dunlin("import", path, "--address", new.address, "--drop-expiry"))
        self.assertEqual(ask_all(new.port, deadlines), [-1] * 4)

    def test_export_and_backup_carry_each_key_once_where_scan_covers_the_cluster(self):
        old = self.cluster(3, "keyspaces: [{name: default, n: 2}]\n")
        keys, path = [b"k%d" % i for i in range(1700)], f"{self.directory}/keys.resp"
        deadlines = [YEAR_3000 + i if i % 2 else -1 for i in range(len(keys))]
        ask_all(old.port, [("INCRBY" if i % 3 else "SET", key, i) for i, key in enumerate(keys)] +
                [("PEXPIREAT", key, at) for key, at in zip(keys, deadlines) if at > 0] +
                [("SET", "gone", "v"), ("PEXPIRE", "gone", 1)])
        wait_until(lambda: not ask(old.port, "EXISTS", "gone"), "a key has expired")
        self.dunlin("export", path, "--address", old.address)
        with open(path, "rb") as file:
            self.assertCountEqual(re.findall(rb"\nSET\r\n\$\d+\r\n(\w+)", file.read()), keys)
        self.dunlin("backup", "create", f"{self.directory}/backup", "--address", old.address)
        old.kill()
        for words in (("import", path), ("backup", "restore", f"{self.directory}/backup")):
            new = self.cluster(2)
            self.assertIn(f"{len(keys)} keys in", self.dunlin(*words, "--address", new.address))
            self.assertCountEqual(ask(new.port, "KEYS", "*"), keys)
            self.assertEqual(ask_all(new.port, [("PEXPIRETIME", key) for key in keys]), deadlines)
            self.assertEqual(ask_all(new.port, [("INCR", key) for key in keys]),
                             [i + 1 for i in range(len(keys))])

    def test_an_import_waits_until_the_founders_of_a_new_cluster_have_met(self):
        cluster = Cluster(f"{self.directory}/cluster", 2, "")
        self.addCleanup(cluster.kill)
        cluster.launch("n1")
        wait_until(lambda: cluster.info("n1")["cluster_version"] == "0", "n1 answers")
        path = self.write(encode("SET", "session", "v", "PXAT", YEAR_3000))
        with subprocess.Popen([DUNLIN, "import", path, "--address", cluster.address], text=True,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            self.assertIn("start all members", process.stderr.readline())
            cluster.launch("n2")
            said = process.stderr.read()
        self.assertEqual(process.returncode, 0, said)
        self.assertEqual(ask(cluster.port, "PEXPIRETIME", "session"), YEAR_3000)

    def test_each_form_of_an_expiry_is_read_and_a_bad_one_is_named(self):
        cluster = self.cluster(1)
        good = {"EX": 9000, "px": 9000000, "EXAT": YEAR_3000 // 1000, "PXAT": YEAR_3000}
        bad = [0, -1, "", "1.5", "soon", 2 ** 63 // 1000, 2 ** 64]
        path = self.write(b"".join(
            [encode("SET", form, "v", form, number) for form, number in good.items()] +
            [encode("SET", "bad", "v", "EX", number) for number in bad]))
        self.assertIn(f"not a plain SET: {len(bad)}",
                      self.dunlin("import", path, "--address", cluster.address, code=3))
        for form in ("EX", "px"):
            self.assertIn(ask(cluster.port, "TTL", form), range(8000, 9001))
        for form in ("EXAT", "PXAT"):
            self.assertEqual(ask(cluster.port, "PEXPIRETIME", form), YEAR_3000)
        self.assertIsNone(ask(cluster.port, "GET", "bad"))


class Redis(ClusterTest):
    def redis(self, *options):
        (bus,) = free_ports(1)
        return start_redis(self, "--cluster-port", str(bus), "--cluster-config-file",
                           f"{bus}.conf", *options), bus

    def take(self, cluster, port, *options, code):
        return self.dunlin("import", "--from-redis", f"127.0.0.1:{port}", "--address",
                           cluster.address, *options, code=code)

    def test_strings_and_hashes_are_imported_and_all_else_is_named(self):
        (port, _), cluster = self.redis(), self.cluster(2, "databases: 1\n")
        ask_all(port, SETS + [
            ("HSET", "hash", "f", "v"), ("LPUSH", b"list\n\xff", "v"),
            ("SET", "big", "v" * 2000000),
            ("SET", "brief", "v", "EX", 9000), ("SET", "long" * 2000, "v"), ("SELECT", 3),
            ("SET", "other", "v"), ("CONFIG", "SET", "requirepass", "secret")])
        self.assertIn("--redis-password", self.take(cluster, port, code=1))
        self.assertIn("WRONGPASS", self.take(cluster, port, "--redis-password", "no", code=1))
        said = self.take(cluster, port, "--redis-password", "secret", code=3)
        for line in ("(list): list\\x0a\\xff", "1048576): big",
                     "(database 3): other", "type not supported for this key: 1", "too large: 2",
                     f"imported {len(VALUES) + 2} keys"):
            self.assertIn(line, said)
        self.assertEqual(ask(cluster.port, "HGET", "hash", "f"), b"v")
        ask(cluster.port, "DEL", "hash")
        self.assertEqual(cluster.contents(), CONTENTS | {b"brief": [b"v"]})
        self.assertIn(ask(cluster.port, "TTL", "brief"), range(8000, 9060))
        self.assertIn(" s): brief", self.take(cluster, port, "--redis-password", "secret",
                                              "--drop-expiry", code=3))
        self.assertEqual(ask(cluster.port, "TTL", "brief"), -1)
        ask(cluster.port, "DEL", "hash")
        self.take(cluster, port, "--redis-password", "secret", "--database", "3", code=0)
        self.assertEqual(cluster.contents(), CONTENTS | {b"brief": [b"v"], b"other": [b"v"]})

    def test_every_master_of_a_redis_cluster_is_read(self):
        (one, _), (two, bus) = [self.redis("--cluster-enabled", "yes") for _ in range(2)]
        ask(one, "CLUSTER", "ADDSLOTSRANGE", 0, 4000, 12001, 16383)
        ask(two, "CLUSTER", "ADDSLOTSRANGE", 4001, 12000)
        ask(one, "CLUSTER", "MEET", "127.0.0.1", two, bus)
        wait_until(lambda: ask(one, "SET", "a", "1") and ask(two, "SET", "c", "2"), "it serves")
        cluster = self.cluster(1)
        self.assertIn("imported 2 keys", self.take(cluster, one, code=0))
        self.assertEqual(cluster.contents(), {b"a": [b"1"], b"c": [b"2"]})

    def test_a_slot_that_moves_fails_the_import(self):
        (old, _), (new, bus) = [self.redis("--cluster-enabled", "yes") for _ in range(2)]
        ask(old, "CLUSTER", "ADDSLOTSRANGE", 0, 16383)
        ask(old, "CLUSTER", "MEET", "127.0.0.1", new, bus)
        wait_until(lambda: all(b"cluster_state:ok" in ask(port, "CLUSTER", "INFO")
                               for port in (old, new)), "they have met")
        ask(old, "MSET", "{a}1", "x", "{a}2", "y")
        cluster, slot = self.cluster(1), ask(old, "CLUSTER", "KEYSLOT", "a")
        ids = {port: ask(port, "CLUSTER", "MYID") for port in (old, new)}
        ask(new, "CLUSTER", "SETSLOT", slot, "IMPORTING", ids[old])
        ask(old, "MIGRATE", "127.0.0.1", new, "{a}1", 0, 60000)
        self.assertIn(f"{new} is migrating slot {slot},", self.take(cluster, old, code=1))
        ask(old, "CLUSTER", "SETSLOT", slot, "MIGRATING", ids[new])
        self.assertIn(f"{old} is migrating slot {slot},", self.take(cluster, old, code=1))
        ask(old, "MIGRATE", "127.0.0.1", new, "", 0, 60000, "KEYS", "{a}2")
        for port in (new, old):
            ask(port, "CLUSTER", "SETSLOT", slot, "NODE", ids[new])
        self.assertIn("imported 2 keys", self.take(cluster, old, code=0))

    def test_a_replica_is_read_only_while_it_follows_its_master(self):
        (master, _), cluster = self.redis("--repl-diskless-sync-delay", "0"), self.cluster(1)
        replica, _ = self.redis("--replicaof", "127.0.0.1", str(free_ports(1)[0]))
        ask(master, "SET", "key", "value")
        self.assertIn("not in sync with its master", self.take(cluster, replica, code=1))
        ask(replica, "REPLICAOF", "127.0.0.1", master)
        wait_until(lambda: b"link_status:up" in ask(replica, "INFO"), "it is in sync")
        self.assertIn("imported 1 keys", self.take(cluster, replica, code=0))

    def test_a_change_of_role_during_the_import_fails_it(self):
        (port, _), (master, _) = self.redis(), self.redis("--repl-diskless-sync-delay", "0")
        cluster = self.cluster(1)
        # Their names fill the pipe, so the import cannot end before the test reads them.
        ask_all(port, [("LPUSH", f"{i:01000}", "v") for i in range(400)])
        with subprocess.Popen([DUNLIN, "import", "--from-redis", f"127.0.0.1:{port}", "--address",
                               cluster.address], stderr=subprocess.PIPE, text=True) as process:
            self.assertIn("type not supported for this key", process.stderr.readline())
            ask(port, "REPLICAOF", "127.0.0.1", master)
            wait_until(lambda: b"link_status:up" in ask(port, "INFO"), "it has dropped its keys")
            self.assertIn("keys may have been missed", process.stderr.read())
        self.assertEqual(process.returncode, 1)

    def test_redis_cli_pipes_an_export_into_redis(self):
        (port, _), cluster = self.redis(), self.cluster(1)
        ask_all(cluster.port, SETS + [("INCRBY", "sum", 7), ("PEXPIREAT", "sum", YEAR_3000)])
        self.dunlin("export", f"{self.directory}/keys", "--address", cluster.address)
        with open(f"{self.directory}/keys", "rb") as keys:
            subprocess.run(["redis-cli", "-p", str(port), "--pipe"], stdin=keys, check=True,
                           capture_output=True)
        self.assertEqual(ask_all(port, [("DBSIZE",), ("INCR", "sum"), ("PEXPIRETIME", "sum")]),
                         [len(VALUES) + 1, 8, YEAR_3000])
        self.assertEqual(ask(port, "MGET", *VALUES), list(VALUES.values()))


if __name__ == "__main__":
    unittest.main()
