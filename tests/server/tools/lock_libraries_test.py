#!/usr/bin/env python3
"""No lock of a library is held twice, on real nodes with the settings of `dunlin init`, through
broken links, kills and a join. Needs `scripts/install deep`.

    tests/server/tools/lock_libraries_test.py build/release/bin/dunlin

Each library has one program of limiters_test.py on every node, and no prefix for its keys. A lease
lasts an hour, so a lock is held from the answer "yes" until the request to unlock it.
"""
import collections
import itertools
import time
import unittest

from limiters_test import Program, initial_settings
from peer_network import DividedCluster
from real_cluster import DUNLIN, PATIENCE_SECONDS, SHIPPED_TIMING, ClusterTest, ask, wait_until

LIBRARIES = {"redis-py": "python_limiters.py", "django-redis": "python_limiters.py",
             "redlock": "node_limiters.js", "redis-semaphore": "node_limiters.js",
             "laravel": "php_frameworks.php", "symfony": "php_frameworks.php",
             "sessions": "php_limiters.php"}
CANNOT_EXTEND = {"laravel", "sessions"}
GRANTS_PER_NODE = 3
USES_OF_A_NAME = 3


class Contest:
    """The programs of one library. The locks in `kept` stay held until the test ends."""

    def __init__(self, test, library):
        self.test, self.library = test, library
        self.programs, self.grants = {}, collections.Counter()
        self.names = (f"{library}-{number}" for number in itertools.count())
        self.name, self.uses, self.kept = next(self.names), 0, collections.deque()

    def start(self, node):
        return Program(self.test, LIBRARIES[self.library], self.library,
                       self.test.nodes.ports[node][0], "")

    def keep_lock(self, node):
        """A further program takes it, and dies without a release."""
        keeper = self.start(node)
        self.kept.append(next(name for name in itertools.islice(self.names, 10)
                              if keeper.ask(f"lock {name}") == "yes"))
        keeper.process.kill()

    def ask(self, requests):
        """Sends all at once, and yields before it waits, so that other libraries send theirs."""
        for node, request in requests.items():
            self.programs[node].send(request)
        yield
        return {node: self.programs[node].answer() for node in requests}

    def lock(self, name, holders, extend=False):
        """All but the holders try to take it. Returns the holders afterwards."""
        requests = {node: f"lock {name}" for node in self.programs if node not in holders}
        extensions = {node: f"extend {name}" for node in holders if extend}
        answers = yield from self.ask(requests | extensions)
        holders = holders + [node for node in requests if answers[node] == "yes"]
        self.test.assertLess(len(holders), 2, f"{holders} hold {name} when {self.test.phase}")
        self.test.assertNotIn("no", [answers[node] for node in extensions], f"{name} is lost")
        return holders

    def round(self):
        """All race for a free lock, the losers try again, and all try a kept lock."""
        holders = yield from self.lock(self.name, [])
        holders = yield from self.lock(self.name, holders, self.library not in CANNOT_EXTEND)
        self.grants.update(holders)
        answers = yield from self.ask({node: f"unlock {self.name}" for node in holders})
        # After a request in doubt, the lock may stay taken for its whole lease.
        self.uses += 1
        if list(answers.values()) != ["yes"] or self.uses == USES_OF_A_NAME:
            self.name, self.uses = next(self.names), 0
        self.kept.rotate()
        yield from self.lock(self.kept[0], ["its keeper"])

    def is_served(self):
        return all(self.grants[node] >= GRANTS_PER_NODE for node in self.programs)


class LockLibraries(ClusterTest):
    def setUp(self):
        super().setUp()
        self.nodes = DividedCluster(f"{self.directory}/cluster", 3,
                                    SHIPPED_TIMING + initial_settings(self))
        self.addCleanup(self.nodes.kill)
        self.nodes.start()
        self.contests = [Contest(self, library) for library in LIBRARIES]
        for node in self.nodes.founders:
            self.add_programs(node)
        for contest in self.contests:
            contest.keep_lock("n1")

    def add_programs(self, node):
        wait_until(lambda: ask(self.nodes.ports[node][0], "DBSIZE") >= 0, f"{node} serves")
        for contest in self.contests:
            contest.programs[node] = contest.start(node)

    def round(self, meanwhile=lambda: None):
        """`meanwhile` is called while the programs race for their locks."""
        steps = itertools.zip_longest(*(contest.round() for contest in self.contests))
        next(steps)
        meanwhile()
        list(steps)

    def contend(self, phase, begin=lambda: None, until=lambda: True):
        """Until the condition holds, and each library has got locks through each node."""
        self.phase, began = phase, time.monotonic()
        for contest in self.contests:
            contest.grants.clear()
        self.round(begin)
        while not (all(contest.is_served() for contest in self.contests) and until()):
            self.assertLess(time.monotonic() - began, PATIENCE_SECONDS,
                            (phase, {one.library: one.grants for one in self.contests}))
            self.round()
        print(f"{phase}: {sum(one.grants.total() for one in self.contests)} locks in "
              f"{time.monotonic() - began:.1f} s", flush=True)

    def contend_during(self, phase, *command):
        """Until this command of `dunlin cluster` has succeeded."""
        self.contend(phase, lambda: self.servers.spawn("tool", DUNLIN, "cluster", *command,
                                                       "--address", self.nodes.address),
                     lambda: self.servers.processes["tool"].poll() is not None)
        self.assertEqual(self.servers.exit_code("tool"), 0, self.servers.log("tool"))

    def break_link(self, one, other):
        """Once both have given the link up, each acts as the owner of the other's keys."""
        def losses():
            return [self.nodes.log(node).count("no longer linked") for node in (one, other)]

        before = losses()
        self.contend(f"the link of {one} and {other} falls silent",
                     lambda: self.nodes.cut.update((one, other)),
                     lambda: all(now > then for now, then in zip(losses(), before)))
        self.contend(f"{one} and {other} are both owners")
        for contest in self.contests:
            contest.keep_lock(other)
        self.nodes.cut.clear()
        self.contend_during("the link is back", "health", "--wait", "100s")

    def kill_and_restart(self, node):
        for contest in self.contests:
            contest.programs.pop(node).process.kill()
        self.contend(f"{node} is killed", lambda: self.nodes.kill(node))
        self.contend(f"{node} starts", lambda: self.nodes.serve(node))
        self.add_programs(node)
        self.contend_during(f"{node} is back", "health", "--wait", "100s")

    def join(self, node):
        self.nodes.configure(node, f"cluster: shop\n{self.nodes.settings}"
                                   f"join: '{self.nodes.address}'\n")
        self.nodes.serve(node)
        self.nodes.await_log(node, "is planned as a new member")
        self.contend_during(f"partitions move to {node}", "commit", "--wait")
        self.add_programs(node)
        self.contend(f"{node} is a member")

    def test_no_lock_is_held_twice(self):
        self.contend("all is well")
        self.break_link("n1", "n2")
        self.kill_and_restart("n2")
        self.kill_and_restart("n3")
        self.join("n4")
        self.break_link("n2", "n3")
        self.kill_and_restart("n1")


if __name__ == "__main__":
    unittest.main()
