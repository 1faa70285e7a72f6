"""Tells dunlin-sim when each test of pytest begins and ends, and runs only some if it asks."""
import os
from typing import Any, Dict, List, Optional

LOG = os.open(os.environ.get("DUNLIN_TEST_LOG", os.devnull), os.O_WRONLY | os.O_APPEND)
STOP = os.environ.get("DUNLIN_TEST_STOP")
write = os.write  # Tests may replace the function with a mock.
reports_of: Dict[str, List[Any]] = {}


def tell(line: str) -> None:
    write(LOG, line.replace("\n", " ").encode(errors="replace") + b"\n")


def name_of(item: Any) -> str:
    """dunlin-sim knows a name by 299 bytes."""
    return str(item.nodeid).encode(errors="replace")[:299].decode(errors="ignore")


def pytest_collection_modifyitems(items: List[Any]) -> None:
    tell("hook")
    only = os.environ.get("DUNLIN_TEST_ONLY")
    if only:
        names = only.split("\n")
        items[:] = [item for item in items if name_of(item) in names]
    elif "DUNLIN_TEST_SKIP" in os.environ:
        with open(os.environ["DUNLIN_TEST_SKIP"], encoding="utf-8") as file:
            skipped = set(file.read().split("\n"))
        kept = [item for item in items if name_of(item) not in skipped]
        write(LOG, b"omit\n" * (len(items) - len(kept)))
        items[:] = kept


def pytest_runtest_protocol() -> Optional[bool]:
    """True tells pytest that the test needs no run."""
    return True if STOP and os.path.exists(STOP) else None


def pytest_runtest_logstart(nodeid: str) -> None:
    tell(f"begin {nodeid}")


def pytest_runtest_logreport(report: Any) -> None:
    reports_of.setdefault(report.nodeid, []).append(report)


def pytest_runtest_logfinish(nodeid: str) -> None:
    """A plugin that tries a failed test again gives its report another outcome, or drops it."""
    reports = reports_of.pop(nodeid, [])
    crashes = [getattr(report.longrepr, "reprcrash", None) for report in reports
               if report.failed or report.outcome == "rerun"]
    if crashes:
        tell(f"fail {getattr(crashes[0], 'message', '')}")
    elif any(report.skipped for report in reports):
        tell("skip")
    else:
        tell("pass" if any(report.when == "call" for report in reports) else "fail")
