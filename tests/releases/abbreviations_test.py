"""No option that a later release adds makes an earlier release's abbreviation ambiguous."""
import os
import sys
import unittest

sys.dont_write_bytecode = True
import interface  # noqa: E402
from interface_test import promised  # noqa: E402

BIN = os.path.dirname(sys.argv.pop(1))
RELEASES = promised()


def commands(*words):
    """Each command that has no subcommands, with its options."""
    rows = [line.split("\t") for line in interface.run(*words, "--help=rows").stdout.splitlines()]
    names = [row[1] for row in rows if row[0] == "command"]
    for name in names:
        yield from commands(*words, name)
    if not names:
        yield words, {option for _, option in interface.commands(*words)}


def abbreviations(group, option):
    then = [other for (of, other), release in RELEASES.items()
            if of == group and release <= RELEASES.get((group, option), "")] + ["--help"]
    return [option[:size] for size in range(3, len(option))
            if [other for other in then if other.startswith(option[:size])] == [option]]


class Abbreviations(unittest.TestCase):
    def test_none_has_become_ambiguous(self):
        tried = 0
        for words, options in [*commands(f"{BIN}/dunlin"), *commands(f"{BIN}/dunlin-sim")]:
            group = f"options {os.path.basename(words[0])} {words[1]}"
            for short in {short for option in options for short in abbreviations(group, option)}:
                if sum(option.startswith(short) for option in options) > 1:
                    tried += 1
                    with self.subTest(words=words, short=short):
                        said = interface.run(*words, short, "1", "--help").stderr
                        self.assertNotIn("is short for", said)
        self.assertGreater(tried, 20)

    def test_a_flag_that_commits_must_be_written_out(self):
        for words, flag in (("cluster remove n4 --no", "--now"),
                            ("backup restore --par", "--partial"),
                            ("backup restore --we", "--weaken-keyspaces"),
                            ("backup restore --witho n1", "--without"),
                            ("backup restore --witho=n1", "--without"),
                            ("backup create --al", "--allow-risk")):
            done = interface.run(f"{BIN}/dunlin", *words.split(), "--help")
            self.assertIn(f"{flag} must be written out", done.stderr)
            self.assertEqual(done.returncode, 2)

    def test_such_a_flag_takes_its_value_in_either_form(self):
        for words in ("--without n1", "--without=n1"):
            done = interface.run(f"{BIN}/dunlin", "backup", "restore", *words.split(), "--help")
            self.assertEqual((done.returncode, done.stderr), (0, ""))


if __name__ == "__main__":
    unittest.main()
