"""The world is what a file says, or a warning says how it differs.   usage: verdicts_test.py SIM"""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

SIM = os.path.abspath(sys.argv.pop(1))
REGIONS = """
cluster:
  nodes: 3
  keyspace: {linearizable: true}
  node_settings: [{nodes: n1 n2, datacentre: us}, {nodes: n3, datacentre: eu}]
"""
WIPE = "faults: [{at: 2s, for: 300ms, kind: disk_wipe, nodes: all}]\n"


class Case(unittest.TestCase):
    def call(self, command, text, *options):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "it.yaml").write_text("name: it\nduration: 6s\n" + text)
        return subprocess.run([SIM, command, "it.yaml", "--seed", "1", *options], cwd=self.folder,
                              capture_output=True, text=True)

    def check(self, text, fails=None, warns=r"\A\Z", options=()):
        done = self.call("run", text, "--jsonl", *options)
        self.assertEqual(done.returncode, 1 if fails else 0, done.stderr)
        self.assertRegex("".join(re.findall(r"warning: .*", done.stderr)), warns)
        result = json.loads(done.stdout)
        self.assertEqual(result.get("property"), fails)
        return result


class Simulated(Case):
    def test_a_region_includes_its_clients(self):
        text = REGIONS + """network: {datacentres: [{from: us, to: eu, link: {latency: 9ms}}]}
clients: [{name: shop, datacentre: eu, rate: 9, in_flight: 8, retries: 2, start: 5s, mix: {set: 1}},
          {name: home, datacentre: us, rate: 9, nodes: n1, mix: {set: 1}}]
faults: [{at: 1s, kind: partition, groups: [rest, "PLACE:eu"]}]
expect: {objectives: [{clients: shop, within: 200ms, at_least: 80%}]}"""
        for place in "datacentre", "region":
            self.check(text.replace("PLACE", place), fails="objectives")

    def test_a_line_between_regions_can_be_shared(self):
        text = REGIONS.replace("linearizable: true", "w: 3") + """
network: {datacentres: [{from: us, to: eu, SHARED link: {latency: 9ms, bandwidth: 300kB}}]}
clients: [{datacentre: us, nodes: n1 n2, count: 2, rate: 40, gaps: even, in_flight: 9, start: 1s,
           value_size: 10kB, values: random, mix: {set: 1}}]
expect: {objectives: [{within: 250ms, at_least: 90%}]}"""
        self.check(text.replace("SHARED", ""), warns="each pair of hosts")
        self.check(text.replace("SHARED", "shared: false,"))
        self.check(text.replace("SHARED", "shared: true,"), fails="objectives")

    def test_what_is_not_as_it_seems_gets_a_warning(self):
        for text, warning in (
                (REGIONS, "no link from us to eu"),
                ("spelling: hashes\ncluster: {node_settings: [{nodes: n1, old_program: true}]}",
                 "uses strings"),
                ("cluster: {keyspaces: [{name: locks, prefix: 'cas:'}]}", "no client uses.*cas:"),
                ("faults: [{at: 1s, kind: disk_wipe, nodes: clients}]", "names no node"),
                ("faults: [{at: 1s, kind: partition, groups: [all, rest]}]", "does nothing")):
            self.check(text + "\nclients: [{rate: 5, mix: {set: 1}}]", warns=warning)

    def test_a_holder_that_is_paused_beyond_its_lease_shares_the_lock(self):
        text = """cluster: {keyspace: {linearizable: true}}
clients: [&one {name: first, application: lock, ttl: 2s, hold: 1s, rate: 20, keys: 1, start: 1s},
          {<<: *one, name: second, start: 1500ms}]
faults: [{at: 1500ms, for: PAUSE, kind: pause, nodes: first}]
expect: {figures: [{figure: locks_held_twice, at_most: 0}]}"""
        self.check(text.replace("PAUSE", "3s"), fails="figures")
        figures = self.check(text.replace("PAUSE", "1s"))["figures"]
        self.assertEqual(figures["faults_without_effect"], 0)

    def test_a_preload_keeps_to_its_rate(self):
        text = "clients: [{preload: true, keys: %d, rate: 10}]"
        short, long = (self.check(text % keys) for keys in (100, 200))
        self.assertEqual((short["figures"]["writes"], long["figures"]["writes"]), (100, 200))
        self.assertAlmostEqual(long["virtual_seconds"] - short["virtual_seconds"], 10, delta=1)

    def test_each_window_must_meet_its_objective(self):
        text = """clients: [{rate: 50, timeout: 100ms}]
faults: [{at: 4100ms, for: 500ms, kind: partition, groups: [clients, all]}]
expect: {objectives: [{at_least: 80% PER}]}"""
        self.check(text.replace("PER", ""))
        result = self.check(text.replace("PER", ", per: 1s"), fails="objectives",
                            options=("--out", "out"))
        self.assertEqual(result["objectives"][0]["window_from_seconds"], 4)
        merged = subprocess.run([SIM, "merge", self.folder / "out"], capture_output=True, text=True)
        self.assertRegex(merged.stdout, "MISSED.* in every 1 s: .* in the window from 4 s")
        for per in "0", "1us":
            self.assertEqual(self.call("run", text.replace("PER", f", per: {per}")).returncode, 2)

    def test_a_lost_delete_counts_although_the_key_is_written_again(self):
        result = self.check("""clients: [{name: a}]
cluster: {keyspace: {dw: 0}}
disk: {unsynced: lost}
operations: [{at: 500ms, client: a1, set: k0}, {at: 3s, client: a1, remove: k0},
             {at: 4s, client: a1, get: k0}, {at: 5s, client: a1, set: k0}]
faults: [{at: 3010ms, for: 100ms, kind: crash, how: power, nodes: all}]
expect: {durability: checked}""", fails="durability")
        self.assertEqual(result["figures"]["deletes_lost_excused"], 1)

    def test_what_was_deleted_or_had_expired_is_not_lost(self):
        self.check(WIPE + """clients: [{name: a}]
operations: [{at: 1s, client: a1, set: k0}, {at: 1s, client: a1, remove: k0},
             {at: 1s, client: a1, set: k1}, {at: 1s, client: a1, set: k1, ttl: 100ms}]
expect: {durability: checked}""")

    def test_a_lost_item_shrinks_to_a_few_operations(self):
        self.call("shrink", """cluster: {keyspace: {r: 1, w: 1}}
clients: [{application: cart, count: 3, rate: 15, keys: 1, start: 1s, mix: {get: 1, set: 1}}]
faults: [{at: 2s, for: 2s, kind: partition, groups: [n1, rest]}]
expect: {figures: [{figure: cart_items_missing, at_most: 0}]}
""", "-o", "small.yaml", "--repeatable")
        self.assertIn((self.folder / "small.yaml").read_text().count("client: "), range(2, 5))


class Real(Case):
    def assert_a_wipe_fails(self, at):
        """The operator founds the cluster again three seconds after it."""
        for write in "set", "incr":
            done = self.call("run", WIPE.replace("2s", at) + f"""
cluster: {{anti_entropy_interval: 1s}}
clients: [{{rate: 300, count: 3, keys: 9, timeout: 500ms, mix: {{get: 3, {write}: 1}}}}]
expect: {{durability: checked}}""", "--real", "--out", "out")
            if done.returncode == 5:
                print(f"SKIPPED: {self.id()} (the machine stalled)")
                self.skipTest("the machine stalled")
            self.assertRegex(done.stdout, "FAIL .* durability")

    def test_a_loss_that_clients_have_seen_counts(self):
        self.assert_a_wipe_fails(at="1s")

    def test_a_loss_that_no_client_has_seen_counts(self):
        self.assert_a_wipe_fails(at="5s")


if __name__ == "__main__":
    unittest.main()
