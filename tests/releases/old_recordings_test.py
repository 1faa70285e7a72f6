"""The recording of a program that each release has made replays, command for command.

usage: old_recordings_test.py DUNLIN_SIM

For a new release, run this in a copy of scenarios/programs, and keep out/*/programs.rec in
RELEASE/recording/:

    dunlin-sim run payment.yaml --seed 1 --programs --out out
"""
import pathlib
import re
import subprocess
import sys
import unittest

SIM = sys.argv.pop(1)
RECORDINGS = sorted(pathlib.Path(__file__).parent.glob("*/recording"))
EXIT_FAILED, EXIT_OTHER_RUN = 1, 2


class OldRecordings(unittest.TestCase):
    def check(self, folder):
        done = subprocess.run([SIM, "replay", folder], capture_output=True, text=True)
        said = done.stdout + done.stderr
        counted = re.search(r"exits with code 1: AssertionError: \d+ payments, counted (\d+)", said)
        self.assertTrue(counted, said)
        # The replies are not recorded: today's nodes give them.
        *earlier, lost, last = map(str, range(1, int(counted[1]) + 1))
        replies = re.findall(r"app1 > INCRBY cas:paid 1 at n1: (\D*\d+)", said)
        self.assertEqual(list(dict.fromkeys(replies)),
                         [*earlier, f"its reply is lost, which was {lost}", last])
        # Any change of the engine's messages changes the hash. Then the program must say so.
        if "This is the recorded run" in said:
            self.assertEqual(done.returncode, EXIT_FAILED)
        else:
            self.assertEqual(done.returncode, EXIT_OTHER_RUN)
            self.assertRegex(said, f"(?s)NOT the recorded run.*{re.escape(folder.parent.name)}")

    def test_a_payment_whose_reply_is_lost_counts_twice_again(self):
        self.assertTrue(RECORDINGS)
        for folder in RECORDINGS:
            with self.subTest(release=folder.parent.name):
                self.check(folder)


if __name__ == "__main__":
    unittest.main()
