"""Machines with the Debian package, played on one host, for clusters of `dunlin init`.

Command lines are given as an operator types them. 10.0.0.N and 10.0.1.N become loopback addresses
that the test has for itself, /etc/dunlin and /var/lib/dunlin lie in its directory, and `systemctl`
does what the packaged unit says.
"""
import os
import pathlib
import random
import re
import shlex
import shutil
import socket
import ssl
import subprocess
import urllib.request

from real_cluster import DUNLIN, PATIENCE_SECONDS, Client, ClusterTest, with_long_timeouts

ROOT = pathlib.Path(__file__).resolve().parents[3]
UNIT = (ROOT / "server/packaging/dunlin.service.in").read_text()


class Service:
    """dunlin@NAME.service. `status` is what `systemctl status` would show."""

    def __init__(self, machines: "MachinesTest", name: str) -> None:
        self.machines, self.name, self.status = machines, name, ""
        self.path = f"{machines.directory}/{name}.notify"
        self.manager = machines.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        self.manager.bind(self.path)
        self.manager.settimeout(0.1)
        self.servers = machines.servers

    def lines(self, key: str) -> list[str]:
        return [self.machines.localize(re.sub("@CONFIG@|@STATE@", self.name, line))
                for line in re.findall(f"^{key}=(.*)", UNIT, re.M)]

    def environment(self) -> dict[str, str]:
        return {**os.environ, "NOTIFY_SOCKET": self.path,
                **dict(line.split("=", 1) for line in self.lines("Environment"))}

    def hear(self) -> list[str]:
        try:
            said = self.manager.recv(4096).decode().split("\n")
        except TimeoutError:
            return []
        self.status = dict(line.split("=", 1) for line in said).get("STATUS", self.status)
        return said

    def launch(self) -> None:
        while self.hear():
            pass
        (directory,), (command,) = self.lines("WorkingDirectory"), self.lines("ExecStart")
        os.makedirs(directory, exist_ok=True)
        (runtime,) = self.lines("RuntimeDirectory")
        runtime = self.machines.localize(f"/run/{runtime}")
        shutil.rmtree(runtime, ignore_errors=True)
        os.makedirs(runtime)
        self.process = self.servers.spawn(self.name, *shlex.split(command), cwd=directory,
                                          env=self.environment())

    def start(self) -> None:
        self.launch()
        for _ in range(10 * PATIENCE_SECONDS):
            if "READY=1" in self.hear():
                return
            assert self.process.poll() is None, self.log()
        raise AssertionError(f"`systemctl start` does not return:\n{self.log()}")

    def reload(self) -> bool:
        return all(subprocess.run(shlex.split(line.replace("${MAINPID}", str(self.process.pid))),
                                  env=self.environment(), capture_output=True).returncode == 0
                   for line in self.lines("ExecReload"))

    def stop(self) -> None:
        self.servers.stop(self.name)

    def restart(self) -> None:
        self.stop()
        self.start()

    def kill(self) -> None:
        self.servers.kill(self.name)

    def log(self) -> str:
        return self.servers.log(self.name)


class MachinesTest(ClusterTest):
    """Commands run in the directory `shop`, which has the files of `dunlin init`."""

    def setUp(self) -> None:
        super().setUp()
        self.network = f"127.{random.randrange(1, 255)}.{random.randrange(10, 25)}"
        self.shop, self.etc, self.lib = (pathlib.Path(self.directory, name)
                                         for name in ("shop", "etc", "lib"))
        self.shop.mkdir()
        self.etc.mkdir()
        self.services: dict[str, Service] = {}
        self.access = ""

    def localize(self, text: str) -> str:
        text = re.sub(r"\b10\.0\.([01]\.\d)", rf"{self.network}\1", text)
        text = text.replace("/etc/dunlin", str(self.etc)).replace("/var/lib/dunlin", str(self.lib))
        text = text.replace("/run/dunlin", f"{self.directory}/run")
        text = text.replace("/usr/libexec/dunlin", str(ROOT / "server/packaging"))
        return text.replace("/usr/bin/dunlin", DUNLIN).replace(" -g dunlin", "")

    def service(self, name: str) -> Service:
        if name not in self.services:
            self.services[name] = Service(self, name)
        return self.services[name]

    def shell(self, line: str, code: int | None = 0) -> str:
        """What it printed. $A has the options that reach the cluster."""
        if found := re.fullmatch(r"systemctl (enable --now|\w+) dunlin@([\w-]+)", line):
            done = getattr(self.service(found[2]), found[1].replace("enable --now", "start"))()
            self.assertEqual(done is False, code != 0, self.service(found[2]).log())
            return ""
        environment = {**os.environ, "A": self.localize(self.access),
                       "PATH": f"{os.path.dirname(DUNLIN)}:{os.environ['PATH']}"}
        ran = subprocess.run(["bash", "-ec", self.localize(line)], cwd=self.shop, env=environment,
                             stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
                             stderr=subprocess.STDOUT, timeout=PATIENCE_SECONDS)
        if code is not None:
            self.assertEqual(ran.returncode, code, f"{line}\n{ran.stdout}")
        return ran.stdout

    def install(self, name: str) -> None:
        certificates = f"ca.pem {name}.pem {name}.key" if (self.shop / "ca.pem").exists() else ""
        self.shell(f"install -m 640 -g dunlin {name}.yaml {certificates} /etc/dunlin/")
        self.shell(f"systemctl enable --now dunlin@{name}")

    def edit(self, path: pathlib.Path, old: str, new: str) -> None:
        text = path.read_text()
        self.assertIn(self.localize(old), text)
        path.write_text(text.replace(self.localize(old), self.localize(new)))

    def found(self, tls: bool, settings: str = "", count: int = 3) -> None:
        hosts = " ".join(f"10.0.0.{i + 1}" for i in range(count))
        self.shell(f"dunlin init {hosts} --dir /var/lib/dunlin {'--tls' * tls}")
        self.access = ("--address 10.0.0.1:7000 --password-file admin.password" +
                       " --tls-authority ca.pem" * tls)
        settings = with_long_timeouts(settings)
        for name in (f"n{i + 1}" for i in range(count)):
            self.edit(self.shop / f"{name}.yaml", "#listen_metrics", f"{settings}listen_metrics")
            self.install(name)
        self.shell("dunlin serve --config n1.yaml --found")
        self.shell("dunlin cluster health --wait 2m $A")

    def application(self, host: str) -> Client:
        """Logged in as `app`."""
        authority = self.shop / "ca.pem"
        context = ssl.create_default_context(cafile=authority) if authority.exists() else None
        password = (self.shop / "app.password").read_text().strip()
        return Client(7000, context, host=self.localize(host), login=("app", password))

    def metrics(self, host: str) -> str:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(self.localize(f"http://{host}:7900/metrics"), timeout=60) as answer:
            return str(answer.read().decode())
