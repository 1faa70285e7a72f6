#!/usr/bin/env python3
"""dunlin-sim test never passes what it could not read, from a runner or from a server.

    tests/harness/programs/suite_reading_test.py build/quick/bin/dunlin-sim Results
"""
import re
import subprocess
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


class NodeTests(SuiteTest):
    """node:test is followed by a hook, so its reporter makes no difference."""

    HEAD = """const {test, describe} = require("node:test"), {execSync} = require("child_process");
        const sh = (line) => void execSync(line.replaceAll("db", "redis-cli"));
        const save = () => sh("db SET a 1 || db SET a 1"), lock = () => sh("%s");
        """ % LOCKS

    def write(self, tests: str, name: str = "a") -> None:
        (self.directory / f"{name}.test.js").write_text(self.HEAD + tests)

    def test_a_test_whose_failure_is_excused_gives_no_pass(self) -> None:
        for tests in ('test("a", {todo: true}, lock)',
                      'test("a", {expectFailure: true}, () => { lock(); throw Error() })',
                      'test("a", (t) => { save(); t.skip() })',
                      'test("a", async (t) => { save(); await t.test("b"); t.skip() })',
                      'test("a", (t) => t.test("b", {todo: true}, lock))'):
            self.write(tests)
            self.assertIn("from skipped tests", self.search(["node", "--test"], 6, *TWINS), tests)

    def test_nor_does_it_without_a_link(self) -> None:
        self.write('test("a", {todo: true}, lock)')
        self.search(["node", "a.test.js"], 6, *TWINS, "--no-hooks")
        for options, code in (("{todo: true}", 6), ("{skip: true}", 0)):
            self.write(f"""describe("all", {{concurrency: true}}, () => {{
                test("a", async () => {{ await new Promise(setImmediate); save() }});
                test("b", {options}, lock) }})""")
            self.assertIn("run in parallel", self.search(["node", "a.test.js"], code, *TWINS))

    def test_suites_filters_and_isolation_keep_the_link(self) -> None:
        self.write("""test.after(() => {}); test("left out", () => {}); describe("empty", () => {});
            describe("all", () => { test("a", () => {}); test("b", lock) })""")
        for isolation in ("process", "none"):
            text = self.finds(["node", "--test", f"--test-isolation={isolation}",
                               "--test-skip-pattern=left"], OWN_LOCK, *TWINS)
            self.assertIn("The suite passes without faults", text)
            self.assertIn("a.test.js › all › b", self.rerun_of(text))

    def test_a_pipe_hides_no_failure(self) -> None:
        for is_parallel in ("false", "true"):
            self.write(f"""describe("all", {{concurrency: {is_parallel}}}, () => {{
                test("a", () => new Promise(setImmediate)); test("b", lock) }})""")
            self.assertIn("all › b" if is_parallel == "false" else "tests that overlap",
                          self.finds("node --test --test-reporter=junit | cat", OWN_LOCK, *TWINS))

    def test_a_test_of_another_suite_does_not_satisfy_a_rerun(self) -> None:
        first = 'describe("profile", () => test("saves", save));'
        self.write(first + 'describe("orders", () => test("saves", lock))')
        rerun = self.rerun_of(self.finds(["node", "--test"], OWN_LOCK, *TWINS))
        self.assertIn("a.test.js › orders › saves", rerun)
        for second, code in (('test.skip("saves")', 6), ("{}", 6), ('test("saves", save)', 0)):
            self.write(first + f'describe("orders", () => {second})')
            self.sim(*rerun, code=code)


class Reruns(SuiteTest):
    def test_a_namesake_does_not_stand_in_for_a_test_that_is_gone(self) -> None:
        tests = self.directory / "tests"
        first = "db SET a 1 || db SET a 1; echo ok 1 saves"
        tests.write_text(shell(f"{first}; {LOCKS} || printf 'not '; echo ok 2 saves")[-1])
        rerun = self.rerun_of(self.finds(["bash", "tests"], OWN_LOCK, *TWINS))
        for second, code in (("echo 'ok 2 saves # SKIP'", 6), ("", 6), ("echo ok 2 saves", 0)):
            tests.write_text(shell(f"{first}; {second}")[-1])
            self.sim(*rerun, code=code)

    def test_a_rerun_has_the_same_arguments_when_it_is_wrapped(self) -> None:
        name = "a test's name " * 9 + "ends"
        program = shell(f'{TWICE}; echo "ok 1 {name}"\n  # {name}\n')
        for options in ((), ("--pretty",)):
            text = self.search(program, 1, *TWINS, *options)
            command, = re.findall(r"(?s)\n +rerun +(.*)\n +known ", text)
            words = subprocess.check_output(["sh", "-c", f"printf '%s\\0' {command}"], text=True)
            self.assertEqual(words.split("\0")[-4:-1], program)
            self.assertIn(name, words.split("\0"))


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
