"""Real clusters whose TLS settings a test can change, and clients for them."""
import os
import ssl

from real_cluster import Client, Cluster, ClusterTest, wait_until

PASSWORD = "correct-horse"


class TlsTest(ClusterTest):
    """All files lie in one directory. The authority is ca.pem; the nodes trust trusted.pem."""

    def found(self, count: int, settings: str = "") -> None:
        self.nodes = self.enterContext(Cluster(self.directory, count))
        self.ports, self.names = self.nodes.ports, self.nodes.founders
        self.processes, self.launch = self.nodes.processes, self.nodes.serve
        self.await_log, self.reload = self.nodes.await_log, self.nodes.reload
        self.addCleanup(self.nodes.stop)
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
        text = f"password: {PASSWORD}\n{self.settings}{more}"
        if name in self.names:
            text += f"partitions: 16\n{self.nodes.members()}"
        if tls is not None:
            tls = {"certificate": f"{name}.pem", "key": f"{name}.key",
                   "authority": "trusted.pem", **tls}
            text += "tls:\n" + "".join(f"  {key}: {value}\n" for key, value in tls.items())
        self.nodes.configure(name, text)

    def start(self, tls: dict[str, str] | None) -> None:
        for name in self.names:
            self.configure(name, tls)
            self.launch(name)
        for name in self.names:
            self.await_log(name, "info: serves")
            self.await_log(name, "is linked", len(self.names) - 1)

    def logged(self, name: str, text: str) -> int:
        return self.nodes.log(name).count(text)

    def client(self, name: str, context: ssl.SSLContext | None, logs_in: bool = True) -> Client:
        return self.enterContext(Client(self.ports[name][0], context, login=[PASSWORD] * logs_in))

    def info(self, name: str, context: ssl.SSLContext | None) -> dict[str, str]:
        with Client(self.ports[name][0], context, login=[PASSWORD]) as client:
            return client.info()

    def await_sync(self, context: ssl.SSLContext | None) -> None:
        for name in self.names:
            wait_until(lambda: self.info(name, context)["partitions_not_held"] == "0",
                       f"{name} is in sync")
