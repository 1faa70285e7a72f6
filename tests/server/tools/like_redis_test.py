#!/usr/bin/env python3
"""Random sequences of commands get the same replies from three real nodes as from redis-server.

    tests/server/tools/like_redis_test.py build/release/bin/dunlin
    TEST_SEEDS=1..5000 tests/server/tools/like_redis_test.py build/release/bin/dunlin

A sequence is a list of steps: a command, a transaction or a whole SCAN, each through a node of its
own choice. A failure prints the seed, and the shortest part of its sequence that still differs.
"""
import itertools
import os
import random
import socket
import time
import unittest

from real_cluster import PATIENCE_SECONDS, ClusterTest, ask, encode, wait_until
from redis_server import start_redis

STEPS = 40
KEYS = ["@a", "@b", "@c"]  # each run puts its own number in the place of @
INT64_MAX = 2**63 - 1
VALUES = ["", "text", "0", "1", "41", "-7", "007", "+1", " 1", "1.5", "-0", "\x00\r\n",
          INT64_MAX, INT64_MAX - 2, -INT64_MAX - 1, INT64_MAX + 1]
AMOUNTS = [0, 1, 2, -1, -50, 1000] * 2 + [INT64_MAX, -INT64_MAX, -INT64_MAX - 1, "x", "1.0", ""]
BAD_TIMES = [0, -1, -INT64_MAX - 1, INT64_MAX, INT64_MAX + 1, "soon", "1.5"]
PATTERNS = ["*", "*a", "@[ab]", "@?", "@[^a]", "@\\a", "nothing"]
WAIT = ["(wait)"]  # no command: a pause, in which a deadline of 1 ms passes
DAY = 86400
LATE = 2**33  # seconds since 1970, far beyond 2038
TIME_REPLIES = {"TTL": 1, "EXPIRETIME": 1, "PTTL": 1000, "PEXPIRETIME": 1000}  # in a second


class Drawer:
    """Deadlines are past, or days away and days apart, so that no reply depends on a race."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.pick = self.random.choice
        self.keys = KEYS[:self.random.randint(1, len(KEYS))]
        self.days = self.random.sample(range(1, 1000), 999)

    def time(self, option):
        unit = 1000 if option.startswith("P") else 1
        if self.random.random() < 0.12:
            return self.pick(BAD_TIMES)
        if option.endswith("AT"):
            return self.pick([1, LATE * unit, LATE * unit + 1, (LATE + DAY) * unit + 700])
        return self.days.pop() * DAY * unit

    def options(self, names):
        words = []
        for name in self.random.choices(names, k=self.pick([0, 1, 1, 1, 2, 2, 3])):
            words += [name, self.time(name)] if name[:2] in ("EX", "PX") else [name]
        return words

    def command(self):
        key, value = self.pick(self.keys), self.pick(VALUES)
        keys = self.random.choices(KEYS, k=self.random.randint(1, 3))
        expire = self.pick(["EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT"])
        setex = self.pick(["SETEX", "PSETEX"])
        deadlines = ["EX", "PX", "EXAT", "PXAT"]
        words = self.pick([
            lambda: ["SET", key, value, *self.options(["NX", "XX", "GET", "KEEPTTL", *deadlines])],
            lambda: [self.pick(["SET", "SETNX", "GETSET"]), key, value],
            lambda: [setex, key, self.time(setex), value],
            lambda: ["GETEX", key, *self.options(["PERSIST", *deadlines])],
            lambda: [expire, key, self.time(expire), *self.options(["NX", "XX", "GT", "LT"])],
            lambda: [self.pick(["INCR", "DECR"]), key],
            lambda: [self.pick(["INCRBY", "DECRBY"]), key, self.pick(AMOUNTS)],
            lambda: [self.pick(["GET", "GET", "GETDEL", "PERSIST", "STRLEN", "TYPE"]), key],
            lambda: [self.pick(list(TIME_REPLIES)), key],
            lambda: [self.pick(["MGET", "EXISTS", "DEL", "UNLINK"]), *keys],
            lambda: ["MSET", *(word for one in keys for word in (one, self.pick(VALUES)))],
        ])()
        mistake = self.random.random()
        return words[:-1] if mistake < 0.01 else [*words, "more"] if mistake < 0.02 else words

    def commands_of_step(self):
        kind, key = self.random.random(), self.pick(self.keys)
        if kind < 0.15:
            queued = [self.command() for _ in range(self.random.randint(0, 4))]
            return [["MULTI"], *queued, [self.pick(["EXEC"] * 9 + ["DISCARD"])]]
        if kind < 0.18:
            return [self.pick([["SET", key, "5", "PX", 1], ["PEXPIRE", key, 1]]), WAIT]
        if kind < 0.22:
            return [self.pick([["KEYS", self.pick(PATTERNS)], ["EXEC"], ["FLUSHDB"],
                               ["SCAN", 0, "MATCH", self.pick(PATTERNS), "COUNT", 1]])]
        return [self.command()]

    def sequence(self):
        steps = [self.commands_of_step() for _ in range(STEPS)]
        steps += [[[name, key]] for key in self.keys for name in ("GET", "PEXPIRETIME")]
        return [(self.random.randrange(3), commands) for commands in steps]


class Connection:
    def __init__(self, test, port):
        self.socket = test.enterContext(
            socket.create_connection(("127.0.0.1", port), PATIENCE_SECONDS))
        self.replies = test.enterContext(self.socket.makefile("rb"))

    def receive(self):
        """Strings keep their first byte, which tells an error from a status and from a value."""
        line = self.replies.readline()[:-2]
        assert line, "the server has closed the connection"
        if line in (b"$-1", b"*-1") or line[:1] in b"+-_#,(":
            return line
        if line[:1] in b"%~":  # as a list that begins with that byte
            count = int(line[1:]) * (2 if line[:1] == b"%" else 1)
            return [line[:1], *(self.receive() for _ in range(count))]
        if line[:1] == b"=":
            return b"verbatim " + self.replies.read(int(line[1:]) + 2)[:-2]
        if line[:1] == b"*":
            return [self.receive() for _ in range(int(line[1:]))]
        if line[:1] == b"$":
            return b"=" + self.replies.read(int(line[1:]) + 2)[:-2]
        return int(line[1:])

    def send(self, commands):
        self.socket.sendall(b"".join(encode(*words) for words in commands if words != WAIT))

    def ask(self, words):
        self.send([words])
        return self.reply_to(words)

    def reply_to(self, words):
        if words == WAIT:
            return time.sleep(0.004)
        reply = self.receive()
        if words[0] == "SCAN" and isinstance(reply, list):
            rest = [] if reply[0] == b"=0" else self.ask(["SCAN", reply[0][1:], *words[2:]])
            return sorted({*reply[1], *rest})
        return sorted(reply) if words[0] == "KEYS" and isinstance(reply, list) else reply


def agree(words, expected, found, seconds):
    """A time that depends on the clock may differ by the seconds that both runs took."""
    unit = TIME_REPLIES.get(words[0])
    if unit is None or not all(isinstance(reply, int) and reply > 0 for reply in (expected, found)):
        return expected == found
    is_absolute = "TIME" in words[0] and expected >= LATE * unit
    return abs(expected - found) <= (0 if is_absolute else seconds * unit + 1)


def agree_on_step(commands, expected, found, seconds, agree):
    if commands[-1] == ["EXEC"] and all(isinstance(r[-1], list) for r in (expected, found)):
        commands = commands[:-1] + commands[1:-1]
        expected, found = expected[:-1] + expected[-1], found[:-1] + found[-1]
    return len(expected) == len(found) and all(
        agree(*triple, seconds) for triple in zip(commands, expected, found))


def shorter(steps):
    """Without one step, or without one command of a transaction."""
    for i, (node, commands) in enumerate(steps):
        yield steps[:i] + steps[i + 1:]
        for j in range(1, len(commands) - 1):
            yield steps[:i] + [(node, commands[:j] + commands[j + 1:])] + steps[i + 1:]


class LikeRedis(ClusterTest):
    SETTINGS, PREFIX, SEEDS, DRAWER = "", "", "1..200", Drawer
    agree = staticmethod(agree)

    def ports_under_test(self):
        cluster = self.cluster(3, self.SETTINGS)
        ports = [clients for clients, _ in cluster.ports.values()]
        for port in ports:
            wait_until(lambda: ask(port, "KEYS", "*") == [], "the cluster has its version")
        return ports

    def setUp(self):
        super().setUp()
        self.redis = Connection(self, start_redis(self))
        self.nodes = [Connection(self, port) for port in self.ports_under_test()]
        self.runs = itertools.count()

    def difference(self, steps):
        """None, or the steps up to the first that differs, and both replies to it."""
        prefix, began = f"{self.PREFIX}{next(self.runs)}:", time.time()
        for server in (self.redis, self.nodes[0]):
            self.assertEqual(server.ask(["FLUSHDB"]), b"+OK")
        for i, (node, commands) in enumerate(steps):
            sent = [[str(word).replace("@", prefix) for word in words] for words in commands]
            self.redis.send(sent)
            self.nodes[node].send(sent)
            expected = [self.redis.reply_to(words) for words in sent]
            found = [self.nodes[node].reply_to(words) for words in sent]
            if not agree_on_step(sent, expected, found, time.time() - began, self.agree):
                return steps[:i + 1], expected, found
        return None

    def shrink(self, difference):
        while smaller := next(filter(None, map(self.difference, shorter(difference[0]))), None):
            difference = smaller
        return difference

    def test_replies_are_those_of_redis(self):
        first, _, last = os.environ.get("TEST_SEEDS", self.SEEDS).partition("..")
        for seed in range(int(first), int(last or first) + 1):
            difference = self.difference(self.DRAWER(seed).sequence())
            if difference is None:
                continue
            steps, expected, found = self.shrink(difference)
            lines = [f"  n{node + 1}> {words}" for node, commands in steps for words in commands]
            self.fail("\n".join([f"TEST_SEEDS={seed} differs. Its shortest sequence:", *lines,
                                 f"  Redis:  {expected}", f"  Dunlin: {found}"]))


if __name__ == "__main__":
    unittest.main()
