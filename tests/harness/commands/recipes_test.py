#!/usr/bin/env python3
"""Runs the commands of docs/recipes.md on free ports. Their replies must be exactly those shown.

    tests/harness/commands/recipes_test.py docs/recipes.md build/release/bin
"""
import pathlib
import re
import socket
import sys
import tempfile
import unittest

from tutorial_test import (NODES, PAGE, SCENARIOS, SEPARATOR, adjacent_free_ports, blocks_of, run,
                           script_of)

# The Redis that the reader moves from. The subshell keeps it out of the page's `wait`.
START_REDIS = """(redis-server --bind 127.0.0.1 --port 6379 --save '' &)
until redis-cli -p 6379 HSET user:1 name Alice; do sleep 0.1; done
"""


def as_piped(sample):
    """redis-cli shows types and quotes only on a terminal."""
    return re.sub(r'"|\(integer\) |\(nil\)', "", sample)


class Recipes(unittest.TestCase):
    def test_the_commands_do_what_the_page_shows(self):
        blocks = blocks_of(pathlib.Path(PAGE).read_text())
        with socket.create_server(("127.0.0.1", 0)) as probe:
            redis_port = probe.getsockname()[1]
        script = START_REDIS + script_of(blocks, adjacent_free_ports(NODES))
        script = re.sub(r"\b6379\b", str(redis_port), script).replace("python3", sys.executable)
        # The nodes' log would mix with the replies.
        script = re.sub(r"(local-cluster .*) &", r"\1 >cluster.log 2>&1 &", script)
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "scenarios").symlink_to(SCENARIOS)
            code, printed = run(script, directory)
        self.assertEqual(code, 0, printed)
        outputs = printed.split(SEPARATOR + "\n")[:-1]
        for (commands, sample), output in zip(blocks, outputs, strict=True):
            if sample:
                self.assertEqual(output, as_piped(sample), commands)
        self.assertIn("<== sent again", printed)
        self.assertIn("\nAlice\n", printed)


if __name__ == "__main__":
    unittest.main()
