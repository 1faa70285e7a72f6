"""Real nodes go from an earlier release to this program and back, under load.

usage: rolling_upgrade_test.py DUNLIN FOLDER RELEASE

The old program is built into FOLDER from its commit, once. DUNLIN_OLD_PROGRAM names another build.
"""
import contextlib
import glob
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import unittest

from nodes import (CONSENSUS_VERSION, DATABASES_VERSION, PATIENCE_SECONDS, TYPES_VERSION, YEAR_3000,
                   Cluster, Node, Refused, until)
from old_programs import RELEASES, old_program
from thread_errors import fail_on_thread_errors

NEW, BUILD = os.path.abspath(sys.argv.pop(1)), os.path.abspath(sys.argv.pop(1))
NEW_VERSION = 13  # the newest cluster version that this program speaks
RELEASE = sys.argv.pop(1)
OLD_VERSION = RELEASES[RELEASE][1]
IS_OUTDATED = OLD_VERSION < NEW_VERSION
HERE = os.path.dirname(os.path.abspath(__file__))
STORED = f"{HERE}/{RELEASE}"
EXIT_SKIPPED = 77
LARGE_BYTES = 3000  # such values go into value tables
HASH, SORTED_SET = "cas:upgrade-hash", "cas:upgrade-scores"
MARKED_VALUE = "Q7#wZ2!xR9@pL4"  # compression leaves it as it is
OLD = old_program(RELEASE, BUILD)
if OLD is None:
    sys.exit(EXIT_SKIPPED)


class Load(threading.Thread):
    """Writes, counts and reads through the nodes that run, and knows what each key must hold."""

    def __init__(self, nodes, version):
        super().__init__(daemon=True)
        self.has_types, self.has_consensus = version >= TYPES_VERSION, version >= CONSENSUS_VERSION
        self.has_databases, self.scores = version >= DATABASES_VERSION, {}
        self.links = {node.name: Node(node.cluster, node.name) for node in nodes}
        self.running, self.lock = set(self.links), threading.Lock()
        self.expected, self.fields, self.problems, self.count = {}, {}, [], 0
        self.ends = threading.Event()

    def use_lock(self, link, key):
        """Takes it if it is free. Otherwise it must be refused, and its holder lets go."""
        holder = self.expected.get(key)
        is_granted = link.ask("SET", key, self.count, "NX", "EX", 9000) == "OK"
        if is_granted != (holder is None) or (holder and link.ask("DELIFEQ", key, holder) != 1):
            self.problems.append(f"{key} was not held by {holder}")
        self.expected[key] = str(self.count) if is_granted else None

    def request(self, link, chance):
        key, what = f"k{chance.randrange(200)}", chance.random()
        prefix = "cas:" if self.has_consensus and chance.random() < 0.3 else ""
        key = prefix + key
        if what < 0.1:
            key = f"causal{chance.randrange(5)}"
            context, *values = link.ask("DGET", key)
            if values != ([self.expected[key]] if key in self.expected else []):
                self.problems.append(f"{key} holds {values}, not {self.expected.get(key)}")
            link.ask("DSET", key, context, self.count)
            self.expected[key] = str(self.count)
        elif what < 0.2 and self.has_types:
            key = f"{prefix}counter{chance.randrange(5)}"
            self.expected[key] = str(int(self.expected.get(key, 0)) + 1)
            if str(found := link.ask("INCR", key)) != self.expected[key]:
                self.problems.append(f"{key} counts {found}, not {self.expected[key]}")
        elif what < 0.3 and self.has_types:
            link.ask("SET", key, self.count, *chance.choice([("PXAT", YEAR_3000), ("EX", 9000)]))
            self.expected[key] = str(self.count)
        elif what < 0.5:
            value = str(self.count).ljust(chance.choice([0, 0, 0, LARGE_BYTES]), "v")
            link.ask("SET", key, value)
            self.expected[key] = value
        elif what < 0.6:
            link.ask("DEL", key)
            self.expected[key] = None
        elif what < 0.65 and self.has_consensus:
            self.use_lock(link, f"cas:upgrade-lock{chance.randrange(3)}")
        elif what < 0.7 and self.has_consensus:
            field = f"field{chance.randrange(20)}"
            self.fields[field] = self.fields.get(field, 0) + 1
            if (found := link.ask("HINCRBY", HASH, field, 1)) != self.fields[field]:
                self.problems.append(f"{field} counts {found}, not {self.fields[field]}")
        elif what < 0.75 and self.has_databases:
            member = f"member{chance.randrange(20)}"
            self.scores[member] = self.scores.get(member, 0) + 1
            found = link.ask_other_database("ZINCRBY", SORTED_SET, 1, member)
            if int(found) != self.scores[member]:
                self.problems.append(f"{member} scores {found}, not {self.scores[member]}")
        elif (found := link.ask("GET", key)) != self.expected.get(key):
            self.problems.append(f"{key} is {found}, not {self.expected.get(key)}")

    def run(self):
        chance = random.Random(1)
        while not self.ends.wait(0.002):
            with self.lock:
                name = chance.choice(sorted(self.running))
                try:
                    self.request(self.links[name], chance)
                except (OSError, Refused) as error:
                    self.problems.append(f"{name}: {error}")
                self.count += 1

    def use(self, node, is_running):
        with self.lock:
            self.links[node.name].client = None
            (self.running.add if is_running else self.running.discard)(node.name)

    def go_on(self):
        goal = self.count + 200
        until("the load goes on", lambda: self.count >= goal)

    def end(self):
        self.ends.set()
        self.join()


class TwoPrograms(unittest.TestCase):
    def setUp(self):
        fail_on_thread_errors(self)

    def found(self, *programs, stored=None, version=0):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        if stored is not None:
            shutil.copytree(stored, self.folder, dirs_exist_ok=True)
        self.cluster = self.enterContext(Cluster(OLD, self.folder, len(programs), version))
        for node, program in zip(self.cluster.nodes, programs):
            node.launch(program, self.cluster.settings)
        self.await_health()
        return self.cluster.nodes

    def tool(self, program, *words, code=0):
        done = subprocess.run([program, *words], capture_output=True, text=True,
                              timeout=PATIENCE_SECONDS)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def command(self, *words, code=0, program=NEW):
        return self.tool(program, *words, "--address", self.cluster.nodes[0].clients, code=code)

    def await_health(self):
        until("the cluster is healthy",
              lambda: self.command("cluster", "health", code=None).startswith("HEALTHY"))

    def restart(self, node, program, load, on_new_disk=False):
        load.use(node, False)
        node.stop()
        if on_new_disk:
            shutil.rmtree(node.directory)
        load.go_on()
        node.launch(program, self.cluster.settings)
        until(f"{node.name} is ready", lambda: "serves_clients:yes" in node.ask("INFO"))
        load.use(node, True)
        self.command("cluster", "health", "--wait", "80s")
        load.go_on()

    def restart_all_at_once(self):
        self.cluster.stop()
        self.cluster.program = NEW
        self.cluster.start()
        self.command("cluster", "health", "--wait", "80s")

    def assert_old_program_stops(self, node, *options, settings=None):
        node.launch(OLD, self.cluster.settings if settings is None else settings, *options)
        self.assertEqual(node.wait(), 1)
        # A release without value tables stops at the manifest that names them.
        earlier = "|manifest was written by a later version" * (OLD_VERSION < CONSENSUS_VERSION)
        self.assertRegex(node.notes(), "use the newer program" + earlier)


class RollingUpgrade(TwoPrograms):
    def assert_the_raise_waits_for_n4(self, version):
        for program in (OLD, NEW):
            self.assertIn(f"Cluster version: {version}. Programs speak {NEW_VERSION} on n1, n2, "
                          f"n3; {OLD_VERSION} on n4\n",
                          self.command("cluster", "status", code=None, program=program))
        self.assertIn(f"n4 runs a program that speaks only {OLD_VERSION}",
                      self.command("cluster", "upgrade", code=3))

    def go_forth_and_back(self, version, load, on_new_disks):
        *others, last = self.cluster.nodes
        for node in others:
            self.restart(node, NEW, load, on_new_disks)
        if IS_OUTDATED:
            self.assert_the_raise_waits_for_n4(version)
        self.restart(last, NEW, load, on_new_disks)
        self.assertIn("can be raised" if version < NEW_VERSION else "the newest",
                      self.command("cluster", "upgrade", "--check"))
        self.command("backup", "create", f"{self.folder}/backup")
        self.tool(OLD, "backup", "verify", f"{self.folder}/backup")
        for program in (OLD, NEW):
            for node in self.cluster.nodes:
                self.restart(node, program, load)
                self.assertEqual(node.figure("cluster_version"), version)

    def check_the_upgrade_from(self, version, on_new_disks=False):
        nodes = self.found(OLD, OLD, OLD, OLD, stored=f"{STORED}/at{version}/cluster",
                           version=version)
        load = Load(nodes, version)
        load.start()
        self.addCleanup(load.end)
        self.go_forth_and_back(version, load, on_new_disks)
        said = self.command("cluster", "upgrade", "--json", "--wait", "80s")
        raised = json.loads(said.splitlines()[0])  # Notes on stderr may follow.
        self.assertEqual((raised["state"], raised["cluster_version"]),
                         ("raised" if version < NEW_VERSION else "newest", NEW_VERSION))
        self.assertIn("the newest", self.command("cluster", "upgrade"))
        load.has_types = True
        load.go_on()
        for node in nodes if on_new_disks else nodes[:1]:
            self.restart(node, NEW, load)
        load.end()
        if on_new_disks:
            self.restart_all_at_once()
        self.assertEqual(load.problems, [])
        with open(f"{STORED}/at{version}/keys.json") as file:
            stored = json.load(file)["cluster"]
        for node in nodes:
            self.assertEqual({key: node.ask("GET", key) for key in load.expected}, load.expected)
            self.assertEqual({field: int(node.ask("HGET", HASH, field)) for field in load.fields},
                             load.fields)
            self.assertEqual({member: int(node.ask_other_database("ZSCORE", SORTED_SET, member))
                              for member in load.scores}, load.scores)
            self.assertEqual({key: node.values(key) for key in stored}, stored)
        if IS_OUTDATED:
            nodes[0].stop()
            self.assert_old_program_stops(nodes[0])

    def test_a_cluster_at_6_is_upgraded_node_by_node_and_can_go_back_until_the_raise(self):
        self.check_the_upgrade_from(6)

    def test_so_is_a_cluster_at_the_newest_version_of_the_old_program(self):
        self.check_the_upgrade_from(OLD_VERSION)

    def test_a_cluster_is_upgraded_onto_new_disks_and_reports_no_loss_at_later_restarts(self):
        self.check_the_upgrade_from(OLD_VERSION, on_new_disks=True)

    def quarantine_a_range(self, node, program, keys):
        for path in glob.glob(f"{node.directory}/*.table"):
            with open(path, "r+b") as table:
                if (at := table.read().find(MARKED_VALUE.encode())) >= 0:
                    table.seek(at)
                    table.write(b"junk")
        node.launch(program, self.cluster.settings)

        def finds_damage():
            for key in keys:
                with contextlib.suppress(Refused):
                    node.ask("DLOCAL", key)
            return node.figure("damages") > 0
        until("the damage is found", finds_damage)

    def test_a_range_that_one_program_has_quarantined_is_repaired_by_the_other(self):
        keys = {f"k{i}": f"value {i}" for i in range(600)} | {"k0": MARKED_VALUE}
        for finder, healer in (OLD, NEW), (NEW, OLD):
            first, *others = nodes = self.found(OLD, OLD, OLD)
            for key, value in keys.items():
                first.ask("SET", key, value)
            until("all have all keys", lambda: self.cluster.total("keys_held") == 3 * len(keys))
            self.cluster.stop()
            self.quarantine_a_range(first, finder, keys)
            for program in healer, finder, healer:
                first.stop()
                first.launch(program, self.cluster.settings)
                until("the quarantine has lasted", lambda: first.figure("damages") > 0)
            self.cluster.start(*others)
            until("the range is repaired", lambda: first.figure("damages") == 0)
            self.await_health()
            for node in nodes:
                self.assertEqual({key: node.ask("DLOCAL", key)[0][4] for key in keys}, keys)
            self.cluster.stop()


class OutdatedProgram(TwoPrograms):
    """These claims exist only if the old program lacks the newest cluster version."""

    def test_a_founder_with_the_old_program_keeps_a_new_cluster_at_its_version(self):
        first, _, third = self.found(NEW, NEW, OLD)
        self.assertEqual(first.figure("cluster_version"), OLD_VERSION)
        third.stop(signal.SIGKILL)
        self.assertIn(f"version {OLD_VERSION}: not every member is ready for {NEW_VERSION}.\n"
                      "n3 does not answer", self.command("cluster", "upgrade", code=3))

    def test_the_old_program_refuses_all_that_is_new_and_changes_nothing(self):
        first, second, _ = self.found(NEW, NEW, NEW)
        self.assertEqual(first.ask("SET", "session", "x", "EX", 1000), "OK")
        self.command("backup", "create", f"{self.folder}/backup")
        for words in (("backup", "restore", f"{self.folder}/backup"), ("export", "-")):
            self.assertIn("use the newer program", self.command(*words, code=1, program=OLD))

        joiner = Node(self.cluster, "n4")
        self.cluster.nodes.append(joiner)
        self.assert_old_program_stops(joiner, "--join", first.clients, settings="")

        second.stop()
        files = sorted(os.listdir(second.directory))
        self.assert_old_program_stops(second)
        self.assertIn("use the newer program",
                      self.tool(OLD, "store", "check", second.directory, code=1))
        self.assertEqual(sorted(os.listdir(second.directory)), files)
        shutil.rmtree(second.directory)
        self.assert_old_program_stops(second)
        self.cluster.program = NEW
        self.cluster.start(second)
        until("n2 is back", lambda: second.ask("TTL", "session") > 0)


if __name__ == "__main__":
    unittest.main(defaultTest=None if IS_OUTDATED else "RollingUpgrade")
