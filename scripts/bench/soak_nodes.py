"""The nodes of the soak: processes on this machine, with default settings."""
import contextlib
import os
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from soak_clients import PATIENCE_SECONDS, Connection, Failure

sys.path.append(str(Path(__file__).resolve().parents[2] / "tests/support"))
from real_nodes import (SHIPPED_TIMING, Client, Cluster, Processes,  # type: ignore # noqa
                        ReplyError, encode, wait_until)

__all__ = ["SHIPPED_TIMING", "Client", "Cluster", "Processes", "ReplyError", "encode", "Node",
           "check_free", "cluster", "founders", "launch", "serving", "valkey"]
PEER_PORT_OFFSET = 10


class Node:
    def __init__(self, servers: Cluster, name: str) -> None:
        self.directory, self.log = Path(servers.data(name)), servers.log_path(name)
        self.port: int = servers.ports[name][0]
        self.process = servers.processes[name]
        self.connection: Connection | None = None

    def info(self) -> dict[str, str]:
        self.connection = self.connection or Connection(self.port)
        self.connection.send([("INFO",)])
        lines = (self.connection.reply() or b"").decode().splitlines()
        return {name: value for name, _, value in (line.partition(":") for line in lines)}

    def wait_until_it_serves(self) -> None:
        deadline = time.monotonic() + PATIENCE_SECONDS
        while self.process.poll() is None and time.monotonic() < deadline:
            try:
                info = self.info()
                if info.get("serves_clients") == "yes" and info["partitions_not_held"] == "0":
                    return
            except OSError:
                self.connection = None
            time.sleep(0.1)
        raise Failure(f"{self.directory.name} does not serve: {self.log.read_text()[-400:]}")

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def disk_bytes(self) -> int:
        total = 0
        for entry in os.scandir(self.directory):
            with contextlib.suppress(FileNotFoundError):  # compacted meanwhile
                total += entry.stat().st_size
        return total


def check_free(port: int) -> None:
    """Otherwise the load would go to whoever listens there."""
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except (OSError, OverflowError) as problem:
        raise Failure(f"cannot use port {port}; choose another with --port: {problem}") from None


def founders(dunlin: Path, root: Path, count: int, port: int) -> Cluster:
    """Each has a host and ports of its own, and none runs yet."""
    servers = Cluster(str(dunlin), str(root.resolve()), count)
    servers.place_of = lambda name: f"host: h{name[1:]}, "
    for i, name in enumerate(servers.founders):
        servers.ports[name] = (port + i, port + i + PEER_PORT_OFFSET)
        for one in servers.ports[name]:
            check_free(one)
    return servers


def launch(servers: Cluster, text: str, environment: dict[str, str] | None = None) -> None:
    """With this text in each node's file, and these further variables."""
    for name in servers.founders:
        servers.configure(name, text)
        servers.spawn(name, servers.program, "serve", "--config",
                      f"{servers.directory}/{name}.yaml", env=os.environ | (environment or {}))


def serving(servers: Cluster) -> list[Node]:
    nodes = [Node(servers, name) for name in servers.founders]
    for node in nodes:
        node.wait_until_it_serves()
    return nodes


@contextlib.contextmanager
def cluster(dunlin: Path, root: Path, count: int, port: int,
            settings: str = "") -> Iterator[list[Node]]:
    with founders(dunlin, root, count, port) as servers:
        launch(servers, SHIPPED_TIMING + servers.members() + settings)
        yield serving(servers)


@contextlib.contextmanager
def valkey(program: Path, root: Path, port: int, sync: str) -> Iterator[int]:
    """Runs it with this `appendfsync`, and gives its process."""
    check_free(port)
    with subprocess.Popen([program, "--port", str(port), "--bind", "127.0.0.1", "--dir", root,
                           "--save", "", "--appendonly", "yes", "--appendfsync", sync],
                          stdout=subprocess.DEVNULL) as process:
        try:
            wait_until(lambda: Client(port).ask("PING"), "Valkey answers")
            yield process.pid
        finally:
            process.kill()
