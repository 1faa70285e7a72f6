#!/usr/bin/env python3
"""dunlin backup on real processes.

    tests/server/tools/backup_test.py build/release/bin/dunlin
"""
import contextlib
import glob
import json
import os
import resource
import select
import shutil
import socket
import socketserver
import subprocess
import threading
import unittest

from real_cluster import (DUNLIN, ClusterTest, ReplyError, ask, ask_all, encode, free_ports,
                          wait_until)

KEYSPACES = """keyspaces:
  - {name: default, n: 3}
  - {name: carts, prefix: "cart:", n: 2, r: 2, w: 2, siblings: error}
"""
NO_REPAIR = "read_repair: false\ntiming: {handoff_interval: 0}\n"
QUICK = "timing: {gossip_interval: 50ms, anti_entropy_interval: 200ms}\n"
HASTY = "timing: {request_timeout: %s, gossip_interval: 50ms, anti_entropy_interval: 200ms}\n"
ODD = {b"": b"empty key", b"empty value": b"", b"\x00\xff\r\n": bytes(range(256)),
       b"large": os.urandom(700000)}


class BackupTest(ClusterTest):
    def setUp(self):
        super().setUp()
        self.backups = f"{self.directory}/not/there/yet"

    def create(self, cluster, *options, code=0):
        said = self.dunlin("backup", "create", self.backups, "--address", cluster.address,
                           "--json", *options, code=code)
        return json.loads(said.splitlines()[0])

    def restore(self, cluster, *options, code=0):
        return self.dunlin("backup", "restore", self.backups, "--address", cluster.address,
                           *options, code=code)

    def restored(self):
        cluster = self.cluster(1)
        self.restore(cluster)
        return cluster.contents()

    def states(self, code=0):
        said = self.dunlin("backup", "list", self.backups, "--json", code=code)
        return [row["state"] for row in json.loads(said.splitlines()[0])]


class Backup(BackupTest):
    def test_deadlines_and_counters_are_restored(self):
        old, new, later = self.cluster(2), self.cluster(1), 32503680000000
        ask_all(old.port, [
            ("SET", "session", "v", "PXAT", later), ("SET", "gone", "old"),
            ("SET", "gone", "new", "PXAT", 1), ("SET", "sum", 10), ("INCRBY", "sum", 5),
            ("INCR", "counter"), ("PEXPIREAT", "counter", later + 1),
            ("DSET", "pair", "", "a", "PXAT", later + 2), ("DSET", "pair", "", "b")])
        self.create(old)
        self.assertIn("ok, 4 keys", self.dunlin("backup", "verify", self.backups))
        self.restore(new)
        self.assertEqual(new.contents(), {b"session": [b"v"], b"sum": [b"15"], b"counter": [b"1"],
                                          b"pair": [b"a", b"b"]})
        self.assertEqual([ask(new.port, "PEXPIRETIME", key) for key in ("session", "counter")],
                         [later, later + 1])
        self.assertEqual([row[4:6] for row in ask(new.port, "DLOCAL", "pair")],
                         [[b"a", later + 2], [b"b"]])
        folder = f"{self.backups}/backup-000001/n1"
        self.assertIn('"counter" = "1" until 3000-01-01T00:00:00.001Z',
                      self.dunlin("store", "dump", folder))
        rows = map(json.loads, self.dunlin("store", "dump", folder, "--json").splitlines())
        self.assertIn([later + 1], [row.get("deadlines") for row in rows])
        self.dunlin("store", "check", folder)

    def test_a_backup_under_load_restores_onto_five_other_nodes(self):
        old = self.cluster(3, KEYSPACES)
        ask_all(old.port, [("SET", key, value) for key, value in ODD.items()] +
                [("SET", f"k{i}", i) for i in range(600)] +
                [("DEL", f"k{i}") for i in range(0, 600, 3)] +
                [("DSET", key, "", value) for key in ("cart:1", "pair") for value in "bca"])
        expected = old.contents()
        acknowledged, stop = [], threading.Event()

        def write():
            while not stop.wait(0.002):
                ask(old.port, "SET", f"load{len(acknowledged)}", "x")
                acknowledged.append(b"load%d" % len(acknowledged))

        writer = threading.Thread(target=write)
        writer.start()
        try:
            wait_until(lambda: len(acknowledged) > 20, "the load has begun")
            expected.update((key, [b"x"]) for key in list(acknowledged))
            self.create(old)
        finally:
            stop.set()
            writer.join()
        self.assertEqual(glob.glob(f"{old.data('*')}/checkpoint-*"), [])
        keyspaces = ask(old.port, "CLUSTER", "KEYSPACES")
        old.kill()
        shutil.rmtree(old.directory)

        self.assertIn(": ok, ", self.dunlin("backup", "verify", self.backups))
        new = self.cluster(5)
        self.restore(new, "--weaken-keyspaces")
        found = {key: values for key, values in new.contents().items()
                 if key in expected or key not in acknowledged}
        self.assertEqual(found, expected)
        self.assertEqual(ask(new.port, "GET", "pair"), b"a")
        self.assertEqual([one for one in ask(new.port, "CLUSTER", "KEYSPACES") if one[1] != b"cas"],
                         keyspaces)

        self.assertIn("holds keys already", self.restore(new, code=1))
        self.restore(new, "--overwrite")
        self.assertEqual(sorted(ask(new.port, "DGET", "cart:1")[1:]), [b"a", b"b", b"c"])

    def test_what_the_new_cluster_cannot_take_is_named(self):
        old = self.cluster(1, "keyspaces: [{name: default, n: {east: 1}}]\n", "datacentre: east, ")
        ask(old.port, "MSET", "small", "x", "large", "x" * 200)
        self.create(old)
        new = self.cluster(1, "limits: {value: 100}\n")
        self.assertRegex(self.restore(new, "--partial", "--weaken-keyspaces", code=1),
                         "(?s)lacks hosts for n {east: 1}.*use --other-datacentres")
        self.assertEqual(new.contents(), {})
        self.assertRegex(self.restore(new, "--other-datacentres", "--partial", code=3),
                         "too large.*: large")
        self.assertEqual(new.contents(), {b"small": [b"x"]})

    def test_a_directory_with_backups_of_two_clusters_needs_a_choice(self):
        own, other = self.cluster(1), self.cluster(1)
        for cluster, value in ((own, "own"), (other, "other")):
            ask(cluster.port, "SET", "a", value)
            self.create(cluster)
        self.assertIn("name the backup", self.restore(own, "--overwrite", code=1))
        self.assertEqual(ask(own.port, "GET", "a"), b"own")

    def test_a_member_is_not_restored_from_the_backup_of_an_equal_cluster(self):
        own, other = self.cluster(1), self.cluster(1)
        ask(other.port, "SET", "a", "other")
        self.create(other)
        for words in (("--moved-to", "n1"), ("--node", "n1", "--dir", f"{self.directory}/new")):
            self.assertIn("but this cluster has the id", self.restore(own, *words, code=1))

    def test_its_size_counts_a_file_with_two_names_once(self):
        """A member with hints has two checkpoints in the backup."""
        cluster = self.cluster(3)
        cluster.stop("n3")
        ask(cluster.port, "SET", "a", os.urandom(100000))
        wait_until(lambda: any(cluster.info(name)["hints_pending"] != "0" for name in ("n1", "n2")),
                   "a hint is kept")
        made = self.create(cluster)
        files = [os.stat(path) for path in glob.glob(f"{made['path']}/n*/*")]
        self.assertTrue(any(file.st_nlink == 2 for file in files))
        self.assertEqual(made["bytes"], sum({file.st_ino: file.st_size for file in files}.values()))

    def test_a_slow_backup_is_not_taken_for_an_idle_client(self):
        cluster = self.cluster(1, "timing: {client_idle_timeout: 500ms}\n")
        ask(cluster.port, "SET", "a", os.urandom(600000))
        self.assertGreater(self.create(cluster, "--limit", "256KiB")["copied_bytes"], 600000)

    def test_a_second_backup_copies_only_new_tables(self):
        cluster = self.cluster(1)
        ask(cluster.port, "SET", "old", os.urandom(200000))
        self.assertGreater(self.create(cluster)["copied_bytes"], 200000)
        ask(cluster.port, "SET", "new", "1")
        self.assertLess(self.create(cluster)["copied_bytes"], 100000)
        cluster.kill()
        cluster.launch("n1")
        cluster.wait()
        self.assertLess(self.create(cluster)["copied_bytes"], 100000)
        for number in (1, 2):
            shutil.rmtree(f"{self.backups}/backup-00000{number}")
        self.assertEqual(self.restored(), cluster.contents())

    def test_a_table_of_the_same_name_and_size_is_not_taken_for_the_old_one(self):
        cluster = self.cluster(1, "store: {compression: none}\nkeyspaces: [{name: default}]\n")

        def save_new_directory(value):
            cluster.kill()
            shutil.rmtree(cluster.data("n1"))
            cluster.mark("n1")
            cluster.launch("n1")
            cluster.wait()
            ask(cluster.port, "SET", "key", value)
            self.create(cluster)
            table = max(glob.glob(f"{self.backups}/*/n1/*.table"))
            return os.path.basename(table), os.path.getsize(table)

        def has_saved_a_twin():
            """A key that comes in the first moments has no subtotal yet, which changes the size."""
            shutil.rmtree(f"{self.backups}/backup-000002", ignore_errors=True)
            return save_new_directory(b"b" * 5000) == first

        first = save_new_directory(b"a" * 5000)
        wait_until(has_saved_a_twin, "two backups have tables of one name and size")
        self.backups += "/backup-000002"
        self.assertEqual(self.restored(), {b"key": [b"b" * 5000]})

    def test_damage_is_named_not_inherited_and_can_be_left_out(self):
        cluster, new = self.cluster(2), self.cluster(1)
        ask(cluster.port, "SET", "key", "value")
        self.create(cluster)
        table = glob.glob(f"{self.backups}/*/n2/*.table")[0]
        with open(table, "r+b") as file:
            file.seek(20)
            file.write(b"rot")
        self.assertIn(f"{table} is damaged", self.dunlin("backup", "verify", self.backups, code=1))
        os.remove(*glob.glob(f"{self.backups}/*/n2/*.manifest"))
        self.assertIn("--without", self.restore(new, code=1))
        self.assertEqual(new.contents(), {})
        self.restore(new, "--without", "n2")
        self.assertEqual(new.contents(), {b"key": [b"value"]})
        self.create(cluster)
        self.dunlin("backup", "verify", self.backups)
        os.truncate(f"{self.backups}/backup-000002/index", 120)
        self.assertIn("index is damaged", self.dunlin("backup", "list", self.backups, code=1))

    def test_a_backup_that_broke_off_never_looks_complete(self):
        cluster = self.cluster(2)
        ask(cluster.port, "SET", "key", os.urandom(200000))
        done = subprocess.run(
            [DUNLIN, "backup", "create", self.backups, "--address", cluster.address],
            capture_output=True, text=True,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (50000, 50000)))
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertEqual(self.states(), ["incomplete"])
        for path in (self.backups, f"{self.backups}/backup-000001.partial"):
            self.assertIn("not a complete backup", self.dunlin("backup", "verify", path, code=1))
        self.create(cluster)
        self.assertEqual(self.states(), ["complete"])

    def test_tables_stay_for_as_long_as_the_connection_that_pins_them(self):
        cluster = self.cluster(1)
        ask(cluster.port, "SET", "key", "old")

        def rewrite():
            ask_all(cluster.port, [("SET", "key", "new"), ("SAVE",)])
            for row in ask(cluster.port, "DCHECKPOINT", "LIST"):
                ask(cluster.port, "DCHECKPOINT", "REMOVE", row[1])

        with socket.create_connection(("127.0.0.1", cluster.port)) as connection:
            connection.sendall(encode("DBACKUP", "BEGIN"))
            connection.recv(1)
            table, = glob.glob(f"{cluster.data('n1')}/*.table")
            wait_until(lambda: rewrite() or int(cluster.info("n1")["compactions"]) > 1,
                       "the table is compacted")
            self.assertTrue(os.path.exists(table))
            with self.assertRaisesRegex(ReplyError, "has begun no backup"):
                ask(cluster.port, "DBACKUP", "READ", os.path.basename(table), 0)
        wait_until(lambda: not os.path.exists(table), "the table is removed")
        for name in ("../n1.yaml", "lock", "999999.table"):
            with self.assertRaisesRegex(ReplyError, "no such file"):
                ask_all(cluster.port, [("DBACKUP", "BEGIN"), ("DBACKUP", "READ", name, 0)])

    def test_a_write_that_only_a_hint_holds_is_restored(self):
        cluster = self.cluster(3, NO_REPAIR + "keyspaces: [{name: default, n: 2, r: 1, w: 2}]\n")
        cluster.kill("n3")
        for i in range(40):
            wait_until(lambda: ask(cluster.port, "SET", f"k{i}", "x"), "a fallback takes it")
        owned = [ask(cluster.port, "DLOCAL", f"k{i}") for i in range(40)]
        only_hinted = {b"k%d" % i for i in range(40)
                       if owned[i] and not ask(cluster.ports["n2"][0], "DLOCAL", f"k{i}")}
        self.assertTrue(only_hinted)
        # No hint is delivered, and n1 loses its disk: only n2's hints have these keys.
        cluster.kill("n1")
        shutil.rmtree(cluster.data("n1"))
        for name in ("n1", "n3"):
            cluster.launch(name)
        cluster.wait()
        self.create(cluster)
        self.assertTrue(os.path.isdir(f"{self.backups}/backup-000001/n2.hints"))
        self.assertLessEqual(only_hinted, set(self.restored()))

    def test_a_value_stays_deleted_when_a_later_checkpoint_has_collected_its_tombstone(self):
        cluster = self.cluster(2, HASTY % "500ms")
        wait_until(lambda: ask(cluster.port, "MSET", "deleted", "x", "kept", "y"), "it is written")
        self.create(cluster)
        cluster.kill("n2")
        shutil.rmtree(cluster.data("n2"))
        os.makedirs(f"{cluster.data('n2')}/lost+found")
        self.dunlin("backup", "restore", self.backups, "--node", "n2", "--dir", cluster.data("n2"))
        shutil.copytree(cluster.data("n2"), f"{self.directory}/old")
        cluster.launch("n2")
        cluster.wait()
        wait_until(lambda: ask(cluster.port, "DEL", "deleted") is not None, "it is deleted")
        wait_until(lambda: not ask(cluster.port, "DLOCAL", "deleted"), "the tombstone is gone")
        # n2 comes back old, and cannot reach n1 to learn better.
        cluster.kill("n2")
        shutil.rmtree(cluster.data("n2"))
        shutil.copytree(f"{self.directory}/old", cluster.data("n2"))
        deaf = socket.socket()
        self.addCleanup(deaf.close)
        deaf.bind(("127.0.0.1", 0))
        cluster.ports["n1"] = (cluster.port, deaf.getsockname()[1])
        cluster.ports["n2"] = (cluster.ports["n2"][0], free_ports(1)[0])
        cluster.launch("n2")
        wait_until(lambda: ask(cluster.ports["n2"][0], "DLOCAL", "deleted"), "n2 has the value")
        self.create(cluster)
        self.assertTrue(ask(cluster.ports["n2"][0], "DLOCAL", "deleted"))
        self.assertEqual(self.restored(), {b"kept": [b"y"]})

    def test_a_node_that_joined_restores_like_a_founder(self):
        cluster = self.cluster(1, "store: {sync: always}\nlimits: {value: 2MiB}\n"
                                  "keyspaces: [{name: default, n: 2}]\n")
        ask(cluster.port, "SET", "key", "value")
        deep = f"{self.directory}/mount/below/n2"
        cluster.launch("n2", "--join", cluster.address, "--dir", deep)
        wait_until(lambda: "planned as a new member" in cluster.log("n2"), "n2 is planned")
        self.assertIn("differ in store.sync: always on n1; interval on n2", cluster.log("n2"))
        self.assertIn("differ in limits.value: 2MiB on n1; 1MiB on n2", cluster.log("n2"))
        self.dunlin("cluster", "commit", "--wait", "--address", cluster.address)
        self.assertTrue(os.path.exists(f"{deep}/joined.map"))
        self.create(cluster)
        cluster.kill()
        shutil.rmtree(f"{cluster.directory}/data")
        for name in ("n2", "n1"):
            self.dunlin("backup", "restore", self.backups, "--node", name, "--dir",
                        cluster.data(name))
        cluster.launch("n2", "--join", cluster.address)
        wait_until(lambda: cluster.info("n2"), "n2 starts without anybody to ask")
        self.assertNotIn("not in force", cluster.log("n1"))
        cluster.settings = "keyspaces: [{name: default, n: 1}]\n"
        cluster.launch("n1")
        cluster.wait()
        self.assertIn("'default' is not in force as the file has it", cluster.log("n1"))
        self.assertNotIn("not in force", cluster.log("n2"))
        self.assertEqual(cluster.contents(), {b"key": [b"value"]})
        self.assertIn("not empty", self.dunlin("backup", "restore", self.backups, "--node", "n1",
                                               "--dir", cluster.data("n1"), code=1))


class MembersDown(BackupTest):
    def write(self, cluster, prefix):
        for i in range(60):
            wait_until(lambda: ask(cluster.port, "SET", f"{prefix}{i}", i), "it is written")
        return {f"{prefix}{i}".encode(): [b"%d" % i] for i in range(60)}

    def refusal(self, cluster):
        return self.dunlin("backup", "create", self.backups, "--address", cluster.address, code=1)

    def tunnel(self, cluster, name, word, happen):
        """An address of the member. `happen` runs before it gets a command with this word."""
        class Relay(socketserver.BaseRequestHandler):
            def handle(self):
                with contextlib.suppress(OSError), socket.create_connection(
                        ("127.0.0.1", cluster.ports[name][0])) as node:
                    while True:
                        source = select.select([self.request, node], [], [])[0][0]
                        data = source.recv(65536)
                        if source is self.request and b"\r\n%s\r\n" % word in data:
                            happen()
                        if not data:
                            return
                        (node if source is self.request else self.request).sendall(data)

        class Server(socketserver.ThreadingTCPServer):
            def handle_error(self, *unused):
                raise  # or the server would only print it

        server = self.enterContext(Server(("127.0.0.1", 0), Relay))
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_address[1]}"

    def test_a_backup_goes_on_without_a_member_that_dies_meanwhile(self):
        for word in (b"BEGIN", b"READ"):
            cluster = self.cluster(3)
            expected = self.write(cluster, "k") | {b"large": [ODD[b"large"]]}
            ask(cluster.port, "DSET", "large", "", ODD[b"large"], "W", 3)
            only_address = self.tunnel(cluster, "n3", word, lambda: cluster.kill("n3"))
            said = self.dunlin("backup", "create", self.backups,
                               "--address", only_address, "--json")
            made = json.loads(said.splitlines()[0])
            self.assertIn("n3 went down during the backup", said)
            self.assertEqual((made["absent_members"], made["partitions_at_risk"]), (["n3"], []))
            self.assertEqual(made["copied_bytes"] < 700000, word == b"READ")
            self.assertEqual(self.states(), ["complete"])
            self.assertEqual(self.restored(), expected)
            cluster.kill()
            shutil.rmtree(self.backups)

    def test_members_are_fetched_side_by_side(self):
        cluster = self.cluster(2)
        expected = self.write(cluster, "k")
        asked, options = set(), []
        for name in cluster.ports:
            def meet(name=name):
                asked.add(name)
                wait_until(lambda: len(asked) == 2, "the other member is read too")
            options += ["--address", self.tunnel(cluster, name, b"READ", meet)]
        self.dunlin("backup", "create", self.backups, *options)
        self.assertEqual(asked, {"n1", "n2"})
        self.assertEqual(self.restored(), expected)

    def test_a_member_that_dies_meanwhile_can_put_partitions_at_risk(self):
        cluster = self.cluster(3, "keyspaces: [{name: default, n: 2, w: 1}]\n")
        self.write(cluster, "k")
        address = self.tunnel(cluster, "n2", b"READ", lambda: cluster.kill("n2"))
        refusal = self.create(cluster, "--address", address, code=1)
        self.assertEqual(refusal["absent_members"], ["n2"])
        self.assertTrue(refusal["partitions_at_risk"])
        self.assertEqual(self.states(), ["incomplete"])

    def test_a_member_that_restarts_meanwhile_gets_one_more_try(self):
        cluster = self.cluster(3)
        expected = self.write(cluster, "k")

        def restart():
            if restarts:
                restarts.pop()
                cluster.kill("n1")
                cluster.launch("n1")
                wait_until(lambda: cluster.info("n1")["loading"] == "0", "n1 has started")

        address = self.tunnel(cluster, "n1", b"READ", restart)
        for restarts, absent in (([1], []), ([1, 2], ["n1"])):
            self.assertEqual(self.create(cluster, "--address", address)["absent_members"], absent)
            self.assertEqual(self.restored(), expected)
            shutil.rmtree(self.backups)

    def test_a_backup_goes_on_after_broken_connections_while_it_gets_further(self):
        cluster = self.cluster(1)
        for i in range(3):
            ask(cluster.port, "SET", f"k{i}", os.urandom(100000))
            ask(cluster.port, "SAVE")
        reads = []

        def cut():
            reads.append(1)
            if len(reads) % period == 0:
                raise ConnectionResetError

        address = self.tunnel(cluster, "n1", b"READ", cut)
        create = ("backup", "create", self.backups, "--address", address)
        period = 1
        self.assertIn("no backup was made", self.dunlin(*create, code=1))
        self.assertEqual(len(reads), 4)
        period = 2
        self.assertGreaterEqual(self.dunlin(*create).count("going on with"), 3)
        self.assertEqual(self.states(), ["complete"])
        self.assertEqual(self.restored(), cluster.contents())

    def silence(self, ports):
        """Listeners that answer nothing, and hang up only when all of them have been dialled.
        Returns a list that gets, for each such time, how many the caller was still waiting for."""
        listeners = [self.enterContext(socket.create_server(("127.0.0.1", port))) for port in ports]
        rounds, stop = [], threading.Event()

        def serve():
            while not stop.wait(0.01):
                if len(select.select(listeners, [], [], 0)[0]) == len(listeners):
                    callers = [listener.accept()[0] for listener in listeners]
                    hung_up = select.poll()
                    for caller in callers:
                        hung_up.register(caller, select.POLLRDHUP)
                    rounds.append(len(callers) - len(hung_up.poll(0)))
                    for caller in callers:
                        caller.close()

        thread = threading.Thread(target=serve)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(stop.set)
        return rounds

    def test_silent_members_and_addresses_are_waited_for_at_once(self):
        cluster = self.cluster(5)
        silent = ("n3", "n4", "n5")
        cluster.kill(*silent)
        ports = [cluster.ports[name][0] for name in silent]
        rounds = self.silence(ports)
        given = [word for port in ports for word in ("--address", f"127.0.0.1:{port}")]
        address = self.tunnel(cluster, "n2", b"READ", lambda: cluster.kill("n2"))
        self.dunlin("backup", "create", self.backups, *given, "--address", address, "--allow-risk",
                    code=3)
        # As given addresses and as members; and both again after n2 has gone.
        self.assertEqual(rounds, [3, 3, 3, 3])

    def test_one_of_five_may_be_down(self):
        cluster = self.cluster(5)
        expected = self.write(cluster, "before")
        cluster.kill("n3")
        expected |= self.write(cluster, "after")
        ask(cluster.port, "DEL", "before7")
        del expected[b"before7"]
        made = self.create(cluster)
        self.assertEqual((made["absent_members"], made["partitions_at_risk"]), (["n3"], []))
        self.assertRegex(self.dunlin("backup", "list", self.backups), "complete .*, without n3")
        self.assertIn("ok, 119 keys", self.dunlin("backup", "verify", self.backups))
        self.assertEqual(self.restored(), expected)
        self.assertIn("n3 was down", self.dunlin("backup", "restore", self.backups, "--node", "n3",
                                                 "--dir", f"{self.directory}/n3", code=1))
        # The members of the original, with an empty one in the place of n3.
        cluster.kill()
        shutil.rmtree(f"{cluster.directory}/data")
        for name in ("n1", "n2", "n4", "n5"):
            self.dunlin("backup", "restore", self.backups, "--node", name, "--dir",
                        cluster.data(name))
        cluster.start()
        self.assertEqual(cluster.contents(), expected)

    def test_partitions_at_risk_are_named_and_marked(self):
        cluster = self.cluster(4, "keyspaces: [{name: default, n: 3, sloppy: false}]\n")
        expected = self.write(cluster, "k")
        wait_until(lambda: sum(ask(port, "DBSIZE", "HELD") for port, _ in cluster.ports.values())
                   == 180, "all replicas have all")
        cluster.kill("n3")
        cluster.kill("n4")
        self.assertRegex(self.refusal(cluster),
                         r"(?s)n3: no node answers.*in \d+ of 16 partitions: \d.*--allow-risk")
        at_risk = self.create(cluster, code=1)["partitions_at_risk"]
        self.assertTrue(0 < len(at_risk) < 16)
        self.assertEqual(self.states(), [])
        marked = self.create(cluster, "--allow-risk", code=3)
        self.assertEqual(marked["partitions_at_risk"], at_risk)
        self.assertEqual(self.states(), ["at risk"])
        self.assertIn("at risk, 60 keys", self.dunlin("backup", "verify", self.backups, code=3))
        new = self.cluster(1)
        self.assertIn("is marked as at risk", self.restore(new, code=3))
        self.assertEqual(new.contents(), expected)

    def test_a_replica_that_may_have_lost_its_copy_counts_as_missing(self):
        cluster = self.cluster(3, "keyspaces: [{name: default, dw: 0}]\n")
        self.write(cluster, "k")
        cluster.kill("n3")
        self.create(cluster)
        self.assertIn("too few sound copies",
                      self.restore(self.cluster(1), "--without", "n2", code=3))
        for why in ("may have lost unsynced writes", "is not in sync"):
            cluster.kill("n2")
            if why == "is not in sync":
                shutil.rmtree(cluster.data("n2"))
            cluster.launch("n2")
            wait_until(lambda: cluster.info("n2")["loading"] == "0", "n2 has started")
            self.assertIn(f"n2 counts as missing too: it {why}", self.refusal(cluster))

    def test_a_restart_counts_until_anti_entropy_has_made_up_for_it(self):
        cluster = self.cluster(4, HASTY % "100ms")
        expected = self.write(cluster, "k")
        cluster.kill("n2")
        cluster.launch("n2")
        # The others reach n4, and the tool does not.
        cluster.kill("n4")
        cluster.launch("n4", "--listen", f"127.0.0.1:{free_ports(1)[0]}")
        create = [DUNLIN, "backup", "create", self.backups, "--address", cluster.address]
        wait_until(lambda: subprocess.run(create, capture_output=True).returncode == 0,
                   "the backup can do without n4")
        self.assertIn("without n4", self.dunlin("backup", "verify", self.backups))
        self.assertEqual(self.restored(), expected)

    def test_clients_that_ask_for_fewer_copies_put_partitions_at_risk(self):
        cluster = self.cluster(3)
        wait_until(lambda: ask(cluster.port, "DSET", "k", "", "v", "W", 1), "it is written")
        cluster.kill("n3")
        self.assertIn("down to W 1", self.refusal(cluster))

    def test_a_move_that_waits_for_the_absent_member_does_not_stop_the_backup(self):
        cluster = self.cluster(4, QUICK)
        expected = self.write(cluster, "k")
        cluster.kill("n4")
        self.dunlin("cluster", "keyspace", "k1", "prefix=k1", "n=4", "w=2", "--now", "--address",
                    cluster.address)
        wait_until(lambda: self.create(cluster), "all members have the new map")
        with self.assertRaisesRegex(ReplyError, "partitions are moving"):
            ask(cluster.port, "DBACKUP", "BEGIN")
        self.assertEqual(self.restored(), expected)


def flip(folder, share):
    """One bit of the largest table, at this share of its size."""
    path = max(glob.glob(f"{folder}/*.table"), key=os.path.getsize)
    with open(path, "r+b") as table:
        at = table.seek(int((os.path.getsize(path) - 1) * share))
        byte = table.read(1)[0]
        table.seek(at)
        table.write(bytes([byte ^ 1]))


class MissingData(BackupTest):
    """The exit code is 0 only with all the data."""

    def filled(self, count, settings=""):
        cluster = self.cluster(count, QUICK + settings)
        values = {b"k%d" % i: os.urandom(500) for i in range(600)}
        ask_all(cluster.port, [("SET", key, value) for key, value in values.items()])
        self.expected = {key: [value] for key, value in values.items()}
        return cluster

    def settle(self, cluster):
        for name, (port, _) in cluster.ports.items():
            wait_until(lambda: ask(port, "DBSIZE", "HELD") == len(self.expected), f"{name} has all")
            ask(port, "SAVE")

    def restore_node(self, cluster, name, *options, code=0):
        if name in cluster.processes:
            cluster.kill(name)
        shutil.rmtree(cluster.data(name))
        return self.dunlin("backup", "restore", self.backups, "--node", name, "--dir",
                           cluster.data(name), *options, code=code)

    def test_a_bad_block_on_each_node_heals_and_costs_the_backup_no_key(self):
        cluster = self.filled(3)
        self.settle(cluster)
        for i, name in enumerate(cluster.ports):
            flip(cluster.data(name), (i + 1) / 5)
        said = self.dunlin("backup", "create", self.backups, "--address", cluster.address)
        for name in cluster.ports:
            self.assertIn(f"{name} was told of the damage", said)
            wait_until(lambda: cluster.info(name)["damages_healed"] == "1", f"{name} has healed")
        self.assertIn("ok, 600 keys", self.dunlin("backup", "verify", self.backups))
        self.assertEqual(self.restored(), self.expected)
        self.restore_node(cluster, "n2")
        cluster.launch("n2")
        wait_until(lambda: cluster.info("n2")["damages_healed"] == "1", "n2 has healed again")
        self.assertEqual(ask(cluster.ports["n2"][0], "DBSIZE", "HELD"), 600)
        self.assertNotIn("warning", self.dunlin("backup", "create", self.backups, "--address",
                                                cluster.address))

    def test_a_bad_block_without_another_copy_is_never_passed_over_in_silence(self):
        cluster, new = self.filled(1), self.cluster(1)
        self.settle(cluster)
        flip(cluster.data("n1"), 0.5)
        for _ in ("the backup finds it", "the node knows of it"):
            self.assertGreater(self.create(cluster, code=3)["lacking_partitions"], 0)
        self.assertEqual(self.states(code=1), ["damaged"] * 2)
        self.assertIn("may be missing", self.dunlin("backup", "verify", self.backups, code=1))
        self.assertIn("may be missing", self.restore(new, code=3))
        found = new.contents()
        self.assertIn(len(found), range(550, 600))
        self.assertLessEqual(found.items(), self.expected.items())
        self.assertIn("may be missing", self.dunlin(
            "export", f"{self.directory}/keys", "--address", cluster.address, code=3))
        self.restore_node(cluster, "n1", code=3)
        self.assertIn("lacks the keys", self.dunlin("store", "check", cluster.data("n1")))
        self.assertIn("lacks the keys", self.dunlin("store", "dump", cluster.data("n1"),
                                                    "--prefix", "none", code=1))

    def test_a_replica_that_is_down_or_empty_makes_up_for_no_bad_block(self):
        for is_empty in (False, True):
            cluster = self.filled(2)
            self.settle(cluster)
            cluster.kill("n2")
            flip(cluster.data("n1"), 0.5)
            if is_empty:
                # The two do not reach each other, so n2 stays empty.
                shutil.rmtree(cluster.data("n2"))
                deaf = self.enterContext(socket.socket())
                deaf.bind(("127.0.0.1", 0))
                cluster.ports["n1"] = (cluster.port, deaf.getsockname()[1])
                cluster.ports["n2"] = (cluster.ports["n2"][0], free_ports(1)[0])
                cluster.launch("n2")
                wait_until(lambda: cluster.info("n2")["loading"] == "0", "n2 has started")
            made = self.create(cluster, "--allow-risk", code=3)
            self.assertEqual(made["absent_members"], [] if is_empty else ["n2"])
            self.assertGreater(made["lacking_partitions"], 0)
            self.assertIn("may be missing", self.dunlin("backup", "verify", self.backups, code=1))
            cluster.kill()

    def test_a_node_alone_that_has_lost_its_map_may_lack_members(self):
        cluster = self.cluster(1, QUICK)
        ask(cluster.port, "SAVE")
        cluster.kill("n1")
        flip(cluster.data("n1"), 0.01)
        for _ in ("it finds the damage", "it has saved its records again"):
            cluster.launch("n1")
            cluster.wait()
            wait_until(lambda: "may have lost its cluster map" in cluster.log("n1"), "it warns")
            self.assertIn("if others have joined", self.dunlin(
                "backup", "create", self.backups, "--address", cluster.address, code=3))
            cluster.kill("n1")
        self.dunlin("store", "repair", cluster.data("n1"), "--give-up", "--yes")
        cluster.launch("n1")
        cluster.wait()
        self.create(cluster)

    def test_a_backup_that_rots_gives_each_key_from_a_sound_copy(self):
        cluster, new = self.filled(3), self.cluster(1)
        self.settle(cluster)
        self.create(cluster)
        cluster.kill()
        folder = f"{self.backups}/backup-000001"
        for i, name in enumerate(cluster.ports):
            flip(f"{folder}/{name}", (i + 1) / 5)
        self.dunlin("backup", "verify", self.backups, code=1)
        self.restore(new)
        self.assertEqual(new.contents(), self.expected)
        # Without its footer all of n1's table is lost, so two copies of some keys are: a quorum.
        flip(f"{folder}/n1", 1)
        ask(new.port, "DEL", *self.expected)
        self.assertIn("may be missing or older", self.restore(new, "--overwrite", code=3))
        self.assertEqual(new.contents(), self.expected)
        self.restore(new, "--overwrite", *"--without n1 --without n2 --without n3".split(), code=3)

    def accept_loss(self, cluster):
        """Nobody else has the writes that came after the backup."""
        wait_until(lambda: cluster.info("n2")["partitions_with_losses"] != "0", "n2 reports")
        self.dunlin("cluster", "accept-loss", "--yes", "--address", cluster.address)

    def test_keys_with_one_replica_come_back_after_they_have_moved(self):
        cluster = self.filled(2, "keyspaces: [{name: default, n: 1}]\n")
        pairs = [b"pair%d" % i for i in range(30)]
        ask_all(cluster.port, [("DSET", key, "", value) for key in pairs for value in "ab"])
        self.expected |= {key: [b"a", b"b"] for key in pairs}
        self.create(cluster)
        address = ("--address", cluster.address)
        self.assertNotIn("warning", self.restore_node(cluster, "n2", *address))
        cluster.launch("n2")
        self.accept_loss(cluster)
        self.dunlin("cluster", "weight", "n2", "7", "--now", "--wait", *address)
        self.assertRegex(self.restore_node(cluster, "n2"), "(?s)warning: if.*--moved-to n2")
        self.assertIn("--moved-to n2", self.restore_node(cluster, "n2", *address, code=3))
        cluster.launch("n2")
        self.accept_loss(cluster)
        self.dunlin("cluster", "health", "--wait", "100s", *address)
        absent = self.expected.keys() - cluster.contents().keys()
        for key in (min(absent), max(absent)):  # one with siblings, and one without
            ask(cluster.port, "SET", key, "newer")
            self.expected[key] = [b"newer"]
        for count in (len(absent) - 2, 0):
            self.assertIn(f"restored {count} absent keys",
                          self.restore(cluster, "--moved-to", "n2"))
            self.assertEqual(cluster.contents(), self.expected)
        self.assertIn("no member 'n9'", self.restore(cluster, "--moved-to", "n9", code=1))

    def test_list_notices_a_missing_folder_and_a_short_file(self):
        cluster = self.cluster(2)
        for _ in range(3):
            self.create(cluster)
        shutil.rmtree(f"{self.backups}/backup-000001/n2")
        os.truncate(*glob.glob(f"{self.backups}/backup-000002/n1/*.manifest"), 9)
        self.assertEqual(self.states(code=1), ["damaged", "damaged", "complete"])

    def test_what_broke_off_never_takes_the_space_of_the_next_backup(self):
        def in_small_disk(script):
            return subprocess.run(
                ["unshare", "--map-root-user", "--mount", "sh", "-ec",
                 'mount -t tmpfs -o size=600k none "$1"; cd "$1"; ' + script, DUNLIN, self.backups],
                capture_output=True, text=True)

        os.makedirs(self.backups)
        if in_small_disk("true").returncode != 0:
            self.skipTest("no file system can be mounted here")
        cluster = self.filled(1)
        create = f'"$0" backup create . --address {cluster.address}'
        done = in_small_disk("mkdir backup-000001.partial; touch lock; "
                             f"cat /dev/zero >backup-000001.partial/x || {create}; ls")
        self.assertRegex(done.stdout, "complete.*\nbackup-000001\nlock\n$", done.stderr)
        ask(cluster.port, "SET", "large", os.urandom(700000))
        done = in_small_disk(f"{create} || ls")
        self.assertEqual(done.stdout, "lock\n", done.stderr)

    def test_a_restore_warns_when_it_lowers_the_number_of_replicas(self):
        self.create(self.cluster(1, "keyspaces: [{name: default, n: 1}]\n"))
        self.assertIn("default is weaker in the backup than in the cluster: n",
                      self.restore(self.cluster(2), "--weaken-keyspaces"))

    def test_a_dump_fails_when_its_output_does(self):
        self.create(self.cluster(1))
        with open("/dev/full", "w") as full:
            done = subprocess.run([DUNLIN, "store", "dump", f"{self.backups}/backup-000001/n1"],
                                  stdout=full, stderr=subprocess.PIPE)
        self.assertEqual(done.returncode, 1, done.stderr)


if __name__ == "__main__":
    unittest.main()
