#!/usr/bin/python3
"""Tools for Redis Cluster on real nodes in two data centres. Needs redis-cli and python3-redis."""
import shutil
import subprocess
import unittest

from real_cluster import PATIENCE_SECONDS, Cluster, ClusterTest, ask, ask_all, wait_until

try:
    import redis
except ImportError:
    redis = None

EAST, WEST = ("n1", "n2", "n3"), ("n4", "n5", "n6")
KEYS = sorted(b"key:%d" % i for i in range(200))
LOCAL = "keyspaces:\n  - {name: default, n: {east: 2, west: 2}, r: local, w: local}\n"
EAST_ONLY = "  - {name: eastern, prefix: 'key:1', n: {east: 2}}\n"


class TwoCentres(Cluster):
    def place_of(self, name):
        return f"host: {name}, datacentre: {'east' if name in EAST else 'west'}, "


class DataCentres(ClusterTest):
    def start(self, settings):
        self.nodes = TwoCentres(f"{self.directory}/cluster", 6, settings)
        self.addCleanup(self.nodes.kill)
        self.nodes.start()
        self.names = {ports[0]: name for name, ports in self.nodes.ports.items()}
        wait_until(lambda: all(self.nodes.info(name)["members_up"] == "6" for name in EAST + WEST),
                   "all are linked")
        ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS])
        wait_until(lambda: self.ask("n6", "DBSIZE") == len(KEYS), "the west knows the keys")

    def ask(self, name, *words):
        return ask(self.nodes.ports[name][0], *words)

    def masters(self, asked):
        """SLOTS, SHARDS and NODES must agree."""
        slots = {self.names[one[2][1]] for one in self.ask(asked, "CLUSTER", "SLOTS")}
        shards = {self.names[one[3][0][3]] for one in self.ask(asked, "CLUSTER", "SHARDS")}
        lines = [line.split() for line in self.ask(asked, "CLUSTER", "NODES").decode().splitlines()]
        self.assertEqual(len(lines), 6)
        nodes = {self.names[int(line[1].split(":")[1].split("@")[0])] for line in lines
                 if "master" in line[2] and "fail" not in line[2]}
        self.assertEqual(slots, shards)
        self.assertEqual(slots, nodes)
        return tuple(sorted(slots))

    def visit(self, names, *words):
        """The replies of these masters to a client that has asked each for its slots."""
        return [ask_all(self.nodes.ports[name][0], [("CLUSTER", "SLOTS"), words])[1]
                for name in names]

    def scan_share(self, name):
        keys, cursor = [], None
        while cursor != b"0":
            cursor, page = self.visit([name], "SCAN", cursor or 0, "COUNT", 1000)[0]
            keys += page
        return keys

    def check_masters(self, asked, expected):
        wait_until(lambda: self.nodes.info(asked)["members_up"] == str(len(self.nodes.processes)),
                   f"{asked} knows who is up")
        self.assertEqual(self.masters(asked), expected)
        wait_until(lambda: sorted(sum(map(self.scan_share, expected), [])) == KEYS,
                   "the masters list each key once")
        self.assertEqual(sum(self.visit(expected, "DBSIZE")), len(KEYS))

    def check_redis_cli(self, asked):
        if shutil.which("redis-cli") is None:
            print("SKIPPED: redis-cli --cluster (redis-cli is not installed)")
            return
        address = f"127.0.0.1:{self.nodes.ports[asked][0]}"
        done = subprocess.run(["redis-cli", "--cluster", "check", address], text=True,
                              capture_output=True, timeout=PATIENCE_SECONDS)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn(f"{len(KEYS)} keys in 3 masters", done.stdout)

    def check_redis_py(self, asked, expected):
        if redis is None:
            print("SKIPPED: redis-py's cluster client (python3-redis is not installed)")
            return
        client = redis.RedisCluster(host="127.0.0.1", port=self.nodes.ports[asked][0])
        self.addCleanup(client.close)
        self.assertEqual({self.names[client.get_node_from_key(key).port] for key in KEYS},
                         set(expected))
        self.assertEqual({client.get(key) for key in KEYS}, {b"v"})
        self.assertEqual(set(client.scan_iter()), set(KEYS))

    def test_each_data_centre_is_a_whole_cluster_to_its_clients(self):
        self.start(LOCAL)
        for centre in (EAST, WEST):
            self.check_masters(centre[0], centre)
            self.check_redis_cli(centre[1])
            self.check_redis_py(centre[2], centre)
        self.dunlin("export", f"{self.directory}/keys", "--address",
                    f"127.0.0.1:{self.nodes.ports['n5'][0]}")
        with open(f"{self.directory}/keys", "rb") as exported:
            self.assertEqual(sorted(w for w in exported.read().split() if w in KEYS), KEYS)
        self.nodes.stop("n4")
        self.check_masters("n5", ("n5", "n6"))

    def test_local_masters_also_show_a_keyspace_that_their_data_centre_lacks(self):
        self.start(LOCAL + EAST_ONLY)
        self.check_masters("n4", WEST)
        self.check_redis_cli("n4")
        self.check_redis_py("n4", WEST)


if __name__ == "__main__":
    unittest.main()
