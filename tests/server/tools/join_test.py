"""Machines that join a cluster of `dunlin init`, and settings that differ between members."""
import hashlib
import json
import os
import re
import shutil
import time
import unittest

import yaml

from machines import MachinesTest
from real_cluster import Client, wait_until, with_long_timeouts

FEW_PARTITIONS = "partitions: 16\n"


class Files(MachinesTest):
    def load(self, name):
        return yaml.safe_load((self.shop / name).read_text())

    def test_a_new_node_gets_all_that_is_not_about_one_node(self):
        model = {"node": "east", "directory": "/srv/data/east", "cluster": "shop: \"\u00e9\"",
                 "listen": "0.0.0.0:7000", "advertise": "db1.example:7000",
                 "listen_metrics": "127.0.0.1:9200", "password_env": "UNSET", "scan": "cluster",
                 "users": [{"name": "007", "password": "# null", "allow": ["admin"]}],
                 "store": {"compression": ["none", "zstd"]}, "keyspaces": [{"n": 1}]}
        (self.shop / "east.yaml").write_text(json.dumps(model, ensure_ascii=False))
        self.shell("dunlin init west=db2.example --join east.yaml")
        del model["keyspaces"]
        self.assertEqual(self.load("west.yaml"), {
            **model, "node": "west", "directory": "/srv/data/west", "join": ["db1.example:7000"],
            "listen_peers": "0.0.0.0:8000", "advertise": "db2.example:7000",
            "advertise_peers": "db2.example:8000"})
        self.assertEqual(os.stat(self.shop / "west.yaml").st_mode & 0o777, 0o600)
        self.shell("UNSET=x dunlin serve --check --config west.yaml")

    def test_names_and_ports_go_on_behind_those_of_earlier_nodes(self):
        self.shell("dunlin init localhost n7=localhost --tls")
        self.edit(self.shop / "n1.yaml", "ca.pem\n", "ca.pem\n  clients: certificate\n")
        self.shell("dunlin init localhost --join n1.yaml && dunlin init localhost --join n8.yaml")
        last = self.load("n9.yaml")
        self.assertEqual(last["listen"], "localhost:7003")
        self.assertEqual(last["tls"], {"certificate": "n9.pem", "key": "n9.key",
                                       "authority": "ca.pem", "clients": "certificate"})
        self.shell("dunlin serve --check --config n9.yaml")

    def test_nodes_beyond_loopback_get_tls_between_them_unless_it_is_declined(self):
        files = {"certificate": "n1.pem", "key": "n1.key", "authority": "ca.pem"}
        for out, (words, tls) in enumerate([("a.example b.example", {**files, "clients": "accept"}),
                                            ("a.example --tls", files),
                                            ("a.example --no-tls", None), ("localhost", None)]):
            said = self.shell(f"dunlin init {words} --out {out}")
            self.assertEqual(self.load(f"{out}/n1.yaml").get("tls"), tls)
            self.assertEqual((self.shop / f"{out}/ca.key").exists(), tls is not None)
            self.assertEqual("n1.yaml n1.pem n1.key ca.pem /etc" in said, tls is not None)
        self.shell("dunlin init c.example --join 2/n1.yaml")
        self.assertNotIn("tls", self.load("2/n2.yaml"))
        self.assertIn("either", self.shell("dunlin init a.example --tls --no-tls", 2))

    def test_certificates_end_with_their_authority(self):
        self.shell("dunlin init a.example && dunlin certificate authority --days 40 --out next")
        self.shell("cp n1.pem renewed.pem && dunlin certificate renew renewed.pem --authority next")
        self.shell("dunlin init b.example --join n1.yaml --authority next")
        self.shell("dunlin certificate client app && dunlin certificate node n3 c --days 40")
        end = {name: self.shell(f"openssl x509 -noout -enddate -in {name}.pem")
               for name in ("ca", "n1", "app", "next/ca", "renewed", "n2", "n3")}
        self.assertEqual({end["n1"], end["app"]}, {end["ca"]})
        self.assertEqual({end["renewed"], end["n2"]}, {end["next/ca"]})
        self.assertNotEqual(end["n3"], end["ca"])

    def test_a_mistake_is_named_and_writes_nothing(self):
        self.shell("dunlin init 10.0.0.1 10.0.0.2 --tls && mkdir safe && mv ca.key safe")
        before = sorted(os.listdir(self.shop))
        for words, code, cause in [("10.0.0.3 --join n1.yaml", 1, "--authority"),
                                   ("n2=10.0.0.3 --join n1.yaml", 2, "the same name"),
                                   ("10.0.0.2:7000 --join n1.yaml", 2, "has that port"),
                                   ("10.0.0.3 --join 10.0.0.1:7000", 2, "No such file"),
                                   ("10.0.0.3 --join ca.pem", 2, "ca.pem:1"),
                                   ("10.0.0.3 --join n1.yaml --tls", 2, "the file says")]:
            self.assertIn(cause, self.shell(f"dunlin init {words}", code))
            self.assertEqual(sorted(os.listdir(self.shop)), before)
        self.shell("cp ca.pem safe && dunlin init 10.0.0.3 --join n1.yaml --authority safe")
        self.edit(self.shop / "n3.yaml", '"10.0.0.2:7000"', "db2")
        self.assertRegex(self.shell("dunlin serve --check --config n3.yaml", 2),
                         r"n3.yaml:\d+: join: 'db2' is not an address")

    def test_a_certificate_that_is_there_already_is_kept(self):
        self.shell("dunlin init 10.0.0.1 --tls && dunlin certificate node n2 10.0.0.2 db.example")
        self.shell("rm ca.key && cp n2.pem before && dunlin init 10.0.0.2 --join n1.yaml")
        self.shell("cmp n2.pem before && dunlin serve --check --config n2.yaml")


class Joining(MachinesTest):
    def test_a_machine_joins_from_its_unit_and_answers_like_the_others(self):
        self.found(tls=False, settings=FEW_PARTITIONS)
        with self.application("10.0.0.1") as client:
            client.ask("MSET", *range(200))
        self.shell("dunlin init 10.0.0.4 --join n1.yaml")
        self.install("n4")
        self.assertIn("Waiting for `dunlin cluster commit`", self.service("n4").status)
        said = self.shell("dunlin cluster commit --wait $A")
        self.assertEqual(re.findall(r"warning[^,]*", said),
                         ["warning: 16 partitions are too few for 4 nodes: a node holds about 12"])
        self.shell("systemctl stop dunlin@n1")
        self.shell("systemctl restart dunlin@n4")
        self.assertEqual(self.service("n4").status, "Serving")
        with self.application("10.0.0.4") as client:
            wait_until(lambda: client.ask("DBSIZE") == 100, "n4 counts all keys")
        self.assertNotIn("warning", self.service("n4").log())

    def test_a_cluster_that_grows_from_one_node_links_by_tls_and_survives_a_lost_disk(self):
        """The first file is written for another host, and then gets a loopback address."""
        self.shell("dunlin init db.example --dir /var/lib/dunlin && rm n1.pem n1.key")
        self.shell("sed -i -E 's/db.example|0[.]0[.]0[.]0/10.0.0.1/' n1.yaml")
        self.shell("dunlin certificate node n1 10.0.0.1")
        self.edit(self.shop / "n1.yaml", "#listen_m", f"{with_long_timeouts(FEW_PARTITIONS)}#")
        self.access = "--address 10.0.0.1:7000 --password-file admin.password"
        self.install("n1")
        self.shell("dunlin serve --config n1.yaml --found")
        self.shell("dunlin cluster health --wait 2m $A")
        with self.application("10.0.0.1") as client:
            client.ask("MSET", *range(200))
        self.shell("dunlin init 10.0.0.2 10.0.0.3 --join n1.yaml")
        self.install("n2")
        self.install("n3")
        self.shell("dunlin cluster commit --wait $A")
        self.service("n3").kill()
        shutil.rmtree(self.lib / "n3")
        self.service("n3").start()
        self.shell("dunlin cluster health --wait 2m $A")
        with self.application("10.0.0.3") as client:
            self.assertEqual(client.ask("MGET", *range(0, 200, 2)),
                             [b"%d" % value for value in range(1, 200, 2)])
            self.assertEqual(client.info()["tls_plain_peer_links"], "0")
        self.assertIn("clients: accept", (self.etc / "n3.yaml").read_text())
        with Client(7000, host=self.localize("10.0.0.3")) as plain:
            self.assertEqual(plain.ask("AUTH", (self.shop / "admin.password").read_text().strip()),
                             b"OK")

    def test_a_replacement_at_the_old_address_keeps_its_links(self):
        self.found(tls=False, settings=FEW_PARTITIONS + "timing: {suspect_after: 2s}\n"
                   "limits: {repair_rate: 64KiB}\n")
        with self.application("10.0.0.1") as client:
            for key in range(200):
                client.ask("SET", key, os.urandom(5000).hex())
        self.service("n3").kill()
        self.shell("dunlin init n4=10.0.0.3 --join n1.yaml")
        self.edit(self.shop / "n4.yaml", ":8001", ":8000")  # `init` avoids a member's port
        self.install("n4")
        self.shell("dunlin cluster replace n3 n4 --now $A")
        wait_until(lambda: "n4 is linked" in self.service("n2").log(), "n2 reaches n4")
        time.sleep(12)  # The move takes longer, and each member would dial n3 three times.
        logs = self.service("n1").log() + self.service("n2").log()
        # A dial for n3 may have been under way when each of the two first reached n4.
        self.assertLessEqual(logs.count("n4 is no longer linked"), 2)
        self.assertNotIn("refuses", self.service("n4").log())

    def test_a_member_with_a_damaged_joined_map_starts_alone_and_writes_it_anew(self):
        self.found(tls=False, settings=FEW_PARTITIONS, count=1)
        self.shell("dunlin init 10.0.0.2 --join n1.yaml")
        self.install("n2")
        self.shell("dunlin cluster commit --wait $A")
        self.service("n1").kill()
        path, member = self.lib / "n2/joined.map", self.service("n2")
        whole = path.read_bytes()
        for damaged in (b"", whole[:len(whole) // 2], bytes(len(whole))):
            member.kill()
            path.write_bytes(damaged)
            member.start()
            self.assertEqual(member.status, "Serving")
        self.shell("systemctl restart dunlin@n2")
        self.assertEqual(member.log().count("joined.map is damaged: it is written anew"), 3)

    def test_a_node_that_cannot_enter_the_plan_says_why_and_goes_on_later(self):
        self.found(tls=False, settings=FEW_PARTITIONS)
        self.shell("dunlin cluster weight n2 2 --now --wait $A")
        self.shell("systemctl stop dunlin@n1")
        self.shell("systemctl stop dunlin@n2")
        self.shell("dunlin init 10.0.0.4 --join n1.yaml && cp n4.yaml /etc/dunlin/")
        joiner = self.service("n4")
        joiner.launch()
        wait_until(lambda: joiner.hear() and "too few nodes can vote" in joiner.status, "n4 tells")
        self.shell("systemctl start dunlin@n2")
        wait_until(lambda: "READY=1" in joiner.hear(), "n4 is planned")


class Reloading(MachinesTest):
    def test_systemctl_returns_with_the_result_also_when_only_the_node_can_know_it(self):
        self.found(tls=False, settings=FEW_PARTITIONS, count=2)
        self.shell("cp n2.yaml /etc/dunlin/n1.yaml")
        self.shell("dunlin serve --check --config /etc/dunlin/n1.yaml")
        self.shell("systemctl reload dunlin@n1", code=1)
        self.shell("cp n1.yaml /etc/dunlin/n1.yaml")
        self.shell("systemctl reload dunlin@n1")
        self.assertIn("has reloaded its configuration", self.service("n1").log())


class Drift(MachinesTest):
    def await_warnings(self, command, *expected):
        def warnings():
            return re.findall("^warning: (.*differ.*)", self.shell(command, None), re.M)

        wait_until(lambda: warnings() == list(expected), f"{command} says {expected}")

    def test_a_node_with_a_short_file_is_named_before_and_after_it_joins(self):
        self.found(tls=False, settings=FEW_PARTITIONS, count=2)
        self.shell("dunlin init 10.0.0.3 --join n1.yaml")
        self.edit(self.shop / "n3.yaml", "\nusers:",
                  "\ndatabases: 4\nlimits: {value: 2MiB, memory: 64MiB}\nusers:")
        self.edit(self.shop / "n3.yaml", "name: app", "name: shop")
        self.install("n3")
        self.await_warnings("dunlin cluster plan $A",
                            "n3 would differ in users: app on n1; shop on n3",
                            "n3 would differ in databases: 16 on n1; 4 on n3",
                            "n3 would differ in limits.value: 1MiB on n1; 2MiB on n3")
        self.assertIn("warning: n3 would differ in databases", self.service("n3").log())
        self.shell("dunlin cluster commit --wait $A")
        lines = ["members differ in users: app on n1, n2; shop on n3",
                 "members differ in databases: 16 on n1, n2; 4 on n3",
                 "members differ in limits.value: 1MiB on n1, n2; 2MiB on n3"]
        self.await_warnings("dunlin cluster status $A", *lines)
        self.assertEqual(json.loads(self.shell("dunlin cluster status --json $A", None))
                         ["differing_settings"], lines)
        self.assertIn(lines[1], self.shell("dunlin cluster plan $A"))
        wait_until(lambda: "_setting_differs{" in self.metrics("10.0.0.2"), "n2 has heard of it")
        self.assertEqual(re.findall("^dunlin_member_setting_differs(.*) 1$",
                                    self.metrics("10.0.0.2"), re.M),
                         [f'{{member="n3",setting="{name}"}}'
                          for name in ("users", "databases", "limits.value")])

    def test_secrets_are_compared_as_they_are_in_force_and_never_shown(self):
        self.found(tls=False, settings=FEW_PARTITIONS, count=2)
        files = [self.etc / "n1.yaml", self.etc / "n2.yaml"]
        digest = hashlib.sha256(b"weak").hexdigest()
        self.edit(files[0], "    keys:", "    second_password: weak\n    keys:")
        self.edit(files[0], "\nusers:", "\nsecond_peer_secret: next\nusers:")
        self.shell("systemctl reload dunlin@n1")
        self.await_warnings("dunlin cluster status $A",
                            "members differ in users: app on n1; app (not the same) on n2",
                            "members differ in peer_secret: two secrets on n1; one secret on n2")
        with self.application("10.0.0.2") as client:
            wait_until(lambda: b"\ndiffering_settings:users,peer_secret\r" in client.ask("INFO"),
                       "n2 has heard of it")
        said = self.shell("dunlin cluster status --json $A", None) + self.metrics("10.0.0.2")
        said += self.shell("dunlin cluster plan $A") + self.service("n2").log()
        self.assertNotRegex(said, r"weak|[0-9a-f]{32}|\\x|\\u00")
        self.edit(files[1], "    keys:", f"    second_password_sha256: {digest}\n    keys:")
        self.edit(files[1], "\npeer_secret:", "\npeer_secret: next\nsecond_peer_secret:")
        self.shell("systemctl reload dunlin@n2")
        self.await_warnings("dunlin cluster status $A")

        self.edit(files[1], "keys:", "kees:")
        self.shell("systemctl reload dunlin@n2", code=1)
        wait_until(lambda: "\ndunlin_reload_failed 1" in self.metrics("10.0.0.2"), "n2 tells so")


if __name__ == "__main__":
    unittest.main()
