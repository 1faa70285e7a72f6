#!/usr/bin/env python3
"""Keys that begin with cas: are locks in every new cluster.

    tests/server/tools/lock_keyspace_test.py build/release/bin/dunlin
"""
import json
import subprocess
import unittest
from pathlib import Path

import yaml
from real_cluster import (DUNLIN, ClusterTest, ReplyError, adjacent_free_ports, ask,
                          ask_all, wait_until)

PACKAGING = Path(__file__).resolve().parents[3] / "server/packaging"
PACKAGED = yaml.safe_load((PACKAGING / "dunlin.yaml").read_text())["keyspaces"]
SETTINGS = f"keyspaces: {json.dumps(PACKAGED)}\n"


class Locks(ClusterTest):
    def assert_lock_survives_a_flush(self, port):
        wait_until(lambda: ask(port, "WATCH", "cas:ready") == b"OK", "cas: is linearizable")
        ask_all(port, [("SET", "cas:lock", "first", "NX"), ("INCR", "cas:token"),
                       ("SET", "page", "cached"), ("FLUSHDB",), ("FLUSHALL",)])
        self.assertEqual(ask_all(port, [("SET", "cas:lock", "second", "NX"), ("INCR", "cas:token"),
                                        ("GET", "page")]), [None, 2, None])


class New(Locks):
    def test_every_source_has_the_same_keyspaces(self):
        *_, pods = yaml.safe_load_all((PACKAGING / "kubernetes/dunlin.yaml").read_text())
        file = yaml.safe_load(pods["spec"]["template"]["metadata"]["annotations"]["dunlin.yaml"])
        self.assertEqual(file["keyspaces"], PACKAGED)
        self.dunlin("init", *["127.0.0.1"] * 3, "--out", self.directory)
        default, cas = yaml.safe_load(Path(self.directory, "n1.yaml").read_text())["keyspaces"]
        self.assertEqual([default, cas | {"new_clusters_only": True}], PACKAGED)

    def test_a_minimal_file_has_locks_and_scripts(self):
        cluster = self.cluster(3)
        self.assert_lock_survives_a_flush(cluster.port)
        self.assertEqual(ask(cluster.port, "EVAL", "return redis.call('INCR', KEYS[1])", 1, "n"), 1)

    def test_the_packaged_node_has_locks_and_a_restore_warns_of_their_tokens(self):
        old, new = self.cluster(1, SETTINGS), self.cluster(1, SETTINGS)
        old.stop()
        old.start()
        self.assert_lock_survives_a_flush(old.port)
        backup = f"{self.directory}/backup"
        self.dunlin("backup", "create", backup, "--address", old.address)
        for target in (("--address", new.address), ("--node", "n1", "--dir", f"{backup}.n1")):
            self.assertIn("raise each token", self.dunlin("backup", "restore", backup, *target))

    def assert_every_key_is_linearizable(self, port):
        wait_until(lambda: ask(port, "WATCH", "ready") == b"OK", "any key can be watched")
        batch = [("MULTI",), ("HSET", "a", "f", 1), ("SADD", "b", "m"), ("EXEC",)]
        self.assertEqual(ask_all(port, batch)[-1], [1, 1])
        self.assert_lock_survives_a_flush(port)

    def test_a_small_local_cluster_asks_for_three_replicas_unless_it_began_with_fewer(self):
        for name, flags, replicas in ("new", [], 3), ("old", ["--n", "1"], 1), ("old", [], 1):
            folder = Path(self.directory, name)
            with subprocess.Popen([DUNLIN, "local-cluster", "1", "--dir", folder, *flags, "--port",
                                   str(adjacent_free_ports())], stdout=subprocess.PIPE) as run:
                run.stdout.readline()
                run.terminate()
            self.assertEqual(yaml.safe_load((folder / "n1.yaml").read_text())["keyspaces"][0]["n"],
                             replicas)

    def test_one_flag_makes_every_key_linearizable(self):
        self.dunlin("init", "127.0.0.1", "--linearizable", "--out", self.directory)
        files = [Path(self.directory, name) for name in ("n1.yaml", "local/n1.yaml")]
        local = ["local-cluster", "1", "--dir", files[1].parent,
                 "--port", str(adjacent_free_ports())]
        with subprocess.Popen([DUNLIN, *local, "--linearizable"], stdout=subprocess.PIPE) as run:
            run.stdout.readline()
            run.terminate()
        self.assertIn("founded with --linearizable", self.dunlin(*local, code=1))
        self.assertIn("majorities", self.dunlin(*local, "--linearizable", "--r", "1", code=2))
        self.assertIn("for a new cluster", self.dunlin("init", "127.0.0.1", "--linearizable",
                                                       "--join", files[0], code=2))
        first, second = (yaml.safe_load(file.read_text())["keyspaces"] for file in files)
        self.assertEqual(first, second)
        self.assert_every_key_is_linearizable(
            self.cluster(1, f"keyspaces: {json.dumps(first)}\n").port)

    def test_refusals_name_the_flag_and_a_running_cluster_can_do_the_same(self):
        cluster = self.cluster(1, SETTINGS)
        with self.assertRaisesRegex(ReplyError, "`--linearizable`.* in a running cluster"):
            ask(cluster.port, "WATCH", "a")
        self.dunlin("cluster", "keyspace", "default", "linearizable=true", "atomicity=best_effort",
                    "--now", "--wait", "--address", cluster.address)
        self.assert_every_key_is_linearizable(cluster.port)

    def test_a_keyspace_that_would_move_keys_cannot_be_for_new_clusters_only(self):
        file = Path(self.directory, "n1.yaml")
        file.write_text(f"directory: {self.directory}\n" + SETTINGS.replace('"n": 3', '"n": 2', 1))
        self.assertIn("the same n", self.dunlin("serve", "--check", "--config", file, code=2))


unittest.main()
