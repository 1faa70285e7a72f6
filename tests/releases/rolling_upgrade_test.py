"""Three real nodes go from the old program to this one, under load.

usage: rolling_upgrade_test.py DUNLIN FOLDER

The old program is built into FOLDER from its commit, once. DUNLIN_OLD_PROGRAM names another build.
"""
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

from nodes import PATIENCE_SECONDS, Cluster, Node, Refused, until

NEW, BUILD = os.path.abspath(sys.argv.pop(1)), os.path.abspath(sys.argv.pop(1))
# The last commit that speaks only the version before this program's.
OLD_COMMIT, OLD_VERSION, NEW_VERSION = "302e74b2", 6, 8
SOURCE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")
EXIT_SKIPPED = 77


def build_old_program():
    folder = f"{BUILD}/{OLD_COMMIT}"
    if os.path.exists(f"{folder}/bin/dunlin"):
        return f"{folder}/bin/dunlin"
    archive = subprocess.run(["git", "-C", SOURCE, "archive", OLD_COMMIT], capture_output=True)
    if archive.returncode != 0:
        print(f"skipped: this is no git clone with commit {OLD_COMMIT}")
        sys.exit(EXIT_SKIPPED)
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(f"{folder}/source")
    subprocess.run(["tar", "-x", "-C", f"{folder}/source"], input=archive.stdout, check=True)
    subprocess.run(["cmake", "-S", f"{folder}/source", "-B", folder, "-G", "Ninja",
                    "-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_C_FLAGS_RELEASE=-O0",
                    "-DDUNLIN_TESTS=OFF", "-DDUNLIN_WERROR=OFF", "-DDUNLIN_WHOLE_PROGRAM=OFF"],
                   check=True, stdout=subprocess.DEVNULL)
    subprocess.run(["cmake", "--build", folder, "--target", "dunlin", "-j", "2"], check=True,
                   stdout=subprocess.DEVNULL)
    return f"{folder}/bin/dunlin"


OLD = os.environ.get("DUNLIN_OLD_PROGRAM") or build_old_program()


class Load(threading.Thread):
    """Writes, deletes and reads through the nodes that run, and knows what each key must hold."""

    def __init__(self, nodes):
        super().__init__(daemon=True)
        self.links = {}
        for node in nodes:
            self.links[node.name] = link = Node.__new__(Node)
            link.ports, link.connection = node.ports, None
        self.running, self.lock = set(self.links), threading.Lock()
        self.expected, self.problems, self.count = {}, [], 0
        self.ends = threading.Event()

    def request(self, link, chance):
        key, what = f"k{chance.randrange(200)}", chance.random()
        if what < 0.5:
            link.ask("SET", key, self.count)
            self.expected[key] = str(self.count)
        elif what < 0.6:
            link.ask("DEL", key)
            self.expected[key] = None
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
            self.links[node.name].hang_up()
            (self.running.add if is_running else self.running.discard)(node.name)

    def go_on(self):
        goal = self.count + 200
        until("the load goes on", lambda: self.count >= goal)

    def end(self):
        self.ends.set()
        self.join()
        for link in self.links.values():
            link.hang_up()


class RollingUpgrade(unittest.TestCase):
    def found(self, *programs):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.cluster = Cluster(OLD, folder.name, 3)
        self.addCleanup(self.cluster.close)
        # A loaded machine must not look like a dead node.
        self.cluster.settings = self.cluster.settings.replace(
            "suspect_after: 500ms, dead_after: 1s, request_timeout: 2s",
            "suspect_after: 20s, dead_after: 20s, request_timeout: 20s")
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

    def restart(self, node, program, load):
        load.use(node, False)
        node.stop()
        load.go_on()
        node.launch(program, self.cluster.settings)
        until(f"{node.name} is ready", lambda: "serves_clients:yes" in node.ask("INFO"))
        load.use(node, True)
        self.command("cluster", "health", "--wait", "80s")
        load.go_on()

    def assert_expiry_is_refused(self, node):
        with self.assertRaisesRegex(Refused, "^UPGRADE .*`dunlin cluster upgrade`"):
            node.ask("SET", "session", "x", "EX", 1000)
        self.assertIsNone(node.ask("GET", "session"))

    def assert_old_program_stops(self, node, *options, settings=None):
        node.launch(OLD, self.cluster.settings if settings is None else settings, *options)
        self.assertEqual(node.wait(), 1)
        self.assertIn("use the newer program", node.notes())

    def test_nodes_are_upgraded_one_by_one_and_can_go_back_until_the_raise(self):
        first, second, third = self.found(OLD, OLD, OLD)
        load = Load(self.cluster.nodes)
        load.start()
        self.addCleanup(load.end)
        self.restart(first, NEW, load)
        self.restart(second, NEW, load)
        self.assertIn(f"Cluster version: {OLD_VERSION}. Programs speak {NEW_VERSION} on n1, n2; "
                      f"{OLD_VERSION} on n3\n", self.command("cluster", "status", code=None))
        self.assertIn(f"n3 runs a program that speaks only {OLD_VERSION}",
                      self.command("cluster", "upgrade", code=3))
        self.restart(third, NEW, load)
        self.assertIn("can be raised", self.command("cluster", "upgrade", "--check"))
        self.assert_expiry_is_refused(second)
        self.restart(second, OLD, load)
        self.restart(second, NEW, load)
        self.assert_expiry_is_refused(first)

        raised = json.loads(self.command("cluster", "upgrade", "--json", "--wait", "80s"))
        self.assertEqual((raised["state"], raised["cluster_version"]), ("raised", NEW_VERSION))
        for node in self.cluster.nodes:
            self.assertEqual(node.ask("SET", "session", node.name, "EX", 1000), "OK")
            self.assertGreater(first.ask("TTL", "session"), 0)
        self.assertIn("the newest", self.command("cluster", "upgrade"))
        load.go_on()
        load.end()
        self.assertEqual(load.problems, [])
        for node in self.cluster.nodes:
            self.assertEqual({key: node.ask("GET", key) for key in load.expected}, load.expected)

    def test_a_founder_with_the_old_program_keeps_a_new_cluster_at_its_version(self):
        first, _, third = self.found(NEW, NEW, OLD)
        self.assert_expiry_is_refused(first)
        third.stop(signal.SIGKILL)
        self.assertIn(f"version {OLD_VERSION}: not every member is ready for {NEW_VERSION}.\n"
                      "n3 does not answer", self.command("cluster", "upgrade", code=3))

    def test_the_old_program_refuses_all_that_is_new_and_changes_nothing(self):
        first, second, _ = self.found(NEW, NEW, NEW)
        self.assertEqual(first.ask("SET", "session", "x", "EX", 1000), "OK")
        self.command("backup", "create", f"{self.folder}/backup")
        for words in (("backup", "restore", f"{self.folder}/backup"), ("export", "-")):
            self.assertIn("use the newer program", self.command(*words, code=1, program=OLD))

        joiner = Node(self.folder, "n4")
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
        self.cluster.dunlin = NEW
        self.cluster.start(second)
        until("n2 is back", lambda: second.ask("TTL", "session") > 0)


if __name__ == "__main__":
    unittest.main()
