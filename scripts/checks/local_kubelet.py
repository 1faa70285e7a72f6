"""Plays scheduler and kubelet for a real API server, with local processes as the containers.

A pod runs the command of its own specification, with its volumes, and is ready by its own probe.
Host names and ports become ports on loopback, and the image's name chooses the program. Whenever
Kubernetes stops a pod, it checks that the cluster could spare it.
"""
import re
import shutil
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from control_plane import NAMESPACE, PODS, ControlPlane
from local_servers import Client, ReplyError, expect, fetch, free_ports

PASSWORD = "correct horse"
SECRET = {"password": PASSWORD, "peer-secret": "battery staple"}
CLIENTS, PEERS, METRICS = 7000, 8000, 9100


@dataclass
class Container:
    pod: Any
    is_ready: bool | None = None
    is_stopping: bool = False
    has_crashed: bool = False


class Kubelet:
    def __init__(self, plane: ControlPlane, processes: Any, images: dict[str, Path]) -> None:
        self.plane, self.processes, self.images = plane, processes, images
        self.containers: dict[str, Container] = {}
        self.ports: dict[str, dict[int, int]] = {}
        self.members: set[str] = set()  # pods that have been ready
        self.powered_off: set[str] = set()
        self.may_crash = False
        self.stopped: list[str] = []  # by Kubernetes, in this order

    # --- what a container sees

    def port(self, pod: str, port: int) -> int:
        if pod not in self.ports:
            self.ports[pod] = dict(zip((CLIENTS, PEERS, METRICS), free_ports(3)))
        return self.ports[pod][port]

    def root(self, pod: str) -> Path:
        return Path(self.processes.directory, pod)

    def localize(self, pod: str, text: str) -> str:
        """The Service's name leads to one other pod, a ready one if there is any."""
        others = sorted(set(self.containers) - {pod},
                        key=lambda name: (not self.containers[name].is_ready, name))
        hosts = {"0.0.0.0": pod, "dunlin": (others + [pod])[0]}

        def address(found: re.Match[str]) -> str:
            host = hosts.get(found[1], found[1].removesuffix(".dunlin"))
            return f"127.0.0.1:{self.port(host, int(found[2]))}"
        text = text.replace("$(POD_NAME)", pod)
        for mount in self.container_of(pod)["volumeMounts"]:
            text = text.replace(mount["mountPath"], f"{self.root(pod)}/{mount['name']}")
        return re.sub(r"(0\.0\.0\.0|dunlin-\d+\.dunlin|dunlin):(\d{4})\b", address, text)

    def container_of(self, pod: str) -> Any:
        return self.containers[pod].pod["spec"]["containers"][0]

    def files_of(self, pod: Any, volume: Any) -> dict[str, str]:
        if "configMap" in volume:
            path = f"/api/v1/namespaces/{NAMESPACE}/configmaps/{volume['configMap']['name']}"
            status, found = self.plane.ask("GET", path)
            expect(status == 200, f"{pod['metadata']['name']} lacks its ConfigMap")
            return dict(found["data"])
        if "downwardAPI" in volume:
            annotations = pod["metadata"]["annotations"]
            return {item["path"]: annotations[item["fieldRef"]["fieldPath"].split("'")[1]]
                    for item in volume["downwardAPI"]["items"]}
        return SECRET if "secret" in volume else {}

    def start(self, name: str) -> None:
        """An image that is not known cannot be pulled, so its pod stays pending."""
        pod, container = self.containers[name].pod, self.container_of(name)
        if (container["image"] not in self.images or name in self.powered_off
                or self.containers[name].has_crashed):
            return
        for volume in pod["spec"]["volumes"]:
            folder = self.root(name) / volume["name"]
            folder.mkdir(parents=True, exist_ok=True)
            for file, text in self.files_of(pod, volume).items():
                (folder / file).touch(0o600)
                (folder / file).write_text(self.localize(name, text))
        self.processes.spawn(name, str(self.images[container["image"]]),
                             *(self.localize(name, word) for word in container["args"]), env={})

    # --- what is true of the cluster

    def client(self, name: str) -> Any:
        return Client(self.port(name, CLIENTS), login=[PASSWORD])

    def info(self, name: str) -> dict[str, str]:
        """Empty when the pod does not answer."""
        try:
            with self.client(name) as client:
                return dict(client.info())
        except (OSError, ReplyError):
            return {}

    def check_spared(self, name: str) -> None:
        for other in sorted(self.members - {name}):
            runs = other in self.containers and not self.containers[other].is_stopping
            info = self.info(other) if runs else {}
            expect(info, f"Kubernetes stops {name} while {other} is down")
            expect(info["partitions_not_held"] == "0",
                   f"Kubernetes stops {name} while {other} is being refilled")

    # --- one look at all pods

    def stop(self, name: str) -> None:
        container, process = self.containers[name], self.processes.processes.get(name)
        if not container.is_stopping:
            container.is_stopping = True
            self.stopped.append(name)
            if process is not None:
                self.check_spared(name)
                process.terminate()
        if process is None or process.poll() is not None:
            self.processes.processes.pop(name, None)
            self.plane.ask("DELETE", f"{PODS}/{name}", {"gracePeriodSeconds": 0})
            del self.containers[name]

    def report(self, name: str) -> None:
        container, process = self.containers[name], self.processes.processes.get(name)
        if process is not None and process.poll() is not None:
            expect(self.may_crash, f"{name} has exited:\n{self.processes.log(name)[-600:]}")
            del self.processes.processes[name]
            container.has_crashed, container.is_ready, process = True, None, None
        path = self.container_of(name)["readinessProbe"]["httpGet"]["path"]
        is_ready = process is not None and fetch(self.port(name, METRICS), path)[0] == 200
        if is_ready == container.is_ready:
            return
        container.is_ready = is_ready
        self.members |= {name} if is_ready else set()
        is_pulled = self.container_of(name)["image"] in self.images
        condition = {"type": "Ready", "status": str(is_ready),
                     "lastTransitionTime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())}
        state = {"waiting": {"reason": "CrashLoopBackOff"}} if container.has_crashed else {}
        self.plane.ask("PATCH", f"{PODS}/{name}/status", {"status": {
            "phase": "Running" if is_pulled else "Pending", "conditions": [condition],
            "containerStatuses": [{"name": "dunlin", "state": state}]}})

    def sync(self) -> None:
        for pod in self.plane.ask("GET", PODS)[1]["items"]:
            name = pod["metadata"]["name"]
            if name not in self.containers:
                self.plane.ask("POST", f"{PODS}/{name}/binding", {
                    "metadata": {"name": name}, "target": {"name": f"machine-of-{name}"}})
                self.containers[name] = Container(pod)
            if "deletionTimestamp" in pod["metadata"]:
                self.stop(name)
                continue
            if name not in self.processes.processes:
                self.start(name)
            self.report(name)

    def power_off(self, name: str, loses_volume: bool = False) -> None:
        """The same pod starts again at the first sync() after power_on()."""
        self.powered_off.add(name)
        self.processes.kill(name)
        self.report(name)
        if loses_volume:
            shutil.rmtree(self.root(name))

    def power_on(self, name: str) -> None:
        self.powered_off.remove(name)
