"""Real nodes of any release in one folder, and a client for them."""
import os
import signal
import socket
import subprocess
import time
from typing import Any, Callable, Optional

PATIENCE_SECONDS = 90
TYPES_VERSION = 7  # of a cluster: the first with deadlines and counters
YEAR_3000 = 32503680000000
# The same text serves every release. Small files keep the stored directories small.
SETTINGS = """\
cluster: flock
partitions: 16
store: {memtable: 8KiB, log_segment: 16KiB, log_allocate: false, log_spares: 0}
timing: {gossip_interval: 100ms, suspect_after: 500ms, dead_after: 1s, request_timeout: 2s,
         handoff_interval: 200ms, anti_entropy_interval: 500ms}
"""
KEYSPACES = """\
keyspaces:
  - {name: default, prefix: "", n: 3, r: 2, w: 2}
  - {name: log, prefix: "log:", n: 2, r: 1, w: 1}
"""


class Refused(Exception):
    """The node has answered with an error."""


def until(what: str, condition: Callable[[], Any]) -> None:
    end = time.monotonic() + PATIENCE_SECONDS
    last = ""
    while time.monotonic() < end:
        try:
            if condition():
                return
        except (OSError, Refused) as error:
            last = f": {error}"
        time.sleep(0.05)
    raise AssertionError(f"waited in vain until {what}{last}")


class Node:
    def __init__(self, folder: str, name: str) -> None:
        self.name, self.directory = name, f"{folder}/{name}"
        # Bound and not listening, they keep the ports from other tests while the node is down.
        self.ports = [socket.socket(), socket.socket()]
        for port in self.ports:
            port.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            port.bind(("127.0.0.1", 0))
        self.clients, self.peers = (f"127.0.0.1:{port.getsockname()[1]}" for port in self.ports)
        self.process: Optional[subprocess.Popen[bytes]] = None
        self.connection: Any = None

    def launch(self, dunlin: str, settings: str, *options: str) -> None:
        with open(f"{self.directory}.yaml", "w") as file:
            file.write(f"node: {self.name}\ndirectory: {self.directory}\nlisten: {self.clients}\n"
                       f"listen_peers: {self.peers}\n{settings}")
        with open(f"{self.directory}.notes", "w") as notes:
            self.process = subprocess.Popen(
                [dunlin, "serve", "--config", f"{self.directory}.yaml", *options], stderr=notes)

    def wait(self) -> int:
        assert self.process is not None
        code = self.process.wait(PATIENCE_SECONDS)
        self.process = None
        self.hang_up()
        return code

    def stop(self, how: int = signal.SIGTERM) -> None:
        if self.process is not None:
            self.process.send_signal(how)
            self.wait()

    def notes(self) -> str:
        with open(f"{self.directory}.notes") as notes:
            return notes.read()

    def hang_up(self) -> None:
        if self.connection is not None:
            self.connection.close()
        self.connection = None

    def reply(self) -> Any:
        line = self.connection.readline()
        if not line:
            raise ConnectionError("the node has closed the connection")
        kind, rest = line[:1], line[1:-2].decode("latin-1")
        if kind == b"-":
            raise Refused(rest)
        if kind in b"+:":
            return rest if kind == b"+" else int(rest)
        if int(rest) < 0:
            return None
        if kind == b"$":
            return self.connection.read(int(rest) + 2)[:-2].decode("latin-1")
        return [self.reply() for _ in range(int(rest))]

    def ask(self, *words: object) -> Any:
        """Texts stand for bytes, one for each character."""
        request = f"*{len(words)}\r\n" + "".join(f"${len(str(w))}\r\n{w}\r\n" for w in words)
        try:
            if self.connection is None:
                with socket.create_connection(self.ports[0].getsockname(), PATIENCE_SECONDS) as s:
                    self.connection = s.makefile("rwb")
            self.connection.write(request.encode("latin-1"))
            self.connection.flush()
            return self.reply()
        except OSError:
            self.connection = None
            raise

    def figure(self, name: str) -> int:
        return int(self.ask("INFO").split(f"\n{name}:")[1].split()[0])

    def values(self, key: str) -> list[str]:
        return sorted(self.ask("DGET", key)[1:])


class Cluster:
    def __init__(self, dunlin: str, folder: str, count: int) -> None:
        os.makedirs(folder, exist_ok=True)
        self.dunlin = dunlin
        self.nodes = [Node(folder, f"n{i + 1}") for i in range(count)]
        self.settings = SETTINGS + (KEYSPACES if count > 1 else "") + "members:\n" + "".join(
            f'  - {{name: {node.name}, address: "{node.peers}", client_address: "{node.clients}",'
            f" rack: r{i % 3}, weight: {1 + i % 2}}}\n" for i, node in enumerate(self.nodes))

    def start(self, *nodes: Node) -> None:
        for node in nodes or self.nodes:
            node.launch(self.dunlin, self.settings)
        for node in nodes or self.nodes:
            until(f"{node.name} answers", lambda: node.ask("PING") == "PONG")

    def total(self, figure: str) -> int:
        return sum(node.figure(figure) for node in self.nodes if node.process is not None)

    def close(self) -> None:
        for node in self.nodes:
            node.stop(signal.SIGKILL)
            for port in node.ports:
                port.close()
