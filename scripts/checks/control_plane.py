"""etcd, the API server and the controllers of Kubernetes, on loopback, with credentials of their
own. There is no scheduler, kubelet or cloud provider: local_kubelet.py plays the first two."""
import http.client
import json
import os
import secrets
import shutil
import ssl
import subprocess
from pathlib import Path
from typing import Any

from local_servers import ROOT, Failure, expect, free_ports, wait_for

NAMESPACE = "shop"
PODS = f"/api/v1/namespaces/{NAMESPACE}/pods"
CONTROLLERS = "statefulset,disruption,serviceaccount"


def install(version: str) -> Path:
    """Debian has no Kubernetes servers, so they come from conda-forge, into build/kubernetes."""
    prefix = ROOT / "build/kubernetes" / version
    if not (prefix / "bin/kube-apiserver").exists():
        expect(shutil.which("micromamba"),
               f"Kubernetes {version} and etcd come from conda-forge: install micromamba first")
        done = subprocess.run(["micromamba", "create", "-y", "-q", "-p", str(prefix),
                               "--override-channels", "-c", "conda-forge", "etcd",
                               f"kubernetes-server={version}", f"kubernetes-client={version}"])
        expect(done.returncode == 0, f"micromamba could not install Kubernetes {version}")
    return prefix / "bin"


class ControlPlane:
    def __init__(self, programs: Path, servers: Any) -> None:
        self.programs, self.servers, self.folder = programs, servers, Path(servers.directory)
        self.token = secrets.token_hex(16)
        (self.port,) = free_ports(1)
        self.key, self.certificate = self.folder / "api.key", self.folder / "api.pem"
        # Nothing of the caller's, which may name a real cluster or a proxy.
        self.environment = {"PATH": f"{programs}:{os.defpath}", "HOME": str(self.folder),
                            "KUBECONFIG": str(self.folder / "kubeconfig")}
        self.write_credentials()
        self.tls = ssl.create_default_context(cafile=self.certificate)
        self.start_servers()
        self.kubectl("create", "namespace", NAMESPACE)
        self.kubectl("label", "namespace", NAMESPACE,
                     "pod-security.kubernetes.io/enforce=restricted",
                     "pod-security.kubernetes.io/warn=restricted")

    def write_credentials(self) -> None:
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", self.key, "-out",
                        self.certificate, "-subj", "/CN=api", "-addext",
                        "subjectAltName=IP:127.0.0.1"], check=True, capture_output=True)
        (self.folder / "tokens").write_text(f"{self.token},admin,1,system:masters\n")
        cluster = {"server": f"https://127.0.0.1:{self.port}",
                   "certificate-authority": str(self.certificate)}
        context = {"cluster": "local", "user": "admin", "namespace": NAMESPACE}
        Path(self.environment["KUBECONFIG"]).write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "local",
            "clusters": [{"name": "local", "cluster": cluster}],
            "users": [{"name": "admin", "user": {"token": self.token}}],
            "contexts": [{"name": "local", "context": context}]}))

    def spawn(self, name: str, *options: str) -> None:
        self.servers.spawn(name, str(self.programs / name), *options, env=self.environment,
                           cwd=self.folder)

    def start_servers(self) -> None:
        clients, peers = (f"http://127.0.0.1:{port}" for port in free_ports(2))
        self.spawn("etcd", "--data-dir=etcd", f"--listen-client-urls={clients}",
                   f"--advertise-client-urls={clients}", f"--listen-peer-urls={peers}",
                   f"--initial-advertise-peer-urls={peers}", f"--initial-cluster=default={peers}")
        self.spawn("kube-apiserver", f"--etcd-servers={clients}", "--bind-address=127.0.0.1",
                   "--advertise-address=127.0.0.1", f"--secure-port={self.port}",
                   "--endpoint-reconciler-type=none", f"--tls-cert-file={self.certificate}",
                   f"--tls-private-key-file={self.key}", "--token-auth-file=tokens",
                   "--authorization-mode=RBAC", f"--service-account-key-file={self.certificate}",
                   f"--service-account-signing-key-file={self.key}",
                   "--service-account-issuer=https://127.0.0.1",
                   "--service-cluster-ip-range=10.96.0.0/24")
        wait_for("the API server is ready", self.is_ready)
        self.spawn("kube-controller-manager", f"--kubeconfig={self.environment['KUBECONFIG']}",
                   "--bind-address=127.0.0.1", "--secure-port=0", "--leader-elect=false",
                   f"--controllers={CONTROLLERS}")

    def is_ready(self) -> bool:
        for name, process in self.servers.processes.items():
            if process.poll() is not None:
                raise Failure(f"{name} has ended:\n{self.servers.log(name)[-2000:]}")
        try:
            return self.ask("GET", "/readyz")[0] == 200
        except OSError:
            return False

    def ask(self, method: str, path: str, body: object = None) -> tuple[int, Any]:
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, timeout=120,
                                                 context=self.tls)
        try:
            connection.request(method, path, None if body is None else json.dumps(body),
                               {"Authorization": f"Bearer {self.token}", "Content-Type": kind})
            answer = connection.getresponse()
            text = answer.read()
            return answer.status, json.loads(text) if text.startswith(b"{") else text
        finally:
            connection.close()

    def kubectl(self, *words: str, given: str = "") -> str:
        done = subprocess.run([str(self.programs / "kubectl"), *words], env=self.environment,
                              input=given, capture_output=True, text=True, timeout=300)
        expect(done.returncode == 0, f"kubectl {' '.join(words)}: {done.stderr}")
        return done.stdout

    def evict(self, pod: str) -> bool:
        """As a drain does. False when the disruption budget forbids it."""
        status, answer = self.ask("POST", f"{PODS}/{pod}/eviction", {
            "apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}})
        expect(status in (201, 429), f"the eviction of {pod} is answered {answer}")
        return status == 201
