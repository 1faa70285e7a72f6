"""What people get from run, tradeoff and explore.   usage: console_test.py DUNLIN_SIM"""
import contextlib
import os
import pathlib
import pty
import re
import subprocess
import sys
import tempfile
import termios
import unittest

SIM = os.path.abspath(sys.argv.pop(1))
ROOT = pathlib.Path(__file__).resolve().parents[3]
# Printed once a minute, so only on a slow machine.
PROGRESS = re.compile(r"^\d+/\d+  .*\n", re.M)
LOSES = """name: loses
duration: 3s
clients: [{rate: 20, stop: 1s, mix: {set: 1}}]
faults: [{at: 2s, for: 1h, kind: disk_wipe, nodes: all}]
"""


class Console(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "sim").symlink_to(SIM)
        (self.folder / "loses.yaml").write_text(LOSES)

    def say(self, *words, no_color="1"):
        return subprocess.run(["./sim", *words], cwd=self.folder, text=True,
                              env=os.environ | {"NO_COLOR": no_color, "TERM": "xterm"},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout

    def pretty(self, *words):
        said = self.say(*words, "--pretty")
        self.assertLessEqual(max(map(len, said.splitlines())), 100, said)
        self.assertNotIn("\033", said)
        return PROGRESS.sub("", said)

    def test_each_run_names_its_losses_and_the_advice_comes_once(self):
        said = self.pretty("run", "loses.yaml", "--seeds", "1..3")
        self.assertEqual(len(re.findall(r"^pass  loses .* \d+ writes lost$", said, re.M)), 3, said)
        self.assertEqual(said.count("`durability:"), 1)
        self.assertNotIn("judged:", said)
        self.assertIn("judged:", self.pretty("run", "loses.yaml", "--verbose"))

    def test_losses_are_red(self):
        self.assertRegex(self.say("run", "loses.yaml", "--pretty", no_color=""),
                         r"\033\[1;31m\d+ writes lost\033\[0m")

    def test_piped_output_keeps_its_long_lines(self):
        self.assertRegex(self.say("run", "loses.yaml", no_color=""),
                         r"\npass  loses .* events .*acknowledged writes lost.*  [0-9a-f]{16}\n")

    def test_a_terminal_needs_no_option(self):
        try:
            ours, theirs = pty.openpty()
        except OSError:
            self.skipTest("this system has no /dev/pts")
        subprocess.run([SIM, "run", ROOT / "scenarios/sibling_chapter.yaml"], stdout=theirs)
        self.assertIn(b"100% answered", os.read(ours, 4096))

    def test_text_follows_the_width_of_the_terminal(self):
        for columns, least in (60, 50), (160, 101):
            said = self.on_terminal(columns, "run", "loses.yaml")
            self.assertIn(max(map(len, said.splitlines())), range(least, columns + 1), said)

    def test_a_bound_that_holds_shows_its_values_also_after_a_merge(self):
        (self.folder / "b.yaml").write_text(
            "name: b\nduration: 1s\nclients: [{name: web, rate: 50}]\nexpect: {figures: [{figure: "
            "reads, clients: web, at_least: 1}, {figure: writes, at_most: 1}]}\n")
        said = self.pretty("run", "b.yaml", "--seeds", "1..3", "--out", "out")
        line, = re.findall("^met .*", said, re.M)
        self.assertRegex(line, r"b: reads of web is \d+ to \d+, at least 1 expected")
        self.assertIn(line, self.pretty("merge", "out"))

    def test_advice_stands_beside_the_failure_that_it_explains(self):
        for expect, advises in (("objectives: [{within: 200ms, at_least: 99%}]", True),
                                ("figures: [{figure: siblings_max, at_least: 99}]", False)):
            (self.folder / "slow.yaml").write_text(
                "name: slow\nduration: 3s\nnetwork: {link: {latency: 10ms}}\n"
                f"clients: [{{count: 4, rate: 200, in_flight: 1}}]\nexpect: {{{expect}}}\n")
            said = self.pretty("run", "slow.yaml")
            advice = re.search("(?s)because.*advice.*in_flight.*replay", said)
            self.assertEqual(bool(advice), advises, said)

    def test_a_wrapped_command_can_be_pasted(self):
        name = "it's a file with a long name and many blanks in it.yaml"
        (self.folder / name).write_text(LOSES + "expect: {durability: checked}\n")
        command = re.search(r"^      replay +((.*\\\n)+.*)", self.pretty("run", name), re.M)[1]
        done = subprocess.run(command, shell=True, cwd=self.folder, capture_output=True, text=True)
        self.assertRegex(done.stdout, "FAIL  loses .* durability")

    def on_terminal(self, columns, *words):
        try:
            ours, theirs = pty.openpty()
        except OSError:
            self.skipTest("this system has no /dev/pts")
        termios.tcsetwinsize(theirs, (24, columns))
        said = b""
        with subprocess.Popen(["./sim", *words], cwd=self.folder, stdout=theirs, stderr=theirs,
                              env={"NO_COLOR": "1"}), open(ours, "rb", 0) as terminal:
            os.close(theirs)
            with contextlib.suppress(OSError):  # Linux reports the end as an error.
                while more := terminal.read(4096):
                    said += more
        return said.decode().replace("\r\n", "\n")

    def test_the_steps_of_a_tradeoff_can_be_pasted_with_their_comments(self):
        (self.folder / "s.yaml").write_text(
            "name: s\nduration: 2s\ncluster: {nodes: 4}\ntradeoff: {guarantees: [fresh_reads]}\n"
            "clients: [{rate: 400, mix: {set: 1, get: 1}}]\n")
        said = self.on_terminal(40, "tradeoff", "s.yaml", "--r", "3", "--w", "3", "--seed", "1",
                                "-o", "out", "--jobs", "1")
        steps = re.search("(?s)# For an existing.*?--wait\n", said)[0]
        self.assertIn("\\\n", steps)
        done = subprocess.run(["sh", "-ec", 'dunlin() { echo "$@"; }\n' + steps], text=True,
                              capture_output=True, check=True)
        self.assertRegex(done.stdout, r"\Acluster keyspace .*w=3.*\ncluster plan\ncluster commit")

    def test_a_command_in_a_sentence_stays_on_one_line(self):
        (self.folder / "s.yaml").write_text("name: s\nseeds: 20\n")
        for columns in range(40, 100, 10):
            self.assertIn("`dunlin-sim run FILE --seeds 1..20`",
                          self.on_terminal(columns, "run", "s.yaml"))

    def test_many_groups_get_several_tables(self):
        groups = ", ".join(f"{{name: group{letter}, rate: 9}}" for letter in "abcdefgh")
        (self.folder / "many.yaml").write_text(f"name: many\nduration: 2s\nclients: [{groups}]\n"
                                               "expect: {objectives: [{at_least: 50%}]}\n")
        self.assertEqual(self.pretty("run", "many.yaml").count("requests due"), 2)

    def test_tradeoff_prints_the_same_table_with_any_jobs(self):
        (self.folder / "loses.yaml").write_text(
            LOSES.replace("rate: 20", "rate: 400").replace("set: 1", "set: 1, get: 1"))
        one, two = (self.pretty("tradeoff", "loses.yaml", "--r", "2", "--w", "1,2", "--seed", "1",
                                "-o", "out", "--jobs", jobs) for jobs in "12")
        self.assertRegex(one, r"\nR=2 W=1 +[\d.]+ ms +[\d.]+ ms .* %\nR=2 W=2 .* %\n")
        self.assertEqual(one, two)

    def test_explore_lists_marks_only_on_request(self):
        words = ("explore", "--runs", "2", "--out", "out")
        self.assertNotIn("marks never reached", self.pretty(*words))
        self.assertIn("marks never reached", self.pretty(*words, "--verbose"))

    def test_the_scenarios_of_the_demo_have_no_caveat_but_stale_reads(self):
        names = re.search(r"for name in ([^;]*);", (ROOT / "scripts/demo").read_text())[1]
        files = [ROOT / f"scenarios/{name}.yaml"
                 for name in re.findall(r"\w+", names) + ["real/both_worlds"]]
        self.assertRegex(self.pretty("run", *files),
                         r"\A(pass .* answered(, \d+ reads? stale)?\n)+figures .*\n(.*%\n){13}"
                         r"(met .*\n)*note  \d+ reads stale.*\n( .*\n)?13 passed, 0 failed")


if __name__ == "__main__":
    unittest.main()
