#!/usr/bin/env python3
"""Real nodes are recorded, and dunlin-sim runs them again.

    tests/server/tools/recording_test.py build/quick/bin/dunlin build/quick/bin/dunlin-sim
"""
import ctypes
import os
import re
import resource
import signal
import struct
import subprocess
import sys
import unittest
import urllib.request

from real_cluster import Client, ReplyError, free_ports
from tls_cluster import PASSWORD, TlsTest

SIM = os.path.abspath(sys.argv.pop(1))
USERS = "users: [{name: app, password: app-secret, allow: [read, write], keys: ['cart:*']}]\n"
SMALL = "store: {memtable: 64KiB, table: 64KiB, log_segment: 64KiB, compression: zstd}\n"


def checksum(data):
    """As checksum32() of the engine."""
    hash64 = ctypes.CDLL("libxxhash.so.0").XXH3_64bits
    hash64.restype = ctypes.c_uint64
    return hash64(data, ctypes.c_size_t(len(data))) & 0xffffffff


class Recordings(TlsTest):
    def record(self, name, *options):
        lives = self.logged(name, "info: serves") if name in self.processes else 0
        self.launch(name, "--record", self.path(f"{name}.rec"), *options)
        self.await_log(name, "info: serves", lives + 1)

    def end(self, name, number=signal.SIGTERM):
        self.processes[name].send_signal(number)
        return self.processes[name].wait()

    def lone_node(self, *options):
        self.found(1)
        self.configure("n1", None)
        self.record("n1", *options)
        return self.client("n1", None)

    def replay(self, name, *words, code=0):
        done = subprocess.run([SIM, "replay", self.path(name), *words], capture_output=True,
                              text=True)
        self.assertEqual(done.returncode, code, done.stdout[-2000:] + done.stderr)
        return done.stdout + done.stderr

    def steps(self, told):
        return int(re.search(r"^(pass|cut |FAIL)  step (\d+) ", told, re.M)[2])

    def with_bytes(self, change):
        with open(self.path("n1.rec"), "rb") as file, open(self.path("other"), "wb") as other:
            other.write(change(file.read()))
        return "other"

    def test_every_life_of_a_cluster_replays_step_for_step(self):
        self.found(3, SMALL)
        metrics = f"127.0.0.1:{free_ports(1)[0]}"
        for name in self.names:
            self.configure(name, {})
            self.record(name, *(["--listen-metrics", metrics] if name == "n1" else []))
        self.await_sync(self.context())
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with self.client("n1", self.context()) as client:
            for i in range(600):
                client.ask("SET", f"k{i % 150}", os.urandom(400).hex(), "EX", "100")
                client.ask("INCR", "count")
                if i % 100 == 0:
                    direct.open(f"http://{metrics}/metrics").read()
                    client.ask("INFO", "everything")
                if i == 200:
                    self.end("n3", signal.SIGKILL)
                if i == 400:
                    self.record("n3")
        self.configure("n1", {}, USERS)
        self.reload("n1")
        with Client(self.ports["n1"][0], self.context(), login=("app", "app-secret")) as client:
            client.ask("SET", "cart:1", "x")
        self.nodes.stop()
        for name, least in ("n1.rec", 2000), ("n2.rec", 1000), ("n3.rec", 100), ("n3.rec.1", 100):
            self.assertGreater(self.steps(self.replay(name)), least, name)
            self.assertEqual(os.stat(self.path(name)).st_mode & 0o777, 0o600)
        self.assertIn("reloads its configuration", self.replay("n1.rec"))
        self.assertRegex(self.replay("n1.rec", "--key", "cart:1"),
                         r'sends \S+ "write" of cart:1')

    def test_a_node_that_joins_replays_also_after_a_restart(self):
        with self.lone_node() as client:
            client.ask("MSET", *range(400))
        first = f"127.0.0.1:{self.ports['n1'][0]}"
        self.configure("n2", None, f"join: '{first}'\n")
        self.launch("n2", "--record", self.path("n2.rec"))
        self.await_log("n2", "is planned")
        self.dunlin("cluster", "commit", "--wait", "--address", first, "--password", PASSWORD)
        self.reload("n2")
        self.end("n2")
        self.record("n2")
        self.nodes.stop()
        for name in "n1.rec", "n2.rec", "n2.rec.1":
            self.assertIn("every step did what it did then", self.replay(name))

    def test_scripts_and_what_is_drawn_from_sets_replay(self):
        self.found(1, "scripts: true\nkeyspaces: [{n: 1, linearizable: true}]\n")
        self.configure("n1", None)
        self.record("n1")
        # Lua orders such keys by their addresses, and its heap lies elsewhere in each process.
        order = """local tables, told = {}, ''
                   for i = 1, 20 do tables[{}] = i end
                   for _, i in pairs(tables) do told = told .. i .. ' ' end
                   return redis.call('APPEND', KEYS[1], told)"""
        with self.client("n1", None) as client:
            client.ask("SADD", "set", *range(50))
            for _ in range(10):
                client.ask("EVAL", order, 1, "text")
                client.ask("INCRBYFLOAT", "sum", "0.1")
                client.ask("SPOP", "set")
            with self.assertRaisesRegex(ReplyError, "script_steps"):
                client.ask("EVAL", "while true do end", 1, "text")
        self.nodes.stop()
        self.assertIn("every step did what it did then", self.replay("n1.rec"))

    def test_a_story_has_values_and_secrets_only_when_asked(self):
        with self.lone_node() as client:
            client.ask("SET", "cart:7", "three-apples")
            client.ask("SET", "other", "x")
            client.ask("GET", "cart:7")
        self.nodes.stop()
        told = self.replay("n1.rec", "--from", "0s")
        self.assertIn("> AUTH (13 bytes)", told)
        self.assertEqual(told, self.replay("n1.rec", "--until", "1h"))
        self.assertNotRegex(told, f"three-apples|{PASSWORD}")
        told = self.replay("n1.rec", "--key", "cart:7", "--values")
        self.assertRegex(told, r"> SET cart:7 three-apples\n(.*\n)*.*stores cart:7: \S+ three-app")
        self.assertNotIn("other", told)
        step = int(re.search(r"step (\d+) .* > SET cart:7", told)[1])
        told = self.replay("n1.rec", "--key", "cart:7", "--step", str(step))
        self.assertEqual(self.steps(told), step)
        self.assertNotIn("GET", told)

    def test_a_crash_loses_no_event(self):
        with self.lone_node() as client:
            resource.prlimit(self.processes["n1"].pid, resource.RLIMIT_CORE, (0, 0))
            for i in range(20):
                client.ask("SET", f"k{i}", "x")
            self.assertEqual(self.end("n1", signal.SIGABRT), -signal.SIGABRT)
        del self.processes["n1"]
        self.assertIn("> SET k19 ", self.replay("n1.rec", "--key", "k19"))

    def test_a_difference_or_damage_is_named(self):
        def with_last_hash_changed(data):
            """A block of LZ4 ends with literals, so with the hash of its last step."""
            at = last = data.index(b"\n", 17) + 1
            while at < len(data):
                last, at = at, at + 16 + struct.unpack_from("<I", data, at)[0]
            stored = data[last + 16:-1] + bytes([data[-1] ^ 1])
            head = data[last:last + 8] + struct.pack("<I", checksum(stored))
            return data[:last] + head + struct.pack("<I", checksum(head)) + stored

        with self.lone_node() as client:
            client.ask("SET", "k", "x")
        self.nodes.stop()
        steps = self.steps(self.replay("n1.rec"))
        self.assertIn(f"FAIL  step {steps} ",
                      self.replay(self.with_bytes(with_last_hash_changed), code=1))
        self.assertLess(self.steps(self.replay(self.with_bytes(lambda data: data[:-1]))), steps)
        flipped = self.with_bytes(lambda data: data[:-9] + bytes([data[-9] ^ 4]) + data[-8:])
        self.assertIn("damaged in the block at byte", self.replay(flipped, code=2))
        foreign = self.with_bytes(lambda data: data[:17] + b"9" + data[17:])
        self.assertIn("only the build that recorded it", self.replay(foreign, code=2))

    def test_serving_goes_on_when_the_recording_ends(self):
        with self.lone_node("--record-limit", "64KiB") as client:
            for i in range(200):
                client.ask("SET", f"k{i}", os.urandom(2000))
            self.await_log("n1", "ends here: it has reached --record-limit")
            self.assertEqual(len(client.ask("GET", "k199")), 2000)
        self.assertLessEqual(os.path.getsize(self.path("n1.rec")), 64 << 10)
        self.replay("n1.rec")


if __name__ == "__main__":
    unittest.main()
