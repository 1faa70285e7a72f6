#!/usr/bin/env python3
"""Libraries with their default settings, except for Rails' read_timeout, against three real
nodes with the settings of `dunlin init`. Needs `scripts/install deep`.

    tests/server/tools/frameworks_test.py build/release/bin/dunlin OnDunlin OnRedis

The programs serve the requests of limiters_test.py. Also, "fill a" puts entries into a cache,
"empty a" checks them and clears it, and "share a" takes a lock for reading.
"""
import unittest

import limiters_test as base
from real_cluster import ClusterTest, ask


class Libraries(base.Uses):
    def test_rails_cache_and_rack_attack(self):
        self.check(self.rails, "rails_cache.rb", "rails", prefixes=[""])

    def test_laravel_cache(self):
        self.check(self.laravel, "php_frameworks.php", "laravel", prefixes=[""])

    def test_symfony_lock(self):
        self.check(self.symfony, "php_frameworks.php", "symfony", prefixes=[""])

    def test_redis_semaphore(self):
        self.check(self.lock, "node_limiters.js", "redis-semaphore", prefixes=[""])

    def test_sliding_window_rate_limiter(self):
        self.check(self.limit, "node_limiters.js", "sliding-window-rate-limiter", prefixes=[""])

    def cache(self, programs, meanwhile):
        """Clearing it leaves database 0 alone."""
        first, second = programs
        ask(first.port, "SET", "other", "kept")
        self.assertEqual(first.ask("fill page"), "yes")
        meanwhile()
        self.assertEqual(second.ask("empty page"), "yes")
        self.assertEqual(ask(second.port, "GET", "other"), b"kept")

    def rails(self, programs, number, kill):
        """Rails hides every error, and rack-attack then counts from 1 again. So the node dies
        between two requests, in the middle of the window."""
        def hits():
            return [program.ask("hit user") for program in programs * 30]

        def limit():
            answers = hits()
            kill(lambda: None, programs[0])
            self.assertEqual(answers + hits(), ["yes"] * base.LIMIT + ["no"] * 20)
        self.cache(programs, limit)

    def laravel(self, programs, number, kill):
        self.cache(programs, lambda: self.limit(programs, number, kill))
        self.lock(programs, number, base.kill_none)

    def symfony(self, programs, number, kill):
        self.lock(programs, number, kill)
        for who, request, answer in [(0, "share", "yes"), (1, "share", "yes"), (0, "lock", "no"),
                                     (1, "unlock", "yes"), (0, "lock", "yes"), (0, "extend", "yes"),
                                     (1, "share", "no"), (0, "unlock", "yes")]:
            self.assertEqual(programs[who].ask(f"{request} report"), answer, (who, request))


class OnRedis(Libraries, base.WithRedis, ClusterTest):
    pass


class OnDunlin(Libraries, base.WithDunlin, ClusterTest):
    pass


if __name__ == "__main__":
    unittest.main()
