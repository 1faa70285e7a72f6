"""What the checks of deployments share: they start servers on loopback, and wait for them."""
import http.client
import signal
import sys
import time
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/support"))
from real_nodes import (SHIPPED_TIMING, Client, Cluster, Processes,  # type: ignore # noqa
                        ReplyError, free_ports)

__all__ = ["ROOT", "SHIPPED_TIMING", "Client", "Cluster", "Processes", "ReplyError", "free_ports",
           "Failure", "expect", "fetch", "wait_for", "step", "run_check"]
BEGAN = time.monotonic()


class Failure(Exception):
    pass


def expect(is_true: object, otherwise: str) -> None:
    if not is_true:
        raise Failure(otherwise)


def fetch(port: int, path: str) -> tuple[int, bytes]:
    """The status is 0 when nobody answers."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=20)
    try:
        connection.request("GET", path)
        answer = connection.getresponse()
        return answer.status, answer.read()
    except (OSError, http.client.HTTPException):
        return 0, b""
    finally:
        connection.close()


def wait_for(what: str, condition: Callable[[], object], seconds: float = 600) -> None:
    until = time.monotonic() + seconds
    while not condition():
        expect(time.monotonic() < until, f"waited in vain until {what}")
        time.sleep(0.5)


def step(title: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - BEGAN), 60)
    print(f"{minutes:2}:{seconds:02} {title}", flush=True)


def run_check(check: Callable[[], None]) -> None:
    """SIGTERM unwinds the stack too, so that no server is left."""
    signal.signal(signal.SIGTERM, lambda *unused: sys.exit(1))
    try:
        check()
    except Failure as failure:
        sys.exit(f"{Path(sys.argv[0]).name}: FAILED: {failure}")
    step("passed")
