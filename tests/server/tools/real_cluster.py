"""Clusters of real processes on free ports, and a small Redis client, for tests of the tools."""
import os
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable, Iterable
from typing import Any

DUNLIN = os.path.abspath(sys.argv.pop(1))
PATIENCE_SECONDS = 120
Word = bytes | str | int


class ReplyError(Exception):
    pass


def free_ports(count: int) -> list[int]:
    """They stay bound without listening until the process ends. So a server can listen there, but
    the kernel gives them to no other test or connection, not even while a node is down."""
    ports = []
    for _ in range(count):
        reserved = socket.socket()
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        ports.append(reserved.getsockname()[1])
        reserved.detach()
    return ports


def encode(*words: Word) -> bytes:
    parts = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(p), p) for p in parts)


def wait_until(condition: Callable[[], object], what: str) -> None:
    until = time.monotonic() + PATIENCE_SECONDS
    while True:
        try:
            if condition():
                return
        except (OSError, ReplyError):
            pass
        assert time.monotonic() < until, f"waited in vain until {what}"
        time.sleep(0.05)


def ask_all(port: int, commands: Iterable[Iterable[Word]], host: str = "127.0.0.1") -> list[Any]:
    """Sends the commands on one connection, a hundred at a time. An error reply is raised."""
    def receive() -> Any:
        line = replies.readline()
        kind, rest = line[:1], line[1:-2]
        if kind == b"*":
            return [receive() for _ in range(int(rest))]
        if kind == b"$":
            return None if int(rest) < 0 else replies.read(int(rest) + 2)[:-2]
        if kind not in (b"+", b":"):
            raise ReplyError(rest)
        return int(rest) if kind == b":" else rest

    encoded = [encode(*command) for command in commands]
    answers = []
    with socket.create_connection((host, port), PATIENCE_SECONDS) as connection:
        with connection.makefile("rb") as replies:
            for first in range(0, len(encoded), 100):
                connection.sendall(b"".join(encoded[first:first + 100]))
                answers += [receive() for _ in encoded[first:first + 100]]
    return answers


def ask(port: int, *words: Word) -> Any:
    return ask_all(port, [words])[0]


class Cluster:
    """Nodes n1, n2, ...; `settings` is more text for the founders' files, `place` for members."""

    def __init__(self, directory: str, count: int, settings: str, place: str = "") -> None:
        self.directory, self.settings, self.place = directory, settings, place
        os.makedirs(directory)
        ports = free_ports(2 * count)
        self.ports = {f"n{i + 1}": (ports[2 * i], ports[2 * i + 1]) for i in range(count)}
        self.founders = list(self.ports)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.port = ports[0]
        self.address = f"127.0.0.1:{self.port}"

    def data(self, name: str) -> str:
        return f"{self.directory}/data/{name}"

    def place_of(self, name: str) -> str:
        return self.place

    def launch(self, name: str, *options: str) -> None:
        """A node that is no founder gets free ports, and a file that lists no members."""
        if name not in self.ports:
            clients, peers = free_ports(2)
            self.ports[name] = (clients, peers)
        text = (f"node: {name}\ndirectory: {self.data(name)}\n"
                f"listen: 127.0.0.1:{self.ports[name][0]}\n"
                f"listen_peers: 127.0.0.1:{self.ports[name][1]}\n")
        if name in self.founders:
            text += "cluster: shop\npartitions: 16\n" + self.settings + "members:\n" + "".join(
                f"  - {{name: {one}, {self.place_of(one)}"
                f"client_address: '127.0.0.1:{self.ports[one][0]}', "
                f"address: '127.0.0.1:{self.ports[one][1]}'}}\n" for one in self.founders)
        path = f"{self.directory}/{name}.yaml"
        with open(path, "w") as file, open(f"{self.directory}/{name}.log", "a") as log:
            file.write(text)
            file.flush()
            self.processes[name] = subprocess.Popen(
                [DUNLIN, "serve", "--config", path, *options], stderr=log)

    def wait(self) -> None:
        for name in self.processes:
            wait_until(lambda: self.info(name)["partitions_not_held"] == "0", f"{name} is in sync")

    def info(self, name: str) -> dict[str, str]:
        lines = ask(self.ports[name][0], "INFO").decode().splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def log(self, name: str) -> str:
        with open(f"{self.directory}/{name}.log") as log:
            return log.read()

    def kill(self, *names: str) -> None:
        for name in names or list(self.processes):
            process = self.processes.pop(name)
            process.kill()
            process.wait()

    def contents(self) -> dict[bytes, list[bytes]]:
        """Every key that some node holds, with its sorted siblings."""
        keys: set[bytes] = set()
        for name in self.processes:
            cursor = None
            while cursor != b"0":
                cursor, page = ask(self.ports[name][0], "SCAN", cursor or 0, "COUNT", 999, "HELD")
                keys.update(page)
        replies = ask_all(self.port, [("DGET", key) for key in keys])
        return {key: sorted(reply[1:]) for key, reply in zip(keys, replies) if len(reply) > 1}


class ClusterTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = directory.name

    def cluster(self, count: int, settings: str = "", place: str = "") -> Cluster:
        cluster = Cluster(f"{tempfile.mkdtemp(dir=self.directory)}/cluster", count, settings, place)
        self.addCleanup(cluster.kill)
        for name in cluster.founders:
            cluster.launch(name)
        cluster.wait()
        return cluster

    def dunlin(self, *words: str, code: int = 0) -> str:
        """What it printed, on standard output and then on standard error."""
        done = subprocess.run([DUNLIN, *words], capture_output=True, text=True,
                              timeout=PATIENCE_SECONDS, stdin=subprocess.DEVNULL)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr
