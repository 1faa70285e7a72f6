"""A handshake that both the daemon and the engine give up counts as one closed connection."""
import signal
import socket
import time
import unittest

from real_cluster import wait_until
from tls_cluster import TlsTest

COUNT = 4
LIMIT_SECONDS = 10  # for a handshake, and for a login


class ClosedHandshakesTest(TlsTest):
    def test_each_counts_once(self):
        self.found(1)
        self.start({})
        admin = self.client("n1", self.context())
        for _ in range(COUNT):
            link = self.enterContext(socket.create_connection(("127.0.0.1", self.nodes.port)))
            link.sendall(b"\x16\x03\x01")
        wait_until(lambda: admin.info()["connected_clients"] == str(1 + COUNT), "all are accepted")
        # After this pause, both limits end in the same turn of the node's loop.
        time.sleep(0.5)
        self.processes["n1"].send_signal(signal.SIGSTOP)
        time.sleep(LIMIT_SECONDS)
        self.processes["n1"].send_signal(signal.SIGCONT)
        wait_until(lambda: admin.info()["connected_clients"] == "1", "all are gone")
        reasons = admin.info()["closed_connections"].split(",")
        self.assertEqual(sum(int(reason.split("=")[1]) for reason in reasons), COUNT, reasons)


if __name__ == "__main__":
    unittest.main()
