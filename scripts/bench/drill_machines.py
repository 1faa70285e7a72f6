"""The machines of the drills: a cluster of `dunlin init`, with a loopback address for each node."""
import json
import random
import re
import shlex
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from soak_clients import Connection, Failure

PORT = 7000


class Machines:
    """Node nN runs on the host 127.X.Y.N. Commands run where the files of `dunlin init` are."""

    def __init__(self, program: Path, directory: Path, patience: float) -> None:
        directory.mkdir()
        self.program, self.directory, self.patience = program, directory, patience
        self.network = f"127.{random.randrange(1, 255)}.{random.randrange(100, 255)}"
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.hosts: dict[str, str] = {}
        self.racks: dict[str, str] = {}
        self.members: list[str] = []  # those that are meant to serve now
        self.flags: list[str] = []  # of each start from now on

    def __enter__(self) -> "Machines":
        return self

    def __exit__(self, *unused: object) -> None:
        for name in list(self.processes):
            self.kill(name)

    def run(self, line: str, codes: tuple[int, ...] = (0,)) -> tuple[int, str]:
        """`line` is what follows `dunlin`. $A has the options that reach the cluster."""
        access = "".join(f"--address {self.hosts[name]}:{PORT} " for name in self.members[:2])
        words = shlex.split(line.replace("$A", access + "--password-file admin.password"))
        try:
            done = subprocess.run([self.program, *words], cwd=self.directory, text=True,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, timeout=self.patience)
        except subprocess.TimeoutExpired:
            raise Failure(f"`dunlin {line}` does not end") from None
        with open(self.directory / "operator.log", "a") as log:
            log.write(f"{time.strftime('%T')} $ dunlin {line}\n{done.stdout}\n")
        if done.returncode not in codes:
            raise Failure(f"`dunlin {line}` exits with {done.returncode}:\n{done.stdout}")
        return done.returncode, done.stdout

    def wait_until(self, condition: Callable[[], bool], what: str, pause: float = 0.05) -> None:
        until = time.monotonic() + self.patience
        while not condition():
            for name, process in self.processes.items():
                if name in self.members and process.poll() is not None:
                    raise Failure(f"{name} has exited with {process.returncode}")
            if time.monotonic() > until:
                raise Failure(f"waited in vain until {what}")
            time.sleep(pause)

    def await_health(self) -> None:
        self.wait_until(lambda: self.run("cluster health $A", (0, 1, 3, 4))[0] == 0,
                        "the cluster is healthy", 1)

    def is_whole(self, hints_at_most: int) -> bool:
        """Healthy but for a few hints: on a busy machine hedged writes leave new ones all the
        time."""
        status = json.loads(self.run("cluster health --json $A", (0, 1, 3, 4))[1])
        nodes = status["nodes"]
        return (len(nodes) == len(self.members) and not status["moves_wait"]
                and sum(node["hints_due"] for node in nodes) <= hints_at_most
                and all(node["state"] == "up" and node["partitions_to_fetch"] == 0
                        and node["partitions_to_compare"] == 0 for node in nodes))

    def log(self, name: str) -> str:
        return (self.directory / f"{name}.log").read_text()

    def edit(self, name: str, pattern: str, replacement: str) -> None:
        path = self.directory / f"{name}.yaml"
        path.write_text(re.sub(pattern, replacement, path.read_text(), flags=re.M))

    def connect(self, name: str, patience: float) -> Connection:
        """As the user `app`."""
        connection = Connection(PORT, self.hosts[name])
        connection.socket.settimeout(patience)
        connection.send([("AUTH", "app", (self.directory / "app.password").read_text().strip())])
        if connection.reply() != b"OK":
            raise ConnectionError(f"{name} refuses the login: {connection.last_line!r}")
        return connection

    def new_name(self, rack: str) -> str:
        name = f"n{len(self.hosts) + 1}"
        self.hosts[name], self.racks[name] = f"{self.network}.{name[1:]}", rack
        return name

    def found(self, racks: str) -> None:
        """A node for each letter, in the rack of that name."""
        names = [self.new_name(rack) for rack in racks]
        self.run(f"init {' '.join(self.hosts.values())} --dir {shlex.quote(str(self.directory))}")
        for name in names:
            for member, rack in self.racks.items():
                self.edit(name, f'^  - name: "{member}"$', rf"\g<0>\n    rack: {rack}")
            self.start(name)
        self.await_health()

    def spawn(self, name: str) -> None:
        flags = [flag.replace("NAME", name) for flag in self.flags]
        with open(self.directory / f"{name}.log", "a") as log:
            self.processes[name] = subprocess.Popen(
                [str(self.program), "serve", "--config", f"{name}.yaml", *flags],
                cwd=self.directory, stdout=log, stderr=log)

    def start(self, name: str) -> None:
        """Returns when `systemctl start` would: once the node has replayed its log."""
        path = self.directory / f"{name}.log"
        before = self.log(name).count("info: serves") if path.exists() else 0
        self.spawn(name)
        self.wait_until(lambda: self.log(name).count("info: serves") > before
                        or self.processes[name].poll() is not None, f"{name} serves")
        self.members.append(name)

    def add(self, rack: str) -> str:
        """Starts a new machine, which plans its own joining."""
        name = self.new_name(rack)
        self.run(f"init {name}={self.hosts[name]} --join n1.yaml")
        self.spawn(name)
        self.wait_until(lambda: "is planned" in self.log(name), f"{name} is planned")
        return name

    def signal(self, name: str, number: signal.Signals) -> None:
        if name in self.members:
            self.members.remove(name)
        self.processes[name].send_signal(number)

    def await_exit(self, name: str) -> None:
        self.wait_until(lambda: self.processes[name].poll() is not None, f"{name} has exited")
        if (code := self.processes.pop(name).returncode) != 0:
            raise Failure(f"{name} has exited with {code}")

    def stop(self, name: str) -> None:
        self.signal(name, signal.SIGTERM)
        self.await_exit(name)

    def kill(self, name: str) -> None:
        self.signal(name, signal.SIGKILL)
        self.processes.pop(name).wait()

    def silence(self, name: str) -> None:
        """A machine that loses its power closes no connection."""
        self.signal(name, signal.SIGSTOP)

    def lose_disk(self, name: str) -> None:
        if name in self.processes:
            self.kill(name)
        shutil.rmtree(self.directory / name)
