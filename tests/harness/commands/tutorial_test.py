#!/usr/bin/env python3
"""Runs the commands of the start pages as they stand, each page in one shell, on free ports.

    tests/harness/commands/tutorial_test.py docs/tutorial.md build/release/bin

A command must succeed, unless its comment says "exits with N". Each line of the sample output that
follows a block must appear in what the block printed. There "..." stands for any text, and a number
for any other of its kind (zero or not), because times and counts change with the engine.
"""
import os
import re
import signal
import subprocess
import sys
import tempfile
import unittest

sys.path.append(os.path.join(os.path.dirname(__file__), "../../support"))
from real_nodes import adjacent_free_ports  # noqa: E402

PAGE, PROGRAMS = (os.path.abspath(sys.argv.pop(1)) for _ in range(2))
SCENARIOS = os.path.abspath(os.path.join(os.path.dirname(__file__), "../../../scenarios"))
PATIENCE_SECONDS = 300
NODES, PAGE_PORT = 3, 7000
SEPARATOR = "--- end of block ---"


def blocks_of(page):
    """Each block of commands, with the sample output after it, if there is one."""
    return re.findall(r"^```sh\n(.*?)^```\n(?:\n```text\n(.*?)^```\n)?", page, re.M | re.S)


def script_of(blocks, first_port):
    script = "set -e\n" + "".join(f"{commands}echo '{SEPARATOR}'\n" for commands, _ in blocks)
    for node in range(NODES):
        script = re.sub(rf"\b{PAGE_PORT + node}\b", str(first_port + node), script)
    return re.sub(r"^(.*?) +# exits with (\d+)$", r'code=0; \1 || code=$?; [ "$code" = \2 ]',
                  script, flags=re.M)


def shape_of(text):
    """Without what differs between runs. redis-cli quotes values only on a terminal."""
    text = re.sub(r"\d+(\.\d+)?", lambda number: "N" if float(number[0]) else "0", text)
    return re.sub(r"[ \"]", "", re.sub(r"\bk[N0]|N(us|ms|s)\b", "N", text))


def assert_shows(test, output, sample, commands):
    for line in sample.splitlines():
        pattern = ".*".join(re.escape(shape_of(part)) for part in line.split("..."))
        test.assertRegex(shape_of(output), f"(?m)^{pattern}$", f"{commands}{output}")


def run(script, directory):
    environment = dict(os.environ, PATH=PROGRAMS + os.pathsep + os.environ["PATH"])
    with tempfile.TemporaryFile("w+") as output:
        shell = subprocess.Popen(["bash", "-c", script], cwd=directory, env=environment,
                                 stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                 start_new_session=True)
        try:
            code = shell.wait(PATIENCE_SECONDS)
        finally:
            try:
                os.killpg(shell.pid, signal.SIGTERM)  # the cluster, if the script ended early
            except ProcessLookupError:
                pass
        output.seek(0)
        return code, output.read()


def page_beside(name):
    with open(os.path.join(os.path.dirname(PAGE), name)) as page:
        return page.read()


class Tutorial(unittest.TestCase):
    def follow(self, page, *files_made):
        blocks = blocks_of(page_beside(page))
        with tempfile.TemporaryDirectory() as directory:
            os.symlink(SCENARIOS, os.path.join(directory, "scenarios"))
            code, printed = run(script_of(blocks, adjacent_free_ports(NODES)), directory)
            self.assertEqual(code, 0, printed)
            for name in files_made:
                self.assertTrue(os.path.exists(os.path.join(directory, name)), name)
        outputs = printed.split(SEPARATOR)[:-1]
        for (commands, sample), output in zip(blocks, outputs, strict=True):
            assert_shows(self, output, sample, commands)

    def test_the_scenario_that_it_shows_is_part_of_the_example(self):
        shown = re.search(r"^```yaml\n(.*?)^```", page_beside("simulation/start.md"), re.M | re.S)
        with open(f"{SCENARIOS}/examples/restart_under_load.yaml") as example:
            self.assertIn(shown[1], example.read())

    def test_the_store_does_what_its_page_shows(self):
        self.follow(PAGE, "out/tutorial/dunlin-cluster/n3")

    def test_the_simulator_does_what_its_page_shows(self):
        self.follow("simulation/start.md", "out/tutorial/reboot.html",
                    "out/tutorial/plots/page.html", "out/tutorial/plots/choice.svg")

    def test_a_user_of_redis_gets_hashes_under_any_name(self):
        self.follow("from_redis.md", "dunlin-cluster/n3")


if __name__ == "__main__":
    unittest.main()
