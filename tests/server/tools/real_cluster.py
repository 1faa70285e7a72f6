"""What tests of the tools share. Their first argument is the program."""
import os
import subprocess
import sys
import tempfile
import unittest

sys.path.append(f"{os.path.dirname(os.path.abspath(__file__))}/../../support")
import real_nodes  # noqa: E402
from real_nodes import (PATIENCE_SECONDS, SHIPPED_TIMING, Client, Processes,  # noqa: E402, F401
                        ReplyError, adjacent_free_ports, ask, ask_all, encode, free_ports,
                        wait_until, with_long_timeouts)
from thread_errors import fail_on_thread_errors  # noqa: E402

DUNLIN = os.path.abspath(sys.argv.pop(1))


class Cluster(real_nodes.Cluster):
    def __init__(self, directory: str, count: int, settings: str = "", place: str = "") -> None:
        super().__init__(DUNLIN, directory, count, settings, place)

    def data(self, name: str) -> str:
        """The node must make the folder above its own, too."""
        return f"{self.directory}/data/{name}"


class ClusterTest(unittest.TestCase):
    def setUp(self) -> None:
        fail_on_thread_errors(self)
        self.directory = self.enterContext(tempfile.TemporaryDirectory())
        self.servers = self.enterContext(Processes(self.directory))

    def cluster(self, count: int, settings: str = "", place: str = "") -> Cluster:
        cluster = Cluster(f"{tempfile.mkdtemp(dir=self.directory)}/cluster", count, settings, place)
        self.addCleanup(cluster.kill)
        cluster.start()
        # A node shows the identity once it is synced, which a slow disk delays beyond the start.
        wait_until(lambda: all(cluster.info(name)["cluster_id"] for name in cluster.founders),
                   "all have an identity")
        return cluster

    def dunlin(self, *words: str, code: int = 0) -> str:
        """What it printed, on standard output and then on standard error."""
        done = subprocess.run([DUNLIN, *words], capture_output=True, text=True,
                              timeout=PATIENCE_SECONDS, stdin=subprocess.DEVNULL)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr
