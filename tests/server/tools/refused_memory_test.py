#!/usr/bin/env python3
"""A serving node refuses writes while the system refuses it memory, and loses nothing.

    tests/server/tools/refused_memory_test.py PATH/dunlin
"""
import os
import pathlib
import re
import resource
import signal
import unittest

from real_cluster import Client, ClusterTest, ReplyError, ask, wait_until

SETTINGS = ("keyspaces: [{name: default, n: 1, r: 1, w: 1, dw: 1}]\n"
            "store: {memtable: 64MiB, cache: 1GiB}\nlimits: {memory: 256MiB}\n")


def refuse_growth(pid, limit, field):
    status = pathlib.Path(f"/proc/{pid}/status").read_text()
    before = resource.prlimit(pid, limit)
    resource.prlimit(pid, limit, (int(re.search(rf"{field}:\s+(\d+)", status)[1]) << 10, before[1]))
    return before


def answer(client):
    try:
        return client.receive()
    except ReplyError as error:
        return error


def answers(client, commands):
    client.send(commands)
    return [answer(client) for _ in commands]


class RefusedMemory(ClusterTest):
    def check(self, limit, field, size):
        cluster = self.cluster(1, SETTINGS)
        node, value = cluster.processes["n1"], os.urandom(size)
        client = self.enterContext(Client(cluster.port))
        before = refuse_growth(node.pid, limit, field)
        keys = range((40 << 20) // size)
        replies = answers(client, [("SET", key, value) for key in keys])
        refusals = {str(reply) for reply in replies if reply != b"OK"}
        self.assertTrue(refusals and all("short of memory" in text for text in refusals), refusals)
        stored = [key for key in keys if replies[key] == b"OK"]
        self.assertEqual(answers(client, [("STRLEN", key) for key in stored]), [size] * len(stored))
        resource.prlimit(node.pid, limit, before)
        wait_until(lambda: ask(cluster.port, "SET", "last", 1) == b"OK", "writes go on")
        cluster.stop()

    def test_address_space_with_small_values(self):
        self.check(resource.RLIMIT_AS, "VmSize", 8000)

    def test_data_with_values_that_outgrow_the_first_reserve(self):
        self.check(resource.RLIMIT_DATA, "VmData", 1 << 20)

    def test_a_new_limit_changes_no_setting_at_a_reload(self):
        cluster = self.cluster(1, SETTINGS.splitlines(True)[0])
        node = cluster.processes["n1"]
        resource.prlimit(node.pid, resource.RLIMIT_DATA, (2 << 30, resource.RLIM_INFINITY))
        for count in (1, 2):
            node.send_signal(signal.SIGHUP)
            wait_until(lambda: cluster.log("n1").count("has reloaded") == count, "it has reloaded")
        self.assertNotIn("need a restart", cluster.log("n1"))

    def test_the_caches_give_way_so_that_writes_go_on_under_the_limit(self):
        cluster = self.cluster(1, SETTINGS.replace("64MiB", "2MiB"))
        value, keys = os.urandom(900), range(40000)
        client = self.enterContext(Client(cluster.port))
        self.assertEqual(set(answers(client, [("SET", key, value) for key in keys])), {b"OK"})
        self.assertEqual(set(answers(client, [("STRLEN", key) for key in keys] * 2)), {900})
        refuse_growth(cluster.processes["n1"].pid, resource.RLIMIT_AS, "VmSize")
        more = [("SET", -key, value) for key in keys[1:]]

        def are_all_stored():
            batch = more[:2000]
            more[:2000] = [one for one, reply in zip(batch, answers(client, batch))
                           if reply != b"OK"]
            answers(client, [("STRLEN", key) for _, key, _ in batch])
            return not more

        wait_until(are_all_stored, "as much again is written")
        self.assertIn("memory is short", cluster.log("n1"))


if __name__ == "__main__":
    unittest.main()
