"""Users and secrets on real nodes: their sources, the tools' logins, and changes under load."""
import glob
import hashlib
import os
import subprocess
import threading
import unittest
from unittest import mock

from real_cluster import DUNLIN, Client, Cluster, ClusterTest, ReplyError, ask_all, wait_until

OLD, NEW = "Zx9Qkold", "Zx9Qknew"  # every secret here begins with Zx9Qk


def settings(*ages):
    """With these generations of each secret."""
    shop = "".join(f", {key}password: {age}-shop" for key, age in zip(("", "second_"), ages))
    peers = "".join(f"{key}peer_secret: {age}-peers\n" for key, age in zip(("", "second_"), ages))
    return peers + (
        f"users:\n  - {{name: shop, keys: ['cart:*'], allow: [read, write]{shop}}}\n"
        "  - {name: ops, password: Zx9Qkops, keys: ['*'], allow: [read, write, admin]}\n")


def ask_as(port, user, password, *words):
    return ask_all(port, [("AUTH", user, password), words])[1]


class GuardedCluster(Cluster):
    def change(self, name, before, after, answer="has reloaded"):
        path = f"{self.directory}/{name}.yaml"
        with open(path) as file:
            text = file.read()
        assert before in text
        with open(path, "w") as file:
            file.write(text.replace(before, after))
        self.reload(name, until=answer)


class Load(threading.Thread):
    """Writes on one long-lived connection, and reads each key back on a new one."""

    def __init__(self, port):
        super().__init__(daemon=True)
        self.port, self.password, self.done, self.error = port, f"{OLD}-shop", 0, None
        self.stops = threading.Event()

    def run(self):
        try:
            with Client(self.port, login=("shop", self.password)) as link:
                while not self.stops.wait(0.005):
                    self.done += 1
                    assert link.ask("SET", self.key(), "v") == b"OK"
                    value = ask_as(self.port, "shop", self.password, "GET", self.key())
                    assert value == b"v", value
        except (OSError, ReplyError, AssertionError) as error:
            self.error = error

    def key(self):
        return f"cart:{self.port}:{self.done}"

    def goes_on(self):
        enough = self.done + 5
        wait_until(lambda: self.done >= enough or self.error is not None, "the load goes on")


class Users(ClusterTest):
    def guarded(self, count, text):
        cluster = GuardedCluster(f"{self.directory}/cluster", count, text)
        self.addCleanup(cluster.kill)
        cluster.login = ("ops", "Zx9Qkops")
        cluster.start()
        return cluster

    def write(self, name, data):
        with open(f"{self.directory}/{name}", "wb") as file:
            file.write(data)
        return file.name

    def assert_no_secret_below(self, *directories):
        for directory in directories:
            for path in glob.glob(f"{directory}/**", recursive=True):
                if os.path.isfile(path) and not path.endswith(".yaml"):
                    with open(path, "rb") as file:
                        self.assertFalse(b"Zx9Qk" in file.read(), path)

    def test_a_password_and_the_peers_secret_change_under_load(self):
        # With w: 3 and no fallbacks, a link that closed would fail a write.
        cluster = self.guarded(3, settings(OLD) + "keyspaces: [{n: 3, w: 3, sloppy: false}]\n"
                               "store: {log_segment: 1MiB}\n"
                               "timing: {request_timeout: 60s, suspect_after: 60s}\n")
        wait_until(lambda: all(cluster.log(name).count("is linked") == 2
                               for name in cluster.founders), "all are linked")
        loads = [Load(ports[0]) for ports in cluster.ports.values()]
        for load in loads:
            load.start()
            self.addCleanup(load.stops.set)
        for before, after in ((OLD,), (OLD, NEW)), ((OLD, NEW), (NEW,)):
            for name in cluster.founders:
                cluster.change(name, settings(*before), settings(*after))
                for load in loads:
                    load.goes_on()
            for load in loads:
                load.password = f"{NEW}-shop"
                load.goes_on()
        for load in loads:
            load.stops.set()
            load.join()
            self.assertIsNone(load.error)
        for name in cluster.founders:
            self.assertNotIn("no longer linked", cluster.log(name))
        with self.assertRaisesRegex(ReplyError, "WRONGPASS"):
            ask_as(cluster.port, "shop", f"{OLD}-shop", "PING")

        cluster.kill("n3")
        cluster.launch("n3")  # with the old secret
        wait_until(lambda: "has another `peer_secret`" in cluster.log("n3"), "n3 is refused")
        self.assertEqual(cluster.log("n3").count("is linked"), 2)
        cluster.change("n3", settings(OLD), settings(NEW))
        wait_until(lambda: cluster.log("n3").count("is linked") == 4, "n3 is let in")
        self.assert_no_secret_below(cluster.directory)

    def test_a_reload_ends_a_removed_user_and_a_bad_file_changes_nothing(self):
        cluster = self.guarded(1, settings(OLD))
        load = Load(cluster.port)
        load.start()
        self.addCleanup(load.stops.set)
        load.goes_on()
        cluster.change("n1", "[read, write]", "[read, wirte]", "keeps the old settings")
        load.goes_on()
        self.assertIsNone(load.error)
        cluster.change("n1", "shop, keys: ['cart:*'], allow: [read, wirte]", "other, allow: []")
        wait_until(lambda: load.error is not None, "the user has lost its connection")

    def test_an_export_fails_for_a_user_who_cannot_read_every_key(self):
        cluster = self.guarded(1, settings(OLD).replace("[read, write]", "[read, admin]"))
        ask_as(cluster.port, "ops", "Zx9Qkops", "SET", "bank:1", "v")
        for user, password, is_whole in ("shop", f"{OLD}-shop", False), ("ops", "Zx9Qkops", True):
            done = subprocess.run(
                [DUNLIN, "export", "--address", f"127.0.0.1:{cluster.port}", "--user", user,
                 "--password", password, "-"], capture_output=True)
            self.assertEqual(done.returncode == 0, is_whole, done.stderr)
            self.assertEqual(b"bank:1" in done.stdout, is_whole)
            self.assertEqual(b"NOPERM" in done.stderr, not is_whole, done.stderr)

    def test_secrets_come_from_files_the_environment_and_digests(self):
        password_file = self.write("ops", b"\xef\xbb\xbfZx9Qkops\r\n")
        digest = hashlib.sha256(b"Zx9Qkshop").hexdigest()
        text = ("peer_secret_env: PEERS\nstore: {log_segment: 1MiB}\nusers:\n"
                f"  - {{name: shop, password_sha256: {digest}, keys: ['cart:*'], allow: [read]}}\n"
                "  - {name: ops, password_file: ../ops, keys: ['*'],\n"
                "     allow: [read, write, admin]}\n")
        with mock.patch.dict(os.environ, PEERS="Zx9Qkpeers"):
            cluster = self.guarded(1, text)
            cluster.configure("n2", text)
            cluster.serve("n2", "--join", cluster.address)
        at = ("--address", cluster.address)
        ops = (*at, "--user", "ops", "--password-file", password_file)
        wait_until(lambda: "is planned" in cluster.log("n2"), "n2 has logged in by itself")
        self.dunlin("cluster", "commit", "--wait", *ops)
        self.dunlin("put", "cart:1", "apples", *ops)
        self.dunlin("backup", "create", f"{self.directory}/backup", *ops)
        self.assertIn("NOAUTH", self.dunlin("get", "cart:1", *at, code=1))
        with mock.patch.dict(os.environ, DUNLIN_USER="shop", DUNLIN_PASSWORD="Zx9Qkshop"):
            self.assertIn("apples", self.dunlin("get", "cart:1", *at))
            self.assertIn("NOPERM", self.dunlin("get", "bank:1", *at, code=1))
            self.assertIn("NOPERM", self.dunlin("checkpoint", "list", *at, code=1))
            self.assertIn("NOPERM", self.dunlin("cluster", "status", *at, code=1))
        for words in ("INFO", "everything"), ("CONFIG", "GET", "*"), ("ACL", "LIST"):
            reply = ask_as(cluster.port, "ops", "Zx9Qkops", *words)
            self.assertNotRegex(str(reply), f"Zx9Qk|{digest}")
        self.assertRegex(cluster.log("n1"), r'user ops from 127.0.0.1:\d+: DMAP "PROPOSE"')
        self.assert_no_secret_below(cluster.directory, f"{self.directory}/backup")

    def test_a_wrong_file_is_refused_with_its_cause_and_without_its_secret(self):
        self.write("two", b"Zx9Qk\nZx9Qk\n")
        self.write("utf16", "Zx9Qk".encode("utf-16"))
        self.write("empty", b"\r\n")
        user = "peer_secret: p\nusers: [{name: a, allow: [], %s}]"
        two = "members: [{name: n1, address: '127.0.0.1:1'}, {name: n2, address: '127.0.0.1:2'}]"
        for text, cause in (
                (f"users: [{{name: a, password: Zx9Qk, allow: []}}]\n{two}", "set `peer_secret`"),
                ("peer_secret: Zx9Qk\nlisten: 0.0.0.0:1", "no password is set"),
                ("second_password: Zx9Qk", "needs `password`"),
                ("password: Zx9Qk\npassword_env: Zx9Qk", "keep one"),
                ("password_env: Zx9Qk", "not set"),
                ("password_file: Zx9Qk", "No such file"),
                ("password_file: two", "several lines"),
                ("password_file: utf16", "UTF-16"),
                ("peer_secret_file: empty", "is empty"),
                ("password: Zx9Qk: x", "quote"),
                ("{peer_secret=Zx9Qk}", "peer_secret: unknown key"),
                (user % "password:Zx9Qk", "space after the colon"),
                (user % "password Zx9Qk", "unknown key"),
                (user % "password: a,Zx9Qk", "comma"),
                (user % "password_sha256: Zx9Qk", "64 hexadecimal"),
                (user % "keys: [a]", "needs password"),
                ("users: [{name: a, password: Zx9Qk, allow: [read]}]", "has no keys"),
                ("users: [{name: a, password: Zx9Qk}]", "needs the key allow"),
                ("password: a\nusers: [{name: default, password: Zx9Qk, allow: []}]", "keep one")):
            with self.subTest(text):
                path = self.write("node.yaml", text.encode())
                said = self.dunlin("serve", "--check", "--config", path, code=2)
                self.assertIn(cause, said)
                self.assertNotIn("Zx9Qk", said)

    def test_no_empty_value_switches_a_protection_off(self):
        user = "peer_secret: p\nusers:\n- name: a\n  allow: [read]\n"
        whole = f"{user}  keys: ['*']\n  password: p\n"
        secrets = [name + source for name in ("password", "peer_secret")
                   for source in ("", "_file", "_env")]
        places = [*(("", key) for key in ("users", "tls", *secrets)),
                  *(("tls:\n  ", key)
                    for key in ("certificate", "key", "authority", "peers", "clients")),
                  *((f"{whole}  ", key) for key in ("databases", "second_password_sha256")),
                  (f"{user}  keys: ['*']\n  ", "password"), (f"{user}  password: p\n  ", "keys")]
        for before, key in places:
            for value in "", "~", "null", "''", "[]", "{}", "{<<: {}}", "\n#  - commented":
                with self.subTest(key=key, value=value):
                    path = self.write("node.yaml", f"{before}{key}: {value}\n".encode())
                    self.assertIn(key, self.dunlin("serve", "--check", "--config", path, code=2))
        for text in b"", b"#password: p\n":
            self.dunlin("serve", "--check", "--config", self.write("node.yaml", text), code=2)
        for flag in "password", "password-file", "peer-secret-file", "tls-key", "tls-clients":
            self.assertIn(f"--{flag[:4]}", self.dunlin("serve", "--check", f"--{flag}=", code=2))

    def test_a_node_stays_closed_when_its_last_user_is_commented_out(self):
        user = "  - {name: ops, password: Zx9Qkops, keys: ['*'], allow: [read, admin]}\n"
        cluster = self.guarded(1, f"users:\n{user}")
        cluster.change("n1", user, f"#{user}", answer="users: is empty")
        self.assertIn("NOAUTH", self.dunlin("get", "k", "--address", cluster.address, code=1))
        cluster.stop()
        self.assertIn("users: is empty", self.dunlin(
            "serve", "--config", f"{cluster.directory}/n1.yaml", code=2))

    def test_a_lone_node_with_users_has_no_open_port_for_peers(self):
        cluster = self.guarded(1, "users: [{name: ops, password: Zx9Qkops, allow: [admin]}]\n")
        self.assertIn("links with no other", cluster.log("n1"))
        other = Cluster(f"{self.directory}/other", 2, "")
        self.addCleanup(other.kill)
        other.ports["n1"] = cluster.ports["n1"]
        other.launch("n2")
        wait_until(lambda: "has no `peer_secret`" in cluster.log("n1"), "n2 is refused")


if __name__ == "__main__":
    unittest.main()
