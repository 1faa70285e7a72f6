"""The programs of two processors open each other's data, share a cluster, and compute alike.

usage: other_processor_test.py DUNLIN OTHER_DUNLIN
"""
import os
import random
import signal
import sys
import tempfile
import unittest

import make_directories as make
from nodes import CONSENSUS_VERSION, Cluster, Refused

PROGRAMS = [os.path.abspath(sys.argv.pop(1)) for _ in range(2)]
# Ties and near ties of a 64-bit significand, and the ends of its range.
HARD_SUMS = [(2 ** 64, 1), (2 ** 64 + 2, 1), (f"{2 ** 64 + 1}.{'0' * 30}1", 0),
             (f"-{2 ** 64 + 2}.{'9' * 30}", 0), (2 ** 64, "0x1.000000000000001p0"),
             ("1e-4950", 1), ("1e-4955", 1), ("0x1.ffffffffffffffffp16383", 0),
             ("1e4932", "1e4932"), ("inf", 1), ("0.1", "-0.1"), ("128", "0.1")]


def add(node, left, right):
    node.ask("SET", "number", left)
    try:
        return node.ask("INCRBYFLOAT", "number", right)
    except Refused as error:
        return str(error)


class TwoProcessors(unittest.TestCase):
    def create(self, count):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        return self.enterContext(Cluster(PROGRAMS[0], folder, count, CONSENSUS_VERSION))

    def start(self, cluster, programs):
        for node, cluster.program in zip(cluster.nodes, programs):
            cluster.start(node)
        make.await_sync(cluster)
        return cluster.nodes[0]

    def test_each_opens_what_the_other_has_stored(self):
        for writer, reader in PROGRAMS, PROGRAMS[::-1]:
            cluster = self.create(3)
            first = self.start(cluster, [writer] * 3)
            stored = make.read(first, make.write_large_values(first) + make.write(first, "key", 60)
                               + make.write_linearizable_keys(first))
            for programs in [reader] * 3, [reader, writer, writer]:
                for node in cluster.nodes:
                    node.stop(signal.SIGKILL)
                self.assertEqual(make.read(self.start(cluster, programs), list(stored)), stored)

    def test_fractions_have_the_same_digits(self):
        one, other = (self.start(self.create(1), [program]) for program in PROGRAMS)
        chance = random.Random(1)
        drawn = [[f"{chance.uniform(-9, 9):.{chance.randrange(25)}f}e{chance.randrange(-9, 25)}"
                  for _ in range(2)] for _ in range(2000)]
        for pair in HARD_SUMS + drawn:
            self.assertEqual(add(one, *pair), add(other, *pair), pair)


if __name__ == "__main__":
    unittest.main()
