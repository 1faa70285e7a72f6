"""Clusters as every release can run them, with nodes whose replies are text."""
import os
import pathlib
import signal
import subprocess
import sys
from typing import Any, Callable

sys.path.append(f"{os.path.dirname(os.path.abspath(__file__))}/../support")
import real_nodes  # noqa: E402
from real_nodes import PATIENCE_SECONDS, ReplyError as Refused  # noqa: E402, F401

TYPES_VERSION = 7  # of a cluster: the first with deadlines and counters
CONSENSUS_VERSION = 9  # the first with linearizable keys, hashes, sets and value tables
DATABASES_VERSION = 10  # the first with numbered databases and sorted sets
LAST_VERSION = 13  # that of the last release: an older directory needs a migration
NEW_VERSION = 14  # the newest that this program speaks
OTHER_DATABASE = "in3:"  # keys with this prefix are kept in database 3
YEAR_3000 = 32503680000000
# The same text serves every release. Small files keep the stored directories small.
SETTINGS = """\
cluster: flock
partitions: 16
store: {memtable: 8KiB, log_segment: 16KiB, log_allocate: false, log_spares: 0}
timing: {gossip_interval: 100ms, handoff_interval: 200ms, anti_entropy_interval: 500ms,
         request_timeout: TIMEOUT, suspect_after: TIMEOUT, dead_after: TIMEOUT}
"""
KEYSPACES = """\
keyspaces:
  - {name: default, prefix: "", n: 3, r: 2, w: 2}
  - {name: log, prefix: "log:", n: 2, r: 1, w: 1}
"""
LINEARIZABLE = '  - {name: cas, prefix: "cas:", n: 3, r: 2, w: 2, linearizable: true}\n'
MIGRATED = "has migrated its directory"


def until(what: str, condition: Callable[[], Any]) -> None:
    real_nodes.wait_until(condition, what)


class Node:
    """One node of a cluster, and a connection to it."""

    def __init__(self, cluster: "Cluster", name: str) -> None:
        self.cluster, self.name, self.directory = cluster, name, cluster.data(name)
        self.ports = cluster.ports.setdefault(name, tuple(real_nodes.free_ports(2)))
        self.clients = f"127.0.0.1:{self.ports[0]}"
        self.client: real_nodes.Client | None = None

    def launch(self, dunlin: str, settings: str, *options: str) -> None:
        self.client = None
        self.cluster.log_path(self.name).unlink(missing_ok=True)
        self.cluster.configure(self.name, settings)
        self.cluster.serve(self.name, *options, program=dunlin)

    def serve_once(self, dunlin: str, settings: str, *options: str) -> int:
        """For a start that is refused, and for options that only mark the directory."""
        self.launch(dunlin, settings, *options)
        return self.wait()

    def files(self) -> dict[str, bytes]:
        """Without the empty `lock`, which any reader of a directory makes."""
        return {str(path): path.read_bytes() for path in pathlib.Path(self.directory).rglob("*")
                if path.is_file() and path.name != "lock"}

    def wait(self) -> int:
        return self.cluster.exit_code(self.name)

    def stop(self, how: int = signal.SIGTERM) -> None:
        self.cluster.processes[self.name].send_signal(how)
        self.wait()

    def notes(self) -> str:
        return self.cluster.log(self.name)

    def connection(self) -> real_nodes.Client:
        """Texts stand for bytes, one for each character."""
        if self.client is None or self.client.socket.fileno() < 0:
            self.client = real_nodes.Client(self.ports[0], login=self.cluster.login,
                                            encoding="latin-1", decode_responses=True)
        return self.client

    def ask(self, *words: real_nodes.Word) -> Any:
        return self.connection().ask(*words)

    def ask_other_database(self, *words: real_nodes.Word) -> Any:
        self.ask("SELECT", 3)
        try:
            return self.ask(*words)
        finally:
            self.ask("SELECT", 0)

    def figure(self, name: str) -> int:
        return int(self.connection().info()[name])

    def values(self, key: str) -> list[str]:
        if key.startswith(("cas:hash", "cas:sorted")):
            words = (self.ask("HGETALL", key) if key.startswith("cas:hash") else
                     self.ask("ZRANGE", key, 0, -1, "WITHSCORES"))
            return sorted(f"{field}={value}" for field, value in zip(words[::2], words[1::2]))
        if key.startswith("cas:set"):
            return sorted(self.ask("SMEMBERS", key))
        ask = self.ask_other_database if key.startswith(OTHER_DATABASE) else self.ask
        return sorted(ask("DGET", key)[1:])


class Cluster(real_nodes.Cluster):
    def __init__(self, dunlin: str, folder: str, count: int, version: int = 0,
                 timeouts: str = "20s") -> None:
        """Shorter timeouts let nodes miss a member, and collect tombstones, sooner."""
        super().__init__(dunlin, folder, count)
        self.nodes = [Node(self, name) for name in self.founders]
        keyspaces = KEYSPACES + (LINEARIZABLE if version >= CONSENSUS_VERSION else "")
        self.common = SETTINGS.replace("TIMEOUT", timeouts)
        self.common += "databases: 16\n" if version >= DATABASES_VERSION else ""
        self.settings = self.common + (keyspaces if count > 1 else "") + self.members()

    def place_of(self, name: str) -> str:
        i = self.founders.index(name)
        return f"rack: r{i % 3}, weight: {1 + i % 2}, "

    def start(self, *nodes: Node) -> None:
        for node in nodes or self.nodes:
            node.launch(self.program, self.settings)
        for node in nodes or self.nodes:
            until(f"{node.name} answers", lambda: node.ask("PING") == "PONG")

    def request_migration(self, *nodes: Node) -> None:
        for node in nodes or self.nodes:
            assert node.serve_once(self.program, self.settings, "--migrate") == 0, node.notes()

    def tool(self, *words: str, code: int | None = 0, program: str = "") -> str:
        """Returns all that it has printed."""
        done = subprocess.run([program or self.program, *words], capture_output=True, text=True,
                              timeout=PATIENCE_SECONDS)
        assert code in (None, done.returncode), f"{done.returncode}: {done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def command(self, *words: str, **options: Any) -> str:
        """A tool that talks to n1."""
        login = ("--password", *self.login) if self.login else ()
        return self.tool(*words, "--address", self.address, *login, **options)

    def await_health(self, program: str = "") -> None:
        until("the cluster is healthy", lambda: self.command(
            "cluster", "health", code=None, program=program).startswith("HEALTHY"))

    def total(self, figure: str) -> int:
        return sum(node.figure(figure) for node in self.nodes if node.name in self.processes)
