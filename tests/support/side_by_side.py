"""Runs the tests of a file at the same time, for tests that mostly wait for real processes.

Call side_by_side.main() in place of unittest.main(). Each test must keep to its own folder and
ports, and its class may have no setUpClass().
"""
import concurrent.futures
import unittest

AT_ONCE = 12


def cases_of(suite):
    for test in suite:
        if isinstance(test, unittest.TestSuite):
            yield from cases_of(test)
        else:
            yield test


class Runner(unittest.TextTestRunner):
    def run(self, test):
        def run_all(result):
            with concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
                list(pool.map(lambda case: case.run(result), cases_of(test)))

        return super().run(run_all)


def main():
    unittest.main(testRunner=Runner)
