#!/usr/bin/env python3
"""Scripts, hashes and sets on real processes, and in the tools. FromRedis needs redis-server.

    tests/server/tools/types_test.py build/release/bin/dunlin Nodes FromRedis
"""
import json
import math
import pathlib
import re
import subprocess
import unittest

from real_cluster import DUNLIN, ClusterTest, ReplyError, ask, ask_all, encode, wait_until
from redis_server import start_redis

YEAR_3000 = 32503680000000
FIELDS = {b"milk": b"2", b"": b"", b"\xff\r\n": bytes(range(256))}
MEMBERS = [b"m%04d" % i for i in range(4096)]
SCORES = {b"low": -math.inf, b"\xff\r\n": 0.1, b"": 7, b"1": 1798614654123457}
WRITES = [("HSET", "cas:cart", *(word for field in FIELDS.items() for word in field)),
          ("PEXPIREAT", "cas:cart", YEAR_3000), ("SADD", "cas:full", *MEMBERS),
          ("ZADD", "cas:ranks", *(word for name in SCORES for word in (str(SCORES[name]), name))),
          ("SADD", "cas:tags", "b", "a"), ("SET", "cas:text", "\x01\x01a\x01b")]


class Types(ClusterTest):
    def as_init_makes_it(self, count):
        self.dunlin("init", *["127.0.0.1"] * count, "--out", f"{self.directory}/{count}")
        text = pathlib.Path(self.directory, f"{count}/n1.yaml").read_text()
        self.assertIn("allow: [read, write, scripting]", text)
        lines = re.findall(r"^(keyspaces:\n(?:  .*\n)+|scripts: .*\n)", text, re.M)
        cluster = self.cluster(count, "".join(lines))
        wait_until(lambda: ask(cluster.port, "DEL", "cas:a") == 0, "the cluster has its version")
        return cluster

    def expect_all(self, port, slack=0):
        words = ask(port, "HGETALL", "cas:cart")
        self.assertEqual(dict(zip(words[::2], words[1::2])), FIELDS)
        self.assertAlmostEqual(ask(port, "PEXPIRETIME", "cas:cart"), YEAR_3000, delta=slack)
        self.assertEqual(sorted(ask(port, "SMEMBERS", "cas:full")), MEMBERS)
        self.assertEqual(sorted(ask(port, "SMEMBERS", "cas:tags")), [b"a", b"b"])
        words = ask(port, "ZRANGE", "cas:ranks", 0, -1, "WITHSCORES")
        self.assertEqual(list(zip(words[::2], map(float, words[1::2]))), list(SCORES.items()))
        self.assertEqual(ask(port, "TTL", "cas:tags"), -1)
        self.assertEqual(ask(port, "GET", "cas:text"), b"\x01\x01a\x01b")


class Nodes(Types):
    def test_they_outlast_a_member_a_backup_and_an_export(self):
        old, new = self.as_init_makes_it(3), self.as_init_makes_it(1)
        backup, export = f"{self.directory}/backup", f"{self.directory}/keys"
        old.kill("n3")
        wait_until(lambda: ask_all(old.port, WRITES), "n3 is missed")
        self.expect_all(old.ports["n2"][0])
        old.launch("n3")
        wait_until(lambda: ask(old.ports["n3"][0], "SCARD", "cas:full"), "n3 serves")
        self.dunlin("backup", "create", backup, "--address", old.address)
        self.assertIn("exported 5 keys", self.dunlin("export", export, "--address", old.address))
        for words in (["backup", "restore", backup, "--overwrite", "--keep-keyspaces"],
                      ["import", export]):
            ask_all(new.port, [("DEL", "cas:cart", "cas:full"), ("SET", "cas:cart", "text"),
                               ("SADD", "cas:tags", "stale"), ("EXPIRE", "cas:tags", 999),
                               ("ZADD", "cas:ranks", 1, "stale")])
            self.assertIn("ed 5 keys", self.dunlin(*words, "--address", new.address))
            self.expect_all(new.port)
        self.assertEqual(sorted(ask(new.port, "SCAN", 0, "TYPE", "set", "COUNT", 99)[1]),
                         [b"cas:full", b"cas:tags"])
        self.assertEqual(ask(new.port, "SCAN", 0, "TYPE", "zset", "COUNT", 99)[1], [b"cas:ranks"])

        plain = self.cluster(1, "keyspaces: [{name: default}]\n")
        for words, count in (["import"], 5), (["import", "--keep-existing"], 4):
            said = self.dunlin(*words, export, "--address", plain.address)
            self.assertIn(f"imported {count} keys", said)
            self.expect_all(plain.port)
            ask(plain.port, "DEL", "cas:cart", "cas:full", "cas:tags", "cas:ranks")

        strict = self.cluster(1, "keyspaces: [{name: default, strict: true}]\n")
        said = self.dunlin("import", export, "--address", strict.address, code=3)
        for line in ("best_effort`", "(hash): cas:cart", "(set): cas:tags", "imported 1 "):
            self.assertIn(line, said)

    def test_an_import_that_does_not_fit_or_breaks_off_leaves_the_key_alone(self):
        cluster, path = self.as_init_makes_it(1), pathlib.Path(self.directory, "keys")
        ask(cluster.port, "SADD", "cas:k", "kept")
        for commands, code, said in [
                ([("SADD", "cas:k", "more", *MEMBERS)], 3, "4097 fields"),
                ([("HSET", "cas:k", "a", "v" * 600000, "b", "v" * 600000)], 3, "limits.value"),
                ([("HSET", "cas:k", "odd")], 3, "not a plain SET"),
                ([("ZADD", "cas:k", 1, "a", "1,5", "b")], 3, "not a plain SET"),
                ([("ZADD", "cas:k", "XX", "CH", 1, "a")], 3, "not a plain SET"),
                ([("ZADD", "cas:k", ".1", "a" * (2**20 - 10))], 3, "limits.value"),
                ([("SADD", "cas:other", "a")], 3, "not a plain SET"),
                ([("SADD", "cas:k", "a")], 1, "breaks off")]:
            begin = [("ECHO", "dunlin export begins")] * (code == 1)
            path.write_bytes(b"".join(encode(*words)
                                      for words in [*begin, ("DEL", "cas:k"), *commands]))
            self.assertIn(said, self.dunlin("import", path, "--address", cluster.address,
                                            code=code))
            self.assertEqual(ask(cluster.port, "SMEMBERS", "cas:k"), [b"kept"])
        path.write_bytes(encode("DEL", "cas:" * 2000) + encode("SADD", "cas:" * 2000, "a"))
        self.assertIn("too large", self.dunlin("import", path, "--address", cluster.address,
                                               code=3))

    def test_a_script_that_is_far_slower_than_its_steps_is_stopped(self):
        # Each next() passes 7,000 empty places. The steps would suffice, but take seconds.
        script = ("redis.call('INCR', KEYS[1]) local next, t = next, {unpack({}, 1, 7000)} "
                  "for i = 1, ARGV[1] do next(t) end return 1")
        port = self.as_init_makes_it(1).port
        with self.assertRaisesRegex(ReplyError, "was stopped and wrote nothing"):
            ask(port, "EVAL", script, 1, "k", 400000)

        def runs_again():
            try:
                return ask(port, "EVAL", script, 1, "k", 1000) == 1
            except ReplyError as error:
                self.assertRegex(str(error), "^BUSY")
        wait_until(runs_again, "the script has paid for its time")
        self.assertEqual(ask(port, "GET", "k"), b"1")

    def test_get_and_dump_show_them(self):
        cluster = self.as_init_makes_it(1)
        at = ("--address", cluster.address)
        ask_all(cluster.port, [("HSET", "cas:h", "tea", 1, "milk", 2), ("SADD", "cas:s", b"\xff")])
        self.assertEqual(self.dunlin("get", "cas:h", *at), "milk\t2\ntea\t1\ntype hash\n")
        shown = json.loads(self.dunlin("get", "cas:s", "--json", *at))
        self.assertEqual((shown["type"], shown["values_base64"]), ("set", ["/w=="]))
        ask(cluster.port, "ZADD", "cas:hits", "inf", "a", "1.5", "b")
        self.assertEqual(self.dunlin("get", "cas:hits", *at), "b\t1.5\na\tinf\ntype zset\n")
        self.assertIn('"values":["b","a"],"scores":["1.5","inf"]',
                      self.dunlin("get", "cas:hits", "--json", *at))
        cluster.kill("n1")
        dump = ("store", "dump", cluster.data("n1"), "--prefix", "cas:h")
        self.assertIn('"cas:h" = hash {"milk": "2", "tea": "1"}', self.dunlin(*dump))
        self.assertIn('"cas:hits" = zset {"b": "1.5", "a": "inf"}', self.dunlin(*dump))
        self.assertIn('"collections":[{"type":"hash","fields":["milk","tea"],"values":["2","1"]}]',
                      self.dunlin(*dump, "--json"))

    def test_they_stay_when_their_keyspace_has_changed(self):
        cluster = self.as_init_makes_it(1)
        at = ("--address", cluster.address)
        ask(cluster.port, "SADD", "cas:s", "a")
        said = self.dunlin("cluster", "keyspace", "cas", "linearizable=false", *at)
        self.assertIn("hashes and sets", said)
        self.dunlin("cluster", "commit", "--wait", *at)
        self.assertEqual(ask(cluster.port, "SMEMBERS", "cas:s"), [b"a"])
        with self.assertRaisesRegex(ReplyError, "WRONGTYPE"):
            ask(cluster.port, "GET", "cas:s")
        self.assertEqual(ask(cluster.port, "PEXPIREAT", "cas:s", YEAR_3000), 1)
        self.assertRegex(self.dunlin("export", "-", *at), f"(?s)SADD.*PEXPIREAT.*{YEAR_3000}")
        self.assertEqual(ask(cluster.port, "DEL", "cas:s"), 1)


class FromRedis(Types):
    def test_they_come_from_redis_and_go_back(self):
        redis, cluster = start_redis(self), self.as_init_makes_it(1)
        ask_all(redis, [*WRITES, ("SADD", "cas:over", "more", *MEMBERS), ("HSET", "h", "f", "v")])
        said = self.dunlin("import", "--from-redis", f"127.0.0.1:{redis}", "--address",
                           cluster.address, code=3)
        for line in ("4097 fields, the most is 4096): cas:over", "imported 6 keys"):
            self.assertIn(line, said)
        self.assertEqual(ask_all(cluster.port, [("HGET", "h", "f"), ("DEL", "h")]), [b"v", 1])
        self.expect_all(cluster.port, slack=60000)
        ask(redis, "FLUSHALL")
        exported = subprocess.check_output([DUNLIN, "export", "-", "--address", cluster.address],
                                           stderr=subprocess.DEVNULL)
        subprocess.run(["redis-cli", "-p", str(redis), "--pipe"], input=exported, check=True,
                       stdout=subprocess.DEVNULL)
        self.expect_all(redis, slack=60000)

    def import_from(self, redis, cluster, *options, code):
        return self.dunlin("import", "--from-redis", f"127.0.0.1:{redis}", "--address",
                           cluster.address, *options, code=code)

    def test_large_ones_come_in_bounded_pieces(self):
        cluster = self.as_init_makes_it(1)
        for rule in ("+memory", "-memory"):
            redis = start_redis(self, "--client-output-buffer-limit", "normal 3mb 0 0")
            for key, fields in [("huge", 300), ("over", 30), *((i, 9) for i in range(12))]:
                ask_all(redis, [("HSET", f"cas:{key}", i, rule * 15000) for i in range(fields)])
            ask_all(redis, [("ZADD", "cas:ranks", -i, f"{rule}{i}") for i in range(200)])
            ask(redis, "ACL", "SETUSER", "default", rule)
            said = self.import_from(redis, cluster, code=3)
            for line in ("bytes): cas:huge", "bytes): cas:over", "imported 13 keys"):
                self.assertIn(line, said)
            self.assertEqual(*(ask(port, "ZRANGE", "cas:ranks", 0, -1, "WITHSCORES")
                               for port in (redis, cluster.port)))
            self.assertEqual(ask(cluster.port, "HVALS", "cas:7"), [rule.encode() * 15000] * 9)
            sent = re.search(rb"total_net_output_bytes:(\d+)", ask(redis, "INFO"))[1]
            self.assertLess(int(sent), 20 << 20)

    def test_a_field_does_not_lose_its_deadline_in_silence(self):
        redis, cluster = start_redis(self), self.as_init_makes_it(1)
        ask_all(redis, [("HSET", key, "name", "ada", "token", 1) for key in ("cas:a", "cas:b")])
        if ask(redis, "COMMAND", "INFO", "HEXPIRE") == [None]:
            print("SKIPPED: fields with a deadline (it needs Redis 7.4, as in Debian 13)")
            return
        ask(redis, "HEXPIRE", "cas:a", 3600, "FIELDS", 1, "token")
        self.assertIn("skipped, has an expiry (on 1 of its fields): cas:a",
                      self.import_from(redis, cluster, code=3))
        self.assertEqual([ask(cluster.port, "HLEN", key) for key in ("cas:a", "cas:b")], [0, 2])
        self.assertIn("without its expiry (on 1 of its fields): cas:a",
                      self.import_from(redis, cluster, "--drop-expiry", code=0))
        self.assertEqual(ask(cluster.port, "HLEN", "cas:a"), 2)


if __name__ == "__main__":
    unittest.main()
