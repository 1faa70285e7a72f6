"""Copies, second clusters and changes of address, on real processes.

usage: identity_test.py DUNLIN
"""
import json
import shutil
import unittest

from real_cluster import DUNLIN, Cluster, ClusterTest, ask, ask_all, free_ports, wait_until

KEYS = {b"key%d" % i: [b"value"] for i in range(20)}


class IdentityTest(ClusterTest):
    def filled(self, count=3, is_changed=True):
        """With `is_changed`, the nodes go by a saved map and no longer by their files."""
        cluster = self.cluster(count)
        ask_all(cluster.port, [("SET", key, "value") for key in KEYS])
        if is_changed:
            self.dunlin("cluster", "weight", "n2", "2", "--now", "--wait",
                        "--address", cluster.address)
        return cluster

    def ids(self, cluster):
        return {cluster.info(name)["cluster_id"] for name in cluster.processes}

    def elsewhere(self, count=3):
        cluster = Cluster(f"{self.directory}/elsewhere", count, "")
        self.addCleanup(cluster.kill)
        return cluster

    def relocate(self, cluster, *names):
        cluster.kill(*names)
        for name in names:
            cluster.ports[name] = tuple(free_ports(2))
        cluster.port = cluster.ports["n1"][0]
        cluster.address = f"127.0.0.1:{cluster.port}"

    def await_linked(self, cluster):
        for name in cluster.processes:
            wait_until(lambda: sum(row[3] for row in ask(cluster.ports[name][0], "DADDRESS"))
                       == len(cluster.processes) - 1, f"{name} reaches the others")

    def await_map(self, cluster):
        addresses = [b"127.0.0.1:%d" % port for pair in cluster.ports.values() for port in pair]
        for clients, _ in cluster.ports.values():
            wait_until(lambda: all(one in ask(clients, "DMAP") for one in addresses),
                       "the map has the new addresses")

    def join(self, cluster, name):
        cluster.launch(name, "--join", cluster.address)
        cluster.await_log(name, "is planned")
        self.dunlin("cluster", "commit", "--wait", "--address", cluster.address)

    def test_a_restore_drill_gets_its_own_identity_and_leaves_the_original_alone(self):
        original, drill = self.filled(), self.elsewhere(4)
        self.join(original, "n4")
        for name, (clients, _) in original.ports.items():
            made = self.dunlin("checkpoint", "create", "--address", f"127.0.0.1:{clients}")
            self.dunlin("store", "restore", f"{original.data(name)}/{made.strip()}",
                        drill.data(name))
            drill.launch(name)
        drill.wait()
        wait_until(lambda: not self.ids(drill) & self.ids(original), "the drill is a new cluster")
        self.assertEqual(drill.contents(), KEYS)
        self.assertEqual(ask(drill.port, "DEL", *KEYS), len(KEYS))
        self.assertEqual(original.contents(), KEYS)
        status = self.dunlin("cluster", "status", "--json", "--address", original.address)
        self.assertEqual({json.loads(status)["cluster_id"]}, self.ids(original))

    def test_a_copy_with_the_files_of_its_original_is_refused(self):
        original = self.filled(is_changed=False)
        original.kill("n3")
        shutil.copytree(original.data("n3"), f"{self.directory}/copy")
        original.launch("n3")
        self.await_linked(original)
        clients, peers = free_ports(2)
        ports = original.ports["n3"]
        running = original.processes["n3"]
        original.launch("n3", "--dir", f"{self.directory}/copy", "--listen", f"127.0.0.1:{clients}",
                        "--listen-peers", f"127.0.0.1:{peers}")
        self.addCleanup(running.wait)
        self.addCleanup(running.kill)
        original.await_log("n1", "refuses a copy of a member")
        original.await_log("n3", f"which it does not find at 127.0.0.1:{ports[1]}")
        self.assertEqual([row[3] for row in ask(clients, "DADDRESS")], [0, 0, 0])
        refusal = self.dunlin("cluster", "address", f"n3=127.0.0.1:{peers}",
                              "--address", original.address, code=1)
        self.assertIn("still reaches n3", refusal)
        self.await_linked(original)

    def test_the_directory_of_another_cluster_is_refused(self):
        ours, theirs = self.filled(is_changed=False), self.cluster(3)
        ask(theirs.port, "SET", "theirs", "value")
        theirs.kill()
        ours.kill("n3")
        ours.launch("n3", "--dir", theirs.data("n3"))
        for name in ("n1", "n3"):
            ours.await_log(name, "refuses a node of another cluster")
        wait_until(lambda: ours.info("n3").get("cluster_id"), "n3 tells its identity")
        status = self.dunlin("cluster", "status", "--address", ours.address, code=4)
        self.assertRegex(status, r"n3 +foreign")
        self.assertIsNone(ask(ours.port, "GET", "theirs"))

    def test_all_nodes_move_by_corrected_files_and_can_then_grow(self):
        for is_changed in (True, False):
            cluster = self.filled(is_changed=is_changed)
            ask(cluster.port, "DMAP")  # has this node save the first map
            ids = self.ids(cluster)
            self.relocate(cluster, *cluster.founders)
            for name in cluster.founders:
                cluster.launch(name)
            self.await_linked(cluster)
            self.await_map(cluster)
            self.join(cluster, "n4")
            self.assertEqual((cluster.contents(), self.ids(cluster)), (KEYS, ids))
            cluster.kill()

    def test_a_disk_from_before_the_others_joined_gets_the_new_map_from_them(self):
        cluster = self.filled(1, is_changed=False)
        self.dunlin("cluster", "weight", "n1", "2", "--now", "--wait", "--address", cluster.address)
        cluster.kill()
        shutil.copytree(cluster.data("n1"), f"{self.directory}/old")
        cluster.launch("n1")
        cluster.wait()
        self.join(cluster, "n2")
        ask(cluster.port, "SET", "later", "value")
        version = cluster.info("n2")["map_version"]
        cluster.kill("n1")
        shutil.rmtree(cluster.data("n1"))
        shutil.copytree(f"{self.directory}/old", cluster.data("n1"))
        cluster.launch("n1")
        wait_until(lambda: cluster.info("n1")["map_version"] == version, "n1 has the new map")
        cluster.wait()
        self.assertEqual(cluster.contents(), {**KEYS, b"later": [b"value"]})

    def test_joined_nodes_move_by_the_command_without_a_majority(self):
        cluster = self.filled(1, is_changed=False)
        self.join(cluster, "n2")
        self.join(cluster, "n3")
        self.relocate(cluster, "n1", "n2", "n3")
        moves = [f"{name}=127.0.0.1:{peers},127.0.0.1:{clients}"
                 for name, (clients, peers) in cluster.ports.items()]
        join = ("--join", cluster.address)  # n1 is down
        cluster.launch("n2", *join)
        wait_until(lambda: cluster.info("n2"), "n2 runs")
        self.assertIn("n3 was not reached", self.dunlin("cluster", "address", *moves, code=3))
        ask(cluster.ports["n2"][0], "SAVE")  # the correction is on disk
        cluster.kill("n2")
        cluster.launch("n2", *join)
        cluster.launch("n3", *join)
        cluster.launch("n1")
        cluster.await_log("n1", f"dunlin cluster address {moves[1].split(',')[0]}")
        wait_until(lambda: cluster.info("n2"), "n2 runs again")
        shown = self.dunlin("cluster", "address", "--address", moves[1].split(",")[1])
        self.assertEqual(sorted(shown.split()), moves)
        wait_until(lambda: cluster.info("n1") and cluster.info("n3"), "the others run")
        self.assertIn("n3 still looks for n1", self.dunlin("cluster", "address", *moves[1:]))
        self.dunlin("cluster", "address", *moves)
        self.await_linked(cluster)
        self.await_map(cluster)
        self.assertEqual(cluster.contents(), KEYS)

    def test_mistyped_moves_change_nothing(self):
        cluster = self.cluster(1)
        before = ask(cluster.port, "DADDRESS")
        for word, code, why in [("n1", 2, "is not NAME=PEERS"), ("n1=", 2, "is not NAME=PEERS"),
                                ("n1=here", 2, "HOST:PORT"), ("n1=0.0.0.0:1", 2, "wildcard"),
                                (f"n9={cluster.address}", 1, "n9 is no member")]:
            self.assertIn(why, self.dunlin("cluster", "address", word,
                                           "--address", cluster.address, code=code))
        self.assertEqual(ask(cluster.port, "DADDRESS"), before)

    def test_an_empty_node_that_was_started_alone_can_still_join(self):
        cluster = self.filled(1, is_changed=False)
        clients, peers = cluster.ports["n2"] = free_ports(2)
        with open(f"{self.directory}/alone.yaml", "w") as file:
            file.write("cluster: shop\npartitions: 16\nfounding: always\n")
        cluster.spawn("n2", DUNLIN, "serve", "--config", file.name, "--node", "n2",
                      "--dir", cluster.data("n2"), "--listen", f"127.0.0.1:{clients}",
                      "--listen-peers", f"127.0.0.1:{peers}")
        wait_until(lambda: cluster.info("n2")["cluster_id"], "n2 has an identity")
        cluster.kill("n2")
        self.join(cluster, "n2")
        self.assertEqual(len(self.ids(cluster)), 1)

    def test_clients_learn_addresses_that_the_files_leave_out(self):
        cluster = self.elsewhere(2)
        with open(f"{self.directory}/both.yaml", "w") as file:
            file.write("founding: always\nmembers:\n")
            for name, (_, peers) in cluster.ports.items():
                file.write(f"  - {{name: {name}, address: '127.0.0.1:{peers}'}}\n")
        for name, (clients, peers) in cluster.ports.items():
            cluster.spawn(name, DUNLIN, "serve", "--config", file.name, "--node", name,
                          "--dir", cluster.data(name), "--listen", f"127.0.0.1:{clients}",
                          "--listen-peers", f"127.0.0.1:{peers}")
        self.await_linked(cluster)
        slots = ask(cluster.port, "CLUSTER", "SLOTS")
        self.assertEqual({node[1] for one in slots for node in one[2:]},
                         {clients for clients, _ in cluster.ports.values()})

    def test_a_wildcard_is_never_an_address(self):
        cluster = self.elsewhere(2)
        cluster.founders = []
        password = ("--password", "only-for-this-test")

        def launch(name, *options):
            clients, peers = cluster.ports[name]
            cluster.launch(name, "--listen", f"0.0.0.0:{clients}", "--listen-peers",
                           f"0.0.0.0:{peers}", "--founding", "always", *password, *options)

        def advertised(name):
            clients, peers = cluster.ports[name]
            return "--advertise", f"127.0.0.1:{clients}", "--advertise-peers", f"127.0.0.1:{peers}"

        def slots():
            ranges = ask_all(cluster.port, [("AUTH", password[1]), ("CLUSTER", "SLOTS")])[1]
            return {tuple(node[:2]) for one in ranges for node in one[2:]}

        launch("n1")
        wait_until(lambda: slots() == {(b"", cluster.port)}, "n1 serves alone")
        self.dunlin("cluster", "health", "--address", cluster.address, *password)
        for options, culprit in [((), "n2"), (advertised("n2"), "n1")]:
            launch("n2", "--join", cluster.address, *options)
            self.assertEqual(cluster.processes["n2"].wait(), 1)
            self.assertIn(f"member {culprit}: nobody can reach it at the wildcard",
                          cluster.log("n2"))
        cluster.kill()
        launch("n1", *advertised("n1"))
        wait_until(slots, "n1 serves")
        launch("n2", "--join", cluster.address, *advertised("n2"))
        cluster.await_log("n2", "is planned")
        self.dunlin("cluster", "commit", "--wait", "--address", cluster.address, *password)
        self.assertEqual(slots(), {(b"127.0.0.1", pair[0]) for pair in cluster.ports.values()})


if __name__ == "__main__":
    unittest.main()
