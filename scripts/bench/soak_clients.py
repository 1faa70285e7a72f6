"""The clients of the soak. Each is a process, so that none waits for another's interpreter."""
import itertools
import multiprocessing
import os
import socket
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from multiprocessing.pool import AsyncResult

VALUE_BYTES = 4096
SMALL_VALUE = b"v" * 100
PIPELINE = 500
CLIENTS_PER_NODE = 2
QUIET_KEYS = 10000
PATIENCE_SECONDS = 100

Command = tuple[bytes | str | int, ...]


class Failure(Exception):
    """The soak cannot go on."""


class Connection:
    def __init__(self, port: int, host: str = "127.0.0.1") -> None:
        self.socket = socket.create_connection((host, port), PATIENCE_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.last_line = b""

    def send(self, commands: Iterable[Command]) -> None:
        parts = []
        for command in commands:
            words = [word if isinstance(word, bytes) else str(word).encode() for word in command]
            parts += [b"*%d\r\n" % len(words)] + [b"$%d\r\n%s\r\n" % (len(w), w) for w in words]
        self.socket.sendall(b"".join(parts))

    def reply(self) -> bytes | None:
        """None for an error."""
        line = self.last_line = self.input.readline()
        if not line:
            raise ConnectionError("a node has closed its connection")
        if line.startswith(b"$") and int(line[1:]) >= 0:
            return self.input.read(int(line[1:]) + 2)[:-2]
        return None if line.startswith(b"-") else line[1:-2]


@dataclass
class Tally:
    """What one client saw, by the second since the start."""
    done: Counter[int] = field(default_factory=Counter)
    failed: Counter[int] = field(default_factory=Counter)
    latencies: defaultdict[int, list[float]] = field(default_factory=lambda: defaultdict(list))

    def count(self, reply: bytes | None, began: float) -> None:
        (self.failed if reply is None else self.done)[int(time.monotonic() - began)] += 1


# Inherited by the processes of the pool.
is_loaded = multiprocessing.Event()


def load(began: float, port: int, count: int) -> Tally:
    connection, tally, noise = Connection(port), Tally(), os.urandom(1 << 24)
    try:
        for first in range(0, count, PIPELINE):
            keys = range(first, min(first + PIPELINE, count))
            places = (key * VALUE_BYTES % len(noise) for key in keys)
            connection.send(("SET", key, noise[at:at + VALUE_BYTES])
                            for key, at in zip(keys, places))
            for _ in keys:
                tally.count(connection.reply(), began)
    finally:
        is_loaded.set()
    return tally


def pace(began: float, port: int, rate: float, commands: Iterator[Command]) -> Tally:
    """A latency counts from when the request was due, so a stall counts for all that it delays."""
    connection, tally = Connection(port), Tally()
    for number, command in enumerate(commands):
        due = began + number / rate
        time.sleep(max(due - time.monotonic(), 0))
        connection.send([command])
        tally.count(connection.reply(), began)
        tally.latencies[int(number / rate)].append((time.monotonic() - due) * 1000)
    return tally


def probe(began: float, port: int, rate: int) -> Tally:
    """Reads, because a lone write waits behind the whole pipeline of the load."""
    commands = (("GET", number) for number in itertools.count())
    tally = pace(began, port, rate, itertools.takewhile(lambda _: not is_loaded.is_set(), commands))
    tally.done.clear()
    return tally


def remove(began: float, port: int, name: int, rate: float, quiet_seconds: int, seconds: int,
           ttl: int) -> Tally:
    """Of four requests, two write a short-lived key, one a lasting key, and one deletes such."""
    def commands() -> Iterator[Command]:
        for number in range(int(quiet_seconds * rate)):
            yield "SET", f"quiet:{name}:{number % QUIET_KEYS}", SMALL_VALUE
        lag = int(ttl * rate) // 4
        for number in range(int(seconds * rate) // 4):
            yield "SET", f"brief:{name}:{number}", SMALL_VALUE, "EX", ttl
            yield "SET", f"kept:{name}:{number}", SMALL_VALUE
            yield "SET", f"short:{name}:{number}", SMALL_VALUE, "EX", ttl
            yield "DEL", f"kept:{name}:{max(number - lag, 0)}"

    return pace(began, port, rate, commands())


class Clients:
    def __enter__(self) -> "Clients":
        is_loaded.clear()
        self.pool = multiprocessing.get_context("fork").Pool(3 * CLIENTS_PER_NODE)
        self.results: list[AsyncResult[Tally]] = []
        self.began = time.monotonic()
        return self

    def __exit__(self, *_: object) -> None:
        self.pool.terminate()

    def start(self, client: Callable[..., Tally], *arguments: object) -> None:
        self.results.append(self.pool.apply_async(client, (self.began, *arguments)))

    def start_bulk_load(self, port: int, count: int, probes_a_second: int) -> None:
        self.start(load, port, count)
        self.start(probe, port, probes_a_second)

    def start_removals(self, ports: list[int], rate: int, quiet_seconds: int, seconds: int,
                       ttl: int) -> None:
        ports = ports * CLIENTS_PER_NODE
        for name, port in enumerate(ports):
            self.start(remove, port, name, rate / len(ports), quiet_seconds, seconds, ttl)

    def seconds(self) -> float:
        return time.monotonic() - self.began

    def are_running(self) -> bool:
        return not all(result.ready() for result in self.results)

    def tallies(self) -> list[Tally]:
        return [result.get() for result in self.results]
