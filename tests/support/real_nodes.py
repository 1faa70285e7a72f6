"""Starts real nodes for tests, and talks to them.

    with Cluster("build/quick/bin/dunlin", directory, 3) as cluster:
        cluster.start()
        ask(cluster.port, "SET", "k", "v")
        cluster.kill("n2")
        cluster.await_log("n1", "no longer linked")
"""
import contextlib
import os
import pathlib
import random
import re
import signal
import socket
import ssl
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import redis

PATIENCE_SECONDS = 120
# A slow disk or a busy machine must neither fail a request nor look like a failed node.
LONG_TIMEOUTS = {"request_timeout": "20s", "suspect_after": "20s"}
# For benchmarks, and for tests of how soon a node reacts with the timers that it is shipped with.
SHIPPED_TIMING = "timing: {}\n"
PACKER = redis.Connection()  # it never connects
ReplyError = redis.ResponseError
Word = bytes | str | int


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


def adjacent_free_ports(nodes: int = 1) -> int:
    """The first port for `init` or `local-cluster`, whose peers listen 1000 ports higher. All are
    reserved like those of free_ports(), and lie below the ports that connections get."""
    for first in random.sample(range(10000, 16000), 1000):
        with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
            sockets = [stack.enter_context(socket.socket()) for _ in range(2 * nodes)]
            for index, reserved in enumerate(sockets):
                reserved.bind(("127.0.0.1", first + index // 2 + index % 2 * 1000))
            for reserved in sockets:
                reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                reserved.detach()
            return first
    raise AssertionError("no ports are free")


def wait_until(condition: Callable[[], object], what: str) -> None:
    until, last = time.monotonic() + PATIENCE_SECONDS, ""
    while True:
        try:
            if condition():
                return
        except (OSError, ReplyError) as error:
            last = f": {error}"
        assert time.monotonic() < until, f"waited in vain until {what}{last}"
        time.sleep(0.05)


def with_long_timeouts(settings: str = "") -> str:
    """Adds those that the settings leave out of their `timing: {...}`."""
    missing = "".join(f"{key}: {value}, " for key, value in LONG_TIMEOUTS.items()
                      if f"{key}:" not in settings)
    if not missing or SHIPPED_TIMING in settings:
        return settings
    merged, count = re.subn(r"(?m)^timing: \{", rf"\g<0>{missing}", settings)
    return merged if count else f"timing: {{{missing}}}\n{settings}"


def encode(*words: Word) -> bytes:
    return b"".join(PACKER.pack_command(*words))


class WholeErrors(redis.connection.DefaultParser):
    """Every error reply is a ReplyError, and keeps its first word."""
    EXCEPTION_CLASSES = {}


class Client(redis.Connection):
    """One connection, which is never made again. What befalls it is raised as an OSError."""

    def __init__(self, port: int, context: ssl.SSLContext | None = None, host: str = "127.0.0.1",
                 login: Iterable[str] = (), **options: Any) -> None:
        super().__init__(host, port, parser_class=WholeErrors, **options)
        self.lib_name = self.lib_version = None  # or redis-py 5 begins with commands of its own
        self.socket = socket.create_connection((host, port), PATIENCE_SECONDS)
        if context is not None:
            self.socket = context.wrap_socket(self.socket, server_hostname=host)
        self.connect()
        if login:
            self.ask("AUTH", *login)

    def _connect(self) -> socket.socket:
        return self.socket

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *unused: object) -> None:
        self.disconnect()

    @contextlib.contextmanager
    def plain_errors(self) -> Iterator[None]:
        if self.socket.fileno() < 0:
            raise ConnectionError("the connection is closed")
        try:
            yield
        except (redis.ConnectionError, redis.TimeoutError) as error:
            raise ConnectionError(error) from None

    def send(self, commands: Iterable[Iterable[Word]]) -> None:
        with self.plain_errors():
            self.send_packed_command([b"".join(self.pack_commands(commands))])

    def receive(self) -> Any:
        with self.plain_errors():
            return self.read_response()

    def ask(self, *words: Word) -> Any:
        self.send([words])
        return self.receive()

    def ask_all(self, commands: Iterable[Iterable[Word]]) -> list[Any]:
        """A hundred at a time."""
        waiting, replies = list(commands), []
        for first in range(0, len(waiting), 100):
            self.send(some := waiting[first:first + 100])
            replies += [self.receive() for _ in some]
        return replies

    def info(self, *sections: str) -> dict[str, str]:
        lines = self.encoder.decode(self.ask("INFO", *sections), force=True).splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)


def ask_all(port: int, commands: Iterable[Iterable[Word]]) -> list[Any]:
    with Client(port) as client:
        return client.ask_all(commands)


def ask(port: int, *words: Word) -> Any:
    return ask_all(port, [words])[0]


class Processes:
    """Servers by name. Each appends what it says to NAME.log in the directory."""

    def __init__(self, directory: str) -> None:
        os.makedirs(directory, exist_ok=True)
        self.directory = directory
        self.processes: dict[Any, subprocess.Popen[bytes]] = {}

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *unused: object) -> None:
        self.kill()

    def spawn(self, name: Any, *command: str, **options: Any) -> subprocess.Popen[bytes]:
        with open(self.log_path(name), "a") as log:
            self.processes[name] = subprocess.Popen(command, stdout=log, stderr=log, **options)
        return self.processes[name]

    def exit_code(self, name: Any, patience: float = PATIENCE_SECONDS) -> int:
        """Waits until it has ended."""
        code = self.processes[name].wait(patience)
        del self.processes[name]
        return code

    def stop(self, *names: Any, patience: float = PATIENCE_SECONDS) -> None:
        """Gracefully, so that a sanitizer can report leaks. Without names, all."""
        names = names or tuple(self.processes)
        for name in names:
            self.processes[name].terminate()
        for name in names:
            assert self.exit_code(name, patience) == 0, self.log(name)

    def kill(self, *names: Any) -> None:
        for name in names or tuple(self.processes):
            self.processes[name].kill()
            self.exit_code(name)

    def serve_by_flags(self, name: Any, program: str, *flags: str) -> None:
        """A node that founds freely, and whose file has nothing but the long timeouts."""
        file = pathlib.Path(self.directory, "timing.yaml")
        file.write_text(with_long_timeouts())
        self.spawn(name, program, "serve", "--config", str(file), "--founding", "always", *flags)

    def dialler(self, port: int) -> Any:
        """The name of the server that has the TCP connection with this local port, or None."""
        ending, table = f":{port:04X}", pathlib.Path("/proc/net/tcp").read_text()
        rows = [line.split() for line in table.splitlines() if ending in line]
        sockets = {f"socket:[{row[9]}]" for row in rows if row[1].endswith(ending)}
        for name, process in list(self.processes.items()):
            for descriptor in pathlib.Path(f"/proc/{process.pid}/fd").glob("*"):
                with contextlib.suppress(OSError):
                    if os.readlink(descriptor) in sockets:
                        return name
        return None

    def log_path(self, name: Any) -> pathlib.Path:
        return pathlib.Path(self.directory, f"{name}.log")

    def log(self, name: Any) -> str:
        return self.log_path(name).read_text()

    def await_log(self, name: Any, text: str, count: int = 1) -> None:
        wait_until(lambda: self.log(name).count(text) >= count, f"{name} has logged '{text}'")

    def reload(self, *names: Any, until: str = "has reloaded") -> None:
        before = {name: self.log(name).count(until) for name in names}
        for name in names:
            self.processes[name].send_signal(signal.SIGHUP)
        for name in names:
            self.await_log(name, until, before[name] + 1)


class Cluster(Processes):
    """Nodes n1, n2, ...; `settings` is more text for the founders' files, `place` for members."""

    def __init__(self, program: str, directory: str, count: int, settings: str = "",
                 place: str = "") -> None:
        super().__init__(directory)
        self.program, self.settings, self.place = program, settings, place
        self.ports = {f"n{i + 1}": tuple(free_ports(2)) for i in range(count)}  # clients, peers
        self.founders = list(self.ports)
        self.unmarked = set(self.founders)
        self.port = self.ports["n1"][0]
        self.address = f"127.0.0.1:{self.port}"
        self.login: tuple[str, ...] = ()

    def data(self, name: str) -> str:
        return f"{self.directory}/{name}"

    def place_of(self, name: str) -> str:
        return self.place

    def members(self) -> str:
        return "members:\n" + "".join(
            f"  - {{name: {one}, {self.place_of(one)}"
            f"client_address: '127.0.0.1:{self.ports[one][0]}', "
            f"address: '127.0.0.1:{self.ports[one][1]}'}}\n" for one in self.founders)

    def mark(self, name: str) -> None:
        """Its next start may found the cluster, by a ticket like that of `dunlin init`. Each
        founder gets one with its first file, unless it has a directory by then."""
        pathlib.Path(self.directory, f"{name}.yaml.founds").touch()

    def configure(self, name: str, text: str) -> None:
        """Writes NAME.yaml: where the node lives, and this text. A new name gets free ports."""
        if name not in self.ports:
            self.ports[name] = tuple(free_ports(2))
        if name in self.unmarked and not os.path.exists(self.data(name)):
            self.mark(name)
        self.unmarked.discard(name)
        clients, peers = self.ports[name]
        pathlib.Path(self.directory, f"{name}.yaml").write_text(
            f"node: {name}\ndirectory: {self.data(name)}\nlisten: 127.0.0.1:{clients}\n"
            f"listen_peers: 127.0.0.1:{peers}\n{with_long_timeouts(text)}")

    def serve(self, name: str, *options: str, program: str = "") -> None:
        """With its file as it is."""
        self.spawn(name, program or self.program, "serve", "--config",
                   f"{self.directory}/{name}.yaml", *options)

    def launch(self, name: str, *options: str) -> None:
        """A node that is no founder gets a file that lists no members."""
        shared = f"cluster: shop\npartitions: 16\n{self.settings}{self.members()}"
        self.configure(name, shared if name in self.founders else "")
        self.serve(name, *options)

    def start(self) -> None:
        for name in self.founders:
            self.launch(name)
        self.wait()

    def wait(self) -> None:
        for name in self.processes:
            wait_until(lambda: self.info(name)["partitions_not_held"] == "0", f"{name} is in sync")

    def info(self, name: str) -> dict[str, str]:
        with Client(self.ports[name][0], login=self.login) as client:
            return client.info()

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
