"""How often the runs of one search provoke each mutant, and how often they then fail.

All mutants are in one build, each behind a switch. A search with every switch off notes the runs in
which a mutant would have decided otherwise. Only those runs are repeated with it.
"""

import bisect
import collections
import os
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Iterator

from mutant_builds import FAULT_FREE, ROOT, VERDICTS, Build, Failure, passes
from mutants import SHIFTED, Site, read_source

SWITCH = "scripts/mutation/mutant_switch"
# A mutant that has failed so many runs is not tried again, because each failure costs several runs.
FAILURES_MAX = 2
# A run that costs so many times more than it did without mutants counts as failed.
HANG_FACTOR = 20
FAULT_FREE_SECONDS = 10


@dataclass
class Rate:
    provoked: int = 0
    tried: int = 0
    failed: list[str] = field(default_factory=list)  # the sources of the runs

    def __str__(self) -> str:
        sources = f" ({', '.join(sorted(set(self.failed)))})" if self.failed else ""
        return f"{self.provoked} provoke it, {len(self.failed)} of {self.tried} fail{sources}"


def switch_edits(number: int, site: Site, source: str) -> Iterator[tuple[int, int, int, str]]:
    """Yields a place, an order that keeps nested sites nested, a length to remove, and a text."""
    if site.kind == "comparison":
        at = site.begin + len(os.path.commonprefix([source[site.begin:], site.replacement])) - 1
        operator = source[at:at + 2].strip()
        yield at, 0, len(operator), f"), {operator}, {SHIFTED[operator]}, ("
        before, after = f"MUTANT_COMPARE({number}, (", "))"
    elif site.kind in ("guard", "clause"):
        before, after = f"mutant_choose({number}, (", f"), {site.replacement.split()[-1]}"
    else:
        before, after = f"(mutant_choose({number}, true, false) ? (void)(", ") : (void)0)"
    width = 2 * (site.end - site.begin) + (site.kind != "comparison")
    yield site.begin, -width, 0, before
    yield site.end, width, 0, after


def switched_sources(root: Path, sites: list[Site]) -> dict[str, str]:
    sources = {}
    for path in sorted({site.path for site in sites}):
        text = read_source(root / path)
        edits = [edit for number, site in enumerate(sites) if site.path == path
                 for edit in switch_edits(number, site, text)]
        for at, _, length, new in sorted(edits, reverse=True):
            text = text[:at] + new + text[at + length:]
        sources[path] = f'#include "{ROOT / SWITCH}.h"\n{text}'
    return sources


class SwitchedBuild:
    """A mutant's number is its place among the sites."""

    def __init__(self, build: Build, sites: list[Site], directory: Path) -> None:
        self.root = build.root
        sources = switched_sources(build.root, sites)
        sources[f"{SWITCH}.c"] = read_source(ROOT / f"{SWITCH}.c").replace(
            f"{SWITCH}.h", f"{ROOT / SWITCH}.h")
        self.program = build.variant(sources, directory, link_options=(
            "-Wl,--wrap=candidates_next,--wrap=trial_finish",))

    def fails(self, arguments: list[str], numbers: list[int], seconds: int) -> bool:
        switches = {"MUTANTS_ON": " ".join(map(str, numbers))}
        return bool(numbers) and not passes(self.program, arguments, switches, seconds)

    def fails_without_faults(self, number: int) -> bool:
        return self.fails(FAULT_FREE, [number], FAULT_FREE_SECONDS)

    def failing(self, run: Path, numbers: list[int], cost: float) -> Iterator[int]:
        """Those that fail by themselves. Most runs pass with all of them on at once."""
        arguments, seconds = ["run", str(run)], 2 + int(HANG_FACTOR * cost)
        while self.fails(arguments, numbers, seconds):
            # The shortest beginning of the list that fails needs its last mutant.
            last = bisect.bisect_left(range(1, len(numbers)), True, key=lambda count:
                                      self.fails(arguments, numbers[:count], seconds))
            if self.fails(arguments, [numbers[last]], seconds):
                yield numbers[last]
            numbers = numbers[:last] + numbers[last + 1:]

    def search(self, arguments: list[str], directory: Path) -> list[Path]:
        """Returns the files of the runs that have passed."""
        (directory / "runs").mkdir()
        done = subprocess.run([str(self.program), "explore", *arguments, "--jobs", "1",
                               "--shrink-seconds", "0", "--out", str(directory / "search")],
                              cwd=self.root, capture_output=True, text=True, errors="replace",
                              env=os.environ | {"MUTANT_RUNS": str(directory / "runs")})
        if done.returncode not in VERDICTS:
            raise Failure(f"the search has ended with {done.returncode}:\n{done.stderr}")
        return sorted((directory / "runs").iterdir())

    def rates(self, runs: list[Path],
              numbers: list[int]) -> tuple[dict[int, Rate], dict[str, float]]:
        """Also returns the CPU seconds that each source of runs has had."""
        rates = {number: Rate() for number in numbers}
        seconds: dict[str, float] = collections.defaultdict(float)
        for run in runs:
            _, source, cost, *words = read_source(run).split("\n", 1)[0].split()
            seconds[source] += float(cost)
            provoked = [number for number in map(int, words) if number in rates]
            tried = [number for number in provoked if len(rates[number].failed) < FAILURES_MAX]
            for number in provoked:
                rates[number].provoked += 1
                rates[number].tried += number in tried
            for number in self.failing(run, tried, float(cost)):
                rates[number].failed.append(source)
        return rates, seconds
