"""The StatefulSet's own command line, and the commands of its page, as local processes."""
import json
import os
import pathlib
import re
import shlex
import unittest

import yaml

from local_pods import Pods, read_manifest
from real_cluster import ClusterTest, ReplyError, wait_until

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../..")
MANIFEST = f"{ROOT}/server/packaging/kubernetes/dunlin.yaml"
QUICK = {"partitions": 16, "timing": {"gossip_interval": "100ms", "auto_commit_after": "500ms",
                                      "request_timeout": "5s"}}


class Manifest(unittest.TestCase):
    def test_nothing_waits_for_a_pod_that_cannot_be_ready_alone(self):
        objects = read_manifest(MANIFEST)
        spec = objects["StatefulSet", "dunlin"]["spec"]
        service = objects["Service", spec["serviceName"]]["spec"]
        self.assertEqual(spec["podManagementPolicy"], "Parallel")
        self.assertEqual((service["clusterIP"], service["publishNotReadyAddresses"]),
                         ("None", True))

    def test_no_controller_replaces_pods_and_a_revision_has_the_nodes_file(self):
        spec = read_manifest(MANIFEST)["StatefulSet", "dunlin"]["spec"]
        self.assertEqual(spec["updateStrategy"], {"type": "OnDelete"})
        self.assertFalse([one for one in spec["template"]["spec"]["volumes"] if "configMap" in one])
        settings = yaml.safe_load(spec["template"]["metadata"]["annotations"]["dunlin.yaml"])
        self.assertIn("auto_commit_after", settings["timing"])

    def test_services_and_the_budget_select_the_pods(self):
        objects = read_manifest(MANIFEST)
        labels = objects["StatefulSet", "dunlin"]["spec"]["template"]["metadata"]["labels"]
        for name in ("dunlin", "dunlin-clients"):
            self.assertEqual(objects["Service", name]["spec"]["selector"], labels)
        self.assertEqual(objects["PodDisruptionBudget", "dunlin"]["spec"],
                         {"maxUnavailable": 1, "selector": {"matchLabels": labels}})


class PodTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.pods = self.enterContext(Pods(MANIFEST, self.directory, QUICK))
        self.keys, self.identity = [], None

    def documented(self, words):
        """Runs the page's `kubectl exec` command that has these words."""
        with open(f"{ROOT}/docs/kubernetes.md") as page:
            lines = re.findall(r"^kubectl exec dunlin-0 -- (.*)", page.read(), re.M)
        line = next(line for line in lines if words in line)
        return self.pods.execute(0, shlex.split(line, comments=True))

    def found(self):
        """Runs the command of `rollout --found`."""
        script = pathlib.Path(MANIFEST).with_name("rollout").read_text()
        self.pods.execute(0, re.search("dunlin serve --found.*", script)[0].split())

    def check(self):
        """All pods are one and the same cluster, which has every key. Then writes some more."""
        pods = self.pods
        pods.settle()
        self.identity = self.identity or wait_for_identity(pods)
        for number in pods.processes:
            wait_until(lambda: pods.info(number)["cluster_id"] == self.identity
                       and pods.info(number)["members"] == str(len(pods.processes)),
                       f"dunlin-{number} is in the one cluster")
            self.assertTrue(pods.probe(number, "livenessProbe"))
            wait_until(lambda: pods.ask_all(number, [("GET", key) for key in self.keys])
                       == [key.encode() for key in self.keys], f"dunlin-{number} has all keys")
            for line in pods.log(number).splitlines():
                self.assertIn("message", json.loads(line))
        more = [f"key{len(self.keys) + i}" for i in range(20)]
        wait_until(lambda: pods.ask_all(0, [("SET", key, key) for key in more]), "writes work")
        self.keys += more

    def check_waits(self, number):
        wait_until(lambda: self.pods.probe(number, "livenessProbe"), "it lives")
        self.assertFalse(self.pods.probe(number, "readinessProbe"))

    def check_alone(self, number):
        self.pods.await_log(number, "takes clients")
        self.check_waits(number)
        self.assertEqual(self.pods.info(number)["cluster_id"], "")
        self.assertRaises(ReplyError, self.pods.ask_all, number, [("SET", "lonely", "1")])

    def replace(self, *numbers, with_volume):
        self.pods.delete(*numbers, with_volume=with_volume)
        self.pods.start(*numbers)

    def scale_up(self, *numbers):
        self.pods.start(*[number for number in numbers if number not in self.pods.processes])
        for number in numbers:
            self.pods.await_log(number, "the cluster lets it in by itself")
            self.pods.await_log(number, "takes clients")
        self.documented("cluster commit")
        self.check()

    def lose_volume_of_pod_0_while_all_others_are_down(self):
        others = [number for number in self.pods.processes if number != 0]
        self.pods.delete(*others)
        self.replace(0, with_volume=True)
        self.check_alone(0)
        self.pods.start(*others)
        self.check()


def wait_for_identity(pods):
    wait_until(lambda: pods.info(0)["cluster_id"], "the cluster has an identity")
    return pods.info(0)["cluster_id"]


class Founders(PodTest):
    def test_founders_survive_new_addresses_and_lost_volumes(self):
        self.pods.start(0, publish=False)
        self.pods.await_log(0, "no host of the name 'dunlin'")
        self.check_waits(0)
        self.pods.publish()
        self.check_alone(0)
        self.pods.start(2, 1)
        self.check_alone(1)
        self.found()
        self.check()
        for number, with_volume in (2, False), (0, True), (1, True):
            self.replace(number, with_volume=with_volume)
            self.check()
        self.lose_volume_of_pod_0_while_all_others_are_down()
        self.documented("cluster status")
        self.replace(0, 1, 2, with_volume=True)
        for number in 0, 1, 2:
            self.check_alone(number)

    def test_a_pod_that_serves_is_not_ready_before_it_has_its_data(self):
        self.pods.settings["limits"] = {"repair_rate": "1KiB"}
        self.pods.start(0, 1, 2)
        self.found()
        self.check()
        self.pods.ask_all(0, [("SET", f"large{i}", os.urandom(8000)) for i in range(2000)])
        self.replace(1, with_volume=True)
        wait_until(lambda: self.pods.info(1)["serves_clients"] == "yes",
                   "dunlin-1 serves through the others")
        self.assertFalse(self.pods.probe(1, "readinessProbe"))
        del self.pods.settings["limits"]
        self.replace(0, 1, 2, with_volume=False)
        self.check()

    def test_a_pod_that_waits_ends_at_sigterm(self):
        self.pods.start(3)
        self.pods.await_log(3, "this node is no founder")
        self.pods.delete(3)


class Scaling(PodTest):
    def test_pods_come_go_and_come_again(self):
        self.pods.start(3)
        self.pods.await_log(3, "this node is no founder")
        self.pods.start(2, 1, 0)
        self.found()
        self.scale_up(3)
        for number in 0, 3:
            self.replace(number, with_volume=True)
            self.check()
        self.lose_volume_of_pod_0_while_all_others_are_down()

        self.documented("cluster remove")
        self.pods.processes[3].wait(60)
        self.pods.start(3)
        self.pods.processes[3].wait(60)
        self.assertIn("was removed from the cluster", self.pods.log(3))
        self.pods.delete(3, with_volume=True)
        self.check()

        self.scale_up(3)
        for with_volume in False, True:
            self.replace(3, with_volume=with_volume)
            self.check()
            self.assertEqual(self.pods.info(3)["node_name"], "dunlin-3.2")
        self.documented("cluster health")

    def test_all_founders_with_empty_volumes_find_the_cluster_of_a_later_pod(self):
        self.pods.start(0, 1, 2)
        self.found()
        self.check()
        self.scale_up(3)
        self.replace(0, 1, 2, with_volume=True)
        for number in 0, 1, 2:
            wait_until(lambda: self.pods.info(number)["cluster_id"], "it has an identity")
            self.assertEqual(self.pods.info(number)["cluster_id"], self.identity)


class Tls(PodTest):
    def test_pods_with_one_certificate_find_each_other(self):
        names = [f"dunlin-{number}{end}" for number in range(4) for end in ("", ".dunlin")]
        self.dunlin("certificate", "authority", "--authority", self.directory)
        self.dunlin("certificate", "node", "dunlin", "dunlin", *names,
                    "--authority", self.directory)
        for name in "ca.pem", "dunlin.pem", "dunlin.key":
            with open(f"{self.directory}/{name}") as file:
                self.pods.secret[name] = file.read()
        self.pods.settings["tls"] = {"certificate": "../secret/dunlin.pem",
                                     "key": "../secret/dunlin.key", "authority": "../secret/ca.pem"}
        self.pods.variables["DUNLIN_TLS_AUTHORITY"] = "/etc/dunlin/secret/ca.pem"
        self.pods.start(0, 1, 2, 3)
        self.found()
        for number in range(4):
            wait_until(lambda: self.pods.probe(number, "readinessProbe"), "all pods are ready")
        self.documented("cluster commit")
        self.replace(0, with_volume=True)
        self.pods.await_log(0, "has a new disk")
        self.assertTrue(os.path.exists(f"{self.pods.root(0)}/data/data/joined.map"))


if __name__ == "__main__":
    unittest.main()
