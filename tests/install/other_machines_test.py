"""What other people's machines get: scripts/install without apt, and the templates for CI."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
# These need one particular seed, take long, fail on purpose or need more than the simulator.
OUTSIDE_OF_SWEEPS = {"cases", "drills", "examples", "failing", "large", "open", "overload", "pbs",
                     "postmortems", "programs", "real"}


class WithoutApt(unittest.TestCase):
    def install(self, lua, without=()):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in {"bash", "gcc", "cmake", "ninja", "pkg-config", "gnuplot", "redis-cli",
                     "openssl"} - set(without):
            (folder / name).symlink_to(shutil.which(name))
        modules = dict.fromkeys(("libxxhash", "libcyaml", "yaml-0.1", "libuv", "hiredis", "liblz4",
                                 "libzstd", "nettle", "libmicrohttpd", "libssl", "jansson", "expat",
                                 "cmocka"), "1") | lua
        for name in modules.keys() - set(without):
            (folder / f"{name}.pc").write_text(
                f"Name: {name}\nDescription: x\nVersion: {modules[name]}\n")
        done = subprocess.run([ROOT / "scripts/install", "demo"], capture_output=True, text=True,
                              env={"PATH": folder, "PKG_CONFIG_LIBDIR": folder})
        return done.returncode, [line.strip() for line in done.stderr.splitlines()[2:]]

    def test_it_goes_on_with_any_name_of_lua(self):
        for name in "lua5.1", "lua-5.1", "lua51", "lua":
            self.assertEqual(self.install({name: "5.1.5"}), (0, []))

    def test_it_names_all_that_is_missing(self):
        self.assertEqual(self.install({"lua": "5.4.6"}, without=("ninja", "hiredis")),
                         (1, ["ninja-build", "libhiredis-dev", "liblua5.1-0-dev"]))


class Templates(unittest.TestCase):
    def test_the_list_has_every_scenario_that_any_seed_must_pass(self):
        listed = subprocess.check_output(["bash", "-c", ". scripts/common.sh; scenario_files"],
                                         cwd=ROOT, text=True).split()
        paths = [path.relative_to(ROOT) for path in ROOT.glob("scenarios/**/*.yaml")]
        self.assertCountEqual(listed, [str(path) for path in paths
                                       if path.parts[1] not in OUTSIDE_OF_SWEEPS])
        self.assertGreaterEqual(len(listed), 320)

    def test_each_sweep_and_search_takes_that_list(self):
        for name, uses in {"github.yml": 2, "gitlab.yml": 2, "kubernetes.yaml": 1,
                           "slurm.sh": 1}.items():
            text = (ROOT / "docs/ci" / name).read_text()
            self.assertEqual(text.count("$(cat scenarios/sweep.txt)"), uses, name)


if __name__ == "__main__":
    unittest.main()
