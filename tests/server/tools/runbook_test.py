"""The operators' procedures of the manual, on a cluster of `dunlin init --tls` under load.

Commands are taken from the pages. What a page says in words is done here in the same order.
"""
import contextlib
import re
import shutil
import threading
import time
import unittest

from machines import ROOT, MachinesTest
from real_cluster import ReplyError, wait_until

# The machine that runs the test may be busy, and nobody is to wait for the next round of repair.
# The procedures for a dead node need it to count as dead as soon as it does in production.
SETTINGS = ("partitions: 64\n"
            "timing: {request_timeout: 6s, suspect_after: 2s, anti_entropy_interval: 2s}\n")
FIRST_KEYS = 500


def section(page, title):
    text = (ROOT / "docs" / page).read_text()
    return re.search(f"^#+ {re.escape(title)}\n(.*?)(?=^##|\\Z)", text, re.M | re.S)[1]


def block_lines(text):
    """Without comments."""
    lines = "".join(re.findall("^```sh\n(.*?)^```", text, re.M | re.S)).splitlines()
    return [line for line in (re.sub(r"(^|\s+)#.*", "", line) for line in lines) if line]


class Application(threading.Thread):
    """Writes and counts through each of `hosts` in turn, as the user `app`."""

    def __init__(self, test):
        super().__init__(daemon=True)
        self.test, self.hosts, self.lock = test, [], threading.Lock()
        self.written, self.counted, self.tries = [], 0, 0
        self.failures, self.ends = [], False

    def run(self):
        while not self.ends:
            for host in self.hosts:
                with self.lock:
                    self.visit(host)
                time.sleep(0.02)

    def visit(self, host):
        try:
            with self.test.application(host) as client:
                for _ in range(5):
                    self.tries += 1
                    client.ask("SET", f"key:{self.tries}", self.tries)
                    self.written.append(self.tries)
                    client.ask("INCR", "count")
                    self.counted += 1
        except (OSError, ReplyError) as failure:
            self.failures.append(f"{host}: {failure}")

    def use(self, *hosts):
        """Returns when it has done so."""
        self.hosts = hosts
        goal = self.tries + 10 * len(hosts)
        wait_until(lambda: self.tries >= goal or self.failures, "the application goes on")


class Procedures(MachinesTest):
    def setUp(self):
        super().setUp()
        self.found(tls=True, settings=SETTINGS)
        with self.application("10.0.0.1") as client:
            client.ask("MSET", *range(2 * FIRST_KEYS))
        self.load = Application(self)
        self.load.hosts = ["10.0.0.1"]
        self.load.start()
        self.addCleanup(self.load.join)
        self.addCleanup(setattr, self.load, "ends", True)
        self.load.use("10.0.0.1", "10.0.0.2", "10.0.0.3")

    def open(self, page, title):
        """$A is the page's own, unless the page leaves it to the runbook."""
        text = (ROOT / "docs" / page).read_text()
        if "explains `$A`" in text:
            text = (ROOT / "docs/runbook.md").read_text()
        (self.access,) = re.findall('^A="(.*)"', text, re.M)
        self.text = section(page, title)
        self.left = [line for line in block_lines(self.text) if not line.startswith("A=")]

    def follow(self, count=None):
        """Runs the next lines of the section's blocks."""
        lines, self.left = self.left[:count], self.left[count or len(self.left):]
        self.assertTrue(lines)
        return "".join(self.shell(line) for line in lines)

    def quoted(self, beginning, code=0, **words):
        """Runs the command that the section's text has in backquotes."""
        line = re.search(f"`({re.escape(beginning)}[^`]*)`", self.text)[1]
        for old, new in words.items():
            line = line.replace(old, str(new))
        return self.shell(line, code)

    def without(self, name, *others):
        """The application goes to the other hosts first, as behind a load balancer."""
        self.load.use(*others)
        with self.load.lock:
            self.service(name).kill()

    def check(self, *hosts, may_fail=None):
        """The cluster heals, and each of these nodes has every acknowledged write."""
        self.assertEqual(self.left, [], "the section has more commands")
        self.load.use(*hosts)
        with self.load.lock:
            failures, self.load.failures = self.load.failures, []
            self.assertEqual([one for one in failures if not re.search(may_fail or "^$", one)], [])
            with contextlib.suppress(AssertionError):
                wait_until(lambda: "HEALTHY" in self.shell("dunlin cluster health $A", None), "")
            status = self.shell("dunlin cluster status $A")
            self.assertIn(f"{len(hosts)} of {len(hosts)} nodes serve", status)
            self.assertNotIn("warning", status)
            for host in hosts:
                self.check_node(host)

    def check_node(self, host):
        load = self.load
        expected = {f"key:{number}": number for number in load.written}
        expected.update({2 * i: 2 * i + 1 for i in range(FIRST_KEYS)})
        with self.application(host) as client:
            client.send(("GET", key) for key in expected)
            wrong = [key for key, value in expected.items() if client.receive() != b"%d" % value]
            self.assertEqual(wrong, [], host)
            self.assertIn(int(client.ask("GET", "count")), range(load.counted, load.tries + 1))
            self.assertIn(int(client.ask("DBSIZE")) - 1,
                          range(len(expected), FIRST_KEYS + load.tries + 1))

    def start(self, name, host):
        """Without its peers, a node lets clients wait for half of `request_timeout`."""
        self.shell(f"systemctl start dunlin@{name}")
        self.application(host).disconnect()

    def lose_disk(self, name, *others):
        self.without(name, *others)
        shutil.rmtree(self.lib / name)

    def add_join(self, name):
        line = re.search("`(join: .*?)`", section("runbook.md", "Its disk is lost"))[1]
        self.edit(self.etc / f"{name}.yaml", "\nnode:", f"\n{line}\nnode:")


class Topology(Procedures):
    def test_a_node_is_added_and_moved_and_the_replicas_change(self):
        self.open("topology.md", "Adding a node")
        self.assertNotIn("warning", self.follow())
        self.check("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4")

        self.open("topology.md", "Changing addresses")
        self.load.use("10.0.0.1", "10.0.0.3", "10.0.0.4")
        self.shell("systemctl stop dunlin@n2")
        for key in ("listen", "listen_peers", "listen_metrics"):
            self.edit(self.etc / "n2.yaml", f'\n{key}: "10.0.0.2', f'\n{key}: "10.0.1.2')
        self.follow(1)
        self.shell("install -m 640 moved/n2.* /etc/dunlin/")
        self.start("n2", "10.0.1.2")
        self.assertIn(self.localize("10.0.1.2:7000"), self.follow())
        self.shell("dunlin cluster health --wait 2m $A")
        hosts = "10.0.0.1", "10.0.1.2", "10.0.0.3", "10.0.0.4"
        wait_until(lambda: "\ndunlin_ready 1" in self.metrics("10.0.1.2"), "n2 is ready")
        self.check(*hosts)

        self.open("topology.md", "Changing the replication factor")
        self.shell("dunlin cluster keyspace n=2 r=2 w=2 --now --wait $A")
        self.follow()
        self.check(*hosts)

        self.load.use(*hosts[:3])
        self.shell("dunlin cluster remove n4 --now --wait $A")
        self.assertEqual(self.servers.exit_code("n4"), 0)
        self.check(*hosts[:3])

    def test_a_data_centre_is_added_and_removed(self):
        east = "10.0.0.1", "10.0.0.2", "10.0.0.3"
        self.open("regions.md", "Add the region")
        self.follow(5)
        for name in "w1", "w2", "w3":
            self.install(name)
        self.follow()
        self.check(*east, "10.0.1.1", "10.0.1.2", "10.0.1.3")

        self.open("regions.md", "Remove a region")
        self.load.use(*east)
        self.follow()
        self.check(*east)


class Runbook(Procedures):
    ALL = "10.0.0.1", "10.0.0.2", "10.0.0.3"

    def comes_back(self, name):
        self.shell(f"systemctl start dunlin@{name}")
        self.open("runbook.md", "It comes back with its disk")
        self.quoted("dunlin cluster health --wait")

    def test_a_node_comes_back_loses_its_disk_and_is_replaced(self):
        self.without("n3", *self.ALL[:2])
        self.load.use(*self.ALL[:2])
        self.comes_back("n3")
        self.check(*self.ALL)

        self.lose_disk("n3", *self.ALL[:2])
        self.comes_back("n3")
        self.check(*self.ALL)

        self.open("runbook.md", "The machine is gone")
        self.lose_disk("n3", *self.ALL[:2])
        self.follow()
        self.check("10.0.0.1", "10.0.0.2", "10.0.0.6")

        self.lose_disk("n2", "10.0.0.1", "10.0.0.6")
        self.add_join("n2")
        self.comes_back("n2")
        self.check("10.0.0.1", "10.0.0.2", "10.0.0.6")

        self.lose_disk("n6", *self.ALL[:2])
        self.comes_back("n6")
        self.check("10.0.0.1", "10.0.0.2", "10.0.0.6")

    def test_a_dead_node_is_removed_or_given_up(self):
        self.shell("dunlin init 10.0.0.4 10.0.0.5 --join n1.yaml")
        self.install("n4")
        self.install("n5")
        self.shell("dunlin cluster commit --wait $A")
        self.open("runbook.md", "The machine is gone")
        self.left = []
        self.without("n3", *self.ALL[:2])
        self.quoted("dunlin cluster remove")
        self.check(*self.ALL[:2], "10.0.0.4", "10.0.0.5")
        self.without("n5", *self.ALL[:2])
        self.quoted("dunlin cluster give-up", n3="n5")
        self.shell("dunlin cluster commit --wait $A")
        self.check(*self.ALL[:2], "10.0.0.4")

    def test_most_nodes_are_lost(self):
        self.open("recovery.md", "Most nodes or their disks are lost")
        self.shell("dunlin cluster weight n1 2 --now --wait $A")
        self.check(*self.ALL)
        self.load.use("10.0.0.1")
        self.without("n3", "10.0.0.1")
        self.lose_disk("n2", "10.0.0.1")
        self.add_join("n2")
        self.start("n2", "10.0.0.2")
        self.assertIn("may lose writes", self.quoted("dunlin cluster give-up", code=1))
        self.quoted("dunlin cluster give-up", **{"--force": "--force --accept-loss"})
        self.shell("dunlin init 10.0.0.4 --join n1.yaml")
        self.install("n4")
        self.shell("dunlin cluster commit --wait $A")
        self.check(*self.ALL[:2], "10.0.0.4", may_fail="UNAVAILABLE|INDOUBT")

    def test_a_corrupt_store_is_repaired(self):
        self.open("runbook.md", "Inspecting and repairing a stopped node")
        self.load.use(*self.ALL[:2])
        self.shell("systemctl stop dunlin@n3")
        for manifest in (self.lib / "n3").glob("*.manifest"):
            manifest.unlink()
        self.shell("dunlin store check /var/lib/dunlin/n3", 1)
        self.shell("dunlin store repair --yes /var/lib/dunlin/n3")
        self.comes_back("n3")
        self.check(*self.ALL)

    def test_certificates_are_renewed(self):
        self.left, self.text = [], section("security.md", "Changes without downtime")
        for name in ("n1", "n2", "n3"):
            self.quoted("dunlin certificate renew", n1=name)
            self.shell(f"install -m 640 {name}.pem /etc/dunlin/")
            self.shell(f"systemctl reload dunlin@{name}")
            wait_until(lambda: "has closed its last link" in self.service(name).log(), "relinked")
        self.check(*self.ALL)


if __name__ == "__main__":
    unittest.main()
