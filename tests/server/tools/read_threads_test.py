#!/usr/bin/env python3
"""Many reads wait for the disk at once, and no sync waits behind them.

    tests/server/tools/read_threads_test.py PATH/dunlin_faulty
"""
import os
import pathlib
import resource
import unittest
from unittest import mock

from real_cluster import Client, ClusterTest, ask, ask_all, wait_until

SETTINGS = ("keyspaces: [{name: default, n: 1, r: 1, w: 1, dw: 1}]\n"
            "store: {memtable: 1MiB}\nlimits: {row_cache: 0}\n")


class ReadThreads(ClusterTest):
    def check(self, setting, expected):
        faults = pathlib.Path(self.directory, "faults")
        with mock.patch.dict(os.environ, DUNLIN_FAULTS=str(faults)):
            cluster = self.cluster(1, SETTINGS + setting)
        values = {f"k{i}": os.urandom(3000) for i in range(100)}
        ask_all(cluster.port, [("SET", *pair) for pair in values.items()] + [("SAVE",)])
        # This brings the keys into the cache, so that each GET below reads only its own value.
        ask(cluster.port, "KEYS", "*")
        ask(cluster.port, "SET", "durable", 1)
        faults.write_text("pread HANG .table 0 1000000000\n")
        clients = [self.enterContext(Client(cluster.port)) for _ in values]
        for client, key in zip(clients, values):
            client.send([("GET", key)])

        def readers():
            tasks = pathlib.Path(f"/proc/{cluster.processes['n1'].pid}/task").glob("*/comm")
            return sum(task.read_text() == "dunlin-read\n" for task in tasks)

        wait_until(lambda: readers() >= expected, "the reads wait side by side")
        self.assertEqual(ask(cluster.port, "SET", "durable", 2), b"OK")
        faults.write_text("")
        self.assertEqual([client.receive() for client in clients], list(values.values()))
        self.assertEqual(readers(), expected)
        cluster.stop()

    def test_a_write_is_synced_while_64_reads_hang(self):
        self.check("", 64)

    def test_writes_wait_while_the_system_refuses_descriptors(self):
        cluster = self.cluster(1, SETTINGS)
        node, value = cluster.processes["n1"], os.urandom(8000)
        client = self.enterContext(Client(cluster.port))
        client.send([("SET", "first", 1)])
        client.receive()
        limits = resource.prlimit(node.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(node.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        client.send([("SET", i, value) for i in range(300)])
        wait_until(lambda: cluster.log("n1").count(".table: too many files") > 7 or node.poll(),
                   "the flush has failed more often than a broken disk may")
        self.assertIsNone(node.poll())
        resource.prlimit(node.pid, resource.RLIMIT_NOFILE, limits)
        wait_until(lambda: ask(cluster.port, "SET", "last", 1) == b"OK", "writes go on")
        self.assertEqual(ask(cluster.port, "GET", "first"), b"1")

    def test_reads_wait_while_the_system_refuses_descriptors(self):
        cluster = self.cluster(1, SETTINGS.replace("1MiB", "1MiB, cache: 1MiB"))
        node, value = cluster.processes["n1"], os.urandom(8000)
        ask_all(cluster.port, [("SET", i, value) for i in range(300)] + [("SAVE",)])
        writer, reader = (self.enterContext(Client(cluster.port)) for _ in range(2))
        self.assertEqual(writer.ask("PING"), reader.ask("PING"))
        limits = resource.prlimit(node.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(node.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        # A flush that lacks a descriptor makes the node close those of its tables.
        writer.send([("SET", -i, value) for i in range(1, 150)])
        wait_until(lambda: "cannot write" in cluster.log("n1"), "the flush fails")
        reader.send([("GET", i) for i in range(300)])
        failures = cluster.log("n1").count("cannot write")
        wait_until(lambda: cluster.log("n1").count("cannot write") > failures + 2 or node.poll(),
                   "the reads have waited")
        self.assertIsNone(node.poll())
        resource.prlimit(node.pid, resource.RLIMIT_NOFILE, limits)
        wait_until(lambda: "tables can be read again" in cluster.log("n1"), "reads go on")
        self.assertEqual(ask_all(cluster.port, [("GET", i) for i in range(300)]), [value] * 300)

    def test_the_first_reader_is_there_before_any_read(self):
        tasks = pathlib.Path(f"/proc/{self.cluster(1, SETTINGS).processes['n1'].pid}/task")
        wait_until(lambda: any(name.read_text() == "dunlin-read\n"
                               for name in tasks.glob("*/comm")), "the thread has its name")

    def test_the_setting_bounds_the_threads(self):
        self.check("read_threads: 5\n", 5)


if __name__ == "__main__":
    unittest.main()
