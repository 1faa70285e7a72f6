#!/usr/bin/env python3
"""Files found a cluster, and only commands change its keyspaces.

    tests/server/tools/keyspace_edits_test.py build/release/bin/dunlin
"""
import os
import re
import shlex
import shutil
import unittest

from real_cluster import ClusterTest, ask, wait_until

DEFAULT = "{name: default}"
SESSIONS = '{name: sessions, prefix: "s:", r: 1, w: 1}'


def file_with(*entries):
    return f"keyspaces: [{', '.join(entries)}]\n"


def settings_of(port):
    """Of each keyspace, by its name."""
    rows = (dict(zip(row[::2], row[1::2])) for row in ask(port, "CLUSTER", "KEYSPACES"))
    return {row[b"name"].decode(): {key.decode(): value.decode() for key, value in
                                    zip(row[b"settings"][::2], row[b"settings"][1::2])}
            for row in rows}


class Edits(ClusterTest):
    def refusal(self, cluster, settings):
        """Leaves n1 running with its former file."""
        former, cluster.settings = cluster.settings, settings
        cluster.stop("n1")
        cluster.launch("n1")
        self.assertEqual(cluster.processes["n1"].wait(60), 2)
        said = cluster.log("n1").splitlines()[-1]
        cluster.settings = former
        cluster.launch("n1")
        cluster.wait()
        return said

    def restart(self, cluster, settings):
        cluster.settings = settings
        cluster.stop("n1")
        cluster.launch("n1")
        cluster.wait()

    def change(self, cluster, *words):
        self.dunlin("cluster", "keyspace", *words, "--now", "--wait", "--address", cluster.address)

    def test_each_edit_is_refused_with_the_command_after_which_it_is_accepted(self):
        cluster = self.cluster(3, file_with(DEFAULT, SESSIONS))
        self.dunlin("cluster", "health", "--wait", "--address", cluster.address)
        locks = """{name: "Jo's locks", prefix: "s:l $x", %s}"""
        for entries in ((DEFAULT, SESSIONS, locks % "linearizable: true"),
                        (DEFAULT, SESSIONS, locks % "n: 2, r: 1, survives_flush: true"),
                        ("{name: main, dw: 2}", SESSIONS, locks % "n: 2, r: 1"),
                        ("{name: main, dw: 2}", locks % "n: 2, r: 1"),
                        ("{name: main, dw: 2}", locks % "n: 2, r: 1", "{name: two, database: 2}")):
            edited = file_with(*entries)
            for _ in range(2 if "main" in edited and SESSIONS in edited else 1):
                command = shlex.split(re.search("`(.*)`", self.refusal(cluster, edited))[1])
                self.dunlin(*command[1:], "--address", cluster.address)
            self.restart(cluster, edited)
        self.assertEqual(settings_of(cluster.port)["sessions"]["dw"], "2")

    def test_no_cluster_is_founded_with_a_keyspace_that_contradicts_strict(self):
        cluster = self.cluster(1, file_with("{name: default, strict: true}"))
        settings = settings_of(cluster.port)["default"]
        self.assertEqual((settings["dw"], settings["sloppy"]), ("w", "false"))
        cluster.stop("n1")
        shutil.rmtree(cluster.data("n1"))
        cluster.settings = file_with("{name: default, strict: true, dw: 0}")
        cluster.launch("n1")
        self.assertEqual(cluster.processes["n1"].wait(60), 2)
        self.assertIn("keyspaces[0].dw: a strict keyspace syncs", cluster.log("n1"))

    def test_a_node_without_a_memory_asks_the_other_founders(self):
        """Release 0.9 leaves no memory."""
        cluster = self.cluster(3, file_with(DEFAULT, SESSIONS))
        self.dunlin("cluster", "health", "--wait", "--address", cluster.address)
        for entries, words in (((DEFAULT, SESSIONS.replace("r: 1, w: 1", "linearizable: true")),
                                "sessions linearizable=true"), ((DEFAULT,), "has left the file")):
            os.remove(f"{cluster.data('n1')}/keyspaces")
            self.assertIn(words, self.refusal(cluster, file_with(*entries)))

    def test_a_node_that_was_down_during_the_command_accepts_the_edited_file(self):
        cluster = self.cluster(3, file_with(DEFAULT, SESSIONS))
        self.dunlin("cluster", "health", "--wait", "--address", cluster.address)
        cluster.stop("n3")
        self.dunlin("cluster", "keyspace", "sessions", "survives_flush=true", "--now", "--address",
                    cluster.address)
        cluster.settings = file_with(DEFAULT, SESSIONS.replace("}", ", survives_flush: true}"))
        cluster.launch("n3")
        self.dunlin("cluster", "health", "--wait", "--address", cluster.address)

    def test_another_prefix_under_the_same_name_takes_several_commands(self):
        cluster = self.cluster(1, file_with(DEFAULT, SESSIONS))
        edited = file_with(DEFAULT, SESSIONS.replace("s:", "t:"))
        for _ in range(3):
            command = shlex.split(re.search("`(.*)`", self.refusal(cluster, edited))[1])
            self.dunlin(*command[1:], "--address", cluster.address)
        self.restart(cluster, edited)
        self.assertEqual(settings_of(cluster.port)["sessions"]["prefix"], "t:")
        self.assertIn("name of another", self.dunlin("cluster", "keyspace", "default",
                                                     "name=sessions", "--address", cluster.address,
                                                     code=1))

    def test_a_star_in_a_prefix_founds_no_cluster_but_stops_none(self):
        cluster, starred = self.cluster(1), '{name: old, prefix: "s:*"}'
        cluster.stop("n1")
        os.remove(f"{cluster.data('n1')}/keyspaces")
        cluster.settings = file_with(DEFAULT, starred)
        cluster.launch("n1")
        cluster.wait()
        self.assertIn("write 's:' in a new keyspace", cluster.log("n1"))
        cluster.stop("n1")
        shutil.rmtree(cluster.data("n1"))
        cluster.launch("n1")
        self.assertEqual(cluster.processes["n1"].wait(60), 2)
        self.assertRegex(cluster.log("n1"), r"keyspaces\[1].prefix: .* write 's:'\n$")

    def test_an_unchanged_file_stays_valid_however_the_map_moves_on(self):
        cluster = self.cluster(1, file_with(DEFAULT, SESSIONS))
        self.change(cluster, "sessions", "r=2", "survives_flush=true")
        self.change(cluster, "carts", "prefix=cart:")
        packaged = '{name: cas, prefix: "cas:", linearizable: true, new_clusters_only: true}'
        for settings in (cluster.settings, file_with(SESSIONS, DEFAULT, packaged)):
            self.restart(cluster, settings)
            self.assertEqual(set(settings_of(cluster.port)), {"default", "sessions", "carts"})
        self.assertNotIn("keyspaces:", cluster.log("n1"))

    def test_the_built_in_keyspace_may_be_written_out_but_not_dropped(self):
        cluster = self.cluster(1)
        wait_until(lambda: ask(cluster.port, "HSET", "cas:h", "f", "v"), "cas: is there")
        self.assertIn("'cas' has left the file", self.refusal(cluster, file_with(DEFAULT)))
        self.restart(cluster, file_with(DEFAULT, '{name: cas, prefix: "cas:", linearizable: true, '
                                        "atomicity: best_effort, survives_flush: true}"))
        self.assertEqual(ask(cluster.port, "HGET", "cas:h", "f"), b"v")

    def test_a_new_keyspace_begins_as_the_one_that_had_its_keys(self):
        cluster = self.cluster(1, file_with("{name: default, n: 5, w: 4, dw: 3}"))
        self.change(cluster, "users", "prefix=user:", "survives_flush=true")
        self.change(cluster, "admins", "prefix=user:admin:", "r=5")
        found = settings_of(cluster.port)
        self.assertEqual(found["admins"], found["default"] | {
            "name": "admins", "prefix": "user:admin:", "survives_flush": "true", "r": "5"})
        self.assertIn("write 'cart:'", self.dunlin("cluster", "keyspace", "carts", "prefix=cart:*",
                                                   "--address", cluster.address, code=1))


unittest.main()
