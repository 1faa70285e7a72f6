"""The proof that a case names in its comments: an edit of the sources that brings its bug back.

    # proof: engine/node/repair/handoff.c        in this file,
    # - is_synced && !is_full                    this text is the fix,
    # + !is_full                                 and this is the bug
    # scenario: hints_alone by convergence       which this scenario must notice, by this oracle

Spaces and line breaks do not count, so a text may go on in further lines. A case may have several
such blocks. `# proof: case NAME` takes those of another case, and `# proof: mark NAME` names a mark
on the condition that the fix handles. docs/internals/testing.md has the rules.
"""
import dataclasses
import difflib
import functools
import re
import textwrap
from pathlib import Path

from mutant_builds import ROOT, Failure
from mutants import read_source

CASES = ROOT / "scenarios/cases"


@dataclasses.dataclass
class Block:
    subject: str
    fix: str
    bug: str


@dataclasses.dataclass
class Demand:
    """One of the scenarios must fail by one of the oracles, or by any if there are none."""

    files: list[Path]
    oracles: list[str]


@functools.cache
def all_cases() -> list[Path]:
    return sorted(CASES.rglob("*.yaml"))


def case_named(name: str) -> Path:
    found = [file for file in all_cases() if file.stem == name]
    if len(found) != 1:
        raise Failure(f"{len(found)} cases have the name {name}")
    return found[0]


def existing(file: Path) -> Path:
    if not file.is_file():
        raise Failure(f"there is no {file}")
    return file


def demands_of(file: Path) -> list[Demand]:
    demands = []
    for line in re.findall(r"(?m)^# scenario: (.*(?:\n#   .*)*)", read_source(file)):
        names, _, oracles = line.replace("\n#", "").partition(" by ")
        demands.append(Demand([file if name == "itself" else
                               existing(ROOT / f"scenarios/{name}.yaml") for name in names.split()],
                              oracles.split()))
    return demands


def unit_test_of(case: str) -> str:
    """The test that must fail with the bug if the case itself does not. It may be empty."""
    return "".join(re.findall(r"(?m)^# unit test: (\w+)$", case)[:1])


def origins_of(file: Path) -> list[Path]:
    """The other scenarios that are known to show the bug of a case."""
    named = [other for demand in demands_of(file) for other in demand.files]
    named += [ROOT / path for path in re.findall(r"(?m)^# Made .*from (scenarios/\S+\.yaml)",
                                                 read_source(file))]
    return [other for other in dict.fromkeys(named) if other != file and other.is_file()]


def blocks_of(case: str) -> list[Block]:
    blocks = []
    for subject, lines in re.findall(r"(?m)^# proof: (.*)\n((?:# [-+].*\n)*)", case):
        fix, bug = (" ".join(re.findall(rf"(?m)^# [{sign}] ?(.*)", lines)) for sign in "-+")
        if subject.startswith("case "):
            other = read_source(case_named(subject.split()[1]))
            if "# proof: case " in other:
                raise Failure(f"the {subject} has no proof of its own")
            blocks += blocks_of(other)
        else:
            blocks.append(Block(subject, fix, bug))
    if not blocks:
        raise Failure("it names no proof")
    return blocks


def places_of(text: str, source: str) -> list[re.Match[str]]:
    return list(re.finditer(r"\s*".join(map(re.escape, re.findall(r"\w+|\S", text))), source))


def broken_sources(case: str, root: Path = ROOT) -> dict[str, str]:
    """The changed files, by their paths. A case that a mark proves has none."""
    sources: dict[str, str] = {}
    for block in blocks_of(case):
        if block.subject.startswith("mark "):
            mark = block.subject.split()[1]
            if not re.search(rf"marks:\s*(\[[^]]*|(- \w+\s*)*- )\b{mark}\b", case):
                raise Failure(f"it does not expect the mark {mark}")
            continue
        if not block.subject.endswith(".c"):
            raise Failure(f"a proof can change only .c files, and not {block.subject}")
        source = sources.get(block.subject) or read_source(existing(root / block.subject))
        found = places_of(block.fix, source)
        if len(found) != 1:
            raise Failure(f"{block.subject} has this text {len(found)} times: {block.fix}")
        sources[block.subject] = source[:found[0].start()] + block.bug + source[found[0].end():]
    return sources


def proof_of(path: str, sound: str, broken: str) -> str:
    """The blocks that make one text of a file from the other."""
    def lines(sign: str, text: list[str]) -> str:
        return "".join(f"# {sign} {line}\n" for line in textwrap.wrap(
            " ".join(" ".join(text).split()), 96, break_long_words=False, break_on_hyphens=False))

    now, wanted, proof = sound.splitlines(), broken.splitlines(), ""
    while changes := [change for change in difflib.SequenceMatcher(None, now, wanted).get_opcodes()
                      if change[0] != "equal"]:
        _, begin, end, new_begin, new_end = changes[0]
        around, fix = 0, now[begin:end]
        # Lines before and after are added in turn, until the text occurs once.
        while len(places_of(" ".join(fix), "\n".join(now))) != 1:
            around += 1
            fix = now[max(0, begin - (around + 1) // 2):end + around // 2]
        bug = (now[max(0, begin - (around + 1) // 2):begin] + wanted[new_begin:new_end] +
               now[end:end + around // 2])
        proof += f"# proof: {path}\n{lines('-', fix)}{lines('+', bug)}"
        now[begin:end] = wanted[new_begin:new_end]
    return proof
