"""Real clusters whose TLS settings a test can change, and clients for them."""
import os
import signal
import socket
import ssl
import subprocess
from typing import Any

from real_cluster import (DUNLIN, PATIENCE_SECONDS, ClusterTest, ReplyError, Word, encode,
                          free_ports, wait_until)

PASSWORD = "correct-horse"


class Client:
    """One connection; in plain text without a context."""

    def __init__(self, port: int, context: ssl.SSLContext | None, logs_in: bool = True,
                 host: str = "127.0.0.1", login: tuple[str, ...] = (PASSWORD,)) -> None:
        self.socket = socket.create_connection((host, port), PATIENCE_SECONDS)
        if context is not None:
            self.socket = context.wrap_socket(self.socket, server_hostname=host)
        self.replies = self.socket.makefile("rb")
        try:
            if logs_in:
                self.ask("AUTH", *login)
        except (OSError, ReplyError):
            self.close()
            raise

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *unused: object) -> None:
        self.close()

    def close(self) -> None:
        self.replies.close()
        self.socket.close()

    def receive(self) -> bytes | None:
        line = self.replies.readline()
        if not line:
            raise ConnectionError("closed")
        if line[:1] == b"-":
            raise ReplyError(line.decode())
        if line[:1] != b"$":
            return line[1:-2]
        return None if int(line[1:]) < 0 else self.replies.read(int(line[1:]) + 2)[:-2]

    def ask(self, *words: Word) -> Any:
        self.socket.sendall(encode(*words))
        return self.receive()


class TlsTest(ClusterTest):
    """All files lie in one directory. The authority is ca.pem; the nodes trust trusted.pem."""

    def found(self, count: int, settings: str = "") -> None:
        ports = free_ports(2 * count)
        self.ports = {f"n{i + 1}": (ports[2 * i], ports[2 * i + 1]) for i in range(count)}
        self.names = list(self.ports)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.addCleanup(self.stop)
        self.settings = settings
        self.certificate("authority")
        self.trust("ca.pem")
        for name in self.names:
            self.certificate("node", name, "localhost")

    def path(self, name: str) -> str:
        return os.path.join(self.directory, name)

    def read(self, name: str) -> str:
        with open(self.path(name)) as file:
            return file.read()

    def write(self, name: str, text: str) -> None:
        with open(self.path(name), "w") as file:
            file.write(text)

    def certificate(self, *words: str, authority: str = ".") -> None:
        self.dunlin("certificate", *words, "--authority", self.path(authority))

    def trust(self, *authorities: str) -> None:
        self.write("trusted.pem", "".join(self.read(one) for one in authorities))

    def context(self, identity: str = "", authority: str = "trusted.pem") -> ssl.SSLContext:
        context = ssl.create_default_context(cafile=self.path(authority))
        if identity:
            context.load_cert_chain(self.path(f"{identity}.pem"), self.path(f"{identity}.key"))
        return context

    def configure(self, name: str, tls: dict[str, str] | None, more: str = "") -> None:
        """`tls` has what differs from the node's usual files and the defaults."""
        text = (f"node: {name}\ndirectory: {self.path(name)}\npassword: {PASSWORD}\n"
                f"listen: 127.0.0.1:{self.ports[name][0]}\n"
                f"listen_peers: 127.0.0.1:{self.ports[name][1]}\n{self.settings}{more}")
        if name in self.names:
            text += "partitions: 16\nmembers:\n" + "".join(
                f"  - {{name: {one}, client_address: '127.0.0.1:{self.ports[one][0]}', "
                f"address: '127.0.0.1:{self.ports[one][1]}'}}\n" for one in self.names)
        if tls is not None:
            tls = {"certificate": f"{name}.pem", "key": f"{name}.key",
                   "authority": "trusted.pem", **tls}
            text += "tls:\n" + "".join(f"  {key}: {value}\n" for key, value in tls.items())
        self.write(f"{name}.yaml", text)

    def launch(self, name: str, *options: str) -> None:
        with open(self.path(f"{name}.log"), "a") as log:
            self.processes[name] = subprocess.Popen(
                [DUNLIN, "serve", "--config", self.path(f"{name}.yaml"), *options], stderr=log)

    def start(self, tls: dict[str, str] | None) -> None:
        for name in self.names:
            self.configure(name, tls)
            self.launch(name)
        for name in self.names:
            self.await_log(name, "info: serves")
            self.await_log(name, "is linked", len(self.names) - 1)

    def stop(self) -> None:
        """Gracefully, so that a sanitizer can report leaks."""
        for process in self.processes.values():
            process.terminate()
        codes = {name: process.wait(PATIENCE_SECONDS) for name, process in self.processes.items()}
        for name, code in codes.items():
            self.assertEqual(code, 0, self.read(f"{name}.log"))

    def logged(self, name: str, text: str) -> int:
        return self.read(f"{name}.log").count(text)

    def await_log(self, name: str, text: str, count: int = 1) -> None:
        wait_until(lambda: self.logged(name, text) >= count, f"{name} has logged '{text}'")

    def reload(self, *names: str, until: str = "has reloaded") -> None:
        before = {name: self.logged(name, until) for name in names}
        for name in names:
            self.processes[name].send_signal(signal.SIGHUP)
        for name in names:
            self.await_log(name, until, before[name] + 1)

    def client(self, name: str, context: ssl.SSLContext | None, logs_in: bool = True) -> Client:
        client = Client(self.ports[name][0], context, logs_in)
        self.addCleanup(client.close)
        return client

    def info(self, name: str, context: ssl.SSLContext | None) -> dict[str, str]:
        with Client(self.ports[name][0], context) as client:
            lines = client.ask("INFO").decode().splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def await_sync(self, context: ssl.SSLContext | None) -> None:
        for name in self.names:
            wait_until(lambda: self.info(name, context)["partitions_not_held"] == "0",
                       f"{name} is in sync")
