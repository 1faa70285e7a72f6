#!/usr/bin/python3
"""Keyspaces in different data centres on real nodes, with the tools that must know who has what."""
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest

from backup_test import QUICK, BackupTest, flip
from peer_network import DividedCluster
from real_cluster import DUNLIN, Cluster, ask, ask_all, wait_until

EAST, WEST = ("n1", "n3", "n5"), ("n2", "n4", "n6")
SHARED = "keyspaces:\n  - {name: default, n: {east: 1, west: 1}}\n"
LOCAL = "keyspaces:\n  - {name: default, n: {east: 2, west: 2}, r: local, w: local}\n"
REGIONAL = SHARED + """  - {name: eastern, prefix: 'e:', n: {east: 2}}
  - {name: western, prefix: 'w:', n: {west: 2}, linearizable: true, home: west}
"""
# The list of each partition begins in the east, which has no western key.
SINGLE = """keyspaces:
  - {name: default, n: {east: 1}}
  - {name: western, prefix: 'w:', n: {west: 1}}
"""


class TwoCentres(Cluster):
    def place_of(self, name):
        return f"datacentre: {'east' if name in EAST else 'west'}, "


class DividedCentres(TwoCentres, DividedCluster):
    pass


class RegionalKeyspaces(BackupTest):
    def start(self, count, keyspaces, kind=TwoCentres):
        cluster = kind(f"{tempfile.mkdtemp(dir=self.directory)}/cluster", count, QUICK + keyspaces)
        self.addCleanup(cluster.kill)
        cluster.start()
        self.tool(cluster, "health", "--wait", "100s")
        return cluster

    def tool(self, cluster, *words, code=0):
        return self.dunlin("cluster", *words, "--address", cluster.address, code=code)

    def fill(self, cluster, *prefixes):
        values = {b"%s%d" % (prefix, i): os.urandom(500) for prefix in prefixes for i in range(200)}
        ask_all(cluster.port, [("SET", key, value) for key, value in values.items()])
        self.expected = {key: [value] for key, value in values.items()}

    def expect_copies(self, cluster, prefix, east, west):
        def held(name):
            keys, cursor = set(), None
            while cursor != b"0":
                cursor, page = ask(cluster.ports[name][0], "SCAN", cursor or 0, "MATCH",
                                   prefix + "*", "COUNT", 999, "HELD")
                keys.update(page)
            return len(keys)

        def count(names):
            return sum(held(name) for name in names if name in cluster.processes)

        wait_until(lambda: (count(EAST), count(WEST)) == (200 * east, 200 * west),
                   f"{prefix} has {east} and {west} copies")

    def expect_regional(self, cluster):
        self.assertEqual(cluster.contents(), self.expected)
        for copies in (("k", 1, 1), ("e:", 2, 0), ("w:", 0, 2)):
            self.expect_copies(cluster, *copies)

    def test_a_backup_and_an_export_have_all_keys_and_a_restore_puts_them_where_they_belong(self):
        old = self.start(6, REGIONAL)
        self.fill(old, b"k", b"e:", b"w:")
        self.expect_regional(old)
        self.create(old)
        self.assertIn("ok, 600 keys", self.dunlin("backup", "verify", self.backups))
        self.dunlin("export", f"{self.directory}/keys", "--address", old.address)
        old.kill()
        restored, imported = self.start(4, SHARED), self.start(4, REGIONAL)
        self.assertIn("keeps keyspace eastern in {east: 2}, but", self.restore(restored, code=1))
        self.assertNotIn("keeps keyspace", self.restore(restored, "--weaken-keyspaces"))
        self.expect_regional(restored)
        western = ask(restored.port, "CLUSTER", "KEYSPACES")[1]
        self.assertEqual((western[1], western[-1][-2:]), (b"western", [b"home", b"west"]))
        self.dunlin("import", f"{self.directory}/keys", "--address", imported.address)
        self.expect_regional(imported)

    def test_a_restore_takes_keys_elsewhere_only_if_the_operator_asks_for_it(self):
        old = self.start(4, REGIONAL)
        self.fill(old, b"e:")
        self.create(old)
        old.kill()
        new = self.start(4, SHARED + """  - {name: eastern, prefix: 'e:', n: {east: 2}}
  - {name: inner, prefix: 'e:1', n: {west: 2}}
""")
        keyspaces = ask(new.port, "CLUSTER", "KEYSPACES")
        both = [("eastern", "inner"), ("western", "default")]
        leak = r"keeps keyspace (\w+) in .* keyspace (\w+) stores"
        for flag, leaks in (("--keep-keyspaces", both), ("--weaken-keyspaces", both[:1])):
            self.assertEqual(re.findall(leak, self.restore(new, flag, code=1)), leaks)
        self.assertEqual((ask(new.port, "CLUSTER", "KEYSPACES"), new.contents()), (keyspaces, {}))
        said = self.restore(new, "--keep-keyspaces", "--other-datacentres")
        self.assertEqual((re.findall(leak, said), new.contents()), (both, self.expected))

    def test_a_restore_into_default_keyspaces_names_both_settings_and_the_step(self):
        old = self.start(4, LOCAL + "  - {name: cas, prefix: 'cas:', linearizable: true}\n")
        self.create(old)
        old.kill()
        new = self.start(4, "")
        self.assertRegex(self.restore(new, code=1),
                         r"(?s)backup's \(default: n \{east: 2.*cluster's \(default: n 3"
                         ".* --weaken")
        self.restore(new, "--weaken-keyspaces")
        self.assertIn("prefix=cas: n=3 ", self.tool(new, "status"))

    def test_a_restore_into_other_data_centres_works_with_each_option_that_it_recommends(self):
        old = self.start(4, LOCAL + "  - {name: locks, prefix: 'w:', n: {west: 2}, "
                                    "linearizable: true, home: west}\n")
        self.fill(old, b"k", b"w:")
        self.create(old)
        old.kill()
        new = self.cluster(3, QUICK, "datacentre: north, ")
        advice = [re.findall(r"use (--.*)", self.restore(new, *flags, code=1))
                  for flags in ((), ("--weaken-keyspaces",), ("--keep-keyspaces",))]
        self.assertEqual(advice, [["--other-datacentres"]] * 3)
        self.assertRegex(self.restore(new, "--keep-keyspaces", "--other-datacentres"),
                         "default gets keys of the backup's keyspace locks, .*linearizable")
        for flags in ((), ("--weaken-keyspaces",)):
            new.kill()
            new = self.cluster(3, QUICK, "datacentre: north, ")
            self.restore(new, "--other-datacentres", *flags)
            self.assertEqual(new.contents(), self.expected)
            self.assertRegex(self.tool(new, "status"), r"prefix=w: n=3 [^:]*linearizable=true")

    def test_the_plan_warns_of_stale_reads_only_if_a_read_can_miss_a_write(self):
        cluster = self.start(6, "keyspaces: [{name: default, n: {west: 3}}]\n")
        for r, w, warns in (("local", "each", False), ("each", "local", False),
                            ("local", "local", True)):
            self.tool(cluster, "keyspace", "n=east:3,west:3", f"r={r}", f"w={w}", "sloppy=false")
            self.assertEqual("a read may miss" in self.tool(cluster, "plan"), warns, (r, w))
            self.tool(cluster, "cancel")

    def test_a_region_with_most_nodes_is_removed_by_the_steps_of_the_refusal(self):
        cluster = self.start(3, SHARED)
        self.fill(cluster, b"k")
        cluster.address = f"127.0.0.1:{cluster.ports['n2'][0]}"
        self.tool(cluster, "keyspace", "n=west:1")
        self.tool(cluster, "remove", "n1")
        self.assertIn("and then remove the rest", self.tool(cluster, "remove", "n3", code=1))
        self.tool(cluster, "commit", "--wait")
        self.tool(cluster, "remove", "n3", "--now", "--wait")
        self.assertEqual(ask(cluster.ports["n2"][0], "DBSIZE", "HELD"), 200)

    def test_nodes_tell_cluster_and_sentinel_clients_only_of_their_own_data_centre(self):
        cluster = self.start(4, LOCAL)
        port, west = cluster.ports["n2"][0], {cluster.ports[name][0] for name in ("n2", "n4")}
        self.assertEqual({node[1] for row in ask(port, "CLUSTER", "SLOTS") for node in row[2:]},
                         west)
        self.assertEqual({node[3] for row in ask(port, "CLUSTER", "SHARDS") for node in row[3]},
                         west)
        self.assertEqual({int(row[row.index(b"port") + 1])
                          for row in ask(port, "SENTINEL", "SENTINELS", "any")}, west - {port})

    def test_status_says_where_a_keyspace_is_served_during_a_split(self):
        cluster = self.start(4, REGIONAL, DividedCentres)
        cluster.side = set(EAST)
        command = [DUNLIN, "cluster", "status", "--address", cluster.address]
        wait_until(lambda: subprocess.run(command, capture_output=True, check=False)
                   .stdout.count(b"cut off") == 2, "a split")
        # The margins count one side as failed, so its keyspace is the one that is named.
        self.assertRegex(self.tool(cluster, "health", code=4),
                         "Reads of (eastern go on in data centre east|"
                         "western go on in data centre west)")
        self.assertNotRegex(self.tool(cluster, "status", code=4), "tern are stopped for")

    def test_the_plan_names_each_keyspace_that_moves_and_a_plain_one_stays(self):
        cluster = self.start(4, """keyspaces:
  - {name: default, n: {west: 2}}
  - {name: plain, prefix: 'p:', n: 2}
""")
        self.fill(cluster, b"e:", b"p:")
        said = self.tool(cluster, "keyspace", "eastern", "prefix=e:", "n=east:2")
        self.assertEqual(re.findall(r"keyspace (\w+): (\d+) % of its keys get", said),
                         [("eastern", "100")])
        self.assertIn("eastern will be stored in {east: 2}, but its keys were allowed only in "
                      "{west: 2}", said)
        self.assertIn("plain stays in its data centres, so its n becomes {west: 2}", said)
        self.tool(cluster, "commit", "--wait")
        self.expect_copies(cluster, "p:", 0, 2)
        self.assertNotIn("fallback", self.dunlin("copies", "p:1", "--address", cluster.address))
        self.assertIn("may be stored in any data centre",
                      self.tool(cluster, "keyspace", "plain", "n=2"))
        self.tool(cluster, "cancel")
        self.tool(cluster, "keyspace", "eastern", "n=west:2")
        self.tool(cluster, "keyspace", "n=east:2")
        plan = json.loads(self.tool(cluster, "plan", "--json"))
        count = plan["partitions"]
        self.assertEqual([(one["name"], one["copies_into_other_datacentres"])
                          for one in plan["keyspaces"]],
                         [("default", 2 * count), ("eastern", 2 * count)])
        self.assertEqual([node["copies_to_get"] for node in plan["nodes"]], [count] * 4)

    def test_a_keyspace_changes_its_data_centre_and_a_lost_disk_is_refilled(self):
        cluster = self.start(4, REGIONAL)
        self.fill(cluster, b"k", b"e:", b"w:")
        for name, n in (("eastern", "n=west:2"), ("western", "n=east:2")):
            self.tool(cluster, "keyspace", name, n)
        self.tool(cluster, "commit", "--wait")
        cluster.kill("n3")
        shutil.rmtree(cluster.data("n3"))
        cluster.launch("n3")
        self.tool(cluster, "health", "--wait", "100s")
        self.assertEqual(cluster.contents(), self.expected)
        for copies in (("k", 1, 1), ("e:", 0, 2), ("w:", 2, 0)):
            self.expect_copies(cluster, *copies)

    def test_a_bad_block_is_not_made_up_for_by_another_data_centre(self):
        cluster = self.start(2, SINGLE)
        self.fill(cluster, b"w:")
        ask(cluster.ports["n2"][0], "SAVE")
        flip(cluster.data("n2"), 0.5)
        self.assertGreater(self.create(cluster, code=3)["lacking_partitions"], 0)
        self.assertIn("too few sound copies of keyspace western",
                      self.dunlin("backup", "verify", self.backups, code=1))
        self.assertIn("the disk of n2 has lost some", self.dunlin(
            "export", f"{self.directory}/keys", "--address", cluster.address, code=3))

    def test_a_node_that_is_down_concerns_only_its_own_keyspaces(self):
        cluster = self.start(2, SINGLE)
        self.fill(cluster, b"k", b"w:")
        cluster.kill("n2")
        status = json.loads(self.tool(cluster, "status", "--json", code=4).splitlines()[0])
        self.assertEqual({one["name"]: one["failures"][0]["reads"]["stopped"]
                          for one in status["keyspaces"]}, {"default": 0, "western": 1})
        said = self.dunlin("backup", "create", self.backups, "--address", cluster.address, code=1)
        self.assertIn("western", said)
        self.assertNotIn("default", said)

    def test_status_says_in_which_data_centre_requests_have_stopped(self):
        cluster = self.start(4, LOCAL)
        cluster.kill("n4")
        said = self.tool(cluster, "status", code=4)
        for words in ("Reads of default go on in data centre east.",
                      "Writes of default are stopped in data centre west for 100 % of its keys.",
                      "partly stopped", "1 data centre"):
            self.assertIn(words, said)
        self.assertNotIn("rack", said)
        self.assertRegex(said, "\nn4 +west +down")
        status = json.loads(self.tool(cluster, "status", "--json", code=4).splitlines()[0])
        self.assertEqual(status["keyspaces"][0]["stopped_in"]["reads"], {"east": 0, "west": 1})

    def test_a_joining_node_is_told_that_it_would_get_no_key(self):
        cluster = self.start(2, SHARED)
        cluster.launch("n7", "--join", cluster.address)
        warning = "n7 has no data centre"
        wait_until(lambda: warning in cluster.log("n7"), "n7 warns")
        wait_until(lambda: warning in self.tool(cluster, "plan"), "the plan warns")
        self.tool(cluster, "commit", "--wait")
        cluster.wait()
        self.tool(cluster, "health", "--wait", "100s")
        self.assertIn(warning, self.tool(cluster, "status"))
        self.tool(cluster, "place", "n7", "--datacentre", "wets")
        self.assertIn("names its data centre wets", self.tool(cluster, "plan"))
        self.tool(cluster, "place", "n7", "--datacentre", "west")
        self.assertNotIn("--datacentre", self.tool(cluster, "plan"))

    def test_keys_with_one_replica_come_back_after_they_have_moved(self):
        cluster = self.start(4, SINGLE)
        self.fill(cluster, b"k", b"w:")
        self.create(cluster)
        self.tool(cluster, "weight", "n2", "7", "--now", "--wait")
        cluster.kill("n2")
        shutil.rmtree(cluster.data("n2"))
        self.assertIn("--moved-to n2", self.restore(cluster, "--node", "n2", "--dir",
                                                    cluster.data("n2"), code=3))
        cluster.launch("n2")
        wait_until(lambda: cluster.info("n2")["partitions_with_losses"] != "0", "n2 reports")
        lost = self.tool(cluster, "accept-loss", "--yes")
        self.assertIn("western", lost)
        self.assertNotIn("default", lost)
        self.tool(cluster, "health", "--wait", "100s")
        self.assertNotEqual(cluster.contents(), self.expected)
        self.restore(cluster, "--moved-to", "n2")
        self.assertEqual(cluster.contents(), self.expected)


if __name__ == "__main__":
    unittest.main()
