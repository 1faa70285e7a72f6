"""Plays Kubernetes for the StatefulSet of a manifest, with local processes as its pods.

A pod runs the container's command with its environment and volumes. Only ports and mount paths are
replaced. The program is dunlin_other_host, which gives each pod its own address and resolves names
from a file. Each start of a pod has a new address.
"""
import http.client
import os
import random
import re
import shutil
import subprocess
from collections.abc import Iterable
from typing import Any

import yaml

from real_cluster import DUNLIN, PATIENCE_SECONDS, Client, Processes, free_ports, wait_until

PASSWORD = "correct horse"


def read_manifest(path: str) -> dict[tuple[str, str], Any]:
    with open(path) as file:
        return {(one["kind"], one["metadata"]["name"]): one for one in yaml.safe_load_all(file)}


class Pods(Processes):
    def __init__(self, manifest: str, directory: str, settings: dict[str, Any]) -> None:
        """`settings` replace those of the nodes' file."""
        super().__init__(directory)
        self.objects, self.settings = read_manifest(manifest), dict(settings)
        self.secret = {"password": PASSWORD, "peer-secret": "battery staple"}
        self.set = self.objects["StatefulSet", "dunlin"]["spec"]
        self.pod = self.set["template"]["spec"]
        (self.container,) = self.pod["containers"]
        named = {port["name"]: port["containerPort"] for port in self.container["ports"]}
        self.local_ports = dict(zip(named.values(), free_ports(len(named))))
        self.ports = {name: self.local_ports[number] for name, number in named.items()}
        self.network = f"127.{random.randrange(1, 255)}.{random.randrange(256)}"
        self.variables: dict[str, str] = {}
        self.starts = 0
        self.addresses: dict[int, str] = {}

    def root(self, number: int) -> str:
        return f"{self.directory}/dunlin-{number}"

    def localize(self, number: int, text: str) -> str:
        for mount in self.container["volumeMounts"]:
            text = text.replace(mount["mountPath"], f"{self.root(number)}/{mount['name']}")
        return re.sub(r":(\d+)\b", lambda port: f":{self.local_ports[int(port[1])]}", text)

    def node_file(self, number: int, field: str) -> str:
        name = re.fullmatch(r"metadata.annotations\['(.*)'\]", field)[1]
        text = self.set["template"]["metadata"]["annotations"][name]
        return yaml.safe_dump({**yaml.safe_load(self.localize(number, text)), **self.settings})

    def mount(self, number: int) -> None:
        for claim in self.set["volumeClaimTemplates"]:
            volume = f"{self.root(number)}/{claim['metadata']['name']}"
            os.makedirs(f"{volume}/lost+found", exist_ok=True)
        for volume in self.pod["volumes"]:
            files = self.secret
            if "downwardAPI" in volume:
                files = {item["path"]: self.node_file(number, item["fieldRef"]["fieldPath"])
                         for item in volume["downwardAPI"]["items"]}
            os.makedirs(f"{self.root(number)}/{volume['name']}", exist_ok=True)
            for name, text in files.items():
                with open(f"{self.root(number)}/{volume['name']}/{name}", "w") as file:
                    file.write(text)

    def environment(self, number: int) -> dict[str, str]:
        values = {**os.environ, "DUNLIN_HOST": self.directory, "DUNLIN_POD": self.addresses[number]}
        values.update({name: self.localize(number, text) for name, text in self.variables.items()})
        for entry in self.container["env"]:
            source = entry["valueFrom"]
            values[entry["name"]] = (
                self.secret[source["secretKeyRef"]["key"]] if "secretKeyRef" in source
                else {"metadata.name": f"dunlin-{number}"}[source["fieldRef"]["fieldPath"]])
        return values

    def command(self, number: int, words: list[str]) -> list[str]:
        values = self.environment(number)
        assert words[0] == "dunlin"
        return [DUNLIN] + [self.localize(number, re.sub(r"\$\((\w+)\)", lambda m: values[m[1]], w))
                           for w in words[1:]]

    def publish(self) -> None:
        """The DNS records of the headless Service."""
        name = self.set["serviceName"]
        takes_all = self.objects["Service", name]["spec"].get("publishNotReadyAddresses")
        listed = {number: address for number, address in sorted(self.addresses.items())
                  if takes_all or self.probe(number, "readinessProbe")}
        with open(f"{self.directory}/names.new", "w") as file:
            file.writelines(f"dunlin-{number}.{name} {at}\n" for number, at in listed.items())
            if listed:
                file.write(f"{name} {','.join(listed.values())}\n")
        os.rename(f"{self.directory}/names.new", f"{self.directory}/names")

    def start(self, *numbers: int, publish: bool = True) -> None:
        for number in numbers:
            self.starts += 1
            self.addresses[number] = f"{self.network}.{self.starts}"
            self.mount(number)
            words = self.command(number, self.container["command"] + self.container["args"])
            self.log_path(number).unlink(missing_ok=True)
            self.spawn(number, *words, env=self.environment(number))
        if publish:
            self.publish()

    def delete(self, *numbers: int, with_volume: bool = False) -> None:
        for number in numbers:
            self.stop(number, patience=self.pod["terminationGracePeriodSeconds"])
            del self.addresses[number]
            if with_volume:
                shutil.rmtree(self.root(number))
        self.publish()

    def execute(self, number: int, words: list[str]) -> str:
        done = subprocess.run(self.command(number, words), env=self.environment(number), text=True,
                              capture_output=True, timeout=PATIENCE_SECONDS)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def probe(self, number: int, kind: str) -> bool:
        request = self.container[kind]["httpGet"]
        connection = http.client.HTTPConnection(self.addresses[number], self.ports[request["port"]])
        try:
            connection.request("GET", request["path"])
            return connection.getresponse().status == 200
        except OSError:
            return False
        finally:
            connection.close()

    def client(self, number: int) -> Client:
        return Client(self.ports["clients"], host=self.addresses[number], login=[PASSWORD])

    def ask_all(self, number: int, commands: Iterable[Iterable[str]]) -> list[Any]:
        with self.client(number) as client:
            return client.ask_all(commands)

    def info(self, number: int) -> dict[str, str]:
        with self.client(number) as client:
            return client.info()

    def settle(self) -> None:
        for number in self.processes:
            wait_until(lambda: self.probe(number, "readinessProbe")
                       and self.info(number)["partitions_not_held"] == "0",
                       f"dunlin-{number} is ready and in sync")
