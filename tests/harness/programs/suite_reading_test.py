#!/usr/bin/env python3
"""dunlin-sim test never passes what it could not read, from a runner or from a server.

    tests/harness/programs/suite_reading_test.py build/quick/bin/dunlin-sim Results
"""
import re
import unittest

from program_runs import shell
from program_suite_test import SuiteTest, script

LOCKS = "test $(db SET l me NX | grep OK || db SET l me NX) = OK"
OWN_LOCK = "SET NX on l: a retry is blocked by its own first attempt"
TWINS = ("--only", "twins")


class Results(SuiteTest):
    def test_a_failing_test_hides_none_with_a_similar_or_the_same_name(self) -> None:
        for first, second in ((r"Cart \#total", r"Cart \#pay"), ("pays", "pays")):
            (self.directory / "tests").write_text(shell(f"""echo 'not ok 1 - {first}'
                {LOCKS} || printf 'not '; echo 'ok 2 - {second}'; exit 1""")[-1])
            text = self.finds(["bash", "tests"], OWN_LOCK, *TWINS)
            self.sim(*self.rerun_of(text), code=1)

    def test_a_hook_and_a_junit_file_tell_namesakes_apart(self) -> None:
        self.finds(f"""tell() {{ echo $1 >>$DUNLIN_TEST_LOG; }}; tell 'begin a'; tell fail
            tell 'begin a'; {LOCKS} && tell pass || tell fail; exit 1""", OWN_LOCK, *TWINS)
        self.finds(f"""{LOCKS} || failure='<flakyFailure/>'; echo "<a><testcase name='a'><failure/>
            </testcase><testcase name='a'>$failure</testcase></a>" >r.xml; exit 1""",
                   OWN_LOCK, *TWINS, "--results", "r.xml")

    def test_a_runner_that_dies_does_not_hide_behind_a_failing_test(self) -> None:
        self.finds(f"echo not ok 1 a; {LOCKS}; echo ok 2 b; exit 1", OWN_LOCK, *TWINS)

    def test_a_missing_junit_file_is_no_pass(self) -> None:
        self.search(f"{LOCKS} || exit 0; echo '<testcase name=\"a\"/>' >r.xml", 6,
                    *TWINS, "--results", "r.xml")

    def test_output_that_is_held_back_gives_a_failing_test_no_pass(self) -> None:
        self.assertIn("may have hit a test that fails anyway", self.search(
            f"{LOCKS} || true; echo ok 1 a; echo not ok 2 b; exit 1", 6, *TWINS))

    def test_results_are_read_amid_long_logs_or_else_give_no_verdict(self) -> None:
        program = f"""log() {{ head -c %s /dev/zero | tr '\\0' .; echo; }}; echo not ok 1 a; log
            {LOCKS} || printf 'not '; echo ok 2 b; log; exit 1"""
        self.finds(program % "300K", OWN_LOCK, *TWINS)
        self.assertIn("prints more than", self.search(program % "9M", 6, *TWINS))

    def test_unittest_is_linked_whatever_its_tests_print_and_however_they_fail(self) -> None:
        (self.directory / "test_a.py").write_text(f"""import os, sitecustomize, unittest
assert "Loads the hook" not in str(sitecustomize.__doc__)
class A(unittest.TestCase):
    @classmethod
    def setUpClass(cls): raise OSError("no link")
    def test_never(self): pass
class B(unittest.TestCase):
    def test_fails(self): self.fail("wrong sum")
    def test_locks(self):
        print("ok", flush=True)
        with self.subTest(): self.assertFalse(os.system({LOCKS.replace("db", "redis-cli")!r}))
""")
        self.assertRegex(self.finds(["python3", "-m", "unittest"], OWN_LOCK, *TWINS),
                         r"(?s)setUpClass .*no link.*test_fails .*wrong sum.*--test .test_locks")

    def test_files_of_node_that_overlap_are_not_linked(self) -> None:
        for name in "ab":
            (self.directory / f"{name}.test.js").write_text("""require("node:test")("a", () =>
                void require("child_process").execSync("sleep 1; redis-cli GET a"))""")
        for files in (1, 2):
            text = self.search(["node", "--test", f"--test-concurrency={files}",
                                "--test-reporter=tap"], 6)
            self.assertEqual("tests run in parallel" in text, files == 2, text)


class Pushes(SuiteTest):
    # Each step gives all that has arrived until the answer to an ECHO behind it.
    CLIENT = """
link = socket.create_connection(("127.0.0.1", int(os.environ["REDIS_PORT"])))
def step(*commands):
    link.sendall("".join(f"{command}\\r\\n" for command in (*commands, "ECHO end")).encode())
    got = b""
    while not got.endswith(b"$3\\r\\nend\\r\\n"):
        got += link.recv(9999) or os._exit(1)
    return " ".join(got.decode().split()[:-2])
def expect(wanted, *commands):
    got = step(*commands)
    assert got == wanted, got
STALE = ">2 $10 invalidate *1 $1 k"
"""

    def passes(self, code: str) -> None:
        text = self.search(script(self.CLIENT + code), 0, *TWINS, "--server", "redis-server")
        self.assertIn("The suite passes without faults", text)

    def test_a_client_gets_the_invalidations_of_its_own_reads_and_no_others(self) -> None:
        self.passes("""step("HELLO 3", "CLIENT TRACKING ON")
expect("+OK +OK", "SET k 1", "SET k 2")
expect("$1 2 +OK", "GET k", "SET other 1")
expect(f"+OK {STALE} +OK $1 4", "SET k 3", "SET k 4 PX 500", "GET k")
assert b"invalidate" in link.recv(99)""")

    def test_a_client_that_tracks_prefixes_gets_its_invalidation(self) -> None:
        self.passes("""step("HELLO 3", "CLIENT TRACKING ON BCAST")
link.sendall(b"SET k 1\\r\\n"); time.sleep(1)
expect(f"+OK {STALE}")""")

    def test_a_confirmation_answers_only_its_own_command(self) -> None:
        self.passes("""step("HELLO 3")
got = step("SUBSCRIBE a b", "UNSUBSCRIBE a", "PUBLISH b hi", "SET k 1")
assert got.endswith("+OK") and got.count(">3") == 4, got""")

    def test_a_list_is_not_taken_for_a_message(self) -> None:
        self.passes("""step("SUBSCRIBE a", "UNSUBSCRIBE")
expect(":2 *2 $7 message $1 a +OK", "RPUSH q message a", "LPOP q 2", "SET k 1")""")


class KnownFindings(SuiteTest):
    # One script both queues and fetches, and is resent.
    PROGRAM = """queue() { db EVAL 'return redis.call(unpack(ARGV))' 0 "$@"; }
        again() { queue "$@" || queue "$@"; }; db RPUSH q a b c; again LPOP q; again RPUSH r a"""

    def test_a_lost_and_a_doubled_message_need_an_entry_each(self) -> None:
        options = (*TWINS, "--server", "redis-server")
        self.search(self.PROGRAM, 1, *options, "--out", "out")
        head, lost, doubled = (self.directory / "out/known.yaml").read_text().splitlines()
        of_0_9 = re.sub(r'failure: "\w+', 'failure: "lost_reply', lost)
        for entries, fresh in (([doubled], 1), ([lost, doubled], 0), ([of_0_9], 1),
                               ([of_0_9, of_0_9], 0)):
            (self.directory / "known.yaml").write_text("\n".join([head, *entries]))
            self.assertIn(f"{2 - fresh} known",
                          self.search(self.PROGRAM, fresh, *options, "--known", "known.yaml"))


if __name__ == "__main__":
    unittest.main()
