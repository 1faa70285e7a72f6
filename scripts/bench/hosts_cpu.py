"""Processor time of a request, summed over all nodes, with 1, 2 and 4 nodes on each of three hosts.

The hosts are loopback addresses, with the files of `dunlin init --nodes-per-host`. Requests go over
48 connections, spread evenly over the nodes, to 10,000 keys with values of 100 bytes. A plain
client sends any key to its node, and a cluster client only those for which CLUSTER NODES names that
node. Each figure is the median of its rounds. It says nothing about rates on more cores.
"""
import argparse
import contextlib
import itertools
import random
import selectors
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from binascii import crc_hqx
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from soak_clients import PATIENCE_SECONDS, Failure
from soak_nodes import Processes, check_free
from types_cpu import cpu_seconds

HOSTS = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
CONNECTIONS, SLOTS = 48, 16384
KEYS = [b"key:%06d" % number for number in range(10_000)]
VALUE = b"$100\r\n" + b"v" * 100 + b"\r\n"
# Each has its request, with a format for the key, and its reply.
COMMANDS = {"SET": (b"*3\r\n$3\r\nSET\r\n$10\r\n%s\r\n" + VALUE, b"+OK\r\n"),
            "GET": (b"*2\r\n$3\r\nGET\r\n$10\r\n%s\r\n", VALUE)}
Address = tuple[str, int]


@dataclass
class Cluster:
    processes: list[int]
    password: str
    keys: dict[Address, list[bytes]]  # that a cluster client sends there


def run(*words: object, given: str = "") -> str:
    done = subprocess.run([str(word) for word in words], input=given, capture_output=True,
                          text=True)
    if done.returncode != 0:
        raise Failure(f"{words[0]} has failed: {done.stdout}{done.stderr}")
    return done.stdout


def keys_by_node(port: int, password: str) -> dict[Address, list[bytes]]:
    keys = {}
    said = run("redis-cli", "-p", port, given=f"AUTH {password}\nCLUSTER NODES\n")
    for words in (line.split() for line in said.splitlines() if "@" in line):
        host, its_port = words[1].split("@")[0].split(":")
        ranges = (map(int, word.split("-")) for word in words[8:])
        slots = {slot for first, last in ranges for slot in range(first, last + 1)}
        keys[host, int(its_port)] = [key for key in KEYS if crc_hqx(key, 0) % SLOTS in slots]
    return keys


@contextlib.contextmanager
def running(dunlin: Path, port: int, per_host: int) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as root, Processes(root) as servers:
        check_free(port)
        run(dunlin, "init", *HOSTS, "--nodes-per-host", per_host, "--port", port, "--out", root,
            "--dir", root)
        processes = [
            servers.spawn(file.stem, dunlin, "serve", "--config", file, "--io-threads", "0").pid
            for file in Path(root).glob("*.yaml")]
        secret = Path(root, "admin.password")
        run(dunlin, "cluster", "health", "--by-host", "--wait", "1m", "--address",
            f"{HOSTS[0]}:{port}", "--password-file", secret)
        password = secret.read_text().strip()
        yield Cluster(processes, password, keys_by_node(port, password))


class Connection:
    """Sends its batches in turn, each when the one before has all its replies."""

    def __init__(self, address: Address, password: str, batches: list[bytes], replies: bytes):
        self.socket = socket.create_connection(address)
        self.socket.sendall(f"AUTH {password}\r\n".encode())
        self.batches, self.replies, self.awaited = itertools.cycle(batches), replies, b"+OK\r\n"

    def receive(self) -> bool:
        """True when nothing more is awaited."""
        got = self.socket.recv(1 << 16)
        if not got or not self.awaited.startswith(got):
            raise Failure(f"a node has answered {got[-200:]!r}")
        self.awaited = self.awaited[len(got):]
        return not self.awaited

    def send(self) -> None:
        self.socket.sendall(next(self.batches))
        self.awaited = self.replies


def drive(connections: list[Connection], seconds: float, least: int = 0) -> int:
    """Returns how many batches were answered, which is at least `least`."""
    count, until = 0, time.monotonic() + seconds
    with selectors.DefaultSelector() as selector:
        for connection in connections:
            selector.register(connection.socket, selectors.EVENT_READ, connection)
        while selector.get_map():
            ready = selector.select(PATIENCE_SECONDS)
            if not ready:
                raise Failure("the nodes do not answer")
            for connection in (key.data for key, _ in ready if key.data.receive()):
                if count < least or time.monotonic() < until:
                    connection.send()
                    count += 1
                else:
                    selector.unregister(connection.socket)
                    connection.socket.close()
    return count


def connect(cluster: Cluster, address: Address, command: str, keys: list[bytes],
            pipeline: int) -> Connection:
    request, reply = COMMANDS[command]
    batches = [b"".join(request % key for key in keys[first:first + pipeline])
               for first in range(0, len(keys), pipeline)]
    return Connection(address, cluster.password, batches, reply * pipeline)


def microseconds(cluster: Cluster, client: str, command: str, pipeline: int,
                 seconds: float) -> float:
    connections = [
        connect(cluster, address, command,
                random.choices(KEYS if client == "plain" else own, k=512), pipeline)
        for address, own in itertools.islice(itertools.cycle(cluster.keys.items()), CONNECTIONS)]
    before = sum(map(cpu_seconds, cluster.processes))
    requests = drive(connections, seconds, CONNECTIONS) * pipeline
    return (sum(map(cpu_seconds, cluster.processes)) - before) * 1e6 / requests


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dunlin", type=Path)
    parser.add_argument("--port", type=int, default=7400)
    parser.add_argument("--seconds", type=float, default=0.9, help="of each round")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    print("| nodes per host | client | SET, µs of CPU | GET | SET, pipelines of 16 | GET |")
    print("| ---: | --- | ---: | ---: | ---: | ---: |")
    for per_host in (1, 2, 4):
        with running(options.dunlin, options.port, per_host) as cluster:
            drive([connect(cluster, min(cluster.keys), "SET", KEYS, 100)], 0, len(KEYS) // 100)
            for client in ("plain", "cluster"):
                rounds = [[microseconds(cluster, client, command, pipeline, options.seconds)
                           for pipeline in (1, 16) for command in COMMANDS]
                          for _ in range(options.rounds)]
                medians = " | ".join(f"{statistics.median(times):.1f}" for times in zip(*rounds))
                print(f"| {per_host} | {client} | {medians} |", flush=True)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"hosts-benchmark: {failure}")
