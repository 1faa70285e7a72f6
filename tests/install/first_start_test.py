#!/usr/bin/env python3
"""What an operator does first: --version, init, serve --check, and a start under systemd.

    tests/install/first_start_test.py build/release/bin 0.3.0
"""
import os
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import unittest

import yaml

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from real_nodes import (PATIENCE_SECONDS, Client, Processes, adjacent_free_ports,  # noqa: E402
                        wait_until, with_long_timeouts)

BIN = os.path.abspath(sys.argv.pop(1))
VERSION = sys.argv.pop(1)
ROOT = pathlib.Path(__file__).resolve().parents[2]


def run(*words):
    return subprocess.run(words, capture_output=True, text=True, timeout=PATIENCE_SECONDS)


def dunlin(*words):
    return run(f"{BIN}/dunlin", *words)


def load(path):
    return yaml.safe_load(pathlib.Path(path).read_text())


class FirstStart(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, "/")
        self.servers = self.enterContext(Processes(os.getcwd()))

    def init_local(self, count):
        ports = [adjacent_free_ports() for _ in range(count)]
        answer = dunlin("init", *[f"127.0.0.1:{port}" for port in ports], "--dir", "data")
        self.assertEqual(answer.returncode, 0, answer.stderr)
        for file in pathlib.Path().glob("n*.yaml"):
            file.write_text(file.read_text() + with_long_timeouts())
        return ports, load("n1.yaml")["password"]

    def start(self, name, **environment):
        return self.servers.spawn(name, f"{BIN}/dunlin", "serve", "--config", f"{name}.yaml",
                                  env={**os.environ, **environment})

    def manager(self, address):
        manager = self.enterContext(socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM))
        manager.bind(address.replace("@", "\0"))
        manager.settimeout(PATIENCE_SECONDS)
        return manager

    def wait_for(self, manager, word):
        while word not in manager.recv(4096).decode().split("\n"):
            pass

    def test_the_files_of_init_make_a_cluster_that_wants_its_password(self):
        ports, password = self.init_local(3)
        for name in ("n1", "n2", "n3"):
            self.assertEqual(os.stat(f"{name}.yaml").st_mode & 0o777, 0o600)
            self.start(name)
        first, last = [("--address", f"127.0.0.1:{port}") for port in (ports[0], ports[2])]
        health = ("cluster", "health", *first, "--password", password)
        wait_until(lambda: dunlin(*health).returncode == 0, "the cluster is healthy")
        self.assertEqual(dunlin("put", "k", "v", *first, "--password", password).returncode, 0)
        self.assertEqual(dunlin("get", "k", *last, "--password", password).stdout, "v\n")
        self.assertEqual(dunlin("get", "k", *last).returncode, 1)
        app = ("--user", "app", "--password-file", "app.password")
        self.assertEqual(dunlin("get", "k", *last, *app).stdout, "v\n")
        self.assertIn("NOPERM", dunlin("checkpoint", "list", *last, *app).stderr)
        admin = ("--password-file", "admin.password")
        self.assertEqual(dunlin("checkpoint", "list", *last, *admin).returncode, 0)
        with open("peers.secret") as file:
            self.assertEqual(file.read().strip(), load("n1.yaml")["peer_secret"])
        self.assertNotEqual(load("n1.yaml")["peer_secret"], password)

    def test_each_cluster_has_a_password_of_its_own(self):
        for out in ("a", "b"):
            dunlin("init", "10.0.0.1", "--out", out)
        self.assertRegex(load("a/n1.yaml")["password"], "^[0-9a-f]{32}$")
        self.assertNotEqual(load("a/n1.yaml")["password"], load("b/n1.yaml")["password"])

    def test_init_takes_names_ports_ipv6_and_shared_hosts(self):
        dunlin("init", "east=db1.example:7100", "2001:db8::1", "[2001:db8::2]:7200", "db1.example")
        file = load("east.yaml")
        self.assertEqual((file["listen"], file["listen_peers"]), ("0.0.0.0:7100", "0.0.0.0:8100"))
        self.assertEqual([(one["name"], one["address"], one["host"]) for one in file["members"]],
                         [("east", "db1.example:8100", "east"), ("n2", "[2001:db8::1]:8000", "n2"),
                          ("n3", "[2001:db8::2]:8200", "n3"), ("n4", "db1.example:8000", "east")])
        self.assertEqual(dunlin("serve", "--check", "--config", "n3.yaml").returncode, 0)

    def test_text_stays_text(self):
        text = "a \"b\" \\ #c: \u00e9\n\u0085{d}"
        dunlin("init", "10.0.0.1", "--cluster", text, "--dir", text)
        file = load("n1.yaml")
        self.assertEqual((file["cluster"], file["directory"]), (text, f"{text}/n1"))

    def test_init_names_a_mistake_and_writes_nothing(self):
        for words, cause in (("", "hosts"), ("a,b", "not a host"), ("10.0.0.256", "not a host"),
                             ("a:http", "not a host"), ("a:65000", "64535"), ("../x=a", "a name"),
                             ("x=a x=b", "same name"), ("a:7000 a:8000", "has that port"),
                             ("0.0.0.0", "can reach"), ("localhost a", "loopback"),
                             ("a --port 0", "--port"), ("a --cluster=", "cluster")):
            with self.subTest(words):
                answer = dunlin("init", *words.split())
                self.assertEqual((answer.returncode, os.listdir()), (2, []))
                self.assertIn(cause, answer.stderr)

    def test_init_replaces_no_file(self):
        pathlib.Path("n2.yaml").write_text("mine")
        answer = dunlin("init", "a", "b", "c")
        self.assertEqual((answer.returncode, os.listdir()), (1, ["n2.yaml"]))
        self.assertEqual(load("n2.yaml"), "mine")

    def test_check_starts_nothing_and_runs_beside_the_node(self):
        (port,), _ = self.init_local(1)
        files = set(os.listdir())
        with socket.create_server(("127.0.0.1", port)):
            answer = dunlin("serve", "--check", "--config", "n1.yaml")
        self.assertEqual((answer.returncode, set(os.listdir())), (0, files))

    def test_check_accepts_the_packaged_file_also_with_its_examples(self):
        text = (ROOT / "server/packaging/dunlin.yaml").read_text()
        dunlin("certificate", "authority")
        dunlin("certificate", "node", "n1", "10.0.0.1")
        pathlib.Path("shop.password").write_text("secret\n")
        for variant in (text, re.sub(r"(?m)^#(?=\w|  )", "", text)):
            pathlib.Path("n1.yaml").write_text(variant)
            answer = dunlin("serve", "--check", "--config", "n1.yaml")
            self.assertEqual(answer.returncode, 0, answer.stderr)

    def test_check_names_the_key_that_is_wrong(self):
        member = "members: [{name: n1, address: 'a:1'}, {name: n2, %s}]"
        for text, key in (("lisen: a", "lisen"), ("store: {sync: often}", "sync"),
                          ("{listen: nowhere, password: p}", "listen"),
                          ("listen_peers: 127.0.0.1:7000", "listen_peers"),
                          ("directory: bad.yaml/data", "directory"),
                          (member % "address: b", "members[1]"),
                          (member % "address: 'a:1'", "members[1]"),
                          (member % "address: 'b:1', client_address: b", "members[1]")):
            with self.subTest(text):
                pathlib.Path("bad.yaml").write_text(text)
                answer = dunlin("serve", "--check", "--config", "bad.yaml")
                self.assertEqual(answer.returncode, 2)
                self.assertIn(key, answer.stderr)
                self.assertIn("bad.yaml", answer.stderr)

    def test_systemd_hears_that_the_node_is_ready_and_that_it_stops(self):
        (port,), password = self.init_local(1)
        for address in (os.path.abspath("notify"), f"@dunlin-test-{os.getpid()}"):
            manager = self.manager(address)
            process = self.start("n1", NOTIFY_SOCKET=address)
            self.wait_for(manager, "READY=1")
            answer = dunlin("put", "k", "v", "--address", f"127.0.0.1:{port}", "--password",
                            password)
            self.assertEqual(answer.returncode, 0, answer.stderr)
            process.terminate()
            self.wait_for(manager, "STOPPING=1")
            self.assertEqual(process.wait(PATIENCE_SECONDS), 0)

    def test_a_node_gives_the_watchdog_signs_of_life(self):
        self.init_local(1)
        manager = self.manager("notify")
        self.start("n1", NOTIFY_SOCKET=os.path.abspath("notify"), WATCHDOG_USEC="60000")
        self.wait_for(manager, "READY=1")
        for _ in range(5):
            self.wait_for(manager, "WATCHDOG=1")

    def test_a_node_is_ready_without_its_peers(self):
        self.init_local(3)
        manager = self.manager("notify")
        self.start("n1", NOTIFY_SOCKET=os.path.abspath("notify"))
        self.wait_for(manager, "READY=1")

    def test_both_programs_and_info_tell_the_same_release(self):
        first, *lines = dunlin("--version").stdout.splitlines()
        self.assertEqual(first, f"dunlin {VERSION}")
        self.assertEqual(run(f"{BIN}/dunlin-sim", "--version").stdout.splitlines(),
                         [f"dunlin-sim {VERSION}", *lines])
        self.assertRegex("\n".join(lines), r"^commit \S+(\nformat \w+ \d+){4,}$")
        (port,), password = self.init_local(1)
        manager = self.manager("notify")
        self.start("n1", NOTIFY_SOCKET=os.path.abspath("notify"))
        self.wait_for(manager, "READY=1")
        with Client(port, login=[password]) as client:
            info = client.info("server")
        for line in [f"version {VERSION}", *lines]:
            *name, value = line.split()
            self.assertEqual(info["_".join(name if name[0] == "format" else ["dunlin", *name])],
                             value)

    def test_the_commit_is_found_in_a_repository_and_in_its_archive(self):
        def commit_of(root):
            run("cmake", "-D", f"ROOT={os.path.abspath(root)}", "-D", f"SOURCE={root}.c", "-P",
                f"{root}/release/commit.cmake")
            return re.search('COMMIT.* "(.*)"', pathlib.Path(f"{root}.c").read_text())[1]

        subprocess.run(f"""mkdir own archive; cp -r '{ROOT}/server/release' own; cd own
            echo '$Format:%H$' >release/archived_commit; git init -q 2>/dev/null; git add .
            git -c user.name=test -c user.email=test commit -qm test
            git archive HEAD | tar -xC ../archive; mkdir copy; cp -r release copy""",
                       shell=True, check=True)
        head = run("git", "-C", "own", "rev-parse", "HEAD").stdout[:12]
        self.assertEqual([commit_of(root) for root in ("own", "archive", "own/copy")],
                         [head, head, "unknown"])
        written = os.stat("own.c").st_mtime_ns
        self.assertEqual((commit_of("own"), os.stat("own.c").st_mtime_ns), (head, written))
        os.remove("own/release/release.c")
        self.assertEqual(commit_of("own"), f"{head}-dirty")


if __name__ == "__main__":
    unittest.main()
