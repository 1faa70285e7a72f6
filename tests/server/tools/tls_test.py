"""TLS and reloads on real nodes: who is let in, what the others are told, and the limits."""
import contextlib
import http.client
import os
import select
import signal
import socket
import ssl
import subprocess
import threading
import time
import unittest
import unittest.mock

import redis

from real_cluster import PATIENCE_SECONDS, Client, ReplyError, encode, free_ports, wait_until
from tls_cluster import PASSWORD, TlsTest


def client_hello(context: ssl.SSLContext) -> bytes:
    output = ssl.MemoryBIO()
    try:
        context.wrap_bio(ssl.MemoryBIO(), output, server_hostname="localhost").do_handshake()
    except ssl.SSLWantReadError:
        pass
    return output.read()


class HalfCloser:
    """A client that reads on after its close_notify. Its handshake goes byte by byte."""

    def __init__(self, connection: socket.socket, context: ssl.SSLContext) -> None:
        self.connection, self.incoming, self.outgoing = connection, ssl.MemoryBIO(), ssl.MemoryBIO()
        self.session = context.wrap_bio(self.incoming, self.outgoing, server_hostname="localhost")
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while self.session.version() is None:
            try:
                self.session.do_handshake()
            except ssl.SSLWantReadError:
                for byte in self.outgoing.read():
                    connection.sendall(bytes([byte]))
                self.incoming.write(connection.recv(1 << 16))
        self.session.write(encode("AUTH", PASSWORD))

    def end(self) -> threading.Thread:
        with contextlib.suppress(ssl.SSLWantReadError):
            self.session.unwrap()
        sender = threading.Thread(target=self.connection.sendall, args=[self.outgoing.read()])
        sender.start()
        return sender

    def replies(self) -> bytes:
        """All up to the node's close_notify; without that, an error is raised."""
        while piece := self.connection.recv(1 << 20):
            self.incoming.write(piece)
        replies = bytearray()
        with contextlib.suppress(ssl.SSLZeroReturnError):
            while True:
                replies += self.session.read(1 << 20)
        return bytes(replies)


class Tls(TlsTest):
    def expire(self, name: str, seconds: int = -3600) -> None:
        """Replaces the certificate by one that ends so many seconds from now."""
        def openssl(*words: str) -> None:
            subprocess.run(["openssl", *words], cwd=self.directory, check=True, capture_output=True)

        self.write("index", "")
        self.write("ca.conf", "[ca]\ndefault_ca = own\n[own]\ndatabase = index\nserial = serial\n"
                              "policy = names\n[names]\ncommonName = supplied\n")
        openssl("req", "-new", "-key", f"{name}.key", "-subj", f"/CN={os.path.basename(name)}",
                "-out", "request")
        openssl("ca", "-batch", "-config", "ca.conf", "-cert", "ca.pem", "-keyfile", "ca.key",
                "-md", "sha256", "-rand_serial", "-notext", "-outdir", ".", "-in", "request",
                "-out", f"{name}.pem", "-startdate", "200101000000Z",
                "-enddate", time.strftime("%y%m%d%H%M%SZ", time.gmtime(time.time() + seconds)))

    def connect(self, port: int) -> socket.socket:
        connection = socket.create_connection(("127.0.0.1", port), PATIENCE_SECONDS)
        self.addCleanup(connection.close)
        return connection

    def options(self, authority: str = "ca.pem", host: str = "127.0.0.1") -> list[str]:
        return ["--address", f"{host}:{self.ports['n1'][0]}", "--password", PASSWORD,
                "--tls-authority", self.path(authority)]


class Files(Tls):
    def test_init_writes_files_that_nodes_accept_and_replaces_none(self) -> None:
        out = self.path("shop")
        self.dunlin("init", "10.0.0.1", "b=db.example", "--tls", "--out", out)
        for name in "n1", "b":
            self.dunlin("serve", "--check", "--config", f"{out}/{name}.yaml")
        for name in "ca", "n1", "b":
            self.assertEqual(os.stat(f"{out}/{name}.key").st_mode & 0o777, 0o600)
        for name, check in (("n1", ["-verify_ip", "10.0.0.1"]),
                            ("b", ["-verify_hostname", "db.example"])):
            subprocess.run(["openssl", "verify", "-x509_strict", "-CAfile", "ca.pem", *check,
                            f"{name}.pem"], cwd=out, check=True, capture_output=True)
        for name in set(os.listdir(out)) - {"b.yaml"}:
            os.remove(f"{out}/{name}")
        self.dunlin("init", "10.0.0.1", "b=db.example", "--tls", "--out", out, code=1)
        self.assertEqual(os.listdir(out), ["b.yaml"])
        self.assertIn("would pass as", self.dunlin("init", "a=x", "b=a", "--tls", "--out", out,
                                                   code=2))

    def test_renewing_loses_nothing(self) -> None:
        self.found(1)
        for more in "n1.key", "ca.pem":
            self.write("both.pem", self.read("n1.pem") + self.read(more))
            self.assertIn("would be lost", self.dunlin(
                "certificate", "renew", self.path("both.pem"), "--authority", self.directory,
                code=1))
            self.assertEqual(self.read("both.pem"), self.read("n1.pem") + self.read(more))

    def test_a_bad_file_is_named_at_the_start_and_changes_nothing_at_a_reload(self) -> None:
        self.found(1)
        self.certificate("node", "n2", "localhost")
        self.certificate("authority", authority="other")
        self.certificate("client", "n1", "--out", self.path("client"))
        self.certificate("node", "n1", "localhost", "--out", self.path("old"))
        self.expire("old/n1")
        self.write("cut.pem", self.read("ca.pem") + self.read("other/ca.pem")[:300])
        self.start({})
        client = self.client("n1", self.context())
        for tls, cause in (
                ({"key": "n2.key"}, "tls.key: .*n2.key does not match the certificate"),
                ({"key": "n1.pem"}, "tls.key: .* holds no private key"),
                ({"key": "''"}, "tls.key: is missing"),
                ({"certificate": "gone.pem"}, "tls.certificate: cannot read .*No such file"),
                ({"authority": "other"}, "tls.authority: .* is not a regular file"),
                ({"authority": "cut.pem"}, "tls.authority: cannot use"),
                ({"authority": "other/ca.pem"}, "not signed by a trusted authority"),
                ({"certificate": "n2.pem", "key": "n2.key"}, "is for 'n2'.* node's name, n1"),
                ({"certificate": "old/n1.pem", "key": "old/n1.key"}, "has expired"),
                ({"certificate": "client/n1.pem", "key": "client/n1.key"}, "needs serverAuth"),
                ({"peers": "maybe"}, "tls.peers: .*require")):
            self.configure("n1", {**tls, "clients": "certificate"}, "log_level: error\n")
            self.assertRegex(self.dunlin("serve", "--config", self.path("n1.yaml"), code=2),
                             rf"n1.yaml:\d+: .*{cause}")
            self.reload("n1", until="cannot reload, and keeps the old settings")
            self.assertRegex(self.read("n1.log").splitlines()[-1], cause)
        self.assertIn(b"reload_failed:1", client.ask("INFO"))
        self.assertEqual(self.client("n1", self.context()).ask("PING"), b"PONG")
        with self.assertRaises(ReplyError):
            self.client("n1", None)
        self.await_log("n1", "warning: TLS with a client")  # at the old log level

    def test_a_node_is_not_ready_while_its_certificate_has_expired(self) -> None:
        def fetch(path: str) -> str:
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as connection:
                connection.request("GET", path)
                answer = connection.getresponse()
                return f"{answer.status} {answer.read().decode()}"

        def reloads_short_lived() -> bool:
            self.expire("n1", seconds=3)
            before = self.logged("n1", "has reloaded")
            self.reload("n1", until="reload")
            return self.logged("n1", "has reloaded") > before

        self.found(1)
        (port,) = free_ports(1)
        self.settings = f"listen_metrics: 127.0.0.1:{port}\n"
        self.start({})
        wait_until(lambda: fetch("/ready") == "200 ready\n", "the node is ready")
        wait_until(reloads_short_lived, "the node has taken a certificate before its end")
        wait_until(lambda: fetch("/ready") == "503 the TLS certificate has expired\n", "it ends")
        self.assertIn("\ndunlin_ready 0\n", fetch("/metrics"))
        self.certificate("renew", self.path("n1.pem"))
        self.reload("n1")
        self.assertEqual(fetch("/ready"), "200 ready\n")

    def test_valid_certificates_that_no_handshake_takes_fail_the_check(self) -> None:
        def make(name: str, *options: str) -> None:
            subprocess.run(["openssl", "req", "-x509", "-nodes", "-subj", f"/CN={name}", "-keyout",
                            f"{name}.key", "-out", f"{name}.pem", *options],
                           cwd=self.directory, check=True, capture_output=True)

        def curve(name: str) -> list[str]:
            return ["-newkey", "ec", "-pkeyopt", f"ec_paramgen_curve:{name}"]

        self.found(2)
        good, weak = curve("P-256"), ["-newkey", "rsa:1024"]
        for authority, node, code in ((good, good, 0), (good, [*good, "-sha1"], 2), (good, weak, 2),
                                      (good, curve("secp256k1"), 2), (weak, good, 2)):
            make("trusted", *authority)
            make("n1", *node, "-CA", "trusted.pem", "-CAkey", "trusted.key")
            self.configure("n1", {})
            self.dunlin("serve", "--check", "--config", self.path("n1.yaml"), code=code)
        self.assertRegex(self.dunlin("serve", "--config", self.path("n1.yaml"), code=2),
                         r"n1.yaml:\d+: tls: no member could link .* too weak")
        self.configure("n1", {"peers": "accept"})
        self.dunlin("serve", "--check", "--config", self.path("n1.yaml"), code=2)
        self.launch("n1")
        self.await_log("n1", "info: serves")
        self.assertRegex(self.read("n1.log"), "warning: .*tls: no member could link")

    def test_a_reload_sets_the_log_level_and_names_what_needs_a_restart(self) -> None:
        self.found(1)
        self.configure("n1", None, "log_level: warning\n")
        self.launch("n1")
        wait_until(lambda: self.client("n1", None), "it serves")
        self.configure("n1", None)
        self.reload("n1")
        self.assertEqual(self.logged("n1", "need a restart"), 0)
        self.configure("n1", None, "limits: {slowlog: 77}\nstore: {sync: always}\n"
                                   "keyspaces: [{n: 1}]\nadvertise: 'localhost:1'\n")
        self.reload("n1", until="need a restart: advertise, members, keyspaces, limits.slowlog, "
                                "store.sync\n")
        self.write("n1.yaml", "node: n2\n")
        self.reload("n1", until="the file is that of another node, n2")
        self.assertEqual(self.logged("n1", "info: serves"), 0)
        self.processes["n1"].terminate()
        self.processes["n1"].wait(PATIENCE_SECONDS)
        self.assertGreater(self.logged("n1", "info: "), self.logged("n1", "has reloaded") + 1)

    def test_a_reload_sets_the_log_format_and_asks_no_restart_for_it(self) -> None:
        self.found(1)
        self.start(None)
        self.configure("n1", None, "log_format: json\nlisten_metrics: 'localhost:1'\n")
        self.reload("n1", until='need a restart: listen_metrics"')

    def test_a_reload_cannot_take_the_password_from_a_node_that_listens_widely(self) -> None:
        self.found(1)
        self.configure("n1", None)
        text = self.read("n1.yaml")
        self.write("n1.yaml", text.replace("listen: 127.0.0.1", "listen: 0.0.0.0"))
        self.launch("n1")
        self.await_log("n1", "info: serves")
        self.write("n1.yaml", text.replace("password:", "#"))
        self.reload("n1", until="reaches beyond loopback")
        self.assertRaisesRegex(ReplyError, "NOAUTH", self.client("n1", None, False).ask, "GET", "k")


class Clients(Tls):
    def test_each_failure_names_its_cause_and_is_logged_once(self) -> None:
        self.found(1)
        self.certificate("authority", authority="other")
        self.certificate("client", "app")
        self.certificate("client", "old")
        self.certificate("client", "app", authority="other")
        self.expire("old")
        self.start(None)
        self.assertIn("does not speak TLS", self.dunlin("get", "k", *self.options(), code=1))
        self.await_log("n1", "this node has no `tls` settings")
        plain = self.client("n1", None)
        self.configure("n1", {"clients": "certificate"})
        self.reload("n1")
        self.assertRaises(OSError, plain.ask, "PING")

        def showing(name: str) -> list[str]:
            return [*self.options(), "--tls-certificate", self.path(f"{name}.pem"),
                    "--tls-key", self.path(f"{name}.key")]

        for options, told, logged in (
                (self.options()[:4], "requires TLS", "it sends plain text"),
                (self.options(), "requires a client certificate", "it shows no certificate"),
                (showing("old"), "has expired", "its certificate has expired"),
                (showing("other/app"), "does not trust", "is not signed by a trusted authority"),
                (self.options("other/ca.pem"), "not signed by a trusted", "it does not trust")):
            began = time.monotonic()
            for _ in range(3):
                self.assertIn(told, self.dunlin("get", "k", *options, code=1))
            self.await_log("n1", logged)
            self.assertLessEqual(self.logged("n1", logged), 1 + (time.monotonic() - began) // 10)
        self.dunlin("put", "k", "v", *showing("app"))
        wait_until(lambda: self.info("n1", self.context("app"))["tls_handshakes_failed"] == "16",
                   "all failures are counted")

    def test_commands_check_the_name_of_the_host(self) -> None:
        self.found(1)
        self.certificate("node", "n1", "db.example", "--out", self.path("far"))
        self.start({"certificate": "far/n1.pem", "key": "far/n1.key"})
        self.assertIn("does not name the host",
                      self.dunlin("get", "k", *self.options(host="localhost"), code=1))

    def test_tls_1_2_is_the_oldest_version(self) -> None:
        self.found(1)
        self.start({})
        context = self.context()
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        self.assertEqual(self.client("n1", context).ask("PING"), b"PONG")
        subprocess.run(["openssl", "s_client", "-connect", f"127.0.0.1:{self.ports['n1'][0]}",
                        "-tls1_1", "-cipher", "DEFAULT@SECLEVEL=0"],
                       stdin=subprocess.DEVNULL, capture_output=True, timeout=PATIENCE_SECONDS)
        self.await_log("n1", "only versions before TLS 1.2")

    def test_a_reload_closes_clients_whose_authority_is_gone(self) -> None:
        self.found(1)
        self.certificate("authority", authority="other")
        self.certificate("client", "app", authority="other")
        self.certificate("client", "app")
        self.trust("ca.pem", "other/ca.pem")
        self.start({})
        stays, goes = (self.client("n1", self.context(name)) for name in ("app", "other/app"))
        self.trust("ca.pem")
        self.reload("n1")
        self.assertRaisesRegex(OSError, "closed|reset", goes.receive)
        self.assertEqual(stays.ask("PING"), b"PONG")

    def test_a_pipeline_under_backpressure_is_answered_in_full_after_close_notify(self) -> None:
        self.found(1, "limits: {pipeline: 2, client_output: 2MiB}\n")
        self.start({})
        self.await_sync(self.context())
        value = os.urandom(700_000)
        client = HalfCloser(self.connect(self.ports["n1"][0]), self.context())
        client.session.write(encode("SET", "k", value) + encode("GET", "k") * 12
                             + b"".join(encode("ECHO", i) for i in range(10000, 20000)))
        client.end()
        self.assertTrue(client.replies() == b"+OK\r\n" * 2 + b"$700000\r\n%s\r\n" % value * 12
                        + b"".join(b"$5\r\n%d\r\n" % i for i in range(10000, 20000)))

    def test_no_write_begins_after_silence_and_close_notify(self) -> None:
        self.found(2, "timing: {request_timeout: 60s, suspect_after: 60s}\n")
        self.start({})
        self.await_sync(self.context())
        client = HalfCloser(self.connect(self.ports["n1"][0]), self.context())
        self.processes["n2"].send_signal(signal.SIGSTOP)
        os.waitpid(self.processes["n2"].pid, os.WUNTRACED)
        self.addCleanup(self.processes["n2"].send_signal, signal.SIGCONT)
        client.session.write(encode("SET", "k", "first") + encode("GET", "k")
                             + encode("SET", "k", "late"))
        client.connection.sendall(client.outgoing.read())
        self.client("n1", self.context())  # by now the node has read the commands
        time.sleep(0.3)
        client.end().join()
        self.client("n1", self.context())
        self.processes["n2"].send_signal(signal.SIGCONT)
        self.assertIn(b"may have given up", client.replies())

    def test_handshakes_are_bounded_without_a_password_too(self) -> None:
        self.found(1, "limits: {memory: 32MiB}\n")
        self.configure("n1", {})
        self.write("n1.yaml", self.read("n1.yaml").replace("password:", "#"))
        self.launch("n1")
        self.await_log("n1", "info: serves")
        port, hello = self.ports["n1"][0], client_hello(self.context())
        self.connect(port).sendall(hello[:6] + b"\x01\xff\xff")
        self.await_log("n1", "malformed or too large")
        crowd = [self.connect(port) for _ in range(40)]
        for connection in crowd:
            connection.sendall(hello[:50])
        self.await_log("n1", "too many handshakes")
        self.assertEqual(self.client("n1", self.context(), False).ask("PING"), b"PONG")
        self.await_log("n1", "takes too long")
        wait_until(lambda: len(select.select(crowd, [], [], 0)[0]) == 40, "all are closed")

    def test_a_surplus_client_is_told_so_over_tls(self) -> None:
        self.found(1, "limits: {clients: 1}\ntiming: {request_timeout: 60s}\n")
        self.start({})
        wait_until(lambda: self.client("n1", self.context()).ask("PING"), "it has the one place")
        with self.assertRaisesRegex(ReplyError, "max number of clients"):
            self.client("n1", self.context()).ask("PING")
        operator = self.client("n1", self.context())
        self.assertEqual(operator.ask("CLIENT", "LIST").count(b" cmd=client "), 1)
        with self.assertRaises((OSError, ReplyError)):
            self.client("n1", None).ask("CLIENT", "LIST")


class Peers(Tls):
    def relay(self, listener: socket.socket, port: int, identity: str) -> None:
        """Puts the certificate `identity` on the links that a node dials in plain text."""
        def carry() -> None:
            while True:
                try:
                    plain, _ = listener.accept()
                except OSError:
                    return
                try:
                    with plain, self.context(identity).wrap_socket(
                            socket.create_connection(("127.0.0.1", port)),
                            server_hostname="localhost") as secure:
                        while True:
                            source = select.select([plain, secure], [], [])[0][0]
                            if not (piece := source.recv(1 << 16)):
                                break
                            (secure if source is plain else plain).sendall(piece)
                except OSError:
                    pass

        threading.Thread(target=carry, daemon=True).start()

    def dial_n1_as(self, identity: str) -> None:
        """n2 is genuine and knows the password, but its links to n1 show another certificate."""
        listener = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(listener.close)
        self.relay(listener, self.ports["n1"][1], identity)
        self.configure("n1", {})
        self.configure("n2", {"peers": "accept"})
        self.write("n2.yaml", self.read("n2.yaml").replace(
            f":{self.ports['n1'][1]}'", f":{listener.getsockname()[1]}'"))
        self.launch("n1")
        self.launch("n2")

    def test_a_member_may_dial_with_its_own_certificate(self) -> None:
        self.found(2)
        self.dial_n1_as("n2")
        self.await_log("n2", "n1 is linked")

    def test_a_member_cannot_dial_with_the_certificate_of_another(self) -> None:
        self.found(3)
        self.dial_n1_as("n3")
        self.await_log("n1", "claims to be n2, but its certificate is for n3")
        self.assertEqual(self.logged("n2", "n1 is linked"), 0)

    def test_a_member_cannot_dial_with_the_certificate_of_a_client(self) -> None:
        self.found(2)
        self.certificate("client", "n2", "--out", self.path("client"))
        self.dial_n1_as("client/n2")
        self.await_log("n1", "a node needs serverAuth")
        self.assertEqual(self.logged("n2", "n1 is linked"), 0)

    def test_nothing_is_sent_to_another_certificate_at_a_members_address(self) -> None:
        self.found(3)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.path("n3.pem"), self.path("n3.key"))
        context.num_tickets = 0
        with socket.create_server(("127.0.0.1", self.ports["n2"][1])) as listener:
            self.configure("n1", {})
            self.launch("n1")
            listener.settimeout(PATIENCE_SECONDS)
            with context.wrap_socket(listener.accept()[0], server_side=True) as impostor:
                self.assertEqual(impostor.recv(100), b"")
        self.await_log("n1", "should be n2, but its certificate is for n3")

    def test_both_sides_tell_when_only_one_has_tls(self) -> None:
        self.found(2)
        for name, tls in ("n1", {}), ("n2", None):
            self.configure(name, tls)
            self.launch(name)
        self.await_log("n1", "it sends plain text, and this port requires TLS")
        self.await_log("n1", "it does not speak TLS")
        self.await_log("n2", "it requires TLS, and this node dials in plain text")
        self.await_log("n2", "it speaks TLS, and this node has no `tls` settings")

    def test_a_node_joins_and_every_command_works(self) -> None:
        self.found(2, "timing: {request_timeout: 30s, suspect_after: 30s}\n")
        self.certificate("client", "app")
        self.certificate("node", "n3", "localhost")
        self.start({"clients": "certificate"})
        os.environ.update(DUNLIN_TLS_CERTIFICATE=self.path("app.pem"),
                          DUNLIN_TLS_KEY=self.path("app.key"))
        for variable in "DUNLIN_TLS_CERTIFICATE", "DUNLIN_TLS_KEY":
            self.addCleanup(os.environ.pop, variable)
        options = self.options()
        self.dunlin("cluster", "health", "--wait", "120s", *options)
        client, value = self.client("n1", self.context("app")), os.urandom(900_000)
        client.ask("SET", "large", value)
        self.dunlin("put", "small", "apples", *options)
        self.assertIn("apples", self.dunlin("get", "small", *options))
        self.dunlin("export", self.path("keys.resp"), *options)
        self.dunlin("backup", "create", self.path("backup"), *options)
        for restore in (["import", self.path("keys.resp")],
                        ["backup", "restore", self.path("backup"), "--overwrite"]):
            self.dunlin("del", "large", *options)
            self.dunlin(*restore, *options)
            self.assertTrue(client.ask("GET", "large") == value)
        self.dunlin("checkpoint", "list", *options)

        clients, peers = free_ports(2)
        self.ports["n3"] = (clients, peers)
        self.configure("n3", {"clients": "certificate"})
        self.launch("n3", "--join", f"127.0.0.1:{self.ports['n1'][0]}")
        self.await_log("n3", "is planned as a new member")
        self.dunlin("cluster", "commit", "--wait", *options)
        self.assertIn("n3", self.dunlin("cluster", "status", *options))
        self.reload("n3")
        self.assertEqual(self.logged("n3", "need a restart"), 0)
        said = subprocess.run(
            ["redis-cli", "-p", str(clients), "--tls", "--cacert", "ca.pem", "--cert", "app.pem",
             "--key", "app.key", "-a", PASSWORD, "GET", "small"],
            cwd=self.directory, capture_output=True, timeout=PATIENCE_SECONDS)
        self.assertEqual(said.stdout, b"apples\n")


class Others(Tls):
    """These need redis-server and redis-py."""

    def test_redis_py_verifies_a_node_and_import_reads_a_redis_with_tls(self) -> None:
        self.found(1)
        self.start({})
        port = free_ports(1)[0]
        self.servers.spawn("redis", "redis-server", "--port", "0", "--tls-port", str(port),
                           "--bind", "127.0.0.1", "--save", "", "--tls-cert-file", "n1.pem",
                           "--tls-key-file", "n1.key", "--tls-ca-cert-file", "ca.pem",
                           cwd=self.directory)
        wait_until(lambda: self.connect(port), "Redis listens")
        with Client(port, self.context("n1")) as source:
            source.ask("SET", "fruit", "apple")
        self.dunlin("import", "--from-redis", f"127.0.0.1:{port}", *self.options(),
                    "--redis-tls-authority", self.path("ca.pem"), "--redis-tls-certificate",
                    self.path("n1.pem"), "--redis-tls-key", self.path("n1.key"))
        # redis-py connects, and then loads the system's authorities. On a busy machine that
        # outlasts the node's wait for a handshake.
        self.enterContext(unittest.mock.patch.dict(os.environ, SSL_CERT_FILE=os.devnull))
        with redis.Redis("localhost", self.ports["n1"][0], password=PASSWORD, ssl=True,
                         ssl_ca_certs=self.path("ca.pem"), ssl_check_hostname=True) as client:
            self.assertEqual(client.get("fruit"), b"apple")


if __name__ == "__main__":
    unittest.main()
