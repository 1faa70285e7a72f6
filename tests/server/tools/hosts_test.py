"""Machines with several nodes each, as docs/machines.md describes them."""
import json
import re
import unittest

import yaml
from machines import MachinesTest

KEYS = [f"{prefix}{i}" for prefix in ("k", "cas:") for i in range(100)]


class Files(MachinesTest):
    def load(self, name):
        return yaml.safe_load((self.shop / f"{name}.yaml").read_text())

    def test_nodes_know_their_machine(self):
        self.shell("dunlin init a.example big=b.example:7100 c.example --nodes-per-host 2 --tls")
        file = self.load("big-2")
        self.assertEqual((file["listen"], file["nodes_per_host"]), ("0.0.0.0:7101", 2))
        self.assertEqual([member["host"] for member in file["members"]],
                         ["h1", "h1", "big", "big", "h3", "h3"])
        self.edit(self.shop / "h1-1.yaml", 'host: "h3"', 'host: "h3"\n    rack: r')
        said = self.shell("dunlin init near=c.example alone=d.example --join h1-1.yaml")
        self.assertIn("h3-2 still runs on c.example, give it `nodes_per_host: 3`", said)
        member, = self.load("near")["members"]
        self.assertEqual((member["host"], member["rack"]), ("h3", "r"))
        self.assertFalse({"members", "nodes_per_host"} & set(self.load("alone")))
        self.shell("dunlin serve --check --config near.yaml")

    def test_too_few_hosts_get_a_warning(self):
        self.assertIn("takes three hosts", self.shell("dunlin init a b --nodes-per-host 3"))
        self.assertEqual(self.load("h2-3")["keyspaces"][0]["n"], 3)
        self.assertIn("on one machine", self.shell("dunlin init a a a --out one"))

    def test_two_machines_share_no_replicas(self):
        self.assertIn("takes three hosts", self.shell("dunlin init a a b"))
        self.assertEqual([member["host"] for member in self.load("n1")["members"]],
                         ["n1", "n1", "n3"])

    def test_mistakes_write_nothing(self):
        for words, cause in (("0 a", "--nodes-per-host"), ("2 x=a x=b", "same name"),
                             ("2 x=a y=a", "another name"), ("2 a:64535", "a port"),
                             ("4 a b c --grow-to 6", "12 nodes"), (f"2 {'x' * 62}=a", "63")):
            self.assertIn(cause, self.shell(f"dunlin init --nodes-per-host {words}", 2))
        self.assertEqual(list(self.shop.iterdir()), [])
        self.assertIn("nodes-per-host", self.shell("dunlin serve --check --nodes-per-host 0", 2))


class Running(MachinesTest):
    def nodes(self, host):
        return [f"{host}-1", f"{host}-2"]

    def start(self, *hosts):
        for host in hosts:
            for name in self.nodes(host):
                self.install(name)

    def cluster_says(self, words, code=0):
        return self.shell(f"dunlin cluster {words} $A", code)

    def rewrite(self, old, new):
        with self.application("10.0.0.1") as client:
            self.assertEqual(set(client.ask_all(("GET", key) for key in KEYS)), {old})
            client.ask_all(("SET", key, new) for key in KEYS)

    def test_a_node_takes_its_share_of_memory(self):
        self.found(tls=False, count=1)
        with self.application("10.0.0.1") as client:
            alone = client.info()
        self.edit(self.etc / "n1.yaml", "\nlisten:", "\nnodes_per_host: 1024\nlisten:")
        self.service("n1").restart()
        with self.application("10.0.0.1") as client:
            shared = client.info()
        self.assertAlmostEqual(int(shared["block_cache_bytes_max"]),
                               int(alone["block_cache_bytes_max"]) / 1024, delta=1 << 20)
        self.assertLess(int(shared["clients_memory_max"]), int(alone["clients_memory_max"]))

    def init_three_hosts(self, nodes_per_host):
        self.shell(f"dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --nodes-per-host {nodes_per_host} "
                   "--dir /var/lib/dunlin")
        for file in self.shop.glob("*.yaml"):
            file.write_text(file.read_text() + "partitions: 64\ntiming: {request_timeout: 20s}\n")
        self.shell("dunlin serve --config h1-1.yaml --found")
        self.access = "--address 10.0.0.1:7000 --password-file admin.password"

    def test_a_dead_machine_with_most_of_the_nodes_is_removed_in_two_steps(self):
        self.init_three_hosts(1)
        for name in ("h1-1", "h2-1", "h3-1"):
            self.install(name)
        self.cluster_says("health --wait 2m")
        self.shell("dunlin init 10.0.0.4 --nodes-per-host 4 --join h1-1.yaml")
        large = [f"h4-{i}" for i in range(1, 5)]
        for name in large:
            self.install(name)
        self.cluster_says("commit --wait")
        self.assertIn("h4: 4 of 4 nodes serve\n", self.cluster_says("health --by-host --wait 2m"))
        self.rewrite(None, b"1")
        self.servers.kill(*large)
        self.assertIn("more than half", self.cluster_says("remove --by-host h4 --now", 1))
        self.cluster_says("give-up h4-1 --now")
        self.cluster_says("give-up --by-host h4 --now --accept-loss --wait")
        self.assertIn("3 of 3 nodes serve", self.cluster_says("health --wait 2m"))
        self.rewrite(b"1", b"2")

    def test_a_machine_is_restarted_lost_and_replaced(self):
        self.init_three_hosts(2)
        self.start("h1", "h2", "h3")
        self.assertIn("One more host may fail", self.cluster_says("health --by-host --wait 2m"))
        self.servers.stop(*self.nodes("h2"))
        self.rewrite(None, b"1")
        self.start("h2")
        self.cluster_says("health --by-host --wait 2m")
        self.cluster_says("place --by-host h3 --rack far --now --wait")
        self.assertIn("so it is not lost", self.cluster_says("give-up --by-host h3", 1))
        self.assertIn("no member is on the host h9", self.cluster_says("remove --by-host h9", 1))
        self.cluster_says("health --by-host --wait 2m")

        self.servers.kill(*self.nodes("h3"))
        said = self.cluster_says("health --by-host", 4)
        self.assertIn("h3: 0 of 2 nodes serve\nNo other host may fail", said)
        self.rewrite(b"1", b"2")
        for verb in ("remove", "give-up"):
            plan = json.loads(self.cluster_says(f"{verb} --by-host h3 --json"))
            self.assertEqual(sorted(re.findall(r"h\d-\d", str(plan["planned"]))), self.nodes("h3"))
            self.cluster_says("cancel")
        self.shell("dunlin init 10.0.0.4 --nodes-per-host 2 --join h1-1.yaml")
        self.install("h4-1")
        self.assertIn("only 1 of the 2", self.cluster_says("replace --by-host h3 h4", 1))
        self.install("h4-2")
        self.cluster_says("replace --by-host h3 h4")
        self.cluster_says("replace --by-host h3 h4 --now --wait")
        self.assertIn("h4: 2 of 2", self.cluster_says("health --by-host --wait 2m"))
        nodes = json.loads(self.cluster_says("status --json", None))["nodes"]
        self.assertEqual([node["name"] for node in nodes if node["rack"] == "far"],
                         self.nodes("h4"))
        self.servers.stop(*self.nodes("h2"))
        self.rewrite(b"2", b"3")


unittest.main()
