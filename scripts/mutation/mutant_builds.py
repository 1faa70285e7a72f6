"""A copy of the sources with its simulator, and variants of that simulator.

A variant compiles only the files that differ, and links them ahead of the libraries, whose own
objects the linker then does not need. The copy itself never changes.
"""

import json
import os
import shlex
import shutil
import signal
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
os.environ["PATH"] = f"{ROOT}/build/tools/bin:{os.environ['PATH']}"  # as in common.sh
VERDICTS = (0, 1, 3, 4, 6)  # exit codes of a simulator that has done all its runs
FAULT_FREE = ["run", str(ROOT / "scripts/mutation/fault_free.yaml"), "--seeds", "1..12"]
# A case that is out of date has not failed: it may wait for a mark that only the bug brings about.
NOT_FAILED = (0, 6)
MEMORY_BYTES = 4 << 30


class Failure(Exception):
    """The measurement cannot go on."""


def run(command: list[str], directory: Path, environment: dict[str, str] | None = None) -> str:
    done = subprocess.run(command, cwd=directory, env=environment, text=True, capture_output=True)
    if done.returncode != 0:
        said = "\n".join((done.stdout + done.stderr).splitlines()[-30:])
        raise Failure(f"{shlex.join(command)[:200]} has failed:\n{said}")
    return done.stdout


def limited(program: Path, seconds: int) -> list[str]:
    """A mutant may run or allocate without end."""
    return ["prlimit", f"--cpu={seconds}", f"--as={MEMORY_BYTES}", "--core=0", str(program)]


def passes(program: Path, arguments: list[str], variables: dict[str, str] | None = None,
           seconds: int = 60) -> bool:
    command = [*limited(program, seconds), *arguments, "--jobs", "1", "--quiet", "--fail-fast"]
    done = subprocess.run(command, text=True, errors="replace", capture_output=True,
                          env=os.environ | (variables or {}))
    if done.returncode == 2:
        raise Failure(f"{program} refuses its input:\n{done.stderr}")
    if done.returncode in (-signal.SIGINT, 128 + signal.SIGINT):
        raise KeyboardInterrupt
    return done.returncode in NOT_FAILED


def copy_sources(commit: str | None, target: Path) -> None:
    partial = target.with_name(target.name + ".partial")
    shutil.rmtree(partial, ignore_errors=True)
    if commit is None:
        for path in run(["git", "ls-files", "-co", "--exclude-standard"], ROOT).splitlines():
            if (ROOT / path).is_file() and not (ROOT / path).is_relative_to(target.parent):
                (partial / path).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(ROOT / path, partial / path)
    else:
        partial.mkdir()
        run(["git", "archive", "-o", str(partial / "sources.tar"), commit], ROOT)
        run(["tar", "-xf", "sources.tar"], partial)
        (partial / "sources.tar").unlink()
    partial.rename(target)


class Build:
    def __init__(self, name: str, commit: str | None, directory: Path, jobs: int) -> None:
        """Of the working tree if `commit` is None. A copy that is there is used as it is."""
        self.name = name
        self.root = directory / name
        self.folder = self.root / "build" / "quick"
        self.program = self.folder / "bin" / "dunlin-sim"
        if not self.root.exists():
            copy_sources(commit, self.root)
        # As use_ccache in common.sh, so that the objects of scripts/test serve here.
        environment = os.environ | {"CCACHE_BASEDIR": str(self.root), "CCACHE_NOHASHDIR": "1",
                                    "CCACHE_DEPEND": "1", "GIT_CEILING_DIRECTORIES": str(directory)}
        if shutil.which("ccache"):
            environment.setdefault("CMAKE_C_COMPILER_LAUNCHER", "ccache")
        if commit is not None:  # as CFLAGS_OF_OLDER_COMMITS in common.sh
            environment["CFLAGS"] = "-fzero-init-padding-bits=unions"
        if not self.program.exists():
            run(["cmake", "--preset", "quick", "-DDUNLIN_TESTS=OFF"], self.root, environment)
            run(["ninja", f"-j{jobs}", "dunlin-sim"], self.folder, environment)
        entries = json.loads((self.folder / "compile_commands.json").read_text())
        self.compilers = {entry["file"]: shlex.split(entry["command"]) for entry in entries}
        link = run(["ninja", "-t", "commands", "-s", "bin/dunlin-sim"], self.folder)
        self.linker = shlex.split(link.split("&&")[1])

    def variant(self, sources: dict[str, str], directory: Path,
                link_options: tuple[str, ...] = ()) -> Path:
        """With these texts in place of the files. A new file is compiled as the search is."""
        objects = []
        for path, text in sources.items():
            source = directory / Path(path).name
            source.write_text(text, encoding="latin-1")
            objects.append(str(source.with_suffix(".o")))
            compiler = (self.compilers.get(str(self.root / path)) or
                        self.compilers[str(self.root / "harness/explore/search.c")])
            run([*compiler[:compiler.index("-o")], "-w", "-o", objects[-1], "-c", str(source)],
                self.folder)
        linker = [self.linker[0], *link_options, *objects, *self.linker[1:]]
        linker[linker.index("-o") + 1] = str(directory / "dunlin-sim")
        run(linker, self.folder)
        return directory / "dunlin-sim"
