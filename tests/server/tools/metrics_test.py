"""The metrics port of real processes. Arguments: the program, and the class of tests to run."""
import http.client
import json
import pathlib
import socket
import subprocess
import unittest

from real_cluster import (PATIENCE_SECONDS, Cluster, ClusterTest, ReplyError, ask, ask_all,
                          free_ports, wait_until)

ROOT = pathlib.Path(__file__).parents[3]


def fetch(port, path, method="GET"):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)
    try:
        connection.request(method, path)
        reply = connection.getresponse()
        return reply.status, reply.read().decode()
    finally:
        connection.close()


def scrape(port):
    lines = [line.rsplit(" ", 1) for line in fetch(port, "/metrics")[1].splitlines()
             if not line.startswith("#")]
    assert len(dict(lines)) == len(lines), "a series appears twice"
    return {name: float(value) for name, value in lines}


def may_fail(port, unit):
    values = scrape(port)
    return [values[f'dunlin_may_fail{{keyspace="default",operation="{operation}",unit="{unit}"}}']
            for operation in ("read", "write")]


class Watched(Cluster):
    """Each node has a metrics port, and is in the rack that `racks` gives it."""

    def __init__(self, directory, racks, settings):
        super().__init__(directory, len(racks), settings)
        self.metrics = {}
        self.racks = dict(zip(self.founders, racks))

    def launch(self, name, *options):
        self.metrics.setdefault(name, free_ports(1)[0])
        super().launch(name, "--listen-metrics", f"127.0.0.1:{self.metrics[name]}", *options)

    def place_of(self, name):
        return f"rack: {self.racks[name]}, "


class MetricsTest(ClusterTest):
    def watched(self, racks, settings=""):
        cluster = Watched(f"{self.directory}/cluster", racks, settings)
        self.addCleanup(cluster.kill)
        for name in cluster.founders:
            cluster.launch(name)
        for port in cluster.metrics.values():
            wait_until(lambda: scrape(port).get("dunlin_members_up") == len(racks)
                       and fetch(port, "/ready")[0] == 200, "all nodes are ready")
        return cluster


class Port(MetricsTest):
    def test_the_manual_has_the_table_of_metrics(self):
        self.assertTrue(f"\n\n{self.dunlin('metrics')}\n"
                        in (ROOT / "docs/reference/metrics.md").read_text(),
                        "replace the table of that page by the output of `dunlin metrics`")

    def test_margins_and_readiness_follow_failures(self):
        cluster = self.watched("aabc")
        cluster.wait()
        port = cluster.metrics["n1"]
        status = json.loads(self.dunlin("cluster", "health", "--address", cluster.address,
                                        "--wait", "2m", "--json"))
        default, = (one for one in status["keyspaces"] if one["name"] == "default")
        counted = {one["of"]: [one["reads"]["may_fail"], one["writes"]["may_fail"]]
                   for one in default["failures"]}
        self.assertEqual(counted, {"node": [1, 2], "rack": [1, 1]})
        self.assertEqual(counted, {unit: may_fail(port, unit) for unit in counted})

        cluster.kill("n4")
        wait_until(lambda: may_fail(port, "node") == [0, 1], "n1 misses n4")
        self.assertEqual(fetch(port, "/ready"), (200, "ready\n"))
        ask(cluster.port, "SET", "k", "v")
        cluster.kill("n2", "n3")
        wait_until(lambda: may_fail(port, "node") == [-1, -1], "n1 is alone")
        code, reason = fetch(port, "/ready")
        self.assertEqual((code, fetch(port, "/live")[0]), (503, 200))
        self.assertIn("reaches 1 of 4 members", reason)
        self.assertEqual(cluster.info("n1")["serves_clients"], "no")
        self.assertRegex(self.dunlin("cluster", "status", "--address", cluster.address, code=4),
                         r"\nn1 +up ")
        self.assertRaises(ReplyError, ask, cluster.port, "GET", "k")
        values = scrape(port)
        self.assertEqual(values['dunlin_command_errors_total{command="get",error="UNAVAILABLE"}'],
                         1)
        self.assertGreater(values['dunlin_command_duration_seconds_sum{command="get"}'], 0)
        self.assertEqual((values['dunlin_member_up{member="n4"}'], values["dunlin_ready"]), (0, 0))

    def test_a_node_that_waits_to_be_let_in_answers(self):
        cluster = self.watched("a")
        cluster.launch("n2", "--join", cluster.address)
        port = cluster.metrics["n2"]
        wait_until(lambda: "planned as a new member" in cluster.log("n2"), "n2 waits")
        self.assertEqual(fetch(port, "/live"), (200, "live\n"))
        self.assertEqual(fetch(port, "/ready"),
                         (503, "the node waits to be let into the cluster\n"))
        self.assertEqual(scrape(port), {"dunlin_ready": 0})
        self.dunlin("cluster", "commit", "--address", cluster.address)
        wait_until(lambda: fetch(port, "/ready")[0] == 200, "n2 is ready")
        self.assertEqual(scrape(port)["dunlin_members"], 2)
        cluster.stop("n2")

    def test_idle_and_wrong_clients_hold_nothing_up(self):
        cluster = self.watched("a")
        port = cluster.metrics["n1"]
        idle = [socket.create_connection(("127.0.0.1", port), PATIENCE_SECONDS) for _ in range(40)]
        for connection in idle:
            self.addCleanup(connection.close)
        idle[-1].sendall(b"GET /metrics HTTP/1.1\r\nHost: half")
        idle[-2].sendall(b"GET /metrics HTTP/1.0\r\n\r\n")
        self.assertEqual(fetch(port, "/live?verbose")[0], 200)
        self.assertEqual(ask(cluster.port, "SET", "k", "v"), b"OK")
        # Closed to make room: the timeout would have taken the youngest as well.
        self.assertEqual(idle[0].recv(1), b"")
        idle[-1].sendall(b"\r\n\r\n")
        self.assertEqual(idle[-1].recv(12), b"HTTP/1.1 200")
        self.assertEqual(fetch(port, "/")[0], 404)
        self.assertEqual(fetch(port, "/ready", "HEAD"), (200, ""))
        self.assertEqual(fetch(port, "/metrics", "DELETE")[0], 405)

    def test_a_bad_address_is_refused(self):
        self.assertIn("listen_metrics: '9100' is not an address",
                      self.dunlin("serve", "--check", "--listen-metrics", "9100", code=2))
        with socket.create_server(("127.0.0.1", 0)) as taken:
            address = f"127.0.0.1:{taken.getsockname()[1]}"
            self.assertIn(f"cannot listen on {address}: Address already in use",
                          self.dunlin("serve", "--dir", f"{self.directory}/data",
                                      "--listen-metrics", address, code=1))

    def test_the_slow_log_shows_arguments_only_to_who_may_read_them(self):
        cluster = self.watched("a", "timing: {slowlog_after: 0}\n")
        ask(cluster.port, "SET", "k", "v")
        self.assertEqual(ask(cluster.port, "SLOWLOG", "GET", 1)[0][3], [b"SET", b"k", b"v"])
        cluster.kill()
        cluster.settings += ("users:\n- {name: operator, password: a, allow: [admin]}\n"
                             "- {name: shop, password: b, keys: ['*'], allow: [read, write]}\n")
        cluster.launch("n1")
        wait_until(lambda: fetch(cluster.metrics["n1"], "/ready")[0] == 200, "n1 is ready")
        shop = [("AUTH", "shop", "b"), ("SET", "k", "v")]
        with self.assertRaisesRegex(ReplyError, "NOPERM"):
            ask_all(cluster.port, shop + [("SLOWLOG", "LEN")])
        entries = ask_all(cluster.port, [("AUTH", "operator", "a"), ("SLOWLOG", "GET")])[1]
        self.assertIn([b"SET", b"(redacted)", b"(redacted)"], [entry[3] for entry in entries])
        self.assertRaises(ReplyError, ask, cluster.port, "AUTH", "shop", "wrong")
        self.assertEqual(scrape(cluster.metrics["n1"])["dunlin_failed_logins_total"], 1)


class OtherPrograms(MetricsTest):
    def test_promtool_accepts_the_page(self):
        cluster = self.watched("a", 'keyspaces: [{name: "a\\"b\\\\", prefix: "x\\né"}, '
                                    '{prefix: y}]\n')
        ask(cluster.port, "SET", "k", "v")
        self.assertRaises(ReplyError, ask, cluster.port, "wibble")
        page = fetch(cluster.metrics["n1"], "/metrics")[1]
        self.assertIn('{keyspace="a\\"b\\\\",prefix="x\\né",', page)
        self.assertIn("dunlin_ready", scrape(cluster.metrics["n1"]))
        subprocess.run(["promtool", "check", "metrics"], input=page.encode(), check=True)

    def test_redis_py_parses_the_statistics(self):
        import redis
        cluster = self.watched("a", "timing: {slowlog_after: 0}\n")
        with redis.Redis("127.0.0.1", cluster.port) as client:
            client.set("k", "v")
            self.assertEqual(client.slowlog_get(1)[0]["command"], b"SET k v")
            self.assertRaises(redis.ResponseError, client.execute_command, "SET")
            info = client.info("all")
            self.assertTrue(client.slowlog_reset())
            self.assertEqual(client.slowlog_len(), 1)
        self.assertEqual(list(info["cmdstat_set"]),
                         ["calls", "usec", "usec_per_call", "rejected_calls", "failed_calls"])
        self.assertEqual(info["latency_percentiles_usec_set"]["p99.9"], info["cmdstat_set"]["usec"])
        self.assertIn(info["errorstat_ERR"], ({"count": 1}, "count=1"))  # by redis-py's version
        self.assertGreater(info["used_cpu_user"] + info["used_cpu_sys"], 0)


if __name__ == "__main__":
    unittest.main()
