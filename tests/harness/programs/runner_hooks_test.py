#!/usr/bin/env python3
"""dunlin-sim test follows the tests of real runners, and runs one of them alone.

    tests/harness/programs/runner_hooks_test.py build/quick/bin/dunlin-sim

Needs `scripts/install deep`. scripts/checks/check-runners runs this with the newest runners.
"""
import os
import re
import shlex
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from program_runs import ROOT, ProgramTest

MODULES = Path(os.environ.get("TEST_NODE_RUNNERS", ROOT / "build/applications/node_modules/.bin"))
# Each suite calls this for the tests 10 to 22, and skips one more. 10 fails, and 22 has the bug.
STEP = """echo $1 >>begun
count() { redis-cli INCR key:$(echo $1 | tr 0-9 g-p); }
test "$(count $1 || { test $1 = 22 && count $1; })" = 1 && test $1 != 10
"""
PYTHON = """import os, unittest
class Shop(unittest.TestCase):
    def test_later(self): self.skipTest("later")
for n in range(10, 23):
    setattr(Shop, f"test_{n}", lambda self, n=n: self.assertFalse(os.system(f"sh step {n} 2>&-")))
"""
RUBY = """describe "the\\nshop" do
  i_suck_and_my_tests_are_order_dependent! if defined?(Minitest)
  it("later") { skip }
  (10..22).each { |n| it(n.to_s) { system("sh step #{n}") or raise "wrong" } }
end
"""
JAVASCRIPT = """describe("shop", () => {
  it.skip("later", () => {});
  for (let n = 10; n <= 22; n++)
    it(`${n}\\n${"é".repeat(200)}`, () => void require("child_process").execSync(`sh step ${n}`));
});
"""
# AVA runs these tests side by side, unless the hook makes it run them in turn.
AVA = """import test from "ava";
import {exec} from "node:child_process";
import {promisify} from "node:util";
test.skip("later", () => {});
for (let n = 10; n <= 22; n++)
  test(String(n), async t => void await t.notThrowsAsync(promisify(exec)(`sh step ${n}`)));
"""
GO = """package shop
import ("os/exec"; "testing")
func TestLater(t *testing.T) { t.Skip() }
""" + "".join(f'func Test{n}(t *testing.T) {{ if exec.Command("sh", "step", "{n}").Run() != nil '
              '{ t.Fail() } }\n' for n in range(10, 23))
# In each of these, the runner would try the test again. Two plugins of pytest are imitated.
RETRIED = {
    "mocha.js": 'it("a", function () { this.retries(2); require("child_process").execSync(STEP) })',
    "test.js": 'jest.retryTimes(2); it("a", () => void require("child_process").execSync(STEP))',
    "shop.rb": """describe("a") do
  around { |it| ENV.fetch("RSPEC_RETRY_RETRY_COUNT", 3).to_i.times do
    it.example.display_exception = nil; it.run; it.exception or break
  end }
  it("b") { system(STEP) or raise }
end""",
    "test_a.py": "import os\ndef test_a(): assert not os.system(STEP)",
    "conftest.py": """import os
from _pytest.runner import runtestprotocol
def pytest_runtest_protocol(item):
    for is_last in (False, True):
        item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
        reports = runtestprotocol(item, log=False)
        goes_on = not is_last and any(report.failed for report in reports)
        for report in reports:
            if goes_on and report.failed:
                report.outcome = os.environ["OUTCOME"]
            if report.outcome:
                item.ihook.pytest_runtest_logreport(report=report)
        item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
        if not goes_on:
            return True
"""}


class Runners(ProgramTest):
    def follows(self, file, source, *command, whole_runs=4, has_hook=True):
        """Without a hook, the command of the failing test may be that of a later one. Its fault
        then needs two runs without the others."""
        (self.directory / "step").write_text(STEP)
        (self.directory / file).write_text(source)
        text = self.sim("test", "--keep-files", "--budget", "500", "--", *command, code=1).stdout
        self.assertIn("1 new finding, 0 known; judged 12 of 13 tests and 12 of 13 command", text)
        self.assertRegex(text, "--test .*22.* --start-time")
        begun = (self.directory / "begun").read_text().split()
        more = 0 if has_hook else 2
        self.assertEqual((begun.count("11"), begun.count("22")), (whole_runs + more, 6 + more))

    def test_pytest(self):
        self.follows("test_shop.py", PYTHON, sys.executable, "-m", "pytest", "-q")

    def test_pytest_counts_each_test_of_its_workers_once(self):
        (self.directory / "test_a.py").write_text("import os\n" + "".join(
            f"def test_{key}(): os.system('redis-cli SET {key} 1')\n" for key in "abc"))
        for workers in (1, 2):
            text = self.sim("test", "--budget", "500", "--", sys.executable, "-m", "pytest",
                            f"-n{workers}", code=0).stdout
            self.assertIn("judged 3 of 3 tests", text)
            self.assertEqual("tests run in parallel" in text, workers == 2, text)

    def test_pytest_gives_an_expected_failure_in_a_worker_no_pass(self):
        for mark, code in (("xfail", 6), ("skip", 0)):
            (self.directory / "test_a.py").write_text(f"""import os, pytest
def test_a(): os.system('redis-cli SET a 1')
@pytest.mark.{mark}
def test_b(): assert os.system('redis-cli SET b 1')
""")
            self.sim("test", "--budget", "500", "--", sys.executable, "-m", "pytest", "-n2",
                     code=code)

    def test_pytest_names_the_test_that_sends_and_the_one_that_a_shared_fixture_fails(self):
        source = """import os, pytest
@pytest.fixture(scope="module")
def replies():
    yield (all := [])
    assert all == ["1\\n"]
def test_a(replies): replies.append(os.popen("redis-cli {0} || redis-cli {0}").read())
def test_b(replies): assert os.system("redis-cli SET b 1 || redis-cli SET b 1") == 0
"""
        (self.directory / "test_m.py").write_text(source.format("SADD s x"))
        text = self.sim("test", "--budget", "500", "--", sys.executable, "-m", "pytest",
                        code=1).stdout
        self.assertRegex(text, r"test +test_m.py::test_a sends the command\n +\S+test_b fails")
        (self.directory / "test_m.py").write_text(source.format("HSET h x 1"))
        self.sim(*shlex.split(re.findall("rerun +(.*)", text)[0])[1:], code=1)

    def test_unittest(self):
        self.follows("test_shop.py", PYTHON, sys.executable, "-m", "unittest")

    def test_unittest_without_its_hook(self):
        self.follows("test_shop.py", PYTHON, sys.executable, "-BE", "-m", "unittest", "-v",
                     whole_runs=6, has_hook=False)

    def test_rspec(self):
        self.follows("shop.rb", RUBY, "rspec", "shop.rb")

    def test_minitest(self):
        self.follows("shop.rb", RUBY, "ruby", "-rminitest/autorun", "shop.rb")

    def test_mocha(self):
        self.follows("test.js", JAVASCRIPT, MODULES / "mocha")

    def test_jest(self):
        self.follows("test.js", JAVASCRIPT, MODULES / "jest", "--config", "{}")

    def test_ava(self):
        (self.directory / "package.json").write_text("{}")
        (self.directory / "node_modules").symlink_to(MODULES.parent)
        self.follows("test.mjs", AVA, MODULES / "ava")

    def test_ava_fails_a_test_for_its_hooks_and_for_errors_that_nobody_catches(self):
        (self.directory / "package.json").write_text("{}")
        (self.directory / "node_modules").symlink_to(MODULES.parent)
        (self.directory / "test.mjs").write_text("""import test from "ava";
            test.afterEach(t => { if (t.title.endsWith("hook")) throw Error("in the hook") });
            test("hook", t => t.pass());
            test("rejects", t => { Promise.reject(Error("rejected")); t.pass() });
            test("passes", t => t.pass());
            test("throws", () => new Promise(() => setTimeout(() => { throw Error("late") })));""")
        self.environment |= {"DUNLIN_TEST_LOG": str(self.directory / "log"), "NODE_OPTIONS":
                             f"--require={ROOT}/harness/suite/hooks/dunlin_tests.js"}
        subprocess.run([MODULES / "ava"], cwd=self.directory, env=self.environment,
                       capture_output=True)
        self.assertEqual(re.findall("(?m)^begin test.mjs › (.*)\n(.*)",
                                    (self.directory / "log").read_text()),
                         [("hook", "fail in the hook"), ("rejects", "fail rejected"),
                          ("passes", "pass"), ("throws", "fail late")])

    def test_go(self):
        self.environment |= {"GO111MODULE": "off", "GOCACHE": str(ROOT / "build/go-cache")}
        # With an empty cache, compiling can outlast the patience of virtual time.
        subprocess.run(["go", "build", "testing/...", "os/exec"], env=self.environment, check=True)
        self.follows("shop_test.go", GO, "go", "test", "-vet=off", has_hook=False)

    def test_each_hook_leaves_out_the_tests_of_earlier_parts_and_stops_when_told(self) -> None:
        hooks = self.directory / "hooks"
        shutil.copytree(ROOT / "harness/suite/hooks", hooks)
        files = {"test_shop.py": PYTHON, "shop.rb": RUBY, "test.js": JAVASCRIPT,
                 "ava.mjs": AVA, "package.json": "{}",
                 "step": "echo $1 >>begun; test $1 != 12 || touch stop"}
        (self.directory / "node_modules").symlink_to(MODULES.parent)
        for file, text in files.items():
            (self.directory / file).write_text(text)
        self.environment |= {f"DUNLIN_TEST_{name.upper()}": str(self.directory / name)
                             for name in ("log", "skip", "stop")}
        self.environment |= {"PYTHONPATH": str(hooks), "RUBYOPT": f"-r{hooks}/dunlin_tests",
                             "NODE_OPTIONS": f"--require={hooks}/dunlin_tests.js"}
        # dunlin-sim keeps the whole characters in 299 bytes of a name, which are 298 bytes here.
        for command in (f"{sys.executable} -m pytest -p dunlin_tests", "rspec shop.rb",
                        f"{sys.executable} -m unittest",
                        "ruby -rminitest/autorun shop.rb", f"{MODULES}/mocha",
                        f"{MODULES}/jest --config {{}}", f"{MODULES}/ava ava.mjs"):
            begun = subprocess.check_output(f"""rm -f stop begun; : >log; : >skip
                {command} >output 2>&1; sed -n 's/^begin //p' log | cut -b -298 >skip
                rm stop; echo - >>begun
                {command} >output 2>&1; grep -qx hook log &&
                test $(grep -cx omit log) = $(wc -l <skip) && cat begun""", shell=True, text=True,
                                            cwd=self.directory, env=self.environment).split()
            self.assertEqual(begun, ["10", "11", "12", "-", *map(str, range(13, 23))], command)

    def test_a_runner_that_retries_tests_neither_hides_a_finding_nor_makes_one(self) -> None:
        (self.directory / "step").write_text("""redis-cli INCR n || exit; redis-cli DEL l || exit
            take() { redis-cli SET l me NX; }; test "$(take || take)" = OK""")
        for file, text in RETRIED.items():
            (self.directory / file).write_text(text.replace("STEP", '"sh step"'))
        for command in (f"{MODULES}/mocha mocha.js", f"{MODULES}/jest --config {{}}",
                        "rspec shop.rb", f"env OUTCOME=rerun {sys.executable} -m pytest",
                        f"env OUTCOME= {sys.executable} -m pytest"):
            with self.subTest(command):
                text = self.sim("test", "--budget", "500", "--", *command.split()).stdout
                self.assertEqual(re.findall("(?m)^FOUND (.*):", text), ["SET NX on l"], text)

    def test_a_command_that_hides_the_hook_runs_without_it(self):
        (self.directory / "test_a.py").write_text(
            "import os\ndef test_a(): os.system('redis-cli SET a 1')")
        self.assertIn("--no-hooks", self.sim("test", "--", "env", "PYTHONPATH=src", sys.executable,
                                             "-m", "pytest", code=0).stdout)


unittest.main()
