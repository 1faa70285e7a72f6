"""Clusters of more than 64 nodes, as far as they are cheap. `scripts/test large` runs 300.

    tests/harness/scenario/large_cluster_test.py build/quick/bin
"""
import csv
import pathlib
import resource
import subprocess
import sys
import tempfile
import unittest

PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
ROOT = pathlib.Path(__file__).resolve().parents[3]
IS_SANITIZED = b"san_init" in (PROGRAMS / "dunlin-sim").read_bytes()


class LargeClusters(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_nodes(self, count, more="", memory=None):
        (self.folder / "s.yaml").write_text(f"name: s\ncluster: {{nodes: {count}}}\n{more}")
        return subprocess.run(
            [PROGRAMS / "dunlin-sim", "run", "s.yaml"], cwd=self.folder, text=True,
            capture_output=True,
            preexec_fn=memory and (lambda: resource.setrlimit(resource.RLIMIT_AS, (memory,) * 2)))

    def test_more_nodes_than_the_limit_are_refused(self):
        done = self.run_nodes(1001)
        self.assertEqual(done.returncode, 2)
        self.assertIn("s.yaml:2: cluster.nodes: 1001 is not from 1 to 1000", done.stderr)

    @unittest.skipIf(IS_SANITIZED, "a sanitizer needs all addresses")
    def test_more_nodes_than_fit_into_memory_are_refused(self):
        done = self.run_nodes(500, memory=10**9)
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, r"s.yaml:2: cluster.nodes: 500 nodes .* need about \d\.\d GB"
                                      r" of memory, .* allows 1.0 GB")
        # scenarios/large/rack_is_lost.yaml has as many nodes, and takes 2 GB.
        self.assertEqual(self.run_nodes(300, memory=16 * 10**8).returncode, 2)

    @unittest.skipIf(IS_SANITIZED, "too slow")
    def test_nodes_beyond_the_first_64_serve_and_fail(self):
        done = self.run_nodes(70, """duration: 6s
clients: [{count: 4, nodes: n65..n68, start: 1s}]
faults: [{at: 2s, for: 2s, kind: crash, nodes: n69 n70}]
expect: {marks: [hint_stored]}
""")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    @unittest.skipIf(IS_SANITIZED, "it counts what the C library's allocator lends")
    def test_the_benchmark_measures_and_plots_each_size(self):
        subprocess.run([ROOT / "scripts/benchmark", "--sizes", "--programs", PROGRAMS,
                        "--nodes", "5", "12"], cwd=self.folder, check=True)
        with open(self.folder / "sizes/sizes.csv") as file:
            few, more = csv.DictReader(file)
        self.assertLess(float(few["idle_kB"]), float(more["idle_kB"]))
        self.assertTrue(2 < float(more["suspect_half"]) <= float(more["suspect_all"]) < 10, more)
        self.assertIn("fullest", (self.folder / "sizes/sizes.svg").read_text())


if __name__ == "__main__":
    unittest.main()
