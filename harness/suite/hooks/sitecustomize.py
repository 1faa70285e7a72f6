"""Loads the hook for unittest, which has no plugins, into a program that imports unittest."""
import os
import sys
from importlib.machinery import PathFinder


class UnittestWatch:
    """A finder that finds nothing. unittest imports its runner after its cases and results."""

    @staticmethod
    def find_spec(name: str, *_: object) -> None:
        if name == "unittest.runner":
            import dunlin_tests
            dunlin_tests.follow_unittest(sys.modules["unittest"])


def load_hidden_module() -> None:
    """Python loads only the first module of this name, but the installation may have its own."""
    later = sys.path[sys.path.index(os.path.dirname(__file__)) + 1:]
    spec = PathFinder.find_spec(__name__, later)
    if spec and spec.loader:
        from importlib.util import module_from_spec
        sys.modules[__name__] = module_from_spec(spec)
        spec.loader.exec_module(sys.modules[__name__])


sys.meta_path.insert(0, UnittestWatch)
load_hidden_module()
