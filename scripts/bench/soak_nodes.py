"""The nodes of the soak: processes on this machine, with default settings."""
import contextlib
import os
import socket
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

from soak_clients import PATIENCE_SECONDS, Connection, Failure

PEER_PORT_OFFSET = 10


class Node:
    def __init__(self, dunlin: Path, directory: Path, port: int, members: str,
                 settings: str) -> None:
        self.directory, self.port = directory, port
        self.log = directory.with_suffix(".log")
        self.connection: Connection | None = None
        config = directory.with_suffix(".yaml")
        config.write_text(f"node: {directory.name}\ndirectory: {directory}\n"
                          f"listen: 127.0.0.1:{port}\n"
                          f"listen_peers: 127.0.0.1:{port + PEER_PORT_OFFSET}\nmembers:\n{members}"
                          f"{settings}")
        with open(self.log, "w") as log:
            self.process = subprocess.Popen([dunlin, "serve", "--config", config], stderr=log)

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

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()


def check_free(port: int) -> None:
    """Otherwise the load would go to whoever listens there."""
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except (OSError, OverflowError) as problem:
        raise Failure(f"cannot use port {port}; choose another with --port: {problem}") from None


@contextlib.contextmanager
def cluster(dunlin: Path, root: Path, count: int, port: int,
            settings: str = "") -> Iterator[list[Node]]:
    members = ""
    for i in range(count):
        check_free(port + i)
        check_free(port + i + PEER_PORT_OFFSET)
        members += (f'  - {{name: n{i + 1}, host: h{i + 1}, '
                    f'address: "127.0.0.1:{port + i + PEER_PORT_OFFSET}"}}\n')
    with contextlib.ExitStack() as stack:
        nodes = []
        for i in range(count):
            nodes.append(Node(dunlin, root.resolve() / f"n{i + 1}", port + i, members, settings))
            stack.callback(nodes[-1].stop)
        for node in nodes:
            node.wait_until_it_serves()
        yield nodes
