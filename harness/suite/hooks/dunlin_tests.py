"""Tells dunlin-sim when each test of pytest or unittest begins and ends, and runs only some if it
asks.

PYTEST_DONT_REWRITE keeps pytest from warning that unittest has imported this module before it.
"""
import os
from typing import Any, Dict, List, Optional, Set

LOG = os.open(os.environ.get("DUNLIN_TEST_LOG", os.devnull), os.O_WRONLY | os.O_APPEND)
STOP = os.environ.get("DUNLIN_TEST_STOP")
write = os.write  # Tests may replace the function with a mock.
reports_of: Dict[str, List[Any]] = {}
is_controller = False  # That of pytest-xdist runs no test, and repeats what its workers report.


def tell(line: str) -> None:
    if not is_controller:
        write(LOG, line.replace("\n", " ").encode(errors="replace") + b"\n")


def read_skipped() -> Set[str]:
    with open(os.environ.get("DUNLIN_TEST_SKIP", os.devnull), encoding="utf-8") as file:
        return set(file.read().split("\n"))


ONLY = set(filter(None, os.environ.get("DUNLIN_TEST_ONLY", "").split("\n")))
SKIPPED = read_skipped()


def select(name: str) -> bool:
    """dunlin-sim knows a name by 299 bytes, and counts the tests that it has left out."""
    name = name.encode(errors="replace")[:299].decode(errors="ignore")
    if ONLY:
        return name in ONLY
    if name in SKIPPED:
        tell("omit")
    return name not in SKIPPED


def is_stopped() -> bool:
    return bool(STOP and os.path.exists(STOP))


def follow_unittest(unittest: Any) -> None:
    """pytest runs such tests too, but with results of its own class."""
    run, add_error = unittest.TestCase.run, unittest.TestResult.addError

    def run_and_tell(test: Any, result: Any = None) -> Any:
        if not isinstance(result, unittest.TextTestResult):
            return run(test, result)
        tell("hook")
        if not select(str(test)) or is_stopped():
            return result
        lists = (result.errors, result.failures, result.unexpectedSuccesses, result.skipped,
                 result.expectedFailures)
        sizes = [len(entries) for entries in lists]
        tell(f"begin {test}")
        run(test, result)
        errors, failures, surprises, skips, expected = (
            entries[size:] for entries, size in zip(lists, sizes))
        if errors or failures:
            trace = (errors + failures)[0][1].splitlines()
            tell("fail " + next((line for line in trace[1:] if line[:1].strip()), ""))
        else:
            is_skipped = any(skipped is test for skipped, _ in skips)  # Others are subtests.
            tell("fail" if surprises else "skip" if is_skipped or expected else "pass")
        return result

    def add_error_and_tell(result: Any, test: Any, error: Any) -> None:
        """The fixture of a class or a module fails outside any test."""
        if isinstance(result, unittest.TextTestResult) and not isinstance(test, unittest.TestCase):
            tell(f"begin {test}")
            tell(f"fail {error[1]!r}")
        add_error(result, test, error)

    unittest.TestCase.run, unittest.TestResult.addError = run_and_tell, add_error_and_tell


def pytest_sessionstart(session: Any) -> None:
    """Several workers run side by side, even if their tests happen not to overlap."""
    global is_controller
    is_controller = session.config.pluginmanager.hasplugin("dsession")
    if hasattr(session.config, "workerinput"):
        tell("open")
        session.config.add_cleanup(lambda: tell("close"))


def pytest_collection_modifyitems(items: List[Any]) -> None:
    tell("hook")
    items[:] = [item for item in items if select(item.nodeid)]


def pytest_runtest_protocol() -> Optional[bool]:
    """True tells pytest that the test needs no run."""
    return True if is_stopped() else None


def pytest_runtest_logstart(nodeid: str) -> None:
    tell(f"begin {nodeid}")


def pytest_runtest_logreport(report: Any) -> None:
    reports_of.setdefault(report.nodeid, []).append(report)


def pytest_runtest_logfinish(nodeid: str) -> None:
    """A plugin that tries a failed test again gives its report another outcome, or drops it. Only
    the report of a subtest has a context."""
    reports = reports_of.pop(nodeid, [])
    crashes = [getattr(report.longrepr, "reprcrash", None) for report in reports
               if report.failed or report.outcome == "rerun"]
    has_run = any(report.when == "call" for report in reports)
    if crashes:
        tell(f"fail {getattr(crashes[0], 'message', '')}")
    elif any(report.skipped and not hasattr(report, "context") for report in reports):
        tell(f"skip {nodeid}" if has_run else "skip")
    else:
        tell("pass" if has_run else "fail")
