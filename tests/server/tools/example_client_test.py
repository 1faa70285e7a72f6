"""The program in docs/clients.md, as the page has it, on three nodes that fail."""
import os
import re
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor

import redis

from real_cluster import ClusterTest, ask, wait_until

PAGE = os.path.join(os.path.dirname(__file__), "../../../docs/clients.md")
SETTINGS = """keyspaces:
  - {name: default, prefix: "", n: 3, r: 2, w: 2}
  - {name: all, prefix: "all:", n: 3, r: 1, w: 3, sloppy: false}
"""


def carts_of(cluster):
    with open(PAGE) as page:
        program = re.search(r"^## A complete client$.*?^```python\n(.*?)^```", page.read(),
                            re.M | re.S)[1]
    names = {}
    exec(program, names)
    return names["Carts"]([("127.0.0.1", ports[0]) for ports in cluster.ports.values()])


class ExampleClient(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = self.cluster(3, SETTINGS)
        self.carts = carts_of(self.nodes)

    def test_it_merges_siblings_and_raises_what_no_retry_cures(self):
        for value in ('["eggs"]', '["milk"]'):
            ask(self.nodes.port, "DSET", "cart", "", value)
        self.assertEqual(self.carts.items("cart"), {"eggs", "milk"})
        self.carts.add("cart", "tea")
        self.assertEqual(ask(self.nodes.port, "DGET", "cart")[1:], [b'["eggs", "milk", "tea"]'])
        self.assertRaisesRegex(redis.ResponseError, "REFUSED", self.carts.add, "k" * 5000, "tea")
        self.assertEqual(self.nodes.info("n2")["reads"], "0")

    def test_it_repeats_a_write_that_is_in_doubt(self):
        self.nodes.processes["n3"].send_signal(signal.SIGSTOP)
        with ThreadPoolExecutor() as threads:
            added = threads.submit(self.carts.add, "all:cart", "tea")
            wait_until(lambda: self.nodes.info("n1")["writes_in_doubt"] != "0", "it is in doubt")
            self.nodes.processes["n3"].send_signal(signal.SIGCONT)
            added.result()
        self.assertEqual(self.carts.items("all:cart"), {"tea"})

    def test_concurrent_clients_lose_nothing_when_their_node_dies(self):
        def shop(name):
            carts = carts_of(self.nodes)
            for number in range(40):
                if (name, number) == ("a", 20):
                    self.nodes.kill("n1")
                carts.add("cart", f"{name}{number}")

        with ThreadPoolExecutor(3) as threads:
            list(threads.map(shop, "abc"))
        self.assertEqual(self.carts.items("cart"),
                         {f"{name}{number}" for name in "abc" for number in range(40)})


if __name__ == "__main__":
    unittest.main()
