"""A restore weakens no keyspace, and writes nothing unless the cluster can take all keys."""
import json
import unittest

from real_cluster import ClusterTest, ask, ask_all


def keyspace(settings):
    return f"keyspaces: [{{name: default, prefix: '', {settings}}}]\n"


class SafeRestoreTest(ClusterTest):
    def prepare(self, old_settings, new_settings, *commands):
        old = self.cluster(1, old_settings)
        ask_all(old.port, [("SET", "key", "v"), *commands])
        self.dunlin("backup", "create", f"{self.directory}/backup", "--address", old.address)
        self.new = self.cluster(1, new_settings)

    def restore(self, *options, code=0):
        return self.dunlin("backup", "restore", f"{self.directory}/backup", *options,
                           "--address", self.new.address, code=code)

    def settings(self):
        status = self.dunlin("cluster", "status", "--json", "--address", self.new.address)
        return json.loads(status)["keyspaces"][-1]["settings"]

    def test_nothing_is_restored_while_a_member_is_down(self):
        self.prepare("", "")
        self.new = self.cluster(3)
        self.new.kill("n3")
        self.assertIn("only while all members answer", self.restore("--overwrite", code=1))
        self.assertEqual(ask(self.new.port, "EXISTS", "key"), 0)

    def test_locks_stay_safe_unless_the_operator_says_otherwise(self):
        self.prepare("", keyspace("linearizable: true, survives_flush: true"))
        self.assertRegex(self.restore(), "warning: .* keeps .*linearizable, survives_flush")
        self.assertEqual(ask(self.new.port, "HSET", "hash", "field", "v"), 1)
        self.assertIn("survives_flush=true",
                      self.dunlin("cluster", "status", "--address", self.new.address))
        self.assertRegex(self.restore("--overwrite", "--weaken-keyspaces"),
                         "warning: .* weaker .*linearizable, survives_flush")
        self.assertEqual(self.settings()["linearizable"], "false")

    def test_each_setting_gets_the_stronger_value(self):
        self.prepare(keyspace("n: 1, dw: 0, survives_flush: true"), keyspace(
            "n: 3, w: 3, dw: 3, pr: 1, pw: 2, sloppy: false, strict: true, siblings: error"))
        before = self.settings()
        self.restore()
        self.assertEqual(self.settings(), {**before, "survives_flush": "true"})

    def test_settings_that_exclude_each_other_stop_the_restore(self):
        self.prepare(keyspace("linearizable: true"), keyspace("w: all"))
        self.assertIn("cannot be combined", self.restore(code=1))
        self.assertEqual((self.settings()["w"], self.new.contents()), ("3", {}))

    def test_a_new_prefix_takes_no_keys_from_a_stronger_database(self):
        self.prepare("keyspaces: [{name: cart, prefix: 'cart:'}]\n",
                     "databases: 16\nkeyspaces: [{name: locks, database: 1, linearizable: true}]\n")
        self.assertRegex(self.restore(code=1), "cart is weaker .*linearizable")

    def test_all_needs_are_named_before_anything_is_written(self):
        self.prepare("databases: 16\n" + keyspace("linearizable: true"),
                     "databases: 1\nlimits: {key: 16B, value: 1KiB}\n" + keyspace("strict: true"),
                     ("SET", "k" * 17, "v" * 1025),
                     ("HSET", "hash", "field", "v"), ("SELECT", 3), ("SET", "third", "v"))
        self.assertRegex(self.restore(code=1), "(?s)`databases` of at least 4.*"
                         "`limits.key` of at least 17.*`limits.value` of at least 1025")
        self.assertIn("1 hashes", self.restore("--keep-keyspaces", code=1))
        self.assertEqual((self.settings()["linearizable"], self.new.contents()), ("false", {}))
        self.restore("--partial", code=3)
        self.assertEqual(ask(self.new.port, "EXISTS", "key", "hash"), 2)


if __name__ == "__main__":
    unittest.main()
