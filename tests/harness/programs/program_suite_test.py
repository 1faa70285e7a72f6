#!/usr/bin/env python3
"""dunlin-sim test: each kind of bug is found, and its correct neighbour is not.

    tests/harness/programs/program_suite_test.py build/quick/bin/dunlin-sim Findings
"""
import re
import shlex
import socket
import sys
import unittest
from xml.etree import ElementTree

from program_runs import ProgramTest, shell

# One connection for each call, without a library, which would take longer to load than to run.
CLIENT = """import os, socket, time
def db(*commands):
    with socket.create_connection(("127.0.0.1", int(os.environ["REDIS_PORT"]))) as link:
        link.sendall("".join(f"{command}\\r\\n" for command in commands).encode())
        replies = link.makefile()
        return [replies.readline().strip() for _ in commands][-1]
def retry(*commands): return db(*commands) or db(*commands)
"""
TWICE = "db INCR n || db INCR n"


def script(code: str) -> list[str]:
    return [sys.executable, "-S", "-c", CLIENT + code]


class SuiteTest(ProgramTest):
    def search(self, program: str | list[str], code: int, *options: str) -> str:
        words = shell(program) if isinstance(program, str) else program
        return str(self.sim("test", "--jobs", "1", *options, "--", *words, code=code).stdout)

    def finds(self, program: str | list[str], finding: str, *options: str) -> str:
        text = self.search(program, 1, *options)
        self.assertEqual(re.findall("(?m)^FOUND (.*)", text), [finding], text)
        return text


class Findings(SuiteTest):
    def test_a_retried_update_counts_twice_though_nothing_is_asserted(self) -> None:
        self.finds(TWICE, "INCR on n: an update takes effect twice")
        self.finds(script("retry('MULTI', 'INCR u:7', 'EXPIRE u:7 9', 'EXEC')"),
                   "MULTI INCR EXPIRE EXEC on u:*: an update takes effect twice")

    def test_equal_writes_need_not_be_a_bug(self) -> None:
        self.search("db SET n 1 || db SET n 1", 0)
        self.search("db INCR n || true; db INCR n || true", 0)
        self.search(script("retry('SET n 0', 'INCR n')"), 0)

    def test_an_error_that_escapes_is_only_counted(self) -> None:
        self.assertIn("1 failed both twins", self.search("db INCR n", 0))
        self.assertIn("1 failed only with a lost request",
                      self.search("db SET n 1 || true; test $(db EXISTS n) = 1", 0))

    def test_twins_that_differ(self) -> None:
        self.finds("db SET n 1 || test $(db EXISTS n) = 0",
                   "SET on n: an unanswered write is taken as not done")

    def test_a_retry_waits_for_its_own_lock(self) -> None:
        self.finds(script("while db('SET l me NX EX 5') != '+OK': time.sleep(1)"),
                   "SET NX on l: a retry is blocked by its own first attempt")

    def test_a_key_is_left_without_its_lifetime(self) -> None:
        self.finds("db INCR n; db EXPIRE n 9", "INCR on n: a key never expires")
        self.finds("db SET n 0 EX 9; db INCR n", "SET on n: a key comes back without its lifetime")
        self.search("db INCR n; test $(db TTL n) != -1 || db EXPIRE n 9", 0)
        self.search("db SET n1 a EX 9; db SET n2 a; db EXPIRE n2 9", 0)

    def test_a_write_after_the_lease_needs_a_condition(self) -> None:
        program = "db SET l me NX EX 5; db SET n 1 %s; db DELIFEQ l me"
        self.finds(program % "", "SET NX on l: a write follows an expired lease")
        self.search(program % "NX", 0)

    def test_noticing_a_pause_is_no_finding(self) -> None:
        program = "start = time.time(); assert db('SET l me NX EX 5'); assert "
        for noticing in ("db('EXISTS l') == ':1'", "time.time() < start + 1"):
            self.assertIn("only noticed the pause", self.search(script(program + noticing), 0))
        self.finds(script(program + "time.time() < start + 5"),
                   "SET NX on l: a lease has ended when it is granted")


class Usage(SuiteTest):
    def test_reads_are_stale_only_where_the_quorums_allow_it(self) -> None:
        program = "db SET n old; db SET n newer EX 9; test \"$(db %s | xargs)\" != '%s'"
        weak = self.scenario("cluster: {nodes: 3, keyspace: {r: 1, w: 2}}")
        for read, stale in (("GET n", "old"), ("MGET a n", "old"), ("TTL n", "-1"),
                            ("STRLEN n", "3")):
            self.finds(program % (read, stale),
                       f"{read.split()[0]} on n: a stale read fails a test", weak)
        self.search(program % ("GET n", "old"), 0, self.scenario("cluster: {nodes: 3}"))

    def test_other_programs_of_a_scenario_are_not_started(self) -> None:
        self.search("db INCR n", 0, self.scenario(
            "{clients: [{program: [touch, x]}], expect: {program: [touch, x]}}"))
        self.assertFalse((self.directory / "x").exists())

    def test_the_rerun_command_tests_a_fix(self) -> None:
        file = self.directory / "my tests"
        file.write_text(shell(TWICE)[-1])
        text = self.search(["bash", file.name], 1)
        rerun = shlex.split(re.findall("rerun +dunlin-sim (.*)", text)[0])
        self.sim(*rerun, code=1)
        for fix, code in (("db INCR n", 0), ("db DECR n || db DECR n", 1)):
            file.write_text(shell(fix)[-1])
            self.sim(*rerun, code=code)

    def test_reports_and_known_failures(self) -> None:
        program = TWICE.replace(" n", " '<i>\"'")
        for code, element, option in ((1, "failure", "--out"), (0, "skipped", "--known")):
            self.search(program, code, option, "out", "--junit", "j.xml")
            self.assertEqual(len(ElementTree.parse(self.directory / "j.xml")
                                 .findall(f"testcase/{element}")), 1)
        self.assertIn("INCR on &#60;i", (self.directory / "out/index.html").read_text())
        self.search(TWICE, 1, "--known", "out")

    def test_failing_and_flaky_tests_are_named_and_the_others_judged(self) -> None:
        text = self.search(f"""db LPUSH l 1; echo 'not ok 1 - lists'
            test $DUNLIN_SEED = 1 || echo 'not ok 2 - luck'
            test $({TWICE}) = 1 || echo 'not ok 3 - pays'; exit 1""", 1)
        self.assertRegex(text, r"(?s)without faults.*lists.*flaky.*luck.*LPUSH: .*test +pays")

    def test_names_from_a_junit_file(self) -> None:
        program = f"""test $({TWICE}) = 1 || failure='<failure message="two"/>'
            echo "<testcase name='a &amp; b'>$failure</testcase>" >r.xml"""
        self.assertRegex(self.search(program, 1, "--results", "r.xml"), r"test +a & b\s+two")
        self.assertIn("has not written", self.search(TWICE, 6, "--results", "r.xml"))

    def test_nothing_to_judge_is_no_pass(self) -> None:
        for program in ("true", "db GET n", "db SET n 1; false",
                        "printf x >>runs; db SET $(cat runs) 1"):
            self.search(program, 6)
        self.search("sleep 100", 5, "--wall-time", "--budget", "1")
        for words in (["npm", "test"], ["--", "./none"], ["--only", "x", "--", "true"]):
            self.sim("test", *words, code=2)

    def test_an_outside_server_needs_wall_time(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as server:
            text = self.search(f": >/dev/tcp/127.0.0.1/{server.getsockname()[1]}; {TWICE}", 1)
        self.assertIn("Falling back to wall time", text)


class SuitesUnderRun(SuiteTest):
    def test_the_story_has_the_command_that_failed_a_test(self) -> None:
        program = script("""
def fill(): db(*(f"SET filler{i} 1" for i in range(50)))
fill(); retry("SET harmless 1"); fill(); reply = db("INCR culprit"); fill(); assert reply""")
        result = self.expect("failed", program, """faults:
            - {kind: lose_reply, when: {command: SET, key: harmless}}
            - {kind: lose_reply, when: {command: INCR}}""", virtual=True)
        self.assertIn("> INCR culprit", result["story"])
        self.assertNotIn("<== sent again", result["story"])

    def test_shrink_keeps_the_failing_test(self) -> None:
        file = self.scenario("faults: [{kind: lose_reply, when: {command: any, occurrence: 2}}]")
        self.sim("shrink", file, "--seed", "1", "-o", "case.yaml", "--virtual-time", "--", *shell(
            'for t in first second; do db INCR n || { echo " not ok 1 $t"; exit 1; }; done'),
            code=0)
        self.assertIn("|  not ok 1 second", self.sim("run", "case.yaml", "--programs").stdout)

    def test_a_program_that_outlasts_the_faults_is_told_so(self) -> None:
        text = "{duration: 1s, faults: [{kind: lose_reply, when: {command: INCR}}]}"
        result = self.expect("passed", shell(f"{TWICE}; sleep 2; db GET n"), text, virtual=True)
        self.assertIn("raise duration", result["program_notes"])


if __name__ == "__main__":
    unittest.main()
