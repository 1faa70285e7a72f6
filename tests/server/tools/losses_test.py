"""What an operator sees, and can do, when disks are absent, old or lost."""
import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import unittest

from real_cluster import DUNLIN, ClusterTest, ReplyError, ask, ask_all, wait_until

KEYSPACES = """keyspaces:
  - {name: default, prefix: '', n: 2, r: 1, w: 2, sloppy: false}
  - {name: cas, prefix: 'cas:', n: 2, linearizable: true, survives_flush: true}
"""
QUICK_GC = "timing: {request_timeout: 2s, gossip_interval: 100ms, anti_entropy_interval: 300ms}\n"
KEYS = [f"key:{i}" for i in range(100)] + ["line\nbreak"]
LOCKS = [f"cas:{i}" for i in range(30)]


class LossesTest(ClusterTest):
    def begin(self, count, settings):
        self.nodes = self.cluster(count, settings)
        self.at = ("--address", self.nodes.address)
        self.await_health()

    def await_health(self):
        wait_until(lambda: all(self.nodes.info(name)["loading"] == "0"
                               for name in self.nodes.processes), "all have started")
        wait_until(lambda: self.total("partitions_not_held") == 0, "all are in sync")

    def total(self, figure):
        return sum(int(self.nodes.info(name)[figure]) for name in self.nodes.processes)

    def values(self, keys):
        found = set()
        for key in keys:
            try:
                found.add(ask(self.nodes.port, "GET", key))
            except ReplyError:
                found.add("error")
        return found

    def start_without_two_volumes(self):
        self.begin(3, KEYSPACES + QUICK_GC)
        wait_until(lambda: ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS + LOCKS]),
                   "the keys are written")
        self.nodes.stop()
        for name in "n2", "n3":
            os.rename(self.nodes.data(name), self.nodes.data(name) + ".volume")
        self.nodes.start()
        self.await_health()
        wait_until(lambda: self.total("partitions_with_losses") > 0, "the loss is reported")

    def mount(self, name):
        self.nodes.stop(name)
        shutil.rmtree(self.nodes.data(name))
        os.rename(self.nodes.data(name) + ".volume", self.nodes.data(name))
        self.nodes.launch(name)
        self.await_health()

    def test_a_loss_is_reported_across_restarts_until_a_volume_returns(self):
        self.start_without_two_volumes()
        self.nodes.kill()
        self.nodes.start()
        wait_until(lambda: self.nodes.info("n2")["partitions_with_losses"] != "0", "n2 remembers")
        self.assertIn("n2: has lost data", self.dunlin("cluster", "accept-loss", *self.at, code=1))
        wait_until(lambda: self.values(LOCKS) == {b"v", "error"}, "lost locks give an error")
        self.mount("n2")
        wait_until(lambda: self.values(KEYS + LOCKS) == {b"v"}, "all keys are back")
        wait_until(lambda: self.total("partitions_with_losses") == 0, "the report ends")

    def await_stopped_locks(self):
        """Returns the locks that are refused, once the refill has brought the others back."""
        self.start_without_two_volumes()
        wait_until(lambda: self.total("partitions_with_holes") ==
                   self.total("partitions_with_losses"), "only the losses are left")
        return [lock for lock in LOCKS if self.values([lock]) == {"error"}]

    def test_the_tools_and_the_client_name_what_is_lost(self):
        stopped = self.await_stopped_locks()
        self.assertIn("AT RISK", self.dunlin("cluster", "health", *self.at, code=4))
        status = self.dunlin("cluster", "status", *self.at, code=4)
        self.assertRegex(status, r"Keyspace cas may have lost writes to up to \d+")
        with self.assertRaisesRegex(ReplyError, "data was lost"):
            ask(self.nodes.port, "SET", stopped[0], "thief", "NX")
        for lock in LOCKS:
            copies = self.dunlin("copies", lock, "--json", *self.at, code=3 * (lock in stopped))
            self.assertEqual(json.loads(copies)["may_be_lost"], lock in stopped)

    def test_backups_and_exports_of_a_loss_are_marked(self):
        self.await_stopped_locks()
        backups, export = self.nodes.directory + "/backups", self.nodes.directory + "/keys.resp"
        self.assertIn("Keyspace cas", self.dunlin("backup", "create", backups, *self.at, code=3))
        self.assertIn("Keyspace cas", self.dunlin("export", export, *self.at, code=3))
        self.dunlin("cluster", "accept-loss", "--yes", *self.at)
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.assertIn("loss", self.dunlin("import", export, *self.at, code=3))
        node = ("--node", "n1", "--dir", self.nodes.directory + "/restored")
        self.assertIn("loss", self.dunlin("backup", "restore", backups, *node, code=1))
        self.dunlin("backup", "restore", backups + "/backup-000001", *node, code=3)

    def test_a_report_outlasts_the_death_and_replacement_of_an_emptied_node(self):
        self.begin(3, "keyspaces: [{name: default, prefix: '', linearizable: true}]\n" + QUICK_GC)
        wait_until(lambda: ask_all(self.nodes.port, [("SET", key, "v") for key in LOCKS]), "locks")
        self.nodes.stop()
        for name in "n2", "n3":
            shutil.rmtree(self.nodes.data(name))
        self.nodes.start()
        wait_until(lambda: self.total("partitions_with_losses") == 2 * 16, "both report all")
        export = self.nodes.directory + "/keys.resp"
        self.assertIn("are left out", self.dunlin("export", export, *self.at, code=3))
        self.nodes.stop("n3", "n2")
        self.nodes.launch("n2")
        wait_until(lambda: self.total("partitions_with_losses") == 16, "n2 remembers its report")
        self.dunlin("cluster", "give-up", "n3", "--now", *self.at)
        wait_until(lambda: "accept-loss" in self.nodes.info("n2").get("move_waits_for", ""),
                   "the move waits for the operator")
        self.assertEqual(self.values(LOCKS), {"error"})

    def test_a_backup_does_not_vouch_for_partitions_that_came_after_it(self):
        self.begin(4, KEYSPACES + QUICK_GC)
        backups = self.nodes.directory + "/backups"
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.dunlin("backup", "create", backups, *self.at)
        self.dunlin("cluster", "remove", "n4", "--now", "--wait", *self.at)
        self.nodes.exit_code("n4")
        self.nodes.stop("n2", "n3")
        for name in "n2", "n3":
            shutil.rmtree(self.nodes.data(name))
        self.dunlin("backup", "restore", backups, "--node", "n3", "--dir", self.nodes.data("n3"))
        self.nodes.launch("n3")
        self.nodes.launch("n2", "--join", self.nodes.address)
        wait_until(lambda: self.nodes.info("n3")["partitions_with_losses"] != "0", "n3 reports")

    def test_only_the_first_start_from_a_backup_is_a_restore(self):
        self.begin(3, KEYSPACES + QUICK_GC)
        backups = self.nodes.directory + "/backups"
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.dunlin("backup", "create", backups, *self.at)
        self.nodes.stop("n2")
        shutil.rmtree(self.nodes.data("n2"))
        self.dunlin("backup", "restore", backups, "--node", "n2", "--dir", self.nodes.data("n2"))
        self.nodes.launch("n2")
        self.await_health()
        self.nodes.kill()
        os.rename(self.nodes.data("n2"), self.nodes.data("n2") + ".volume")
        self.nodes.start()
        self.await_health()
        wait_until(lambda: self.total("partitions_with_holes") == 0, "the stand-in is refilled")
        self.nodes.stop("n3")
        shutil.rmtree(self.nodes.data("n3"))
        self.nodes.stop("n2")
        shutil.rmtree(self.nodes.data("n2"))
        os.rename(self.nodes.data("n2") + ".volume", self.nodes.data("n2"))
        self.nodes.launch("n2")
        self.nodes.launch("n3")
        wait_until(lambda: self.nodes.info("n2")["partitions_with_losses"] != "0", "n2 reports")

    def test_health_waits_until_a_new_disk_votes_on_the_map(self):
        self.begin(3, QUICK_GC)
        self.dunlin("cluster", "keyspace", "x", "prefix=x:", "--now", "--wait", *self.at)
        for name in ["n2", "n3"] * 3:
            self.nodes.stop(name)
            shutil.rmtree(self.nodes.data(name))
            self.nodes.launch(name, "--join", self.nodes.address)
            self.dunlin("cluster", "health", "--wait", "60s", *self.at)
            self.assertEqual(self.total("map_outlived"), 0)

    def test_health_does_not_wait_for_a_map_that_cannot_change(self):
        self.begin(3, QUICK_GC)
        self.dunlin("cluster", "keyspace", "x", "prefix=x:", "--now", "--wait", *self.at)
        self.nodes.stop("n2", "n3")
        for name in "n2", "n3":
            shutil.rmtree(self.nodes.data(name))
            self.nodes.launch(name, "--join", self.nodes.address)
        self.await_health()
        wait_until(lambda: self.total("partitions_with_losses") == 2 * 16, "both report all")
        self.dunlin("cluster", "accept-loss", "--yes", *self.at)
        self.assertIn("The map cannot change",
                      self.dunlin("cluster", "health", "--wait", *self.at, code=3))
        self.dunlin("cluster", "give-up", "--force", *self.at)
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)

    def test_moved_keys_are_handed_back_when_only_the_first_map_is_left(self):
        self.begin(6, KEYSPACES + QUICK_GC + "store: {compression: none}\n")
        for name in "n5", "n6":
            self.dunlin("cluster", "weight", name, "64", *self.at)
        self.dunlin("cluster", "commit", "--wait", *self.at)
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        for name in self.nodes.founders:
            ask(self.nodes.ports[name][0], "SAVE")
        ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS])
        self.nodes.stop()
        address = b"127.0.0.1:%d" % self.nodes.ports["n1"][1]
        for name in self.nodes.founders:
            os.remove(f"{self.nodes.data(name)}/cluster.map")
            for table in pathlib.Path(self.nodes.data(name)).glob("*.table"):
                table.write_bytes(table.read_bytes().replace(address, address[::-1]))
        self.nodes.start()
        for name in self.nodes.founders:
            self.nodes.await_log(name, "a block cannot be read")

        def all_keys_are_back():
            subprocess.run([DUNLIN, "cluster", "accept-loss", "--yes", *self.at],
                           capture_output=True, check=False)
            return self.values(KEYS) == {b"v"}
        wait_until(all_keys_are_back, "all keys are back")

    def test_a_cache_is_accepted_while_locks_stay_stopped(self):
        stopped = self.await_stopped_locks()
        self.dunlin("cluster", "accept-loss", "other", "--yes", *self.at, code=2)
        self.dunlin("cluster", "accept-loss", "default", "--yes", *self.at)
        status = self.dunlin("cluster", "status", *self.at, code=4)
        self.assertEqual(("Keyspace cas" in status, "Keyspace default" in status), (True, False))
        self.assertEqual(self.values(stopped), {"error"})
        self.dunlin("cluster", "accept-loss", "cas", "--yes", *self.at)
        wait_until(lambda: self.values(stopped) == {None}, "lost locks are absent")

    def wipe(self, *names):
        self.nodes.stop(*names)
        for name in names:
            shutil.rmtree(self.nodes.data(name))
        for name in names:
            self.nodes.launch(name)

    def test_a_description_covers_no_later_loss_in_the_same_partitions(self):
        self.begin(3, QUICK_GC)
        self.wipe("n2", "n3")
        self.await_health()
        wait_until(lambda: self.total("partitions_with_losses") == 2 * 16, "both report all")
        ports = {name: self.nodes.ports[name][0] for name in ("n2", "n3")}
        seen = {name: ask(port, "DLOSS", "DESCRIBE") for name, port in ports.items()}
        for words in [], [seen["n2"][:10]]:
            with self.assertRaisesRegex(ReplyError, "must name its losses"):
                ask(ports["n2"], "DLOSS", "ACCEPT", *words)
        self.assertEqual(ask(ports["n2"], "DLOSS", "ACCEPT", seen["n3"]), b"NEW")
        self.wipe("n1")
        self.await_health()
        wait_until(lambda: self.total("partitions_with_losses") == 3 * 16, "all report all")
        for name, port in ports.items():
            self.assertEqual(ask(port, "DLOSS", "ACCEPT", seen[name]), b"NEW")
        self.assertEqual(self.total("partitions_with_losses"), 3 * 16)

    def test_a_loss_that_appears_while_the_command_waits_is_shown_and_not_accepted(self):
        self.begin(3, """keyspaces:
  - {name: default, prefix: '', n: 1, r: 1, w: 1}
  - {name: cas, prefix: 'cas:', n: 3, linearizable: true}
""" + QUICK_GC)
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.nodes.stop("n2")
        shutil.rmtree(self.nodes.data("n2"))
        self.wipe("n3")
        wait_until(lambda: "Keyspace default" in self.dunlin("cluster", "health", *self.at, code=4),
                   "the first loss is reported")
        with subprocess.Popen([DUNLIN, "cluster", "accept-loss", "--yes", *self.at],
                              stdout=subprocess.PIPE, text=True) as command:
            self.assertIn("Keyspace default", command.stdout.readline())
            self.nodes.launch("n2")
            shown, _, _ = command.stdout.read().partition("A new loss has appeared")
        self.assertEqual((command.returncode, "Keyspace cas" in shown), (4, False))
        self.await_health()
        self.assertEqual(self.values(LOCKS), {"error"})

    def stop_during_a_forced_move(self):
        """False if the move was quicker."""
        self.begin(4, QUICK_GC)
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.nodes.stop("n4")
        self.dunlin("cluster", "give-up", "n4", "--force", *self.at)
        self.nodes.kill()
        return all("joint phase" not in self.nodes.log(name) for name in ("n1", "n2", "n3"))

    def test_force_accepts_no_disk_that_is_lost_during_its_move(self):
        wait_until(self.stop_during_a_forced_move, "the nodes stop while they stream")
        shutil.rmtree(self.nodes.data("n2"))
        for name in "n1", "n2", "n3":
            self.nodes.launch(name)
        wait_until(lambda: self.nodes.info("n2")["partitions_with_losses"] != "0", "n2 reports")

    def mount_after_the_acceptance(self):
        self.start_without_two_volumes()
        self.assertIn("is accepted", self.dunlin("cluster", "accept-loss", "--yes", *self.at))
        wait_until(lambda: self.values(LOCKS) == {b"v", None}, "lost locks are absent")
        wait_until(lambda: ask_all(self.nodes.port, [("SET", "x", 1), ("DEL", "x")]), "a delete")
        wait_until(lambda: self.total("tombstones_removed") > 0, "the watermark has risen")
        self.mount("n2")
        wait_until(lambda: self.total("values_set_aside") > 0, "old values are set aside")

    def test_values_set_aside_replace_others_on_request_and_can_be_dropped(self):
        self.mount_after_the_acceptance()
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        lock = next(lock for lock in LOCKS if self.values([lock]) == {None})
        ask(self.nodes.port, "SET", lock, "new")
        self.dunlin("backup", "set-aside", "--restore", lock, *self.at)
        self.assertEqual(self.values([lock]), {b"new"})
        self.dunlin("backup", "set-aside", "--restore", "--overwrite", lock, *self.at)
        self.assertEqual(self.values([lock]), {b"v"})
        self.dunlin("backup", "set-aside", "--drop", "cas:", *self.at)
        left = self.dunlin("backup", "set-aside", *self.at)
        self.assertEqual(("cas:" in left, "key:" in left), (False, True))
        ask(self.nodes.port, "FLUSHALL")
        wait_until(lambda: self.total("values_set_aside") == 0, "the flush has dropped the rest")

    def test_a_volume_that_returns_after_the_acceptance_is_set_aside_and_restored(self):
        self.mount_after_the_acceptance()
        self.nodes.stop()
        self.nodes.start()
        self.await_health()
        self.assertIn(None, self.values(KEYS))
        self.assertNotIn("cas:", self.dunlin("backup", "set-aside", "key:", *self.at))
        self.assertIn("cas:", self.dunlin("backup", "set-aside", *self.at))
        self.dunlin("backup", "set-aside", "--restore", *self.at)
        wait_until(lambda: self.values(KEYS + LOCKS) == {b"v"}, "all keys are back")
        self.nodes.stop()
        self.nodes.settings = self.nodes.settings.replace("300ms", "300ms, set_aside_for: 1ms")
        self.nodes.start()
        self.await_health()
        wait_until(lambda: self.total("values_set_aside") == 0, "their time is over")

    def grow(self, *names):
        for name in names:
            self.nodes.configure(name, QUICK_GC)
            self.nodes.serve(name, "--join", self.nodes.address)
            self.nodes.await_log(name, "is planned as a new member")
        self.dunlin("cluster", "commit", "--wait", *self.at)
        self.await_health()

    def keys_on(self, directory):
        return set(re.findall(r"(?:key|cas):\d+", self.dunlin("store", "dump", directory)))

    def set_aside(self):
        return set(re.findall(r"(?:key|cas):\d+", self.dunlin("backup", "set-aside", *self.at)))

    def accept_the_loss_of_a_volume(self, settings=""):
        """Returns the keys of n2's volume."""
        keyspaces = KEYSPACES.replace("n: 2, r: 1, w: 2", "n: 1, r: 1, w: 1")
        self.begin(3, keyspaces + QUICK_GC + settings)
        wait_until(lambda: ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS + LOCKS]),
                   "the keys are written")
        self.nodes.stop()
        os.rename(self.nodes.data("n2"), self.nodes.data("n2") + ".volume")
        shutil.rmtree(self.nodes.data("n3"))
        self.nodes.start()
        self.await_health()
        wait_until(lambda: self.total("partitions_with_losses") > 0, "the loss is reported")
        self.dunlin("cluster", "accept-loss", "--yes", *self.at)
        return self.keys_on(self.nodes.data("n2") + ".volume")

    def test_a_volume_that_returns_after_a_move_hands_its_keys_over(self):
        keys = self.accept_the_loss_of_a_volume("limits: {hints: 1KiB}\n")
        self.grow("n4", "n5")
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.assertEqual(self.total("hints_stored"), 0, "an ordinary move needs no hints")
        self.mount("n2")
        wait_until(lambda: self.values(keys - self.set_aside()) <= {b"v"}, "no key is missing")
        self.dunlin("backup", "set-aside", "--restore", *self.at)
        self.assertEqual(self.values(keys), {b"v"})
        wait_until(lambda: self.total("hints_pending") == 0, "all hints are delivered")
        self.nodes.stop("n2")
        self.assertTrue(keys - self.keys_on(self.nodes.data("n2")), "it drops what has moved")

    def test_keys_that_have_moved_are_set_aside_beyond_the_limit_and_stay_deleted(self):
        keys = self.accept_the_loss_of_a_volume("limits: {set_aside: 1}\n")
        self.grow("n4", "n5")
        wait_until(lambda: ask_all(self.nodes.port, [("SET", "x", 1), ("DEL", "x")]), "a delete")
        wait_until(lambda: self.total("tombstones_removed") > 0, "the watermark has risen")
        moved = {key for key in keys if "n2" not in self.dunlin("copies", key, *self.at)}
        lost = {key for key in moved if self.values([key]) == {None}}
        self.assertGreater(len(lost), 5)
        self.mount("n2")
        wait_until(lambda: lost <= self.set_aside(), "they are set aside")
        self.assertEqual(self.values(lost), {None})

    def test_the_volume_of_a_removed_node_keeps_its_keys(self):
        keys = self.accept_the_loss_of_a_volume()
        self.dunlin("cluster", "remove", "n2", "--now", "--wait", *self.at)
        self.nodes.exit_code("n2")
        shutil.rmtree(self.nodes.data("n2"))
        os.rename(self.nodes.data("n2") + ".volume", self.nodes.data("n2"))
        for _ in range(2):
            self.nodes.launch("n2")
            self.nodes.exit_code("n2")
            self.assertEqual(self.keys_on(self.nodes.data("n2")), keys)
        self.assertIn("its directory keeps them", self.nodes.log("n2"))

    def swap_directories(self, name):
        """Restarts all nodes, so that the others must remember on their disks what they saw."""
        self.nodes.stop()
        data = self.nodes.data(name)
        os.makedirs(data + ".other", exist_ok=True)
        os.rename(data, data + ".swapped")
        os.rename(data + ".other", data)
        os.rename(data + ".swapped", data + ".other")
        self.nodes.start()
        self.await_health()

    def test_each_swap_of_a_directory_with_only_copies_is_reported_once(self):
        self.begin(3, "keyspaces: [{name: default, prefix: '', n: 1, r: 1, w: 1}]\n" + QUICK_GC)
        for value in "a", "b", "c":
            wait_until(lambda: ask_all(self.nodes.port, [("SET", key, value) for key in KEYS]),
                       "the keys are written")
            self.swap_directories("n3")
            wait_until(lambda: self.total("partitions_with_losses") > 0, "the loss is reported")
            self.assertNotEqual(self.values(KEYS), {value.encode()})
            self.dunlin("cluster", "accept-loss", "--yes", *self.at)
            wait_until(lambda: self.total("partitions_with_losses") == 0, "the report ends")
        self.nodes.stop()
        self.nodes.start()
        self.dunlin("cluster", "health", "--wait", "60s", *self.at)
        self.assertEqual(self.total("partitions_with_losses"), 0)

    def test_the_steps_for_one_replica_keep_recovered_values_and_new_keys(self):
        self.begin(3, "keyspaces: [{name: default, prefix: '', n: 1, r: 1, w: 1}]\n" + QUICK_GC)
        export = self.nodes.directory + "/keys.resp"
        wait_until(lambda: ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS]), "written")
        self.swap_directories("n3")
        wait_until(lambda: self.total("partitions_with_losses") > 0, "the loss is reported")
        ask_all(self.nodes.port, [("SET", key, "new") for key in KEYS + LOCKS
                                  if ask(self.nodes.port, "GET", key) is None])
        with self.assertRaisesRegex(ReplyError, "data was lost"):
            ask_all(self.nodes.port, [("SET", key, "newer", "NX") for key in KEYS])
        self.dunlin("export", export, *self.at, code=3)
        self.swap_directories("n3")
        wait_until(lambda: self.total("partitions_with_losses") > 0, "the loss is reported again")
        self.dunlin("cluster", "accept-loss", "--yes", *self.at)
        self.dunlin("import", export, "--keep-existing", *self.at, code=3)
        self.assertEqual((self.values(KEYS), self.values(LOCKS)), ({b"v"}, {b"new"}))

    def test_store_check_notices_a_missing_log(self):
        self.begin(1, "store: {sync: always}\n")
        ask(self.nodes.port, "SET", "a", "1")
        self.nodes.kill()
        self.dunlin("store", "check", self.nodes.data("n1"))
        os.unlink(max(glob.glob(self.nodes.data("n1") + "/*.log")))
        self.assertIn("it had been synced",
                      self.dunlin("store", "check", self.nodes.data("n1"), code=1))

    def test_a_scrub_finds_damage_behind_the_caches(self):
        self.begin(1, "")
        ask_all(self.nodes.port, [("SET", key, "v") for key in KEYS])
        self.nodes.stop()
        self.nodes.start()
        self.dunlin("cluster", "scrub", "--wait", *self.at)
        with open(max(glob.glob(self.nodes.data("n1") + "/*.table")), "r+b") as file:
            file.seek(-20, os.SEEK_END)
            file.write(b"junk")
        self.assertIn("corrupt blocks: 1",
                      self.dunlin("cluster", "scrub", "--wait", *self.at, code=4))
        wait_until(lambda: not os.path.exists(file.name), "the table is rewritten")
        self.assertEqual(self.values(KEYS), {b"v"})

    def test_a_founder_from_its_time_alone_does_not_ignore_join(self):
        self.begin(1, "keyspaces: [{name: default, prefix: '', n: 1, r: 1, w: 1}]\n")
        backups = self.nodes.directory + "/backups"
        self.dunlin("backup", "create", backups, *self.at)
        self.nodes.launch("n2", "--join", self.nodes.address)
        wait_until(lambda: "n2" in self.dunlin("cluster", "plan", *self.at), "n2 has asked")
        advice = "`dunlin cluster keyspace default n=2`"
        self.assertIn(advice, self.dunlin("cluster", "commit", "--wait", *self.at))
        self.nodes.stop("n1")
        shutil.rmtree(self.nodes.data("n1"))
        self.dunlin("backup", "restore", backups, "--node", "n1", "--dir", self.nodes.data("n1"))
        self.nodes.launch("n1", "--join", f"127.0.0.1:{self.nodes.ports['n2'][0]}")
        self.assertNotEqual(self.nodes.exit_code("n1"), 0)
        self.assertIn("would serve as a second cluster", self.nodes.log("n1"))


if __name__ == "__main__":
    unittest.main()
