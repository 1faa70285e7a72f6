#!/usr/bin/env python3
"""dunlin-sim test never passes what it could not read, from a runner or from a server.

    tests/harness/programs/suite_reading_test.py build/quick/bin/dunlin-sim Results
"""
import re
import unittest

from program_runs import shell
from program_suite_test import TWICE, SuiteTest, script

LOCKS = "test $(db SET l me NX | grep OK || db SET l me NX) = OK"
OWN_LOCK = "SET NX on l: a retry is blocked by its own first attempt"
DOUBLED = "INCR on n: an update takes effect twice"
TWINS = ("--only", "twins")
TELL = "tell() { echo $1 >>$DUNLIN_TEST_LOG; }\n"
# With --keep-files, this counts the runs. The first two have no fault.
COUNTS_RUNS = "echo >>runs; run=$(wc -l <runs)\n"


class Results(SuiteTest):
    def test_a_failing_test_hides_none_with_a_similar_or_the_same_name(self) -> None:
        for first, second in ((r"Cart \#total", r"Cart \#pay"), ("pays", "pays")):
            (self.directory / "tests").write_text(shell(f"""echo 'not ok 1 - {first}'
                {LOCKS} || printf 'not '; echo 'ok 2 - {second}'; exit 1""")[-1])
            text = self.finds(["bash", "tests"], OWN_LOCK, *TWINS)
            self.sim(*self.rerun_of(text), code=1)

    def test_a_hook_and_a_junit_file_tell_namesakes_apart(self) -> None:
        self.finds(f"""{TELL}tell 'begin a'; tell fail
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


class Links(SuiteTest):
    """The link from a command to a test gives a name, and takes no command out of the search."""

    def test_a_command_is_tried_whatever_the_result_of_its_test(self) -> None:
        for end in ("echo 'ok 2 b # SKIP'", "echo 'not ok 2 b # TODO'", "echo not ok 2 b; exit 1"):
            self.finds(f"db SET a 1; echo ok 1 a; {TWICE}; {end}", DOUBLED, *TWINS)
        for end in ("skip", "fail"):
            self.finds(f"""{TELL}tell 'begin a'; db SET a 1; tell pass
                tell 'begin b'; {TWICE}; tell {end}""", DOUBLED, *TWINS)

    def test_a_skipped_test_can_fail_by_a_fault_but_gives_no_pass(self) -> None:
        self.finds(f"""{TELL}tell 'begin a'; db SET a 1 || tell fail; tell pass
            tell 'begin b'; {LOCKS} && tell skip || tell fail""", OWN_LOCK, *TWINS)
        self.assertIn("seem to come from skipped tests",
                      self.search("db SET a 1; echo 'ok 1 a # SKIP'; echo ok 2 b", 6, *TWINS))

    def test_skipped_tests_of_node_hide_no_command_of_a_parent_or_a_neighbour(self) -> None:
        head = f"""const test = require("node:test"), {{execSync}} = require("child_process");
            const pay = () => void execSync("{TWICE.replace("db", "redis-cli")}");"""
        for tests in ('test("a", async (t) => { pay(); await t.test("b", {skip: true}) })',
                      'test.skip("a"); test("b", pay); test.skip("c")'):
            (self.directory / "a.test.js").write_text(head + tests)
            self.finds(["node", "--test", "--test-reporter=tap"], DOUBLED, *TWINS)

    def test_a_skipped_subtest_of_unittest_does_not_skip_its_test(self) -> None:
        for command, code in ((TWICE, 1), ("db INCR n", 0)):
            (self.directory / "test_a.py").write_text(f"""import os, unittest
class A(unittest.TestCase):
    def test_pays(self):
        os.system({command.replace("db", "redis-cli")!r})
        with self.subTest(): self.skipTest("later")
""")
            self.assertIn("judged 1 of 1 tests",
                          self.search(["python3", "-m", "unittest"], code, *TWINS))

    def test_output_that_is_late_only_in_some_runs_leads_no_fault_astray(self) -> None:
        # The fault would miss its command, or hit the harmless one of the other test.
        for first, second in (("db SET a 1", TWICE), ("db INCR n:1", TWICE.replace("n", "n:2"))):
            for late in ("$run -le 2", "$run -gt 2"):
                (self.directory / "runs").write_text("")
                self.search(f"""{COUNTS_RUNS}[ {late} ] || echo ok 1 a; {first} || true
                    [ {late} ] && echo ok 1 a || echo ok 2 b
                    {second}; [ {late} ] && echo ok 2 b; echo ok 3 c""", 1, *TWINS, "--keep-files")

    def test_a_result_between_a_command_and_its_resend_hides_nothing(self) -> None:
        self.finds("""db INCR n || lost=1; db GET a; echo ok 1 a
            test -z $lost || db INCR n; echo ok 2 b""", DOUBLED, *TWINS)

    def test_the_fault_of_a_later_test_does_not_explain_a_failure_by_late_output(self) -> None:
        self.finds("""added=$(db SADD s x || db SADD s x); echo ok 1 a
            db SET b 1 && test $added = 1 || printf 'not '; echo ok 2 b""",
                   "SADD on s: an unanswered write is taken as not done", *TWINS)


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
