"""The log of real nodes: JSON whatever happens, and the changes of the cluster map."""
import json
import os
import subprocess
import unittest

from real_cluster import DUNLIN, ClusterTest, wait_until

ODD = b'a "b"\\\n\t\x01\xff\xc3 \xe2\x82\xac'


def records(test, text):
    lines = text.split(b"\n")
    test.assertEqual(lines.pop(), b"")
    parsed = [json.loads(line.decode("utf-8")) for line in lines]
    for line, record in zip(lines, parsed):
        test.assertLess(len(line), 4096)
        test.assertRegex(record["time"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$")
        test.assertIn(record["level"], ("error", "warning", "info", "detail"))
        test.assertIn("node", record)
        test.assertTrue(record["message"])
    return parsed


class Json(ClusterTest):
    def failed_start(self, *words, code=2):
        done = subprocess.run([DUNLIN, "serve", *words], capture_output=True, cwd=self.directory)
        self.assertEqual((done.returncode, done.stdout), (code, b""), done.stderr)
        return done.stderr

    def only_error(self, *words, code=2):
        (record,) = records(self, self.failed_start(*words, code=code))
        self.assertEqual(record["level"], "error")
        return record

    def file(self, text):
        path = os.path.join(self.directory, "node.yaml")
        with open(path, "w") as file:
            file.write(text)
        return path

    def test_every_line_of_a_cluster_is_an_object_with_its_fields(self):
        cluster = self.cluster(2, "log_format: json\n")
        cluster.kill("n2")
        wait_until(lambda: "no longer linked" in cluster.log("n1"), "n1 misses n2")
        cluster.stop("n1")
        lines = records(self, cluster.log("n1").encode())
        self.assertEqual({line["node"] for line in lines}, {"n1"})
        self.assertIn(("shop", cluster.address),
                      [(line.get("cluster"), line.get("listen")) for line in lines])
        self.assertIn(("n2 is linked", "n2"),
                      [(line["message"], line.get("member")) for line in lines])
        self.assertEqual(lines[-1]["message"], "stopped")

    def test_mistakes_in_the_options_are_json_wherever_the_flag_stands(self):
        for mistake in ("--nonsense", "stray", "--sync=sometimes", "--config=missing.yaml"):
            for words in ([mistake, "--log-format", "json"], ["--log-format=Json", mistake]):
                self.assertIn(mistake.split("=")[-1], self.only_error(*words)["message"])

    def test_a_bad_value_in_the_file_is_reported_in_the_format_of_that_file(self):
        path = self.file("node: n7\npartitions: 3\nlog_format: JSON\n")
        record = self.only_error("--config", path)
        self.assertEqual(record["node"], "n7")
        self.assertIn("partitions", record["message"])
        self.assertRegex(self.failed_start("--config", path, "--log-format", "text"), b"^dunlin: ")

    def test_an_unknown_format_is_refused(self):
        self.assertIn(b"--log-format: 'xml' is not one of: text, json",
                      self.failed_start("--log-format", "xml"))
        self.assertIn(b"node.yaml:1", self.failed_start("--config", self.file("log_format: xml\n")))

    def test_any_bytes_stay_one_valid_line(self):
        message = self.only_error("--log-format=json", ODD)["message"]
        self.assertIn('a "b"\\\n\t\x01\xff\xc3 \u20ac', message)
        for long in (ODD * 900, b"\x01" * 9000, "\u20ac".encode() * 3000):
            record = self.only_error("--log-format=json", long)
            self.assertTrue(record["message"].endswith("..."))
        self.assertEqual(set(record["message"]), set("'\u20ac."))


class MapChanges(ClusterTest):
    def changes(self, cluster, name):
        lines = records(self, cluster.log(name).encode())
        return {line["map_version"]: line for line in lines if "map_version" in line}

    def test_each_node_says_what_changed_and_the_asked_one_says_who_asked(self):
        cluster = self.cluster(2, "log_format: json\nkeyspaces: [{name: default, n: 1}]\n")
        self.dunlin("cluster", "keyspace", "n=2", "--now", "--wait", "--address", cluster.address)
        for name in cluster.founders:
            wait_until(lambda: "move finished" in cluster.log(name), f"{name} logs the end")
        asked, other = self.changes(cluster, "n1"), self.changes(cluster, "n2")
        first, last = asked[min(asked)], asked[max(asked)]
        self.assertRegex(first["message"], r"^cluster map 2: .*keyspace default: n 2, r 2, w 2.* "
                         r"\(proposed by n1 for user default at 127.0.0.1:\d+\)$")
        self.assertEqual((first["proposer"], first["user"]), ("n1", "default"))
        self.assertIn(first["client"], first["message"])
        self.assertIn("in force: keyspace default: n 2", last["change"])
        self.assertNotIn("user", last)
        self.assertEqual(list(asked), list(other))
        for version, line in other.items():
            self.assertEqual((line["change"], line["proposer"]),
                             (asked[version]["change"], asked[version]["proposer"]))
            self.assertNotIn("user", line)
        proposer = self.changes(cluster, last["proposer"])
        self.assertTrue(proposer[max(asked)]["message"].endswith(" on its own)"))


if __name__ == "__main__":
    unittest.main()
