"""`dunlin copies` shows what each replica of a key holds."""
import json
import unittest

from real_cluster import ClusterTest, ask, ask_all, wait_until

NO_REPAIR = "timing: {handoff_interval: 0, anti_entropy_interval: 0}\n"


class KeyCopiesTest(ClusterTest):
    def copies(self, *words: str, code: int = 0) -> str:
        return self.dunlin("copies", *words, "--address", self.nodes.address, code=code)

    def test_siblings_a_silent_replica_and_a_stale_one(self) -> None:
        self.nodes = self.cluster(4, NO_REPAIR)
        ports = {name: pair[0] for name, pair in self.nodes.ports.items()}
        empty = json.loads(self.copies("cart", "--json"))
        first, second, third = sorted(replica["node"] for replica in empty["replicas"])
        self.assertEqual({first, second, third, *empty["fallbacks"]}, set(ports))

        ask(ports[first], "DSET", "cart", "", "apples", "W", "3", "PW", "3")
        ask(ports[third], "DSET", "cart", "", "pears\x1b[2J", "W", "3", "PW", "3")
        counters = {held[4][:5]: held[1] for held in ask(ports[second], "DLOCAL", "cart")}
        said = self.copies("cart")
        clock = f"[{first}: {counters[b'apple']}, {third}: {counters[b'pears']}]"
        self.assertEqual(said.count(clock), 3, said)
        self.assertEqual(said.count('"pears\\x1b[2J"'), 3)

        self.nodes.address = f"127.0.0.1:{ports[first]}"
        self.nodes.stop(third)
        ask(ports[first], "DEL", "cart")
        self.assertIn(f"{third}  replica  unknown: ", self.copies("cart", code=3))
        self.nodes.launch(third)
        wait_until(lambda: "3 of 3" in self.copies("cart", code=3), "it answers again")
        said = self.copies("cart", code=3)
        for words in "a delete", '"apples"', "~1 is a node that started at", "copies differ":
            self.assertIn(words, said)

        # Neither write has seen the other, and a read brings them together.
        ask(ports[third], "SET", "cart", "plums")
        wait_until(lambda: all(b"plums" in ask(ports[name], "DGET", "cart", "R", "3") and
                               "plums" in str(ask(ports[name], "DLOCAL", "cart"))
                               for name in (first, second, third)), "all have the new value")
        self.assertEqual(self.copies("cart").count('"plums"'), 3)

    def test_counters_lifetimes_databases_and_wrong_usage(self) -> None:
        self.nodes = self.cluster(1, "databases: 4\n")
        ask_all(self.nodes.port, [("SELECT", "3"), ("SET", "a %s", "40", "EXAT", "4102444800"),
                                  ("INCRBY", "a %s", "2")])
        self.assertRegex(self.copies("a %s", "--database", "3"),
                         r" 42  write n1: .*expires at 2100-01-01 00:00:00 UTC")
        self.assertIn("nothing", self.copies("a %s"))
        self.assertIn("out of range", self.copies("k", "--database", "9", code=1))
        self.assertIn("one key", self.copies(code=2))


if __name__ == "__main__":
    unittest.main()
