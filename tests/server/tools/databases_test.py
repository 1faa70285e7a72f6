#!/usr/bin/env python3
"""Numbered databases on real nodes.

    tests/server/tools/databases_test.py build/release/bin/dunlin
"""
import pathlib
import shutil
import unittest

from real_cluster import Cluster, ClusterTest, ReplyError, ask, ask_all, wait_until
from real_nodes import Client

COMMON = "timing: {anti_entropy_interval: 500ms}\nlimits: {key: 32KiB}\n"
BASE = COMMON + """scripts: true
keyspaces:
  - {name: cas, prefix: "cas:", linearizable: true, atomicity: best_effort}
"""
ON, OFF = "databases: 16\n", "databases: 1\n"
MARK = b"\0db\xff"
# Among these is every form in which a node stores or sends the key k of any database.
NAMES = [b"", b"k", MARK, b"k" + MARK, b"k" + MARK * 2, b"cas:k" + MARK, b"x" * 32768,
         b"x" * 32764, b"x" * 32764 + MARK] + [bytes([leaf]) + b"k" + MARK for leaf in range(256)]


def in_database(port, database, *commands):
    return ask_all(port, [("SELECT", database), *commands])[1:]


def values_of(database):
    return [b"%d/%d" % (database, i) for i in range(len(NAMES))]


def fill(port, *databases):
    for database in databases:
        in_database(port, database, *(("SET", *pair) for pair in zip(NAMES, values_of(database))))


def scan(port, database, *options):
    keys, cursor = [], None
    while cursor != b"0":
        cursor, page = in_database(port, database, ("SCAN", cursor or 0, "COUNT", 200, *options))[0]
        keys += page
    return keys


class Databases(ClusterTest):
    def await_consensus(self, cluster):
        for port, _ in cluster.ports.values():
            wait_until(lambda: ask(port, "HDEL", "cas:ready", "f") == 0, "cas: is linearizable")
        return cluster

    def assert_filled(self, port, *databases):
        for database in databases:
            keys, *values = in_database(port, database, ("KEYS", "*"),
                                        *(("GET", name) for name in NAMES))
            self.assertEqual(values, values_of(database))
            self.assertCountEqual(keys, NAMES)

    def assert_says(self, client, commands, expected):
        """In one pipeline. An error is expected as its first word."""
        client.send([command.split() for command in commands.split(";")])
        replies = []
        for _ in commands.split(";"):
            try:
                replies.append(client.receive())
            except ReplyError as error:
                replies.append(str(error).split()[0])
        self.assertEqual([reply for reply in replies if reply not in (b"OK", b"QUEUED")], expected)

    def turn_on(self, cluster):
        cluster.settings = cluster.settings.replace(OFF, ON)
        for name in cluster.founders:
            file = pathlib.Path(cluster.directory, f"{name}.yaml")
            file.write_text(file.read_text().replace(OFF, ON))
        cluster.reload(*cluster.founders)

    def assert_refills(self, cluster, name, *databases):
        cluster.stop(name)
        shutil.rmtree(cluster.data(name))
        cluster.launch(name)
        for database in databases:
            wait_until(lambda: sorted(scan(cluster.ports[name][0], database, "HELD")) ==
                       sorted(NAMES), f"{name} has database {database} again")
        cluster.wait()


class Commands(Databases):
    def test_each_database_has_its_own_keys_whatever_their_bytes(self):
        cluster = self.await_consensus(self.cluster(3, BASE + ON))
        ports = [port for port, _ in cluster.ports.values()]
        fill(cluster.port, 0, 1, 15)
        self.assert_refills(cluster, "n3", 0, 1, 15)
        self.assert_filled(ports[2], 0, 1, 15)
        self.assertEqual(in_database(ports[1], 2, ("KEYS", "*"), ("DBSIZE",)), [[], 0])
        self.assertCountEqual(scan(ports[1], 1), NAMES)
        self.assertEqual({in_database(port, 1, ("DBSIZE",))[0] for port in ports}, {len(NAMES)})
        in_database(cluster.port, 1, ("FLUSHDB",))
        self.assert_filled(cluster.port, 0, 15)
        self.assertEqual(self.enterContext(Client(ports[1])).info("keyspace"), dict.fromkeys(
            ("db0", "db15"), f"keys={len(NAMES)},expires=0,avg_ttl=0"))
        in_database(cluster.port, 3, ("FLUSHALL",))
        for database in (0, 15):
            self.assertEqual(in_database(cluster.port, database, ("KEYS", "*")), [[]])

    def test_a_connection_follows_select_as_in_redis(self):
        client = self.enterContext(Client(self.await_consensus(self.cluster(3, BASE + ON)).port))
        for commands, expected in [
            ("INCR a; SELECT 1; INCR a; INCR a; MSET b 1 c 2; SELECT 0; MGET a b c",
             [1, 1, 2, [b"1", None, None]]),
            ("MULTI; INCR a; SELECT 1; INCR a; EXEC; GET a", [[2, b"OK", 3], b"3"]),
            ("MULTI; SELECT 0; DISCARD; GET a", [b"3"]),
            ("MULTI; SELECT 0; GET; EXEC; GET a", ["ERR", "EXECABORT", b"3"]),
            ("SELECT 16; GET a; SELECT 1; GET a", ["UNSUPPORTED", "REFUSED", b"3"]),
            ("WATCH cas:a; SELECT 2; INCR cas:a; MULTI; SELECT 1; INCR cas:a; EXEC; GET a",
             [1, [b"OK", 1], b"3"]),
            ("WATCH cas:a; INCR cas:a; MULTI; INCR cas:a; SELECT 0; EXEC; GET a", [2, None, b"3"]),
            ("EVAL return{KEYS[1],redis.call('INCR','cas:a')} 1 cas:a", [[b"cas:a", 3]]),
            ("HSET cas:h f v; SELECT 2; HGET cas:h f; KEYS *; RESET; GET a",
             [1, None, [b"cas:a"], b"RESET", b"2"]),
        ]:
            with self.subTest(commands):
                self.assert_says(client, commands, expected)
        context = client.ask("DSET", "d", "", "v").decode()
        self.assert_says(client, f"SELECT 7; DSET d {context} w", ["BADCONTEXT"])
        self.assertIn(b" db=7 ", client.ask("CLIENT", "INFO"))

    def test_a_user_stays_within_its_databases_and_patterns(self):
        cluster = self.enterContext(Cluster(self.directory, 1, ON + """password: secret
timing: {slowlog_after: 0}
users:
  - {name: app, password: p, keys: ["a*z"], allow: [read, write], databases: [1, 2]}
  - {name: wide, password: p, keys: ["*"], allow: [read, write], databases: [1]}
"""))
        cluster.login = ("secret",)
        cluster.start()
        client = self.enterContext(Client(cluster.port, login=cluster.login))
        self.assert_says(client, "SET az 0; SELECT 1; MSET az 1 b 1; SELECT 3; SET az 3", [])
        self.assertEqual(client.ask("SLOWLOG", "GET", 1)[0][3], [b"SET", b"az", b"3"])
        self.assertIn(b" db=1,2 ", client.ask("ACL", "LIST")[1])
        self.assert_says(client, "AUTH app p; GET az; SELECT 0; GET az; FLUSHDB; DBSIZE; SELECT 3",
                         ["NOPERM"] * 5)
        self.assert_says(client, "SELECT 1; GET az; GET b; KEYS *; FLUSHALL; GET az",
                         [b"1", "NOPERM", [b"az"], None])
        self.assert_says(client, "AUTH wide p; KEYS *; SCAN 0 FULLKEYS", [[b"b"], "NOPERM"])
        self.assert_says(client, "AUTH secret; SELECT 0; GET az; SELECT 3; GET az", [b"0", b"3"])


class Operation(Databases):
    def test_a_running_cluster_gets_databases_and_a_keyspace_for_one(self):
        cluster = self.await_consensus(self.cluster(3, BASE + OFF))
        client = self.enterContext(Client(cluster.port))
        self.assert_says(client, "SELECT 1; SET k v", ["UNSUPPORTED", "REFUSED"])
        self.turn_on(cluster)
        self.assert_says(client, "SELECT 1; SET p:k v; WATCH h; UNWATCH", ["UNSUPPORTED"])

        def change(*words):
            self.dunlin("cluster", "keyspace", *words, "--now", "--wait", "--address",
                        cluster.address)

        change("exact", "database=1", "linearizable=true")
        self.assert_says(client, "WATCH h; UNWATCH; FLUSHDB; SELECT 2; WATCH h; UNWATCH; FLUSHDB",
                         ["REFUSED", "UNSUPPORTED"])
        self.assertIn("from two keyspaces", self.dunlin("cluster", "keyspace", "pages", "prefix=p:",
                                                        "--address", cluster.address, code=1))
        change("pages", "prefix=p:", "n=2", "linearizable=false")
        self.assert_says(client, "SELECT 1; WATCH p:h; UNWATCH; GET p:k", ["UNSUPPORTED", b"v"])
        change("pages", "linearizable=true")
        self.assert_says(client, "WATCH p:h; UNWATCH; SELECT 0; WATCH p:h; UNWATCH", [])

    def test_the_tools_carry_databases(self):
        exact = "  - {name: exact, database: 2, linearizable: true, atomicity: best_effort}\n"
        source = self.await_consensus(self.cluster(3, BASE + exact + ON))
        fill(source.port, 0, 9)
        in_database(source.port, 2, ("HSET", "h", "f", "v"), ("PEXPIREAT", "h", 2**45))
        self.dunlin("put", "t", "tool", "--database", "4", "--address", source.address)
        export, backup = f"{self.directory}/keys.resp", f"{self.directory}/backup"
        self.dunlin("export", export, "--address", source.address)
        self.dunlin("backup", "create", backup, "--address", source.address)
        source.stop()
        self.assertIn('database 4 "t"', self.dunlin("store", "dump", source.data("n1"), "--prefix",
                                                    "t"))
        target = self.cluster(1, BASE + OFF)
        self.assertIn("databases: 16", self.dunlin("backup", "restore", backup, "--address",
                                                   target.address, "--partial", code=3))
        self.assert_filled(target.port, 0)
        self.turn_on(target)
        for words in (("backup", "restore", backup, "--overwrite"), ("import", export)):
            ask(target.port, "FLUSHALL")
            self.dunlin(*words, "--address", target.address)
            self.assert_filled(target.port, 0, 9)
            self.assertEqual(in_database(target.port, 2, ("HGET", "h", "f"), ("PEXPIRETIME", "h")),
                             [b"v", 2**45])
        self.dunlin("import", export, "--database", "4", "--into-database", "5", "--address",
                    target.address)
        self.assertEqual(in_database(target.port, 5, ("KEYS", "*")), [[b"t"]])


unittest.main()
