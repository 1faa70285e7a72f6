"""Relays between real nodes, so that a test can break their links but not those of clients."""
import contextlib
import socket
import threading
import time

from real_cluster import Cluster


def in_background(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


class DividedCluster(Cluster):
    """No byte passes a link that has all nodes of `cut` among its ends. So one name cuts that node
    off from its peers, and two names break the link between them. Nor does any pass between the
    nodes of `side` and the others."""

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.cut = set()
        self.side = set()
        self.relays = {name: socket.create_server(("127.0.0.1", 0)) for name in self.ports}
        for name in self.ports:
            in_background(self.accept, name)

    def launch(self, name, *options):
        """With enough partitions for a node to recognize the connections of a cluster client."""
        members = self.members()
        for one, relay in self.relays.items():
            members = members.replace(f":{self.ports[one][1]}'", f":{relay.getsockname()[1]}'")
        self.configure(name, f"cluster: shop\n{self.settings}{members}")
        self.serve(name, *options)

    def accept(self, name):
        while True:
            near, (_, port) = self.relays[name].accept()
            try:
                ends = {name, self.dialler(port)} - {None}
                far = socket.create_connection(("127.0.0.1", self.ports[name][1]))
            except OSError:
                near.close()
                continue
            in_background(self.carry, ends, near, far)
            in_background(self.carry, ends, far, near)

    def carry(self, ends, source, target):
        with source, contextlib.suppress(OSError):
            source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(65536):
                while set() < self.cut <= ends or (ends & self.side and ends - self.side):
                    time.sleep(0.05)
                target.sendall(data)
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)
