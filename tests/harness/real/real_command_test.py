"""dunlin-sim run --real and --side-by-side, as people call them.

usage: real_command_test.py DIRECTORY_OF_THE_PROGRAMS
"""
import csv
import glob
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest

PROGRAMS = os.path.abspath(sys.argv.pop(1))
SIM = f"{PROGRAMS}/dunlin-sim"
PATIENCE_SECONDS, EXIT_CUT, TRIES = 120, 5, 3
QUICK = "gossip_interval: 100ms, handoff_interval: 200ms, anti_entropy_interval: 500ms"
LOAD = "clients: [{count: 3, rate: 60, keys: 20, mix: {get: 1, set: 2}}]\n"


def state_of(process):
    try:
        with open(f"/proc/{process}/stat") as file:
            return file.read().rpartition(")")[2].split()[0]
    except (FileNotFoundError, ProcessLookupError):
        return "Z"


def family_of(process):
    """With all below it, parents first."""
    try:
        with open(f"/proc/{process}/task/{process}/children") as file:
            return [process] + [one for child in file.read().split()
                                for one in family_of(int(child))]
    except (FileNotFoundError, ProcessLookupError):
        return []


def until(what, holds):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        assert time.monotonic() < deadline, f"waited in vain until {what}"
        time.sleep(0.05)


class RealRuns(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder, self.out = folder.name, f"{folder.name}/out"

    def start(self, text, *options):
        with open(f"{self.folder}/trial.yaml", "w") as file:
            file.write(f"name: trial\n{text}")
        sim = subprocess.Popen([SIM, "run", "trial.yaml", "--jsonl", "--out", "out", *options],
                               cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                               text=True)
        self.addCleanup(sim.communicate)
        self.addCleanup(sim.kill)
        return sim

    def give_up(self):
        """After these words, scripts/test runs the file again."""
        print(f"SKIPPED: {self.id()} (the machine stalled)")
        self.skipTest("the machine stalled")

    def result_of(self, text, *options, code):
        for _ in range(TRIES):
            shutil.rmtree(self.out, ignore_errors=True)  # a run that was cut leaves its files
            sim = self.start(text, *options)
            line, said = sim.communicate(timeout=PATIENCE_SECONDS)
            if sim.returncode != EXIT_CUT:
                self.assertEqual(sim.returncode, code, line + said)
                return json.loads(line) if line else said
        self.give_up()

    def start_with_a_paused_node(self):
        sim = self.start(f"duration: 10m\n{LOAD}faults: [{{at: 100ms, kind: pause, nodes: n2}}]\n",
                         "--real")
        until("a node is paused",
              lambda: sim.poll() is not None or "T" in map(state_of, family_of(sim.pid)))
        if sim.poll() == EXIT_CUT:
            self.give_up()
        family = family_of(sim.pid)
        self.assertGreaterEqual(len(family), 5)
        return sim, family

    def test_both_worlds_show_a_partition_and_a_kill_under_tls(self):
        result = self.result_of(
            f"duration: 3s\ncluster: {{request_timeout: 500ms, {QUICK}}}\n"
            "clients: [{nodes: n3, rate: 40, in_flight: 30, mix: {set: 1}}]\n"
            "faults:\n  - {at: 1s, for: 1500ms, kind: partition, groups: [n3, rest]}\n"
            "  - {at: 2500ms, for: 100ms, kind: crash, nodes: n1}\n",
            "--side-by-side", "--tls", code=0)
        self.assertTrue(result["real"])
        self.assertEqual(result["figures"]["restarts"], 1)
        self.assertIn("acknowledgements", result["not_judged"])
        with open(f"{self.out}/trial-seed1/compare.csv") as file:
            parted = [row for row in csv.DictReader(file) if 1 < float(row["second"]) < 2]
        for world in "simulated", "real":
            self.assertGreater(sum(float(row[f"{world}_failed_per_second"]) for row in parted), 20)
        self.assertEqual(sorted(os.listdir(f"{self.out}/trial-seed1")),
                         [f"compare.{kind}" for kind in ("csv", "gnuplot", "png", "svg", "txt")])
        self.assertEqual(glob.glob(f"{self.out}/running*"), [])

    def test_a_failed_run_keeps_what_shows_why(self):
        result = self.result_of(
            "duration: 1500ms\ncluster: {nodes: 1, keyspace: {n: 1}}\n"
            "clients: [{rate: 100, keys: 1000, distribution: fresh, mix: {set: 1}}]\n"
            "faults: [{at: 1s, for: 100ms, kind: disk_wipe, nodes: n1}]\n"
            "expect: {durability: checked}\n", "--real", code=1)
        self.assertEqual(result["property"], "durability")
        place = f"{self.out}/trial-seed1"
        for name in "page.html", "story.txt", "history.jsonl", "nodes/n1.log":
            self.assertGreater(os.path.getsize(f"{place}/{name}"), 0)
        subprocess.run([SIM, "replay", f"{place}/nodes/n1.recording"], check=True,
                       stdout=subprocess.DEVNULL)

    def test_what_cannot_be_real_is_refused_by_name(self):
        for fault, words in (("crash, how: power", "crash with a loss of power"),
                             ("clock_freeze", "clock_freeze"), ("downgrade", "--old-program"),
                             ("pause, when: {mark: hint_stored}", "waiting for a mark")):
            result = self.result_of(f"{LOAD}faults: [{{at: 1s, nodes: n1, kind: {fault}}}]\n",
                                    "--real", code=2)
            self.assertEqual(result["result"], "refused")
            self.assertIn(words, result["because"])
        self.assertIn("need --real", self.result_of(LOAD, "--tls", code=2))
        self.assertIn("no program", self.result_of(LOAD, "--real", "--node-program", "out", code=2))

    def test_an_oracle_that_is_asked_for_in_vain_is_no_pass(self):
        result = self.result_of(f"duration: 300ms\n{LOAD}expect: {{repair: checked}}\n", "--real",
                                code=6)
        self.assertIn("repair", result["because"])

    def test_a_bound_is_judged_or_is_no_pass(self):
        for demand, code in (("figures: [{figure: availability_permille, at_most: 10%}]", 1),
                             ("objectives: [{within: 1us, at_least: 50%}]", 1),
                             ("figures: [{figure: flushes, at_most: 9}]", 6)):
            self.result_of(f"duration: 300ms\n{LOAD}expect: {{{demand}}}\n", "--real", code=code)

    def test_a_node_file_gives_neither_addresses_nor_directory(self):
        with socket.create_server(("127.0.0.1", 0)) as listener:
            address = "127.0.0.1:%d" % listener.getsockname()[1]
            with open(f"{self.folder}/db1.yaml", "w") as file:
                file.write(f"node: db1\ndirectory: {self.folder}/precious\nlisten: {address}\n"
                           f"members:\n  - {{name: db1, address: '{address}'}}\n"
                           "keyspaces: [{name: default, n: 1}]\n")
            self.result_of(f"duration: 300ms\ncluster: {{config: db1.yaml}}\n{LOAD}", "--real",
                           code=0)
            listener.setblocking(False)
            self.assertRaises(BlockingIOError, listener.accept)
        self.assertFalse(os.path.exists(f"{self.folder}/precious"))

    def test_no_process_outlives_the_command(self):
        for ending in signal.SIGKILL, signal.SIGTERM:
            sim, family = self.start_with_a_paused_node()
            sim.send_signal(ending)
            sim.wait()
            until("all have ended", lambda: set(map(state_of, family)) == {"Z"})
        self.assertEqual(len(glob.glob(f"{self.out}/running*")), 1)  # of the one that was killed

    def test_a_stalled_harness_is_no_failure(self):
        sim, family = self.start_with_a_paused_node()
        os.kill(family[1], signal.SIGSTOP)
        time.sleep(2.5)
        os.kill(family[1], signal.SIGCONT)
        result = json.loads(sim.communicate(timeout=PATIENCE_SECONDS)[0])
        self.assertEqual((sim.returncode, result["result"]), (EXIT_CUT, "cut_short"))
        self.assertIn("stalled", result["because"])


if __name__ == "__main__":
    unittest.main()
