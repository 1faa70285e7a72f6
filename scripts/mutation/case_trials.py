"""Runs a case and its scenarios with and without its bug, and renews a case that has lost it."""
import itertools
import math
import os
import random
import re
import shutil
import subprocess
from pathlib import Path
from typing import Iterator

from case_proofs import Demand
from mutant_builds import ROOT, Build, Failure
from mutants import read_source

PINS = r"(?:clock_bound|row_cache): 0s?"
CPU_SECONDS_MAX = 60
SHRINK_SECONDS = 3
SHIFTS_AT_ONCE = 16
NANOSECONDS = {"ns": 1, "us": 10**3, "ms": 10**6, "s": 10**9}
# These do not wait for the harm, so they may notice a bug before the oracles that a case names.
CLAIM_ORACLES = re.findall(r"X\(\w+, (\w+),", read_source(ROOT / "harness/tables/oracles.h")
                           .split("#define CLAIM_ORACLES")[1].split("\n\n")[0])
FAIL_LINE = r"(?m)^FAIL +(\S+) +seed (\d+) +(.*)"


def simulate(program: Path, *words: object) -> str:
    """Memory that was given back is overwritten, so that its use shows."""
    command = ["prlimit", f"--cpu={CPU_SECONDS_MAX}", "--core=0", str(program), *map(str, words)]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False,
                          env={**os.environ, "MALLOC_PERTURB_": "165"}, encoding="latin-1").stdout


def oracle_of(failure: str) -> str:
    """`check` stands for a failed assertion of the engine."""
    if "broke a check of its own" in failure:
        return "check"
    return "crash" if "the program itself failed" in failure else failure.split()[0]


def first_failure(broken: Path, files: list[Path], seeds: range) -> tuple[Path, re.Match[str]]:
    """The file that fails first, and its line. Most bugs show on one of the first seeds."""
    for part in filter(None, (seeds[:4], seeds[4:])):
        for file in files:
            said = simulate(broken, "run", file, "--seeds", f"{part[0]}..{part[-1]}", "--jobs", 1,
                            "--quiet", "--fail-fast")
            if found := re.search(FAIL_LINE, said):
                return file, found
    raise Failure(f"seeds {seeds[0]} to {seeds[-1]} of {' and '.join(file.stem for file in files)} "
                  "do not notice the bug")


def notice(broken: Path, demand: Demand, seeds: range) -> str:
    """Says how the bug is noticed. A replay must tell the same, unless the program crashes."""
    file, line = first_failure(broken, demand.files, seeds)
    oracle = oracle_of(line[3])
    how = f"{file.stem}, seed {line[2]}: {oracle}"
    if demand.oracles and oracle not in demand.oracles + CLAIM_ORACLES or (
            oracle == "crash" and not demand.oracles):
        raise Failure(f"{how}, and not {' or '.join(demand.oracles) or 'an oracle'}")
    if oracle != "crash" and line[0] not in simulate(broken, "replay", file, "--seed",
                                                     line[2]).splitlines():
        raise Failure(f"{how}, but its replay tells something else")
    return how


def unit_test_failure(test: Build, sources: dict[str, str], folder: Path) -> str:
    """What fails with these sources. It is empty if nothing does."""
    if "[  PASSED  ]" not in (said := simulate(test.program)) or "[  FAILED  ]" in said:
        raise Failure(f"{test.program.name} does not pass with the fix")
    found = re.search(r"\[  FAILED  \] (\w+)\n", simulate(test.variant(sources, folder, ("-O0",))))
    return f"{test.program.name}, {found[1]}" if found else ""


def has_run(case: str) -> bool:
    """A new case may have only its comments and its name."""
    return bool(re.search(r"(?m)^(?!#|name:).", case))


def with_seed(case: str, seed: int) -> str:
    found = re.search(r"(?m)^seed_offset: *(\d+)\n", case)
    offset = (int(found[1]) if found else 0) + seed - 1
    rest = case.replace(found[0], "") if found else case
    return case if seed == 1 else re.sub(r"(?m)^name:.*\n", rf"\g<0>seed_offset: {offset}\n", rest)


def unpinned(case: str) -> str:
    """These settings only kept the timing of an earlier release."""
    case = re.sub(rf"(?m)^ +(limits: \{{{PINS}\}}|{PINS})( +#.*)?\n", "", case)
    return re.sub(rf", {PINS}(?=[,}}])|{PINS}, ", "", case)


def shifted(case: str, number: int) -> str:
    """The case with another seed, and with up to three other times in its operations and faults."""
    draw, body = random.Random(number), case.index("\nname:")
    times = list(re.compile(r"\b(?:at|for): (\d+)([num]?s)\b").finditer(case, body))
    duration = re.search(r"(?m)^duration: (\d+)([num]?s)$", case)
    end = int(duration[1]) * NANOSECONDS[duration[2]] if duration else math.inf
    for time in sorted(draw.sample(times, min(len(times), draw.randint(1, 3))),
                       key=lambda time: -time.start()):
        old = int(time[1]) * NANOSECONDS[time[2]]
        new = round((old + draw.choice((-1, 1)) * max(old, 1e8) * 10**draw.uniform(-3, 0)) / 1e5)
        if 0 < new * 1e5 < end:
            case = f"{case[:time.start(1)]}{new * 100}us{case[time.end():]}"
    return with_seed(case, number)


def cpu_seconds() -> float:
    return os.times().children_user + os.times().children_system


class Trial:
    """Runs versions of one case with and without its fix. It writes them to `file`."""

    def __init__(self, fixed: Path, broken: Path, file: Path) -> None:
        self.fixed, self.broken, self.file = fixed, broken, file

    def written(self, case: str) -> Path:
        self.file.write_text(case, encoding="latin-1")
        return self.file

    def run(self, program: Path, case: str) -> str:
        return simulate(program, "run", self.written(case), "--seed", 1, "--jobs", 1, "--quiet")

    def passes(self, case: str) -> bool:
        return "\n1 passed" in self.run(self.fixed, case)

    def failure(self, case: str) -> str:
        """What the run without the fix says. It is empty if that does not fail."""
        found = re.search(FAIL_LINE, self.run(self.broken, case))
        return found[3] if found else ""

    def proves(self, case: str) -> bool:
        return self.passes(case) and bool(self.failure(case))

    def without_unmet_demands(self, case: str) -> str:
        """A run that shows the bug needs no mark or figure that it does not reach."""
        old = r"(?m)^OLD .*(?:reached the mark (\w+)|out of date: (\w+) is)"
        while found := re.search(old, self.run(self.fixed, case)):
            name = found[1] or found[2]
            listed = rf"(?m)^ +- ({name}|\{{figure: {name},.*)\n"
            inline = rf"(?<=\[){name}(,\s+|(?=]))|,\s+{name}(?=[],])"
            rest = re.sub(r"(?m)^reaches:\n(?! )", "", re.sub(f"{listed}|{inline}", "", case))
            if rest == case:
                break
            case = rest
        return case

    def failing_seeds(self, scenario: str, seconds: float) -> Iterator[int]:
        seed, until = 1, cpu_seconds() + seconds
        while cpu_seconds() < until:
            last = seed * 3 // 2 + 1
            said = simulate(self.broken, "run", self.written(scenario), "--seeds",
                            f"{seed}..{last}", "--jobs", 1, "--quiet", "--fail-fast")
            if found := re.search(FAIL_LINE, said):
                last = int(found[2])
                yield last
            elif " passed" not in said:
                return
            seed = last + 1

    def reseeded(self, case: str, seconds: float) -> str:
        """The case with the first seed that shows the bug. It is empty if there is none."""
        tried = (self.without_unmet_demands(with_seed(case, seed))
                 for seed in self.failing_seeds(case, seconds))
        return next(filter(self.proves, tried), "")

    def retimed(self, case: str, seconds: float) -> str:
        """As reseeded(), for a case whose bug needs its events to meet within a short time."""
        folder, until = self.file.with_name("shifted"), cpu_seconds() + seconds
        for first in itertools.count(1, SHIFTS_AT_ONCE):
            if cpu_seconds() > until:
                break
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir()
            for number in range(first, first + SHIFTS_AT_ONCE):
                text = re.sub(r"(?m)^name:.*", f"name: s{number}", shifted(case, number))
                (folder / f"s{number}.yaml").write_text(text, encoding="latin-1")
            said = simulate(self.broken, "run", folder, "--jobs", 1)
            for name, _, _ in re.findall(FAIL_LINE, said):
                if self.proves(tried := self.without_unmet_demands(shifted(case, int(name[1:])))):
                    return tried
        return ""

    def with_run(self, case: str, scenario: str) -> str:
        """The comments of the case, and this scenario. It is empty if that proves nothing."""
        head = re.split(r"(?m)^(?!#)", case, maxsplit=1)[0]
        body = re.sub(r"(?m)^(#.*|name:.*|proves:.*(\n .*)*|)\n", "", scenario)
        tried = self.without_unmet_demands(f"{head}name: {self.file.stem}\n{body}")
        return tried if self.proves(tried) else ""

    def shrunk(self, case: str, scenario: str) -> str:
        """As with_run(), but shrunk if that makes the file shorter."""
        small = self.file.with_name("small.yaml")
        small.unlink(missing_ok=True)
        simulate(self.broken, "shrink", self.written(scenario), "--out", small, "--seconds",
                 SHRINK_SECONDS, "--passes-with", self.fixed)
        runs = [scenario, *([read_source(small)] if small.exists() else [])]
        return min(filter(None, (self.with_run(case, run) for run in runs)), key=len, default="")

    def renewed(self, case: str, origins: list[Path], seconds: float) -> str:
        """The case with another seed, other times, or the run of an origin. It may be empty."""
        def attempts() -> Iterator[str]:
            if unpinned(case) != case:
                yield self.reseeded(unpinned(case), seconds / 4)
            if has_run(case):
                yield self.reseeded(case, seconds)
                yield self.retimed(case, seconds)
            for origin in origins:
                # What shrink has said of the old run is not true of a new one.
                told = re.sub(r"(?m)^# Made by dunlin-sim shrink.*\n(# (?!proof: ).*\n)*",
                              f"# Made from {origin.relative_to(ROOT)}.\n", case)
                for seed in self.failing_seeds(read_source(origin), seconds):
                    yield self.shrunk(told, with_seed(read_source(origin), seed))

        return next(filter(None, attempts()), "")
