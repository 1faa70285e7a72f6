"""The clients of a flood. Each attempt has a connection to itself, so none waits for another."""
import enum
import random
import select
import socket
import time
from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from soak_clients import PATIENCE_SECONDS, Connection

VALUE_BYTES = 1000
GIVE_UP_SECONDS = 1.0
RETRIES = 2
READ_TRIES = 20
READ_PAUSE_SECONDS = 0.1


class Outcome(enum.Enum):
    ACKNOWLEDGED = "OK"
    REFUSED = "-BUSY"
    IN_DOUBT = "-INDOUBT"
    UNANSWERED = "no answer"
    FAILED = "other error"

    @staticmethod
    def of(reply: bytes) -> "Outcome":
        if not reply.endswith(b"\r\n"):
            return Outcome.UNANSWERED
        return {b"+OK": Outcome.ACKNOWLEDGED, b"-BUSY": Outcome.REFUSED,
                b"-INDOUBT": Outcome.IN_DOUBT}.get(reply.split()[0], Outcome.FAILED)


@dataclass(frozen=True)
class Write:
    """Each has a key of its own. All times are seconds since the clients began."""
    key: bytes
    value: bytes
    due: float


@dataclass
class Attempt:
    write: Write
    node: int
    retry: int
    began: float
    ended: float = 0.0
    reply: bytes = b""
    outcome: Outcome | None = None


def arrivals(phases: Iterable[tuple[float, float]]) -> Iterator[float]:
    """A Poisson process. Each phase has its seconds and its rate."""
    end = 0.0
    for seconds, rate in phases:
        due, end = end, end + seconds
        while (due := due + random.expovariate(rate)) < end:
            yield due


class Writers:
    def __init__(self, ports: list[int], patience: float) -> None:
        self.ports, self.patience = ports, patience
        self.poll = select.epoll()
        self.idle: list[list[socket.socket]] = [[] for _ in ports]
        self.waiting: dict[int, tuple[socket.socket, Attempt]] = {}  # the oldest comes first
        self.attempts: list[Attempt] = []
        self.began = time.monotonic()

    def now(self) -> float:
        return time.monotonic() - self.began

    def write(self, node: int, due: float) -> None:
        self.send(Write(b"flood:%d" % len(self.attempts), random.randbytes(VALUE_BYTES), due),
                  node, 0)

    def send(self, write: Write, node: int, retry: int) -> None:
        if self.idle[node]:
            link = self.idle[node].pop()
        else:
            link = socket.socket()
            link.connect(("127.0.0.1", self.ports[node]))
        link.sendall(b"*3\r\n$3\r\nSET\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n"
                     % (len(write.key), write.key, len(write.value), write.value))
        self.poll.register(link, select.EPOLLIN)
        self.attempts.append(Attempt(write, node, retry, self.now()))
        self.waiting[link.fileno()] = link, self.attempts[-1]

    def end(self, number: int) -> Attempt:
        link, attempt = self.waiting.pop(number)
        attempt.ended, attempt.outcome = self.now(), Outcome.of(attempt.reply)
        self.poll.unregister(link)
        if attempt.outcome is Outcome.UNANSWERED:
            link.close()
        else:
            self.idle[attempt.node].append(link)
        return attempt

    def gives_up_at(self) -> float:
        oldest = next(iter(self.waiting.values()), None)
        return oldest[1].began + self.patience if oldest else float("inf")

    def await_outcomes(self, until: float) -> list[Attempt]:
        """Returns at the first, or at that time. Replies are read before any client gives up."""
        ended, looked = [], self.now()
        timeout = max(min(until, self.gives_up_at()) - looked, 0)
        for number, _ in self.poll.poll(timeout, len(self.waiting) + 1):
            link, attempt = self.waiting[number]
            try:
                data = link.recv(4096)
            except ConnectionError:
                data = b""
            attempt.reply += data
            if not data or attempt.reply.endswith(b"\r\n"):
                ended.append(self.end(number))
        while self.gives_up_at() <= looked:
            ended.append(self.end(next(iter(self.waiting))))
        return ended

    def close(self) -> None:
        self.poll.close()
        for link, _ in self.waiting.values():
            link.close()
        for links in self.idle:
            for link in links:
                link.close()


def closed_loop(ports: list[int], clients_per_node: int, seconds: float) -> list[Attempt]:
    """Patient clients, which each write again as soon as they have an answer."""
    writers = Writers(ports, PATIENCE_SECONDS)
    for node in list(range(len(ports))) * clients_per_node:
        writers.write(node, 0)
    while writers.waiting:
        for attempt in writers.await_outcomes(float("inf")):
            if attempt.ended < seconds:
                writers.write(attempt.node, attempt.ended)
    writers.close()
    return writers.attempts


def open_loop(ports: list[int], times: Iterable[float]) -> list[Attempt]:
    """Impatient clients, which arrive whatever the replies do. After an error or a timeout they
    retry at once, at the next node."""
    due = deque(times)
    writers = Writers(ports, GIVE_UP_SECONDS)
    while due or writers.waiting:
        for attempt in writers.await_outcomes(due[0] if due else float("inf")):
            if attempt.outcome is not Outcome.ACKNOWLEDGED and attempt.retry < RETRIES:
                writers.send(attempt.write, (attempt.node + 1) % len(ports), attempt.retry + 1)
        now = writers.now()
        while due and due[0] <= now:
            writers.write(random.randrange(len(ports)), due.popleft())
    writers.close()
    return writers.attempts


def is_stored(connection: Connection, write: Write) -> bool:
    """The first answer that is no error decides."""
    for _ in range(READ_TRIES):
        connection.send([("GET", write.key)])
        if (value := connection.reply()) is not None:
            return value == write.value
        time.sleep(READ_PAUSE_SECONDS)
    return False


def missing(ports: list[int], writes: list[Write]) -> list[Write]:
    """Those that do not read back, each through any node."""
    connections = [Connection(port) for port in ports]
    return [write for write in writes if not is_stored(random.choice(connections), write)]
