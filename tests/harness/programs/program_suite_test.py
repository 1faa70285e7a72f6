#!/usr/bin/env python3
"""dunlin-sim test: each kind of bug is found, and its correct neighbour is not.

    tests/harness/programs/program_suite_test.py build/quick/bin/dunlin-sim Findings
"""
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import unittest
from pathlib import Path
from xml.etree import ElementTree

from program_runs import SIM, ProgramTest, shell

CALLED = re.escape(shlex.quote(SIM))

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

    def rerun_of(self, text: str) -> list[str]:
        return shlex.split(re.findall(f"rerun +{CALLED} (.*)", text)[0])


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

    def test_a_program_that_still_waits_to_resend_is_not_judged(self) -> None:
        text = self.search(script("db('INCR n') or time.sleep(999) or db('INCR n')"), 6)
        self.assertIn("1 kept the program waiting past the limit", text)

    def test_the_waits_of_other_tests_in_a_batch_hide_no_resend(self) -> None:
        self.finds(script("""
log = open(os.environ["DUNLIN_TEST_LOG"], "a", 1)
for write in ("SET a 1", "SET b 1", "SET c 1", "INCR n"):
    print("begin", write, file=log)
    db(write) or time.sleep(35 if "SET" in write else 90) or db(write)
    print("pass", file=log)"""), "INCR on n: an update takes effect twice")

    def test_output_that_names_a_test_after_its_first_command_hides_nothing(self) -> None:
        program = """
print("=== RUN   TestA", flush=True)
reply = db("%s")
print("--- PASS: TestA (0s)\\n=== RUN   TestB", flush=True)
passes = %s
retry("SET other 1")
print("--- PASS:" if passes else "--- FAIL:", "TestB (0s)")"""
        self.finds(script(program % ("INCR n", "reply or db('INCR n')")),
                   "INCR on n: an update takes effect twice")
        self.finds(script(program % ("SET n 1", "reply or db('EXISTS n') == ':0'")),
                   "SET on n: an unanswered write is taken as not done")
        self.search(script(program % ("INCR n", "db('INCR n') or True")), 0)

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

    def test_a_handler_that_is_retried_repeats_its_first_write(self) -> None:
        handler = "handle() { db %s || exit; db SET receipt sent; }; handle || handle"
        self.finds(handler % "INCRBY paid 10", "INCRBY on paid: a retry repeats an earlier write")
        self.search(handler % "SET paid 10", 0)
        self.search(handler % "INCR next_id", 0)

    def test_a_key_expires_between_its_check_and_its_update(self) -> None:
        program = "db SET n 0 EX 9; test $(db EXISTS n) = 0 || %s"
        self.finds(program % "db INCR n", "EXISTS on n: a key comes back without its lifetime")
        self.search(program % "{ db INCR n; db EXPIRE n 9 NX; }", 0)

    def test_a_skipped_id_is_no_finding_but_a_count_is(self) -> None:
        for program in (f"db SET user:$({TWICE}) x", f"db HSET report version $({TWICE})",
                        TWICE.replace(" n", " cas:token:report")):
            self.assertIn("only skipped an id", self.search(program, 0))
        for program in (f"n=$({TWICE}); db SET copy $n; test $n = 1", f"{TWICE}; db SET other 1",
                        f"{TWICE}; db EXPIRE n 9".replace(" n", " hits:token"),
                        TWICE.replace(" n", " paid")):
            self.assertIn("takes effect twice", self.search(program, 1))

    def test_a_brief_wait_for_the_lock_of_a_cache_is_no_finding(self) -> None:
        program = """db('GET %s')
while db('SET l me NX EX %d') != '+OK': time.sleep(1)
retry('SET page text'); retry('DEL l')"""
        self.assertIn("guards a cache", self.search(script(program % ("page", 5)), 0))
        for other in (("page", 300), ("other", 5)):
            self.assertIn("its own first attempt", self.search(script(program % other), 1))


class Explanations(SuiteTest):
    OWN = ("--server", "redis-server")
    RESENDS = 'again() { db "$@" || db "$@"; }\n'

    def test_a_script_that_builds_its_keys_is_named_by_its_first_line_or_its_file(self) -> None:
        code = "-- Queues.\nlocal q = KEYS[1] .. ':mail'\nredis.call('RPUSH', q, 'hi')\n"
        program = self.RESENDS + f"again EVALSHA $(db SCRIPT LOAD {shlex.quote(code)}) 1 jobs"
        title = "script %s on jobs:mail: an update takes effect twice"
        text = self.finds(program, title % "\"local q = KEYS[1] .. ':mail'\"", *self.OWN)
        self.assertIn('after the resend, jobs:mail has another "hi" (size 2, was 1)', text)
        (self.directory / "push.lua").write_text(code, newline="\r\n")
        self.finds(program, title % "push.lua", *self.OWN, "--wall-time")
        self.search(program.replace("RPUSH", "SADD"), 0, *self.OWN)

    def test_a_job_is_doubled_although_a_worker_takes_it_before_the_resend(self) -> None:
        self.assertIn("takes effect twice", self.search(
            """push() { db EVAL 'redis.call("RPUSH", "q", "job")' 0; }
            { sleep 1; db LPOP q; } & push || { sleep 2; push; }; wait""", 1, *self.OWN))

    def test_long_scripts_failing_scripts_and_extended_leases_are_judged(self) -> None:
        for code in ("for i = 1, 500 do redis.call('RPUSH', 'inbox:' .. i, 1) end",
                     "for i = 1, 9000 do redis.call('GET', 'a') end redis.call('INCR', 'n')",
                     "redis.call('INCR', 'n') return redis.error_reply('LIMITED')",
                     "redis.call('EXPIRE', 'a', redis.call('TTL', 'a') + 50)"):
            self.assertIn("takes effect twice", self.search(
                f'{self.RESENDS}db SET a 1 EX 9; again EVAL "{code}" 0', 1, *self.OWN))
        self.search("db SET a 1 EX 9 || { sleep 5; db SET a 1 EX 9; }", 0, *self.OWN)

    def test_a_lease_that_is_extended_twice_shows_its_ttl(self) -> None:
        code = "redis.call('PEXPIRE', KEYS[1], redis.call('PTTL', KEYS[1]) + 50000)"
        text = self.search(f'{self.RESENDS}db SET l me EX 100; again EVAL "{code}" 1 l', 1)
        self.assertIn("after the resend, l has a TTL of 200 s in place of a TTL of 150 s", text)

    def test_a_stream_loses_a_message_and_a_last_item_is_never_harmless(self) -> None:
        self.finds(self.RESENDS + """db XADD s 1 a b; db XADD s 2 a c; db XGROUP CREATE s g 0
            again XREADGROUP GROUP g c COUNT 1 STREAMS s '>'""",
                   "XREADGROUP on s: a job or other item is lost", *self.OWN)
        for pop, code in (("LPOP q", 6), ("RPOPLPUSH q mine", 0)):
            self.search(f"{self.RESENDS}db RPUSH q a; again {pop}", code, *self.OWN,
                        "--min-judged", "100")

    def test_neither_pending_entries_nor_pruning_are_taken_for_lost_jobs(self) -> None:
        self.search(self.RESENDS + """db XADD s 1 a b; db XGROUP CREATE s g 0
            db EVAL 'redis.call("XREADGROUP", "GROUP", "g", "c", "STREAMS", "s", ">")' 0
            again XREADGROUP GROUP g c STREAMS s 0""", 0, *self.OWN)
        text = self.search(self.RESENDS + """db ZADD w 1 old; again EVAL 'local r = redis.call
            r("ZREM", "w", "old") r("INCR", "n") return r("GET", "n")' 0""", 1, *self.OWN)
        self.assertNotIn("item is lost", text)

    def test_scripts_are_watched_after_a_flush_of_scripts_and_clients(self) -> None:
        self.search(self.RESENDS + """again SET a 1; db SCRIPT FLUSH; db CLIENT KILL TYPE normal
            again EVAL 'redis.call("SELECT", 3) redis.call("INCR", "n")' 0""", 1, *self.OWN)

    def test_a_resent_hset_changes_nothing_while_its_table_is_rehashed(self) -> None:
        self.search(script("for i in range(10): retry(f'HSET h {i} ' + 'x' * 100)"), 0, *self.OWN)

    def test_a_resend_that_fails_both_twins_is_a_finding_or_is_not_judged(self) -> None:
        program = "db -n 3 INCR n || db -n %d INCR n; test $(db -n 3 GET n) = 1"
        self.finds(program % 0, "INCR on n: a resent write lands in another database", "-o", "out")
        self.search(program % 0, 6, "--known", "out")
        self.search("db -n 3 SET n 1 || true; db SET n 1 || true", 0)
        self.finds("db INCR n || { db INCR n; false; }", "INCR on n: an update takes effect twice")
        self.search("db SET n 1 || { db SET n 1; false; }", 6)

    def test_lost_work_comes_first_and_inherent_findings_share_a_remedy(self) -> None:
        text = self.search(self.RESENDS + "again INCR n; again RPUSH q a b c; again LPOP q", 1,
                           *self.OWN)
        self.assertIn("FOUND LPOP on q: a job or other item is lost", text)
        self.assertIn('after the first attempt, q lacks "a"', text)
        self.assertRegex(text, r"Lost work:\n  LPOP.*\n\nInherent.*\n  INCR.*\n  RPUSH")
        self.assertEqual(text.count("remedy "), 2)

    def test_another_command_shows_who_resends(self) -> None:
        text = self.search(self.RESENDS + "again INCR n; again GET n", 1)
        self.assertRegex(text, "(?s)inherent.*resent by the client library, .* resends GET")
        text = self.search(self.RESENDS + "again INCR n; db GET n", 1)
        self.assertIn("resent by the application", text)
        self.assertNotIn("inherent", text)

    def test_a_command_of_another_test_on_the_same_connection_shows_who_resends(self) -> None:
        text = self.search([sys.executable, "-c", """import os, redis
from redis.backoff import NoBackoff
from redis.retry import Retry
db = redis.Redis(retry=Retry(NoBackoff(), 1), retry_on_error=[redis.ConnectionError])
log = open(os.environ["DUNLIN_TEST_LOG"], "a", 1)
for step in db.get, db.incr:
    print("begin", step.__name__, file=log); step("n"); print("pass", file=log)"""], 1)
        self.assertRegex(text, "resent by the client library, .* resends GET")


class SlowSuites(SuiteTest):
    # The test `endless` computes for as long as the file of that name exists.
    RUNNER = """
log = open(os.environ["DUNLIN_TEST_LOG"], "a", 1)
print("hook", file=log)
skipped = open(os.environ.get("DUNLIN_TEST_SKIP", os.devnull)).read()
for name in ("quick", "endless", "last"):
    if name in os.environ.get("DUNLIN_TEST_ONLY", name) and name not in skipped:
        print("begin", name, file=log)
        while os.path.exists(name): sum(range(99999))
        retry(f"INCR {name}" if name in %r else f"SET {name} 1")
        print("pass", file=log)
"""

    def until(self, sign: str, program: list[str]) -> str:
        """Stops the search once it has printed the sign, as the end of the budget would."""
        (self.directory / "endless").touch()
        with subprocess.Popen([SIM, "test", "--verbose", "--budget", "59", "--", *program],
                              cwd=self.directory, env=self.environment, text=True,
                              stdout=subprocess.PIPE) as search:
            assert search.stdout is not None
            text = ""
            while sign not in text:
                text += (line := search.stdout.readline())
                self.assertTrue(line, text)
            search.send_signal(signal.SIGALRM)
            return f"{text}{search.stdout.read()}exit {search.wait()}"

    def test_a_finding_behind_an_endless_test_is_printed_and_the_search_can_go_on(self) -> None:
        (self.directory / "suite.py").write_text(CLIENT + self.RUNNER % "endless last")
        text = self.until("FOUND INCR on last", [sys.executable, "-S", "suite.py"])
        self.assertRegex(text, "slowest .* endless")
        self.sim(*self.rerun_of(text), code=1)
        (self.directory / "endless").unlink()
        words = shlex.split(re.findall(f"from here:\n +{CALLED} (.*)", text)[0])
        later = self.sim(*words, code=1).stdout
        self.assertIn("2 new findings, 0 known; judged 3 of 3 tests", later)
        # If the machine stalls during the quick test, that one is left to the later search.
        self.assertEqual((text + later).count("SET on quick"), 1, text + later)
        self.assertIn("same test command", self.sim(*words, "other", code=2).stderr)

    def test_tests_that_were_not_reached_prevent_a_pass(self) -> None:
        program = script(self.RUNNER.replace('"hook"', '""') % "")
        self.assertRegex(self.until("did no harm", program), "(?s)were not reached.*exit 6")

    def test_parts_give_no_pass_if_they_miss_what_the_whole_suite_does(self) -> None:
        runner = """
log = open(os.environ["DUNLIN_TEST_LOG"], "a", 1)
print("hook", file=log)
skipped = open(os.environ.get("DUNLIN_TEST_SKIP", os.devnull)).read()
for name, code in (("quick", "%s"), ("endless", "while os.path.exists(name): pass"), %r,
                   ("final", "retry('SET z 1')")):
    if name in skipped:
        print("omit", file=log)
    elif name in os.environ.get("DUNLIN_TEST_ONLY", name):
        print("begin", name, file=log); exec(code); print("pass", file=log)
"""
        sets, reads = "retry('SET a 1')", "db('EXISTS a') == ':0' or retry('INCR n')"
        for first, last, end in ((sets, ("quick", "retry('INCR n')"), "whole suite.*exit 6"),
                                 (sets, ("last", reads), "whole suite.*exit 6"),
                                 (sets, ("last", f"db('DEL a'); {reads}"), "exit 0"),
                                 (f"db('FLUSHDB'); {sets}", ("last", f"db('FLUSHDB'); {reads}"),
                                  "exit 0")):
            with self.subTest(last):
                text = self.until("SET on z", script(runner % (first, last)))
                self.assertRegex(text, f"(?s){end}")

    def test_the_running_test_and_the_suspicions_are_named(self) -> None:
        text = self.until("did no harm", script("""
log = open(os.environ["DUNLIN_TEST_LOG"], "a", 1)
print("begin first", file=log); is_alone = db("SET a 1"); print("pass\\nbegin pays", file=log)
if retry("INCR n") == ":2":
    while is_alone: pass
print("pass", file=log)"""))
        self.assertRegex(text, r"not confirmed yet:\n  twins.*INCR on n.*\n +pays(?s:.*)exit 6")
        text = self.search("echo begin waits >>$DUNLIN_TEST_LOG; sleep 99", 5, "--wall-time",
                           "--budget", "4")
        self.assertRegex(text, "running .* waits")


class Coverage(SuiteTest):
    def test_faults_count_only_in_tests_that_pass(self) -> None:
        program = """db SET a 1; echo ok 1 - a; db SET b 1; echo not ok 2 - b
            db SET c 1; echo not ok 3 - c; db SET d 1; echo 'ok 4 - d # SKIP'; exit 1"""
        self.assertRegex(self.search(program, 6),
                         r"(?s)2 of 3 tests fail.*judged 1 of 3 tests and 1 of 4 command shapes\n$")
        self.search(program, 0, "--min-judged", "25")
        self.search(program, 6, "--min-judged", "26")

    def test_a_fault_in_an_unknown_test_counts_only_if_all_pass(self) -> None:
        program = "db SET a 1 || true; echo Ran 9 tests; "
        self.assertIn("judged 9 of 9 tests", self.search(program, 0))
        self.assertIn("all tests must pass", self.search(program + "echo 'FAIL: a (b)'; false", 6))

    def test_a_suspicion_that_does_not_repeat_prevents_a_pass(self) -> None:
        # The bug shows in the runs of the pattern. Runs 3 and 4 are the first twins. With several
        # keys they are a batch, whose suspicion may be due to its other faults.
        for others, runs, code in (("", "3|4", 6), ("a b", "3|4|7|8", 6), ("a b", "3|4", 0)):
            (self.directory / "runs").write_text("")
            text = self.search(f"""echo >>runs; for key in {others}; do db SET $key 1 || true; done
                db INCR n || case $(wc -l <runs) in {runs}) db INCR n; esac""", code,
                               "--keep-files", "--min-judged", "0")
            self.assertEqual(bool(re.search("did not repeat:\n  twins.*INCR on n", text)),
                             code == 6, text)

    def test_a_rerun_passes_only_if_its_test_runs_and_passes(self) -> None:
        file = self.directory / "tests"
        for passing, *others in (
                ("echo ok 1 - pays", "echo ok 1 - other", "echo 'ok 1 - pays # SKIP'",
                 "echo not ok 1 - pays; db INCR n; echo ok 2 - other"),
                ("echo Ran 2 tests", "echo Ran 1 test", "echo Ran 2 tests; echo skipped=1")):
            file.write_text(shell(f"{TWICE}; {passing}")[-1])
            rerun = self.rerun_of(self.search(["bash", "tests"], 1))
            for ending in (passing, *others):
                file.write_text(shell(f"db INCR n; {ending}")[-1])
                self.sim(*rerun, code=0 if ending == passing else 6)


class Batches(SuiteTest):
    # A runner with 50 tests, which notes how many of them each run has begun.
    RUNNER = """
log, runs = open(%s, "a", 1), open("runs", "ab", 0)
runs.write(b" -")
for name in (f"{a}{b}" for a in "ghijk" for b in "lmnopqrstu"):
    if name in os.environ.get("DUNLIN_TEST_ONLY", name):
        runs.write(b"t"), print("begin", name, file=log)
        print("pass" if (%s) else "fail", file=log)
"""

    def runner(self, test: str, log: str = "os.environ['DUNLIN_TEST_LOG']") -> list[str]:
        return script(self.RUNNER % (log, test))

    def runs(self) -> list[int]:
        return [run.count("t") for run in (self.directory / "runs").read_text().split()]

    def test_fifty_tests_share_two_runs_and_a_finding_is_confirmed_alone(self) -> None:
        text = self.finds(self.runner("(retry if name == 'jq' else db)(f'INCR {name}') == ':1'"),
                          "INCR on jq: an update takes effect twice", "--keep-files")
        self.assertIn("judged 50 of 50 tests and 50 of 50 command shapes", text)
        self.assertEqual(self.runs(), [50, 50, 50, 50, 1, 1])

    def test_a_small_batch_runs_only_its_own_tests(self) -> None:
        self.search(self.runner("db(f'INCR {name}' if name[1] == 'u' else 'GET k')"), 0,
                    "--keep-files")
        self.assertEqual(self.runs(), [50, 50, 5, 5, 5])

    def test_without_names_of_tests_independent_keys_share_runs(self) -> None:
        test = "retry('INCR jq' if name == 'jq' else f'SET {name} 1')"
        self.finds(self.runner(test, "os.devnull"), "INCR on jq: an update takes effect twice",
                   "--keep-files")
        self.assertEqual(len(self.runs()), 7)  # The last one shows who resends.

    def test_a_failure_is_traced_to_its_fault_without_names_of_tests(self) -> None:
        test = "retry(f'SADD {name} x') == ':1' or name != 'jq' or os._exit(1)"
        self.finds(self.runner(test, "os.devnull"),
                   "SADD on jq: an unanswered write is taken as not done")

    def test_a_run_ends_with_the_last_test_that_uses_the_key(self) -> None:
        test = "retry('INCR n') if name == 'gm' else retry('INCRBY n 0') != ':2' if name == 'go' " \
               "else db('PING')"
        text = self.finds(self.runner(test), "INCR on n: an update takes effect twice",
                          "--keep-files")
        self.assertRegex(text, "test +gm sends the command\n +go fails")
        self.assertEqual(self.runs(), [50, 50, 5, 5, 5, 5])

    def test_a_test_that_needs_the_others_is_not_run_alone(self) -> None:
        test = "db('SET ready 1') if name == 'gl' else name != 'ku' or " \
               "(retry('INCR n'), db('EXISTS ready')) == (':1', ':1')"
        self.finds(self.runner(test), "INCR on n: an update takes effect twice")


class Server(SuiteTest):
    OWN = ("--server", "redis-server")

    def test_a_job_is_queued_twice(self) -> None:
        for clock in ([], ["--wall-time"]):
            self.finds("db RPUSH q a || db RPUSH q a", "RPUSH on q: an update takes effect twice",
                       *self.OWN, *clock)
        self.search(script("retry('DEL q', 'RPUSH q a')"), 0, *self.OWN)

    def test_the_server_says_which_words_are_keys(self) -> None:
        text = self.search("""db RPUSH q a b; db LMPOP 2 none q LEFT; db RPOPLPUSH q r
            db XGROUP CREATE s g 0 MKSTREAM; db XADD s '*' a b; db LRANGE r 0 1
            db XREADGROUP GROUP g c STREAMS s '>'
            db EVAL 'redis.call("SET", KEYS[2], 1)' 2 x y; db EVAL 'redis.call("INCR", "z")' 0
            """, 0, *self.OWN, "--verbose")
        self.assertCountEqual(re.findall(r"(?m)^twins\S+ +(\S+) .*on (.): ", text), zip(
            "RPUSH LMPOP RPOPLPUSH XGROUP XADD XREADGROUP script script".split(), "qqqsssyz"))

    def test_a_transaction_that_selects_a_database_is_judged_or_counted(self) -> None:
        for commands in ("'SELECT 7', 'INCR n', 'SELECT 0'", "'INCR n', 'SELECT 2'"):
            program = script(f"retry('MULTI', {commands}, 'EXEC')")
            self.finds(program, "MULTI INCR EXEC on n: an update takes effect twice",
                       "--server", "redis-server")
            self.assertRegex(self.search(program, 6), "(?s)add --server.* 0 of 1 command shapes")

    def test_a_resend_that_changes_a_further_key_takes_effect_twice(self) -> None:
        program = "take() { db EVAL 'for i = 1, 3 do %s end' %s; }; take || take"
        for key, keys in (('"slot:" .. i', "0"), ("KEYS[i]", "3 slot:1 slot:2 slot:3")):
            body = f'if redis.call("SETNX", {key}, 1) == 1 then return end'
            self.assertRegex(self.search(program % (body, keys), 1, *self.OWN),
                             "(?s)takes effect twice.*after the resend, slot:2 has")
        self.search(program % ('redis.call("SETNX", "slot:" .. i, 1)', "0"), 0, *self.OWN)
        # The resend has more to do only because time has passed, and so has that of the twin.
        self.search("""db SET b 1 EX 1; fill() { db EVAL 'redis.call("SETNX", "a", 1)
            redis.call("SETNX", "b", 1)' 0; }; fill || { sleep 2; fill; }""", 0, *self.OWN,
                    "--only", "twins")

    def test_a_key_that_ends_as_in_the_twin_was_not_updated_twice(self) -> None:
        program = """db SADD s a; { sleep 1; db SADD s b || true; } &
            write() { db %s; }; write || { sleep 2; write; }; wait"""
        self.search(program % "SUNIONSTORE copy s", 0, *self.OWN)
        self.finds(program % "ZUNIONSTORE sum 2 sum s",
                   "ZUNIONSTORE on sum: an update takes effect twice", *self.OWN)

    def test_a_large_hash_is_known_by_the_field_that_is_written(self) -> None:
        program = "db HSET h $(seq 600); db {0} h n 1 || db {0} h n 1"
        self.finds(program.format("HINCRBY"), "HINCRBY on h: an update takes effect twice",
                   *self.OWN)
        self.search(program.format("HSET"), 0, *self.OWN)

    def test_a_worker_that_waits_gets_the_job_twice(self) -> None:
        self.finds("db -r 2 BLPOP q 5 & sleep 1; db RPUSH q a || db RPUSH q a; wait",
                   "RPUSH on q: an update takes effect twice", *self.OWN)

    def test_timeouts_expiry_and_subscriptions_follow_the_virtual_clock(self) -> None:
        self.search("""db CONFIG SET notify-keyspace-events Ex; db SET k 1 EX 20
            timeout 30 redis-cli -3 SUBSCRIBE news __keyevent@0__:expired >$DUNLIN_SHARED/heard &
            db BLPOP none 10; test $SECONDS = 10; db PUBLISH news hello; wait
            grep -x hello $DUNLIN_SHARED/heard; grep -x k $DUNLIN_SHARED/heard
            test "$(db CONFIG GET port | xargs)" = 'port 0' """, 0, *self.OWN)

    def test_a_server_from_the_path_steps_in_or_is_recommended(self) -> None:
        program = script("assert db('RPUSH q a') == ':1'")
        self.environment["PATH"] = str(self.directory)
        self.assertIn("apt install redis-server", self.search(program, 6))
        (self.directory / "redis-server").symlink_to(str(shutil.which("redis-server")))
        self.assertIn("Using a private redis-server", self.search(program, 0))
        self.search(program, 6, "--server", "none")
        self.assertNotIn("private redis", self.search(script("db('RPUSH q a', 'SET k 1')"), 0))

    def test_what_is_no_server_is_named(self) -> None:
        self.search(TWICE, 2, "--server", "./missing")
        self.search(TWICE, 2, *self.OWN, self.scenario())
        self.assertIn("false has exited", self.search(TWICE, 6, "--server", "false"))


class PrivateFiles(SuiteTest):
    def setUp(self) -> None:
        super().setUp()
        if "all runs share the files" in self.search("db SET n 1", 0):
            print("SKIPPED: private files of programs (they need overlay mounts)")
            self.skipTest("no overlay")

    def test_no_run_sees_what_another_has_left(self) -> None:
        (self.directory / "kept").write_text("as before")
        text = self.search("mkdir made; rm kept; mkdir /tmp/dunlin-$SRANDOM; db SET n 1 || true", 0)
        self.assertIn("1 did no harm", text)
        self.assertEqual((self.directory / "kept").read_text(), "as before")
        self.assertCountEqual([path.name for path in self.directory.iterdir()], ["kept", "python3"])

    def test_a_user_can_write_to_files_of_another_group(self) -> None:
        if os.geteuid() != 0:
            print("SKIPPED: files of another group (making them needs root)")
            self.skipTest("no root")
        shutil.copytree(Path(SIM).parents[1] / "lib/dunlin", self.directory / "lib/dunlin")
        subprocess.run(["sh", "-ec", """mkdir -p bin log roots/own; cp "$0" bin; echo old >log/a
            chown 65534:65534 . roots/own; chown -R 0:100 log; chmod -R g+w log
            setpriv --reuid=65534 --regid=65534 --groups=100 bin/dunlin-sim test -- sh -ec '
                echo new >>log/a; grep old log/a; touch log/b roots/own/c; redis-cli SET n 1'
            """, SIM], cwd=self.directory, env=self.environment, check=True, capture_output=True)
        self.assertEqual((self.directory / "log/a").read_text(), "old\n")

    def test_what_the_first_run_has_built_is_used_again(self) -> None:
        self.finds("test -e built || echo x$DUNLIN_SEED | tr 12 ab >built; "
                   + TWICE.replace(" n", " $(cat built)"),
                   "INCR on xb: an update takes effect twice")

    def test_a_seed_under_run_leaves_no_caches_or_temporary_files(self) -> None:
        del self.environment["PYTHONDONTWRITEBYTECODE"]
        (self.directory / "module.py").touch()
        (self.directory / "node_modules").mkdir()
        self.expect_same_by_seed(shell("""test ! -e __pycache__; python3 -c 'import module'
            mkdir $TMPDIR/$SRANDOM node_modules/.cache; db SET path $TMPDIR; touch report"""))
        self.assertTrue((self.directory / "report").exists())


class Dates(SuiteTest):
    def test_files_age_by_the_virtual_clock(self) -> None:
        self.expect("passed", shell("""cd $DUNLIN_SHARED; db PING
            mkdir a; sleep 10; : >b; : >c; echo >d; : >e; touch -d '1 hour ago' f
            sleep 10; touch c; sleep 10; echo >>d; : >>e; sleep 10
            ages() { for time; do echo $((EPOCHSECONDS - ${time%.*})); done | xargs; }
            test "$(ages $(stat -c %Y ?))" = '40 30 20 10 30 3630'
            test "$(ages $(find ? -printf '%T@ '))" = '40 30 20 10 30 3630' """), virtual=True)

    def test_a_new_certificate_is_valid(self) -> None:
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout key -out crt"
                       .split(), cwd=self.directory, check=True, capture_output=True)
        program = "openssl verify -CAfile crt crt; db SET n 1"
        self.search(program, 0)
        self.assertIn("not yet valid", self.search(program, 6, "--start-time", "2001-01-01"))
        for wrong in ("2027-02-30", "today", "1970-01-01", "2027-01-01T10:00"):
            self.search(program, 2, "--start-time", wrong)
            self.sim("run", self.scenario(start_time=wrong), "--", "true", code=2)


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
        rerun = self.rerun_of(text)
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
            test $({TWICE}) = 1 || echo 'not ok 3 - pays'; exit 1""", 1, "--server", "none")
        self.assertRegex(text, r"(?s)without faults.*lists.*flaky.*luck.*LPUSH: .*test +pays")

    def test_names_from_a_junit_file(self) -> None:
        program = f"""test $({TWICE}) = 1 || failure='<failure message="two"/>'
            echo "<testcase name='a &amp; b'>$failure</testcase>" >r.xml"""
        self.assertRegex(self.search(program, 1, "--results", "r.xml"), r"test +a & b\s+two")
        self.assertIn("has not written", self.search(TWICE, 6, "--results", "r.xml"))

    def test_saved_flags_of_go_stay_and_a_hook_without_tests_says_so(self) -> None:
        (self.directory / "env").write_text("GOPROXY=off\nGOFLAGS=-tags=slow\n")
        self.environment |= {"GOENV": str(self.directory / "env"), "GOFLAGS": ""}
        self.assertRegex(self.search("echo $GOFLAGS", 6), "(?s)found no tests.*-tags=slow -count=1")

    def test_a_missing_test_a_swallowed_refusal_and_a_late_difference_are_named(self) -> None:
        self.assertRegex(self.search("true", 6, "--test", "zz", "--alone"), "did not run.*zz")
        self.assertIn("add --server", self.search("db SET a 1; db EVAL 'return 1' 2 a b", 0))
        self.assertRegex(self.search(f"db SET n {'x' * 99}; db APPEND n y || db APPEND n y", 1),
                         'from byte 85 has "x+yy" in place of "x+y"')

    def test_nothing_to_judge_is_no_pass(self) -> None:
        for program in ("true", "db GET n", "db SET n 1; false"):
            self.search(program, 6)
        self.search("printf x >>runs; db SET $(cat runs) 1", 6, "--keep-files")
        self.search("sleep 100", 5, "--wall-time", "--budget", "1")
        for words in (["npm", "test"], ["--", "./none"], ["--only", "x", "--", "true"]):
            self.sim("test", *words, code=2)

    def test_an_outside_server_needs_wall_time(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as server:
            text = self.search(f": >/dev/tcp/127.0.0.1/{server.getsockname()[1]}; {TWICE}", 1)
        self.assertIn("Falling back to wall time", text)
        self.assertNotIn("--virtual-time", text)
        with socket.create_server(f"{self.directory}/db", family=socket.AF_UNIX):
            text = self.search(script("socket.socket(1).connect('db'); db('SET n 1')"), 0)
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
        self.assertIn("start_time:", (self.directory / "case.yaml").read_text())

    def test_a_program_that_outlasts_the_faults_is_told_so(self) -> None:
        text = "{duration: 1s, faults: [{kind: lose_reply, when: {command: INCR}}]}"
        result = self.expect("passed", shell(f"{TWICE}; sleep 2; db GET n"), text, virtual=True)
        self.assertIn("raise duration", result["program_notes"])


if __name__ == "__main__":
    unittest.main()
