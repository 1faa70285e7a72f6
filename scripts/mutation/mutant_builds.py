"""Variants of a program, each with a bug: from the proof of a case, or from a drawn mutant.

A variant compiles only the files that differ, and links them ahead of the libraries, whose own
objects the linker then does not need. The sources and their build never change.
"""

import hashlib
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
    """Its text says what is wrong."""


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
    """A finished build of one program, which Ninja has made."""

    def __init__(self, root: Path, folder: Path, target: str = "dunlin-sim") -> None:
        self.name, self.root, self.folder = root.name, root, folder
        self.program = folder / "bin" / target
        if not self.program.exists():
            raise Failure(f"there is no {self.program}: build it first")
        *commands, link = run(["ninja", "-t", "commands", f"bin/{target}"], folder).splitlines()
        self.compilers = {line.split()[-1]: line for line in commands if " -c " in line}
        link = next(part for part in link.split("&&") if " -o " in part)
        self.linker = [word for word in shlex.split(link) if "--dependency-file" not in word]

    def digest(self) -> str:
        """Of the program's code. A new commit changes the program itself, which names it."""
        return hashlib.sha256(b"".join(
            (self.folder / word).read_bytes() for word in self.linker
            if word.endswith((".a", ".o")) and "release_commit" not in word)).hexdigest()

    def compiler_of(self, path: str) -> list[str]:
        """A file of this script's folder is compiled as the search is."""
        model = "harness/explore/search.c" if path.startswith("scripts/") else path
        if str(self.root / model) not in self.compilers:
            raise Failure(f"{path} is no part of {self.program.name}")
        words = shlex.split(self.compilers[str(self.root / model)].removeprefix("ccache "))
        return words[:words.index("-MD")]

    def variant(self, sources: dict[str, str], directory: Path, options: tuple[str, ...] = (),
                link_options: tuple[str, ...] = ()) -> Path:
        """The program with these texts in place of the files."""
        objects = []
        for path, text in sources.items():
            source = directory / Path(path).name
            # The simulator tells the engine's checks from its own by the path of their file.
            source.write_text(f'#line 1 "{self.root / path}"\n{text}', encoding="latin-1")
            objects.append(str(source.with_suffix(".o")))
            run([*self.compiler_of(path), *options, "-w", "-o", objects[-1], "-c", str(source)],
                self.folder)
        linker = [self.linker[0], *link_options, *objects, *self.linker[1:]]
        linker[linker.index("-o") + 1] = str(directory / self.program.name)
        run(linker, self.folder)
        return directory / self.program.name


def build_copy(commit: str | None, root: Path, jobs: int) -> Build:
    """Of the working tree if `commit` is None. A copy that is there is used as it is."""
    folder = root / "build" / "quick"
    if not root.exists():
        copy_sources(commit, root)
    # As use_ccache in common.sh, so that the objects of scripts/test serve here.
    environment = os.environ | {"CCACHE_BASEDIR": str(root), "CCACHE_NOHASHDIR": "1",
                                "CCACHE_DEPEND": "1", "GIT_CEILING_DIRECTORIES": str(root.parent)}
    if shutil.which("ccache"):
        environment.setdefault("CMAKE_C_COMPILER_LAUNCHER", "ccache")
    if commit is not None:  # as CFLAGS_OF_OLDER_COMMITS in common.sh
        environment["CFLAGS"] = "-fzero-init-padding-bits=unions"
    if not (folder / "bin/dunlin-sim").exists():
        run(["cmake", "--preset", "quick", "-DDUNLIN_TESTS=OFF"], root, environment)
        run(["ninja", f"-j{jobs}", "dunlin-sim"], folder, environment)
    return Build(root, folder)
