"""A command that was killed can be run again.

    repeated_commands_test.py DUNLIN CRASH_PRELOAD
"""
import itertools
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import unittest

from real_cluster import DUNLIN, ClusterTest, ask, ask_all, wait_until

PRELOAD = os.path.abspath(sys.argv.pop(1))
TIMING = "timing: {gossip_interval: 100ms, suspect_after: 1s, dead_after: 1s}\n"
ALREADY = "committed already"


class Changes(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(5, TIMING)

    def change(self, line, code=0):
        return self.dunlin("cluster", *line.split(), "--address", self.nodes.address, code=code)

    def repeat_until_done(self, line):
        self.assertIn(ALREADY, self.change(f"{line} --now"))
        self.assertRegex(self.change(f"{line} --now --wait"), f"(?s){ALREADY}.*have moved")
        self.assertIn("no partition moves", self.change("plan"))
        self.assertIn(ALREADY, self.change(f"{line} --now"))
        self.assertIn(ALREADY, self.change(line))

    def join(self, name):
        self.nodes.launch(name, "--join", self.nodes.address)
        wait_until(lambda: name in self.change("plan"), f"{name} is planned")

    def test_additions_and_weights(self):
        self.join("n6")
        self.change("add n6 --now")
        self.assertIn("other addresses", self.change("add n6 --rack r --now", code=1))
        self.assertIn("member already", self.change("replace n1 n6 --now", code=1))
        self.repeat_until_done("add n6")
        self.change("weight n1 2 --now")
        self.repeat_until_done("weight n1 2")
        self.change("weight n2 2")
        self.assertIn(ALREADY, self.change("add n6 --now --wait"))
        self.assertIn("planned:", self.change("plan"))

    def test_the_replacement_of_a_dead_node(self):
        self.join("n6")
        self.nodes.kill("n5")
        self.change("replace n5 n6 --now")
        self.repeat_until_done("replace n5 n6")
        for other in "replace n9 n6", "replace n5 n1", "replace n5 n6 --peers 127.0.0.1:1":
            self.change(f"{other} --now", code=1)

    def test_a_node_that_is_given_up(self):
        self.nodes.kill("n5")
        self.change("give-up n5 --now")
        plan = json.JSONDecoder().raw_decode(self.change("plan --json"))[0]
        self.assertNotIn("n5", [name for node in plan["nodes"] for name in node["from"]])
        self.repeat_until_done("give-up n5")
        self.repeat_until_done("remove n5")
        for other in "give-up n9", "remove n9":
            self.assertIn("no member", self.change(f"{other} --now --wait", code=1))


class Restore(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(1)
        ask_all(self.nodes.port, [("SET", i, os.urandom(1000)) for i in range(300)])
        self.backups = f"{self.directory}/backups"
        self.dunlin("backup", "create", self.backups, "--address", self.nodes.address)
        self.nodes.stop()
        self.data = pathlib.Path(self.nodes.data("n1"))
        self.words = "backup", "restore", self.backups, "--node", "n1", "--dir", str(self.data)

    def is_killed_at(self, point):
        done = subprocess.run([DUNLIN, *self.words], capture_output=True, env={
            **os.environ, "DUNLIN_CRASH_AT": str(point), "LD_PRELOAD": PRELOAD,
            "ASAN_OPTIONS": "verify_asan_link_order=0"})
        self.assertIn(done.returncode, (0, -signal.SIGKILL), done.stderr)
        return done.returncode != 0

    def files(self):
        return {path: path.read_bytes() for path in self.data.rglob("*")
                if path.is_file() and path.name != "lock"}

    def kill_at_each_step(self):
        for point in itertools.count(1):
            shutil.rmtree(self.data, ignore_errors=True)
            if not self.is_killed_at(point):
                self.assertGreater(point, 8)
                return
            yield point

    def test_no_node_starts_on_a_part_and_a_repeat_completes_it(self):
        shutil.rmtree(self.data)
        self.dunlin(*self.words)
        whole = self.files()
        for point in self.kill_at_each_step():
            if self.files() not in ({}, whole):
                self.assertIn("has not finished", self.dunlin(
                    "serve", "--config", f"{self.nodes.directory}/n1.yaml", code=2))
            self.is_killed_at(point)
            self.dunlin(*self.words)
            self.assertEqual(self.files(), whole, point)
        self.nodes.start()
        self.assertEqual(ask(self.nodes.port, "DBSIZE"), 300)
        self.nodes.stop()
        self.assertIn("not empty", self.dunlin(*self.words, code=1))

    def test_a_repeat_removes_nothing_beside_a_file_of_someone_else(self):
        for point in self.kill_at_each_step():
            self.data.mkdir(exist_ok=True)
            (self.data / "999999.table").write_text("not of the restore")
            before = self.files()
            self.assertIn("not empty", self.dunlin(*self.words, code=1))
            self.assertEqual(self.files(), before, point)


if __name__ == "__main__":
    unittest.main()
