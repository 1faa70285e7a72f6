#!/usr/bin/env python3
"""A node of another release is named as such.

    tests/releases/other_version_test.py build/release/bin/dunlin
"""
import json
import os
import socket
import subprocess
import sys
import tempfile
import threading
import unittest

sys.dont_write_bytecode = True
from nodes import LAST_VERSION, PATIENCE_SECONDS, Cluster, until  # noqa: E402

DUNLIN = os.path.abspath(sys.argv.pop(1))
# What release 0.2 sent as n2 of the cluster "flock".
HELLO_OF_0_2 = ("4f000000b0ffffffac1ac8d5010000000000000000000000000000000005000000d52280b3a2010000"
                "f11492c1c4113ed5829dfde5ecfe92a7af0101763c2a930900306b743c113a0800306b248e94320ae8"
                "a8ef05666c6f636b00")


def answer_at_version_12(port):
    """Its program speaks 13, but it has not been raised. It refuses all commands except INFO."""
    info = b"# Server\r\nformat_peer_protocol:13\r\ncluster_version:12\r\n"
    while True:
        try:
            connection, _ = port.accept()
        except OSError:
            return
        with connection:
            while request := connection.recv(4096):
                connection.sendall(b"$%d\r\n%s\r\n" % (len(info), info) if b"INFO" in request
                                   else b"-ERR unknown subcommand\r\n")


class OtherVersion(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.cluster = self.enterContext(Cluster(DUNLIN, folder, 3))
        self.first, self.second, self.third = self.cluster.nodes

    def status(self, node):
        return json.loads(subprocess.run(
            [DUNLIN, "cluster", "status", "--json", "--address", node.clients],
            capture_output=True, timeout=PATIENCE_SECONDS).stdout)

    def test_a_refused_handshake_names_both_versions_and_the_remedy(self):
        self.cluster.start(self.first)
        with socket.create_connection(("127.0.0.1", self.first.ports[1])) as link:
            link.sendall(bytes.fromhex(HELLO_OF_0_2))
            while link.recv(4096):
                pass
        line = (f"n2 is refused: it speaks peer protocol 5, and this node needs {LAST_VERSION}. "
                "Stop it, run `dunlin serve --migrate` there")
        until("it is logged", lambda: line in self.first.notes())

    def test_the_status_names_a_node_of_another_version(self):
        port = self.enterContext(socket.create_server(("127.0.0.1", self.second.ports[0])))
        self.addCleanup(port.shutdown, socket.SHUT_RDWR)
        threading.Thread(target=answer_at_version_12, args=(port,), daemon=True).start()
        self.cluster.start(self.first, self.third)
        until("n2 is named", lambda: [node["state"] for node in self.status(self.first)["nodes"]]
              == ["up", "other version", "up"])
        self.assertIn(f"n2 has peer protocol 12, and needs {LAST_VERSION}",
                      self.status(self.first)["nodes"][1]["problem"])
        self.assertRegex(self.status(self.second)["problem"], "at cluster version 12.*--migrate")


if __name__ == "__main__":
    unittest.main()
