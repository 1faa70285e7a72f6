"""The operator's commands on more real nodes than fill a page."""
import json
import re
import subprocess
import unittest

from real_cluster import DUNLIN, Cluster, ClusterTest, ask, wait_until

SMALL = ("vnodes: 16\nplacement: ring\nio_threads: 0\nlog_level: warning\n"
         "store: {memtable: 64KiB, cache: 1MiB, log_segment: 64KiB, sync: never}\n"
         "timing: {gossip_interval: 2s, suspect_after: 60s, request_timeout: 60s,"
         " reconnect_after: 5s}\n")
NODES, DOWN = 90, 24


class TwoCentres(Cluster):
    def place_of(self, name):
        return f"datacentre: {'east' if int(name[1:]) % 2 else 'west'}, "


class ManyNodes(ClusterTest):
    def partitions_for(self, count, *options, code=0):
        out = f"{self.directory}/{count}{''.join(options)}"
        said = self.dunlin("init", *["127.0.0.1"] * count, "--out", out, *options, code=code)
        if code != 0:
            return said
        with open(f"{out}/n1.yaml") as file:
            return re.search(r"^(# )?partitions: \d+$", file.read(), re.M).group(0)

    def test_init_chooses_partitions_for_the_size_that_the_cluster_may_reach(self):
        self.assertEqual(self.partitions_for(3), "# partitions: 1024")
        self.assertEqual(self.partitions_for(40), "partitions: 2048")
        self.assertEqual(self.partitions_for(3, "--grow-to", "300"), "partitions: 4096")
        self.assertEqual(self.partitions_for(3, "--grow-to", "1024"), "partitions: 16384")
        self.assertIn("less than the number", self.partitions_for(3, "--grow-to", "2", code=2))
        self.assertIn("never change", self.partitions_for(
            1, "--grow-to", "9", "--join", f"{self.directory}/3/n1.yaml", code=2))

    def test_status_plan_and_probe_fit_a_page(self):
        cluster = TwoCentres(f"{self.directory}/cluster", NODES, SMALL)
        self.addCleanup(cluster.kill)
        for name in cluster.founders[:-DOWN]:
            cluster.launch(name)
        for name in cluster.processes:
            wait_until(lambda: len(ask(cluster.ports[name][0], "CLUSTER", "MEMBERS", "AMISS"))
                       == DOWN, f"{name} reaches all that run")
        at = ("--address", cluster.address)

        def status(*options):
            return subprocess.run([DUNLIN, "cluster", "status", *at, *options],
                                  capture_output=True, text=True).stdout

        wait_until(lambda: f"{NODES - DOWN} of {NODES} nodes serve" in status(), "all answer")
        page = status()
        self.assertLess(len(page.splitlines()), 64, page)
        self.assertRegex(page, r"\d+ more down: n\d+ ")
        self.assertEqual(len(re.findall(r"^n\d+ .*\b(up|down) ", status("--all"), re.M)), NODES)

        plan = self.dunlin("cluster", "plan", *at)
        self.assertLess(len(plan.splitlines()), 64, plan)
        self.assertIn(f"{NODES - DOWN} other nodes (0 down)", plan)
        self.assertIn(f"16 partitions are too few for {NODES} nodes", plan)
        listed = json.loads(self.dunlin("cluster", "plan", *at, "--json"))["nodes"]
        self.assertEqual(len(listed), NODES)

        path = f"{self.directory}/measured.yaml"
        said = self.dunlin("cluster", "probe", path, *at, "--seconds", "3", "--rate", "1000")
        self.assertLess(len(said.splitlines()), 20, said)
        self.assertIn("east - west and back", said)
        with open(path, "r+") as file:
            likes = re.search(r"like: \[([^]]*)\]", file.read()).group(1).split(",")
            # The simulated machines are as slow as this one was.
            file.write("name: probed\nduration: 2m\ncluster: {nodes: 5, request_timeout: 20s}\n"
                       "clients: [{count: 3, think_time: 400ms}]\n")
        self.assertEqual([int(like) for like in likes],
                         [2 - int(name[1:]) % 2 for name in sorted(cluster.founders)])
        subprocess.run([f"{DUNLIN}-sim", "run", path, "--quiet"], check=True)


if __name__ == "__main__":
    unittest.main()
