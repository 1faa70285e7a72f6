"""What other machines get: scripts/install without apt or with old tools, and the CI templates."""
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
# These need one particular seed, take long, fail on purpose or need more than the simulator.
OUTSIDE_OF_SWEEPS = {"cases", "drills", "examples", "failing", "large", "open", "overload", "pbs",
                     "postmortems", "programs", "real"}
NEW = {"gcc": "gcc (GCC) 16.1.0", "g++": "g++ (GCC) 17.0.1", "cmake": "cmake version 4.10.0",
       "node": "v26.0.0"}
OLD = {"gcc": "gcc (Debian 14.2.0-19) 14.2.0", "g++": "g++ (GCC) 9.5.0",
       "cmake": "cmake version 4.3.9", "node": "v18.19.0"}
# Its programs tell their version, and then their arguments.
MICROMAMBA = r"""
echo "micromamba ${*:6}" >>"$CALLS"
mkdir -p "$5/bin" "$5/lib/gcc/machine/16"
echo "-rpath $5/lib" >"$5/lib/gcc/machine/16/specs"
for name in asan.so.8 stdc++.so.6 gcc_s.so.1 zstd.so.1; do : >"$5/lib/lib$name"; done
for name in gcc g++ cmake node openssl; do
    printf '#!/bin/bash\necho 99.0.0 "$@"' >"$5/bin/$name"
    chmod +x "$5/bin/$name"
done"""


def write_program(path, text):
    path.write_text(f"#!/bin/bash\n{text}\n")
    path.chmod(0o755)


def copy_scripts(folder):
    """So that the tools in this checkout's build/ play no part."""
    (folder / "a checkout/scripts").mkdir(parents=True)
    for name in "install", "common.sh", "toolchain.sh":
        shutil.copy(ROOT / "scripts" / name, folder / "a checkout/scripts")
    return folder / "a checkout/scripts/install"


class Toolchain(unittest.TestCase):
    """On a Debian without any package, whose apt-get and micromamba only note their calls."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.script = copy_scripts(self.folder)
        self.tools = self.folder / "a checkout/build/tools"
        for name in "bash dirname sort grep fold mktemp env rm mkdir ln cat chmod uname".split():
            (self.folder / name).symlink_to(shutil.which(name))
        for name, text in {"apt-get": 'echo "apt-get $*" >>"$CALLS"', "dpkg-query": "false",
                           "id": "echo 0", "micromamba": MICROMAMBA}.items():
            write_program(self.folder / name, text)

    def install(self, versions, what="push", code=0):
        for name, version in versions.items():
            write_program(self.folder / name, f"echo {version!r}")
        calls = self.folder / "calls"
        calls.write_text("")
        done = subprocess.run([self.script, what], capture_output=True, text=True,
                              env={"PATH": self.folder, "CALLS": calls})
        self.assertEqual(done.returncode, code, done.stderr)
        self.calls, self.complaints = calls.read_text(), done.stderr
        self.assertFalse({"gcc", "g++", "build-essential", "cmake", "nodejs", "npm"} &
                         set(self.calls.split()))
        return re.findall("micromamba --override-channels -c conda-forge (.*)", self.calls)

    def test_new_tools_are_used_as_they_are(self):
        self.assertEqual(self.install(NEW), [])
        self.assertFalse(self.tools.exists())

    def test_only_what_is_too_old_and_needed_is_fetched_and_only_once(self):
        self.assertEqual(self.install(OLD | {"gcc": NEW["gcc"]}, "demo"), ["cmake=4.4"])
        self.assertEqual(self.install(OLD), ["gcc=16", "nodejs=26", "gxx=16"])
        self.assertEqual(self.install(OLD), [])
        self.assertFalse((self.tools / "bin/openssl").exists())

    def test_a_fetched_compiler_has_a_run_path_only_for_sanitizers(self):
        self.assertEqual(self.install({}, "build"), ["gcc=16", "cmake=4.4"])
        self.assertEqual(list(self.tools.glob("gcc/**/specs")), [])
        for option in "-O2", "-fsanitize=address":
            said = subprocess.check_output([self.tools / "bin/cc", option], text=True)
            self.assertIn("--sysroot=/ ", said)
            self.assertEqual(f"-rpath,{self.tools}/gcc/sanitizers" in said, option != "-O2")
        self.assertCountEqual([path.name for path in self.tools.glob("gcc/sanitizers/*")],
                              ["libasan.so.8", "libstdc++.so.6", "libgcc_s.so.1"])

    def test_without_micromamba_or_apt_it_names_all_that_is_too_old_and_installs_nothing(self):
        for program, advice in ("micromamba", "install micromamba"), ("apt-get", "package manager"):
            (self.folder / program).unlink()
            self.install({"gcc": OLD["gcc"], "g++": NEW["g++"], "cmake": OLD["cmake"]}, code=1)
            self.assertEqual(self.calls, "")
            self.assertRegex(self.complaints,
                             f"gcc 16 .*/gcc is 14.2.0\n.*cmake 4.4 .* is 4.3.9\n"
                             f".*node 26 .* none on the PATH\n.*{advice}")


class WithoutApt(unittest.TestCase):
    def install(self, lua, without=()):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in {"bash", "dirname", "sort", "objdump", "make", "ninja", "pkg-config",
                     "gnuplot", "redis-cli", "openssl"} - set(without):
            (folder / name).symlink_to(shutil.which(name))
        for name in "gcc", "cmake":
            write_program(folder / name, f"echo {NEW[name]!r}")
        modules = dict.fromkeys(("libxxhash", "libcyaml", "yaml-0.1", "libuv", "hiredis", "liblz4",
                                 "libzstd", "nettle", "libmicrohttpd", "libssl", "jansson", "expat",
                                 "libutf8proc", "libdw", "cmocka"), "1") | lua
        for name in modules.keys() - set(without):
            (folder / f"{name}.pc").write_text(
                f"Name: {name}\nDescription: x\nVersion: {modules[name]}\n")
        done = subprocess.run([copy_scripts(folder), "demo"], capture_output=True, text=True,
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
