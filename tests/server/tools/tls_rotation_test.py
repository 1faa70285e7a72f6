"""The procedures of docs/security.md, on three nodes under load: no request may fail."""
import ssl
import threading
import time
import unittest

from real_cluster import Client, ReplyError, wait_until
from tls_cluster import TlsTest

REDIALLED = "has closed its last link with the old TLS settings"
COUNTERS = 50


class Load(threading.Thread):
    """Writes, reads back and counts on one connection, which must stay open."""

    def __init__(self, client: Client, key: str) -> None:
        super().__init__(daemon=True)
        self.client, self.key, self.rounds, self.ends = client, key, 0, False
        self.failure: Exception | None = None
        self.start()

    def run(self) -> None:
        try:
            while not self.ends:
                key = f"{self.key}:{self.rounds}"
                self.client.ask("SET", key, self.rounds)
                assert self.client.ask("GET", key) == b"%d" % self.rounds, key
                # A pipeline, so that some are always on their way between the nodes.
                self.client.send(("INCR", f"{self.key}:count{i}") for i in range(COUNTERS))
                self.rounds += 1
                for _ in range(COUNTERS):
                    assert self.client.receive() == self.rounds, key
                time.sleep(0.005)
        except (OSError, ReplyError, AssertionError) as failure:
            self.failure = failure


class Rotation(TlsTest):
    def setUp(self) -> None:
        super().setUp()
        self.found(3, "timing: {request_timeout: 30s, suspect_after: 30s, reconnect_after: 50ms}\n"
                      "keyspaces: [{name: default, sloppy: false}]\n")
        self.loads: list[Load] = []
        self.generation = 0

    def progress(self) -> None:
        for load in self.loads:
            goal = load.rounds + 3
            wait_until(lambda: load.rounds >= goal or load.failure, "the load goes on")
            self.assertIsNone(load.failure)

    def move_load(self, context: ssl.SSLContext | None, names: list[str]) -> None:
        self.progress()
        self.generation += 1
        old, self.loads = self.loads, [
            Load(self.client(name, context), f"{name}:{self.generation}") for name in names]
        for load in old:
            load.ends = True
            load.join()
            self.assertIsNone(load.failure)
            load.client.disconnect()

    def step(self, until: str = "has reloaded") -> None:
        """All nodes at once, which is harder than one after the other."""
        self.reload(*self.names, until=until)
        self.progress()

    def set_tls(self, tls: dict[str, str] | None, until: str = "has reloaded") -> None:
        for name in self.names:
            self.configure(name, tls)
        self.step(until)

    def finish(self) -> None:
        self.move_load(None, [])
        for name in self.names:
            # Nodes that start together give up dials that cross, which is logged as a failure.
            _, _, log = self.read(f"{name}.log").partition("has reloaded")
            self.assertNotRegex(log, "TLS with (the|a) peer|closes connections")

    def await_plain_links(self, peers: int, clients: int) -> None:
        def count(name: str) -> list[int]:
            info = self.info(name, self.context())
            return [int(info[f"tls_plain_{kind}_links"]) for kind in ("peer", "client")]

        for name in self.names:
            wait_until(lambda: count(name) == [peers, clients], f"{name} counts its plain links")

    def shown(self, name: str) -> dict[str, object]:
        with self.client(name, self.context()) as client:
            assert isinstance(client.socket, ssl.SSLSocket)
            return dict(client.socket.getpeercert() or {})

    def test_tls_is_turned_on_and_off_again(self) -> None:
        self.start(None)
        self.await_sync(None)
        self.move_load(None, self.names)
        self.set_tls({"peers": "accept", "clients": "accept"})
        self.await_plain_links(4, 1)
        self.move_load(self.context(), self.names)
        self.set_tls({"peers": "dial", "clients": "accept"}, REDIALLED)
        self.await_plain_links(0, 0)
        self.set_tls({})
        with self.assertRaisesRegex(ReplyError, "requires TLS"):
            self.client("n1", None)

        self.set_tls({"peers": "dial", "clients": "accept"})
        self.move_load(None, self.names)
        self.set_tls({"peers": "accept", "clients": "accept"}, REDIALLED)
        self.set_tls(None, "no longer uses TLS")
        self.finish()

    def test_certificates_are_renewed_and_the_authority_is_replaced(self) -> None:
        self.start({})
        self.await_sync(self.context())
        self.move_load(self.context(), self.names)
        files = [self.path(f"{name}.pem") for name in self.names]
        first = self.shown("n2")
        self.certificate("renew", *files, "--days", "900")
        self.step(REDIALLED)
        info = self.info("n2", self.context())
        self.assertIn(info["certificate_days_left"], ("899", "900"))
        self.assertIn(info["authority_days_left"], ("3649", "3650"))
        self.assertGreaterEqual(int(info["tls_handshakes"]), 8)
        self.assertNotEqual(self.shown("n2")["notAfter"], first["notAfter"])
        self.assertEqual(self.shown("n2")["subjectAltName"], first["subjectAltName"])

        self.certificate("authority", authority="next")
        self.trust("ca.pem", "next/ca.pem")
        self.step()
        self.certificate("renew", *files, authority="next")
        for name in self.names:
            self.reload(name, until=REDIALLED)
        self.trust("next/ca.pem")
        self.step()
        self.await_log("n1", REDIALLED, 3)  # it had last seen the others' old certificates
        self.assertNotEqual(self.shown("n2")["issuer"], first["issuer"])
        self.finish()


if __name__ == "__main__":
    unittest.main()
