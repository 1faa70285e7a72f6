"""The tour and the observer, without a browser. The argument is dunlin-sim."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

SIM = pathlib.Path(sys.argv.pop(1)).resolve()
SCENARIOS = pathlib.Path(__file__).resolve().parents[3] / "scenarios"


class TourTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def sim(self, *words: object, code: int = 0) -> str:
        done = subprocess.run([SIM, *map(str, words)], cwd=self.folder, capture_output=True,
                              text=True)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def test_it_brings_its_own_scenarios(self) -> None:
        self.assertIn("a/b/index.html", self.sim("tour", "-o", "a/b"))
        index = (self.folder / "a/b/index.html").read_text()
        for file in (SCENARIOS / "tour").iterdir():
            self.assertIn(f'"scenario":"{file.stem}"', index)
            self.assertEqual((self.folder / "a/b/tour" / file.name).read_text(), file.read_text())

    def test_wrong_usage_names_its_cause(self) -> None:
        (self.folder / "plain").touch()
        self.assertIn("with -o", self.sim("tour", code=2))
        self.assertIn("takes no file", self.sim("tour", "out", code=2))
        self.assertIn("plain", self.sim("tour", "-o", "plain/out", code=2))

    def test_observing_changes_no_hash(self) -> None:
        for file in [*(SCENARIOS / "tour").iterdir(), SCENARIOS / "merkle_alone.yaml"]:
            plain = self.sim("run", file, "--seed", 1).splitlines()[0].split()[-1]
            self.assertRegex(plain, "^[0-9a-f]{16}$")
            self.assertIn(plain, self.sim("replay", file, "--seed", 1, "--html", "run.html"))

    def test_a_story_has_the_clocks_of_siblings_and_of_their_merge(self) -> None:
        story = self.sim("replay", SCENARIOS / "sibling_chapter.yaml", "--seed", 1)
        for clock in "#3 [n1: 2, n2: 1]", "#4 [n1: 2, n3: 1]", "#5 [n1: 3, n2: 1, n3: 1]":
            self.assertIn(clock, story)


if __name__ == "__main__":
    unittest.main()
