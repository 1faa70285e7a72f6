"""A test case that runs dunlin-sim in a folder of its own. The program is the first argument."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

SIM = Path(sys.argv.pop(1)).resolve()


def sets(*changes: str) -> list[str]:
    return [word for change in changes for word in ("--set", change)]


class SimulatorTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, keys: str) -> None:
        (self.folder / "s.yaml").write_text("name: shop\n" + keys)

    def read(self, name: str) -> str:
        return (self.folder / name).read_text()

    def sim(self, *words: str, code: int = 0) -> str:
        """Its output, or what it has against its input."""
        done = subprocess.run([SIM, *words], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout[-3000:] + done.stderr)
        self.assertNotIn("does nothing", done.stderr)
        return done.stderr if code == 2 else done.stdout

    def result(self, *changes: str, seed: int = 1, code: int = 0) -> Any:
        return json.loads(self.sim("run", "s.yaml", "--jsonl", "--seed", str(seed),
                                   *sets(*changes), code=code))
