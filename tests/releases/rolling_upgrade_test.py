"""Real nodes go from the last two releases to this program, under load.

usage: rolling_upgrade_test.py DUNLIN FOLDER [CLASS...]

The old programs are built into FOLDER from their commits, once. DUNLIN_OLD_PROGRAM names another
build of the last release.
"""
import contextlib
import glob
import json
import os
import pathlib
import shutil
import signal
import sys
import tempfile
import unittest

import yaml
from nodes import LAST_VERSION, MIGRATED, NEW_VERSION, Cluster, Node, Refused, until
from upgrade_load import Load

import side_by_side
from old_programs import LAST_RELEASE, RELEASES, old_program

NEW, BUILD = os.path.abspath(sys.argv.pop(1)), os.path.abspath(sys.argv.pop(1))
STORED = pathlib.Path(__file__).resolve().parent / LAST_RELEASE
EXIT_SKIPPED = 77
MARKED_VALUE = "Q7#wZ2!xR9@pL4"  # compression leaves it as it is
# What depends on the machine. The test gives its own, and keeps all else of a release's file.
OF_THE_MACHINE = ("node", "directory", "listen", "listen_peers", "listen_metrics", "members",
                  "join", "password_file", "peer_secret_file")
# Both regions write, and orders wait for both.
REGIONAL_KEYSPACES = """\
keyspaces:
  - {name: default, n: {east: 3, west: 3}, r: local, w: local}
  - {name: orders, prefix: "order:", n: {east: 3, west: 3}, r: local, w: each}
  - {name: cas, prefix: "cas:", n: {east: 3, west: 3}, linearizable: true}
"""
OLDER_VERSION = RELEASES["0.8"][1]
OLDER, OLD = (old_program(release, BUILD) for release in RELEASES)
if None in (OLDER, OLD):
    sys.exit(EXIT_SKIPPED)


def keyspaces_of(node):
    """Without the empty `home`, which the last release does not tell."""
    rows = node.ask("CLUSTER", "KEYSPACES")
    return sorted(row[:-1] + [row[-1][:-2]] if row[-1][-2:] == ["home", ""] else row
                  for row in rows)


def without_dw(value):
    """A reply of CLUSTER KEYSPACES, without what raising the version changes."""
    if not isinstance(value, list):
        return value
    return [without_dw(item) for i, item in enumerate(value) if i == 0 or value[i - 1] != "dw"]


def settings_of(node):
    """Of each keyspace, by its name."""
    rows = (dict(zip(row[::2], row[1::2])) for row in keyspaces_of(node))
    return {row["name"]: dict(zip(row["settings"][::2], row["settings"][1::2])) for row in rows}


class TwoRegions(Cluster):
    def region_of(self, name):
        return ("east", "west")[self.founders.index(name) // 3]

    def place_of(self, name):
        return f"datacentre: {self.region_of(name)}, "

    def prefixes_of(self, name):
        """A read may miss the other region's last write, unless that has waited for both."""
        return [f"{self.region_of(name)}:", "order:"]


class Programs(unittest.TestCase):
    def make_cluster(self, count, version=LAST_VERSION, kind=Cluster):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.cluster = self.enterContext(kind(NEW, self.folder, count, version))
        self.command, self.settings = self.cluster.command, {}
        return self.cluster.nodes

    def launch(self, node, program):
        node.launch(program, self.settings.get(node.name, self.cluster.settings))

    def start(self, *programs):
        for node, program in zip(self.cluster.nodes, programs):
            self.launch(node, program)
        self.cluster.await_health(programs[0])

    def found(self, *programs):
        nodes = self.make_cluster(len(programs))
        self.start(*programs)
        return nodes

    def begin_load(self, has_consensus=True, has_scripts=False, **options):
        self.keyspaces = keyspaces_of(self.cluster.nodes[0])
        self.has_scripts = has_scripts
        self.load = Load(self.cluster.nodes, has_consensus, **options)
        self.load.start()
        self.addCleanup(self.load.end)
        self.load.go_on()

    def assert_unchanged(self, node):
        """An upgrade gives nobody a new right, and only the raise changes keyspaces."""
        if node.figure("cluster_version") < NEW_VERSION:
            self.assertEqual(keyspaces_of(node), self.keyspaces, node.name)
        else:
            until(f"{node.name} syncs every keyspace",
                  lambda: all(one["dw"] != "0" for one in settings_of(node).values()))
            self.assertEqual(without_dw(keyspaces_of(node)), without_dw(self.keyspaces), node.name)
        if self.has_scripts:
            self.assertEqual(node.ask("EVAL", "return 7", 0), 7)
        else:
            with self.assertRaisesRegex(Refused, "scripts"):
                node.ask("EVAL", "return 7", 0)

    def assert_all_are_at(self, version):
        for node in self.cluster.nodes:
            self.assertEqual(node.figure("cluster_version"), version, node.name)
            self.assert_unchanged(node)

    def stop(self, node):
        self.load.use(node, False)
        node.stop()
        self.load.go_on()

    def resume(self, node, program):
        self.launch(node, program)
        until(f"{node.name} is ready", lambda: "serves_clients:yes" in node.ask("INFO"))
        self.assert_unchanged(node)
        self.load.use(node, True)

    def restart(self, node, program, version, on_new_disk=False):
        self.stop(node)
        if on_new_disk:
            shutil.rmtree(node.directory)
        self.resume(node, program)
        self.command("cluster", "health", "--wait", "80s", program=program)
        self.load.go_on()
        self.assert_all_are_at(version)

    def raise_version(self, program=NEW, version=NEW_VERSION):
        said = self.command("cluster", "upgrade", "--json", "--wait", "80s", program=program)
        raised = json.loads(said.splitlines()[0])  # Notes on stderr may follow.
        self.assertEqual((raised["state"], raised["cluster_version"]), ("raised", version))
        self.load.go_on()
        self.assert_all_are_at(version)

    def assert_nothing_is_lost(self):
        """Also after a restart of all nodes at once, which may report no loss either."""
        self.load.end()
        self.cluster.stop()
        self.start(*[NEW] * len(self.cluster.nodes))
        self.assert_all_are_at(NEW_VERSION)
        for node in self.cluster.nodes:
            self.load.check(self, node)

    def assert_old_program_stops(self, node, *options, settings=None):
        settings = self.cluster.settings if settings is None else settings
        self.assertEqual(node.serve_once(OLD, settings, *options), 1)
        self.assertIn("use the newer program", node.notes())


class FromLastRelease(Programs):
    def read_file(self, name):
        file = yaml.safe_load((STORED / f"files/{name}.yaml").read_text())
        kept = {key: value for key, value in file.items() if key not in OF_THE_MACHINE}
        if "password" in file:
            self.cluster.login = (file["password"],)
        for key in file.keys() & {"password_file", "peer_secret_file"}:
            pathlib.Path(self.folder, key).write_text(f"the {key}")
            kept[key] = f"{self.folder}/{key}"
            self.cluster.login = ("the password_file",)
        return "".join(f"{key}: {json.dumps(value)}\n" for key, value in kept.items())

    def found_by_file(self, name):
        self.make_cluster(3)
        self.cluster.settings = (self.read_file(name) if name else "") + self.cluster.members()
        self.start(OLD, OLD, OLD)

    def assert_the_raise_waits_for(self, node):
        others = ", ".join(other.name for other in self.cluster.nodes if other is not node)
        for program in (OLD, NEW):
            self.assertIn(f"Cluster version: {LAST_VERSION}. Programs speak {NEW_VERSION} on "
                          f"{others}; {LAST_VERSION} on {node.name}\n",
                          self.command("cluster", "status", code=None, program=program))
        self.assertIn(f"{node.name} runs a program that speaks only {LAST_VERSION}",
                      self.command("cluster", "upgrade", code=3))

    def go_forth_back_and_forth(self, on_new_disks=False):
        *others, last = nodes = self.cluster.nodes
        for node in others:
            self.restart(node, NEW, LAST_VERSION, on_new_disks)
        self.assert_the_raise_waits_for(last)
        self.restart(last, NEW, LAST_VERSION, on_new_disks)
        self.assertIn("can be raised", self.command("cluster", "upgrade", "--check"))
        self.command("backup", "create", f"{self.folder}/backup")
        self.cluster.tool("backup", "verify", f"{self.folder}/backup", program=OLD)
        for program in (OLD, NEW):
            for node in nodes:
                self.restart(node, program, LAST_VERSION)
        self.raise_version()
        self.assertIn("the newest", self.command("cluster", "upgrade"))
        for node in nodes if on_new_disks else nodes[:1]:
            self.restart(node, NEW, NEW_VERSION, on_new_disks)
        self.assert_nothing_is_lost()

    def test_a_stored_cluster_is_upgraded_node_by_node_and_can_go_back_until_the_raise(self):
        nodes = self.make_cluster(4)
        shutil.copytree(STORED / f"at{LAST_VERSION}/cluster", self.folder, dirs_exist_ok=True)
        self.start(OLD, OLD, OLD, OLD)
        self.begin_load()
        self.go_forth_back_and_forth()
        stored = json.loads((STORED / f"at{LAST_VERSION}/keys.json").read_text())["cluster"]
        for node in nodes:
            self.assertEqual({key: node.values(key) for key in stored}, stored)
        nodes[0].stop()
        self.assert_old_program_stops(nodes[0])

    def test_so_is_one_with_the_files_of_init_and_a_node_that_has_joined(self):
        self.found_by_file("init")
        joiner = Node(self.cluster, "n4")
        self.cluster.nodes.append(joiner)
        self.settings["n4"] = f"{self.read_file('init_join')}join: ['{self.cluster.address}']\n"
        self.launch(joiner, OLD)
        until("n4 is planned",
              lambda: "add n4" in self.command("cluster", "plan", code=None, program=OLD))
        self.command("cluster", "commit", "--wait", program=OLD)
        self.cluster.await_health()
        self.begin_load(has_scripts=True)
        self.go_forth_back_and_forth()

    def test_so_is_one_with_the_file_of_the_package(self):
        self.found_by_file("package")
        self.begin_load()
        self.go_forth_back_and_forth()

    def test_so_is_one_with_the_file_of_the_manifest_onto_new_disks(self):
        self.found_by_file("kubernetes")
        self.begin_load()
        self.go_forth_back_and_forth(on_new_disks=True)

    def test_so_is_one_with_a_minimal_file(self):
        self.found_by_file(None)
        self.begin_load(has_consensus=False)
        self.go_forth_back_and_forth()

    def test_so_is_one_with_a_minimal_file_onto_new_disks(self):
        self.found_by_file(None)
        self.begin_load(has_consensus=False)
        self.go_forth_back_and_forth(on_new_disks=True)

    def upgrade_two_regions(self, on_new_disks):
        nodes = self.make_cluster(6, kind=TwoRegions)
        self.cluster.settings = self.cluster.common + REGIONAL_KEYSPACES + self.cluster.members()
        self.start(*[OLD] * len(nodes))
        self.begin_load(prefixes_of=self.cluster.prefixes_of)
        self.go_forth_back_and_forth(on_new_disks)

    def test_so_is_one_in_two_regions(self):
        self.upgrade_two_regions(on_new_disks=False)

    def test_so_is_one_in_two_regions_onto_new_disks(self):
        self.upgrade_two_regions(on_new_disks=True)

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
            for node in others:
                self.launch(node, OLD)
            until("the range is repaired", lambda: first.figure("damages") == 0)
            self.cluster.await_health()
            for node in nodes:
                self.assertEqual({key: node.ask("DLOCAL", key)[0][4] for key in keys}, keys)
            self.cluster.stop()

    def test_a_founder_with_the_old_program_keeps_a_new_cluster_at_its_version(self):
        first, _, third = self.found(NEW, NEW, OLD)
        self.assertEqual(first.figure("cluster_version"), LAST_VERSION)
        third.stop(signal.SIGKILL)
        self.assertIn(f"version {LAST_VERSION}: not every member is ready for {NEW_VERSION}.\n"
                      "n3 does not answer", self.command("cluster", "upgrade", code=3))

    def test_members_that_differ_in_keyspaces_are_not_healthy_and_get_no_raise(self):
        first, *others = self.make_cluster(3)
        self.cluster.settings = self.cluster.members()
        self.start(OLD, OLD, OLD)
        self.cluster.stop()
        first.launch(NEW, "keyspaces: [{name: default}, {name: s, prefix: 's:'}]\n" +
                     self.cluster.settings)
        until("the first node has started", lambda: first.ask("PING") == "PONG")
        for node in others:
            self.launch(node, OLD)
        self.cluster.await_health(OLD)
        for node in others:
            node.stop()
            self.launch(node, NEW)
            until(f"{node.name} is ready", lambda: "serves_clients:yes" in node.ask("INFO"))
        self.assertIn("has other `keyspaces`", self.command("cluster", "status", code=3))
        self.assertIn("has other `keyspaces`", self.command("cluster", "upgrade", code=1))

    def test_the_raise_says_what_it_changes_and_the_files_need_no_edit(self):
        nodes = self.make_cluster(3)
        self.cluster.settings = self.cluster.members() + (
            "keyspaces: [{name: default}, {name: cache, prefix: 'c:', dw: 0},"
            " {name: named, prefix: 'n:', dw: 0}, {name: orders, prefix: 'o:', strict: true},"
            " {name: wrong, prefix: 'w:', strict: true, sloppy: true, r: 1, w: 1}]\n")

        def restart_all(wanted):
            for node in nodes:
                node.stop()
                if node is nodes[1]:
                    shutil.rmtree(node.directory)
                self.launch(node, NEW)
                self.cluster.await_health(NEW)
                self.assertEqual({name: " ".join(one[key] for key in ("r", "w", "dw", "sloppy"))
                                  for name, one in settings_of(node).items()}, wanted)

        self.start(OLD, OLD, OLD)
        old = {**dict.fromkeys(("default", "cache", "named", "orders"), "2 2 0 true"),
               "wrong": "1 1 0 true"}
        restart_all(old)
        self.cluster.settings = self.cluster.settings.replace("'n:', dw: 0", "'n:', strict: true")
        nodes[0].stop()
        self.assertEqual(nodes[0].serve_once(NEW, self.cluster.settings), 2)
        self.assertIn("keyspace named dw=2 sloppy=false strict=true", nodes[0].notes())
        self.cluster.settings = self.cluster.settings.replace("'n:', strict: true", "'n:', dw: 0")
        self.launch(nodes[0], NEW)
        self.cluster.await_health(NEW)
        for name, why in ("orders", "is strict"), ("nobody", "is no keyspace"):
            self.assertIn(why, self.command("cluster", "upgrade", "--keep-dw", name, code=1))
        for flags in ["--check"], []:
            said = self.command("cluster", "upgrade", "--keep-dw", "cache", *flags)
            notice = said[:said.index("The cluster is at version")]
            for words in ("keyspace default: dw=0 becomes w\n", "sloppy=true becomes false",
                          "a majority of all replicas"):
                self.assertIn(words, notice)
            self.assertNotIn("keyspace cache", notice)
        for _ in range(2):  # The first start still has its memory from before the raise.
            restart_all({"default": "2 2 w true", "cache": "2 2 0 true", "named": "2 2 w true",
                         "orders": "2 2 w false", "wrong": "2 2 w false"})
        self.command("cluster", "keyspace", "cache", "w=3", "--now", "--wait")
        self.assertEqual(settings_of(nodes[0])["cache"]["dw"], "0")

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
        files = second.files()
        self.assert_old_program_stops(second)
        self.assertIn("use the newer program",
                      self.cluster.tool("store", "check", second.directory, code=1, program=OLD))
        self.assertEqual(second.files(), files)
        shutil.rmtree(second.directory)
        self.assert_old_program_stops(second)
        self.cluster.start(second)
        until("n2 is back", lambda: second.ask("TTL", "session") > 0)


class FromOlderRelease(Programs):
    def begin(self, program):
        nodes = self.make_cluster(3, OLDER_VERSION)
        self.start(OLDER, OLDER, OLDER)
        self.begin_load()
        for node in nodes if program != OLDER else ():
            self.restart(node, program, OLDER_VERSION)
        return nodes

    def migrate_and_raise(self):
        self.load.end()
        self.cluster.stop()
        self.cluster.request_migration()
        self.start(NEW, NEW, NEW)
        self.assert_all_are_at(LAST_VERSION)
        self.command("cluster", "upgrade", "--wait", "80s")
        self.assert_nothing_is_lost()

    def test_it_gets_there_through_the_last_release_while_it_serves(self):
        nodes = self.begin(OLD)
        self.raise_version(OLD, LAST_VERSION)
        for node in nodes:
            self.restart(node, NEW, LAST_VERSION)
            self.assertNotIn(MIGRATED, node.notes())
        self.raise_version()
        self.assert_nothing_is_lost()

    def test_a_package_upgrade_migrates_nothing_but_a_request_on_stopped_nodes_does(self):
        first, *_ = self.begin(OLDER)
        self.stop(first)
        files = first.files()
        self.assertEqual(first.serve_once(NEW, self.cluster.settings), 2)
        self.assertIn("--migrate", first.notes())
        self.assertEqual(first.files(), files)
        self.resume(first, OLDER)
        self.cluster.await_health(OLDER)
        for command in "health", "upgrade":
            self.assertRegex(self.command("cluster", command, code=None),
                             f"at cluster version {OLDER_VERSION}.*--migrate")
        self.load.go_on()
        self.assert_all_are_at(OLDER_VERSION)
        self.migrate_and_raise()

    def assert_one_migrated_node_waits_for(self, program):
        first, *others = self.begin(program)
        self.stop(first)
        self.cluster.request_migration(first)
        self.cluster.start(first)
        for node in others:
            until(f"{node.name} is named", lambda: any(
                node.name in line and "--migrate" in line for line in first.notes().splitlines()))
        # Now the others dial first. Two old nodes are the quorum, so the load pauses.
        with self.load.lock:
            for node in others:
                node.stop()
                self.launch(node, program)
                self.load.links[node.name].client = None
            for node in others:
                until("they are linked", lambda: node.ask("SET", "cas:probe", 1))
        for _ in range(5):
            self.load.go_on()
        self.assertEqual([node.figure("cluster_version") for node in (first, *others)],
                         [LAST_VERSION, OLDER_VERSION, OLDER_VERSION])
        self.migrate_and_raise()

    def test_one_migrated_node_stops_no_node_of_the_older_release(self):
        self.assert_one_migrated_node_waits_for(OLDER)

    def test_one_migrated_node_raises_no_node_of_the_last_release(self):
        self.assert_one_migrated_node_waits_for(OLD)


if __name__ == "__main__":
    side_by_side.main()
