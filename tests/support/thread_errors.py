"""Python only prints an exception that ends a thread, so a test would pass without its load."""
import threading
import unittest
import unittest.mock


def fail_on_thread_errors(test: unittest.TestCase) -> None:
    """Call it first in setUp(), so that it also covers threads that a cleanup joins."""
    errors: list[threading.ExceptHookArgs] = []

    def check() -> None:
        if errors:
            raise AssertionError(f"{errors[0].thread} has failed") from errors[0].exc_value

    test.addCleanup(check)
    test.enterContext(unittest.mock.patch.object(threading, "excepthook", errors.append))
