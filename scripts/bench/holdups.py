#!/usr/bin/python3 -B
"""Measures how long one client waits while others misbehave.

    scripts/bench/holdups.py build/release/bin/dunlin

A client asks one node with TLS for a value of 30 KB, 500 times a second. Each latency counts from
when the request was due. The aim is a p99 within five times that of the quiet node, or 20 ms; the
exit code is 1 if it is missed. The machine should have no other work.
"""
import argparse
import contextlib
import multiprocessing
import os
import resource
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from soak_nodes import SHIPPED_TIMING, Cluster, encode

INTERVAL, AIM_TIMES, AIM_SECONDS = 0.002, 5, 0.02
RECONNECTS, STALLED, PIPELINE = 900, 24, 250_000
VALUES = {b"medium": 30_000, b"large": 1_000_000, b"catalogue:" + b"0" * 64: 1000}
MEDIUM, LARGE, SMALL = VALUES


class Node:
    """It takes plain text too, so that the causes cost their own process little."""

    def __init__(self, dunlin: str, directory: Path) -> None:
        self.context = ssl.create_default_context(cafile=directory / "ca.pem")
        self.cluster = Cluster(dunlin, str(directory), 1)
        self.port = self.cluster.port

    @contextlib.contextmanager
    def serving(self, threads: int) -> Iterator[None]:
        self.cluster.configure(
            "n1", f"{SHIPPED_TIMING}io_threads: {threads}\nlog_level: error\n"
            "limits: {memory: 1GiB}\n"
            "tls: {certificate: n1.pem, key: n1.key, authority: ca.pem, clients: accept}\n")
        with self.cluster:
            self.cluster.serve("n1")
            while not self.listens():
                if self.cluster.processes["n1"].poll() is not None:
                    sys.exit(self.cluster.log("n1"))
                time.sleep(0.05)
            yield

    def listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def connect(self) -> socket.socket:
        return socket.create_connection(("127.0.0.1", self.port))


class Client:
    def __init__(self, node: Node, patience: float) -> None:
        self.socket = node.context.wrap_socket(node.connect(), server_hostname="127.0.0.1")
        self.socket.settimeout(patience)
        self.replies = self.socket.makefile("rb")

    def succeeds(self, *words: bytes) -> bool:
        self.socket.sendall(encode(*words))
        line = self.replies.readline()
        if line.startswith(b"$"):
            self.replies.read(int(line[1:]) + 2)
        return line[:1] in (b"$", b"+")


def do_nothing(node: Node) -> None:
    time.sleep(1)


def reconnect(node: Node) -> None:
    """The node's answer to the first flight is nearly all of its work for a handshake."""
    hello = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        node.context.wrap_bio(ssl.MemoryBIO(), hello, server_hostname="127.0.0.1").do_handshake()
    first_flight = hello.read()
    with contextlib.ExitStack() as stack:
        crowd = [stack.enter_context(node.connect()) for _ in range(RECONNECTS)]
        for connection in crowd:
            connection.sendall(first_flight)
        for connection in crowd:
            connection.recv(1)


def stop_reading(node: Node) -> None:
    crowd = [node.connect() for _ in range(STALLED)]
    for connection in crowd:
        connection.sendall(encode(b"GET", LARGE) * 200)
    time.sleep(3600)


def send_long_pipeline(node: Node) -> None:
    with node.connect() as connection:
        connection.sendall(encode(b"GET", SMALL) * PIPELINE + encode(b"QUIT"))
        while connection.recv(1 << 20):
            pass


CAUSES: dict[str, Callable[[Node], None]] = {
    "none": do_nothing,
    f"{RECONNECTS} clients reconnect with TLS": reconnect,
    f"{STALLED} clients stop reading": stop_reading,
    f"pipelines of {PIPELINE:,} GETs": send_long_pipeline,
}


def repeat(cause: Callable[[Node], None], node: Node) -> None:
    os.nice(19)
    while True:
        cause(node)


def measure(client: Client, seconds: float) -> list[float]:
    """A request that fails counts as endless, and so do all that follow one without an answer."""
    count, began = int(seconds / INTERVAL), time.monotonic()
    latencies: list[float] = []
    with contextlib.suppress(TimeoutError):
        for due in (began + i * INTERVAL for i in range(count)):
            time.sleep(max(0, due - time.monotonic()))
            if client.succeeds(b"GET", MEDIUM):
                latencies.append(time.monotonic() - due)
    return sorted(latencies) + [float("inf")] * (count - len(latencies))


def measure_beside(cause: Callable[[Node], None], node: Node, seconds: float) -> list[float]:
    client = Client(node, seconds + 5)
    for key, size in VALUES.items():
        if not client.succeeds(b"SET", key, os.urandom(size)):
            sys.exit("the node refuses a write")
    process = multiprocessing.get_context("fork").Process(target=repeat, args=(cause, node))
    process.start()
    try:
        latencies = measure(client, seconds)
        if not process.is_alive():
            sys.exit("the cause has ended early")
        return latencies
    finally:
        process.kill()
        process.join()


def report(node: Node, threads: int, seconds: float) -> bool:
    aim, is_met = 0.0, True
    for name, cause in CAUSES.items():
        with node.serving(threads):
            latencies = measure_beside(cause, node, seconds)
        median, p99 = (latencies[int(len(latencies) * part)] for part in (0.5, 0.99))
        aim = aim or max(AIM_TIMES * p99, AIM_SECONDS)
        is_met &= p99 <= aim
        print(f"| {name} | {threads} | {median * 1000:.1f} | {p99 * 1000:.1f} | "
              f"{latencies[-1] * 1000:.1f} | {'met' if p99 <= aim else 'missed'} |", flush=True)
    return is_met


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dunlin", help="the program")
    parser.add_argument("--seconds", type=float, default=8, help="for each cause (default: 8)")
    parser.add_argument("--io-threads", type=int, nargs="+", default=[0, 1], metavar="N",
                        help="one round for each (default: 0 1)")
    options = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with tempfile.TemporaryDirectory() as directory:
        for words in ["authority"], ["node", "n1", "localhost"]:
            subprocess.run([options.dunlin, "certificate", *words, "--authority", directory],
                           check=True, stdout=subprocess.DEVNULL)
        print("| cause | I/O threads | p50 ms | p99 ms | most ms | aim |\n" + "| --- " * 6 + "|")
        node = Node(options.dunlin, Path(directory))
        results = [report(node, threads, options.seconds) for threads in options.io_threads]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
