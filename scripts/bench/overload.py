"""How many writes three nodes finish under overload, as a share of their peak.

Clients send pipelines of SET to all nodes, and the next pipeline as soon as the last is answered,
also after -BUSY. Few clients give the peak, and a crowd the overload. Each load has new nodes.
"""
import argparse
import random
import resource
import select
import socket
import statistics
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from soak_clients import SMALL_VALUE, Failure
from soak_nodes import Node, cluster

KEYS = 100_000
PEAK_CLIENTS = 50
WARM_UP_SECONDS = 3


@dataclass
class Replies:
    done: int = 0
    busy: int = 0
    all: int = 0


class Crowd:
    """Counts replies by their bytes, so that one interpreter can overload three nodes."""

    def __init__(self, nodes: list[Node], clients: int, pipeline: int) -> None:
        commands = [b"*3\r\n$3\r\nSET\r\n$10\r\nkey:%06d\r\n$%d\r\n%s\r\n"
                    % (i, len(SMALL_VALUE), SMALL_VALUE) for i in range(KEYS)]
        random.shuffle(commands)
        self.pipelines = [b"".join(commands[at:at + pipeline])
                          for at in range(0, KEYS - pipeline + 1, pipeline)]
        self.pipeline = pipeline
        self.poll = select.epoll()
        self.sockets: dict[int, socket.socket] = {}
        self.awaited: dict[int, int] = {}
        for i in range(clients):
            link = socket.create_connection(("127.0.0.1", nodes[i % len(nodes)].port))
            link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.sockets[link.fileno()] = link
            self.poll.register(link, select.EPOLLIN)
        for number in self.sockets:
            self.send(number)

    def send(self, number: int) -> None:
        self.sockets[number].sendall(random.choice(self.pipelines))
        self.awaited[number] = self.pipeline

    def run(self, seconds: float) -> Replies:
        replies, end = Replies(), time.monotonic() + seconds
        while time.monotonic() < end:
            for number, _ in self.poll.poll(0.1):
                data = self.sockets[number].recv(1 << 16)
                if not data:
                    raise Failure("a node has closed a connection")
                lines = data.count(b"\n")
                replies.all += lines
                replies.done += data.count(b"+")
                replies.busy += data.count(b"-B")
                self.awaited[number] -= lines
                if self.awaited[number] == 0:
                    self.send(number)
        return replies

    def close(self) -> None:
        self.poll.close()
        for link in self.sockets.values():
            link.close()


def measure(options: argparse.Namespace, clients: int) -> tuple[float, float]:
    """Writes in a second, and in a second of the nodes' CPU time."""
    with (tempfile.TemporaryDirectory(prefix="dunlin-overload-") as root,
          cluster(options.programs / "dunlin", Path(root), 3, options.port) as nodes):
        crowd = Crowd(nodes, clients, options.pipeline)
        crowd.run(WARM_UP_SECONDS)
        cpu, began = sum(node.cpu_seconds() for node in nodes), time.monotonic()
        replies = crowd.run(options.seconds)
        cpu, took = sum(node.cpu_seconds() for node in nodes) - cpu, time.monotonic() - began
        crowd.close()
    if replies.done == 0 or cpu == 0:
        raise Failure(f"no write of {clients} clients has succeeded")
    print(f"{clients:6} clients: {replies.done / took:9,.0f} writes a second, "
          f"{cpu / replies.done * 1e6:5.1f} us of CPU time each; {replies.busy:,} refused, "
          f"{replies.all - replies.done - replies.busy:,} other errors", flush=True)
    return replies.done / took, replies.done / cpu


def positive(text: str) -> int:
    if not text.isdigit() or not 0 < int(text) <= KEYS:
        raise argparse.ArgumentTypeError(f"'{text}' is no number from 1 to {KEYS}")
    return int(text)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/benchmark --overload", description=__doc__)
    parser.add_argument("--programs", type=Path, required=True, metavar="DIR",
                        help="takes dunlin from there, and does not build it")
    for name, default, text in (("clients", 5000, "in the crowd"),
                                ("pipeline", 64, "commands that a client sends at once"),
                                ("seconds", 10, "of each measurement"),
                                ("rounds", 3, "the shares are the medians of so many"),
                                ("port", 17000, "the nodes use this one and the next 12")):
        parser.add_argument(f"--{name}", type=positive, default=default, metavar="N",
                            help=f"{text} (default {default})")
    return parser.parse_args()


def main() -> None:
    options = read_options()
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    by_time, by_cpu = [], []
    try:
        for _ in range(options.rounds):
            peak, crowded = measure(options, PEAK_CLIENTS), measure(options, options.clients)
            by_time.append(crowded[0] / peak[0])
            by_cpu.append(crowded[1] / peak[1])
    except (Failure, OSError) as problem:
        sys.exit(f"scripts/benchmark: {problem}")
    print(f"Under overload the nodes finish {statistics.median(by_time):.0%} as many writes in a "
          f"second as at their peak, and {statistics.median(by_cpu):.0%} for their CPU time.")


if __name__ == "__main__":
    main()
