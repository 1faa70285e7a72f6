#!/usr/bin/env python3
"""The tools go by the cluster's time and its conditional writes, and reach all that is stored.

    tests/server/tools/stored_keys_test.py build/release/bin/dunlin
"""
import os
import pathlib
import subprocess
import threading
import time
import unittest

from real_cluster import DUNLIN, ClusterTest, ask, ask_all, encode, wait_until

HOUR = 3600
USERS = """users:
  - {name: default, password: secret, keys: ["*"], allow: [admin]}
"""


class Tools(ClusterTest):
    def write(self, *commands):
        path = pathlib.Path(self.directory, "keys.resp")
        path.write_bytes(b"".join(encode(*command) for command in commands))
        return str(path)

    def with_clock(self, seconds, *words):
        """Runs a command on a machine whose clock is ahead by so much."""
        pathlib.Path(self.directory, "clock").write_text(str(seconds))
        done = subprocess.run([DUNLIN + "_other_host", *words], capture_output=True, text=True,
                              env=os.environ | {"DUNLIN_HOST": self.directory,
                                                "DUNLIN_POD": "127.0.0.1"})
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout + done.stderr

    def test_the_clock_of_the_tool_changes_no_lifetime(self):
        old, backup = self.cluster(1), f"{self.directory}/backup"
        path = self.write(("SET", "relative", "v", "EX", 1800),
                          ("SET", "absolute", "v", "EXAT", int(time.time()) + 1800))
        for seconds in -HOUR, HOUR:
            ask(old.port, "FLUSHALL")
            self.with_clock(seconds, "import", path, "--address", old.address)
            for key in "relative", "absolute":
                self.assertIn(ask(old.port, "TTL", key), range(1500, 1802))
        self.dunlin("backup", "create", backup, "--address", old.address)
        new = self.cluster(1)
        self.assertIn("restored 2 keys",
                      self.with_clock(HOUR, "backup", "restore", backup, "--address", new.address))
        self.assertIn(ask(new.port, "TTL", "relative"), range(1500, 1802))

    def test_an_expired_key_is_not_there(self):
        cluster, backup = self.cluster(1), f"{self.directory}/backup"
        ask_all(cluster.port, [("SET", "live", "new"), ("HSET", "cas:live", "f", "new")])
        path = self.write(("SET", "live", "old", "PXAT", 1), ("SET", "gone", "old", "PXAT", 1),
                          ("DEL", "cas:live"), ("HSET", "cas:live", "f", "old"),
                          ("PEXPIREAT", "cas:live", 1))
        for options in (), ("--drop-expiry",):
            said = self.dunlin("import", path, "--address", cluster.address, *options)
            self.assertIn("imported 0 keys", said)
            self.assertIn("have expired, and are left out: 3", said)
            self.assertEqual(ask_all(cluster.port, [("GET", "live"), ("GET", "gone"),
                                                    ("HGET", "cas:live", "f")]),
                             [b"new", None, b"new"])
        self.dunlin("backup", "create", backup, "--address", cluster.address)
        self.assertIn("holds keys already", self.dunlin("backup", "restore", backup, "--address",
                                                        cluster.address, code=1))
        new = self.cluster(1)
        ask(new.port, "SET", "brief", "v", "PX", 50)
        wait_until(lambda: not ask(new.port, "EXISTS", "brief"), "the key has expired")
        self.assertIn("restored 2 keys",
                      self.dunlin("backup", "restore", backup, "--address", new.address))

    def test_keep_existing_keeps_what_is_written_meanwhile(self):
        cluster = self.cluster(2)
        keys = [f"cas:{i}" for i in range(300)]
        path = self.write(("SELECT", 3), *(command for key in keys for command in
                                           (("DEL", key), ("HSET", key, "imported", 1))))
        stop = threading.Event()

        def write_close_behind():
            """Each field follows the import of the key before, to meet that of its own."""
            for before, key in zip(keys[::2], keys[1::2]):
                while not stop.is_set() and not ask_all(cluster.port, [("SELECT", 3),
                                                                       ("EXISTS", before)])[1]:
                    pass
                ask_all(cluster.port, [("SELECT", 3), ("HSET", key, "mine", 1)])

        writer = threading.Thread(target=write_close_behind)
        writer.start()
        try:
            self.dunlin("import", path, "--keep-existing", "--address", cluster.address)
        finally:
            stop.set()
            writer.join()
        found = ask_all(cluster.port, [("SELECT", 3)] + [("HKEYS", key) for key in keys])[1:]
        self.assertEqual(found[::2], [[b"imported"]] * 150)
        self.assertEqual([key for key, fields in zip(keys[1::2], found[1::2])
                          if b"mine" not in fields], [])

    def test_lower_limits_hide_nothing(self):
        cluster, path = self.cluster(2), f"{self.directory}/keys.resp"
        keys = [prefix + letter * 2000 for prefix in ("", "cas:") for letter in "ab"]
        value = b"v" * 300000
        ask_all(cluster.port, [("SET", key, value) for key in keys] +
                [("HSET", "cas:hash", "a", value, "b", value)])
        cluster.kill()
        cluster.settings = "limits: {key: 16, value: 100}\n"
        cluster.start()
        self.assertEqual(ask(cluster.port, "MGET", *keys), [value] * 4)
        self.assertEqual(ask(cluster.port, "HVALS", "cas:hash"), [value] * 2)
        self.assertIn("exported 5 keys", self.dunlin("export", path, "--address", cluster.address))
        with self.assertRaisesRegex(Exception, "REFUSED.*more than 16 bytes"):
            ask(cluster.port, "SET", keys[0], "v")
        self.assertEqual(ask_all(cluster.port, [("DEL", keys[0]), ("UNLINK", keys[2]),
                                                ("HDEL", "cas:hash", "a"), ("DEL", "cas:hash"),
                                                ("FLUSHALL",)]), [1, 1, 1, 1, b"OK"])
        self.assertEqual(ask(cluster.port, "KEYS", "*"), [keys[3].encode()])

    def test_a_missing_right_ends_a_tool_at_once(self):
        cluster, path = self.cluster(1), self.write(("SET", "key", "v"))
        ask(cluster.port, "SET", "key", "v")
        cluster.kill()
        cluster.settings = USERS
        cluster.launch("n1")
        login = "--address", cluster.address, "--password", "secret"
        self.dunlin("cluster", "health", "--wait", "30s", *login)
        for words, right in (("import", path), "write"), (("export", path), "read"):
            said = self.dunlin(*words, *login, code=1)
            self.assertIn(f"lacks the right `{right}`", said)
            self.assertNotIn("trying again", said)


if __name__ == "__main__":
    unittest.main()
