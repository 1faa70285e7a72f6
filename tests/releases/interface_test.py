#!/usr/bin/env python3
"""What the last release's manual offers to programs is still there: interface.txt lists it.

    interface_test.py BUILD_DIRECTORY
    interface_test.py BUILD_DIRECTORY --print     at a release: prints interface.txt anew

Settings cannot be discovered, only tried: add a release's new ones to the list first.
"""
import collections
import os
import pathlib
import re
import struct
import subprocess
import sys
import tempfile
import textwrap

sys.dont_write_bytecode = True
import interface  # noqa: E402

LIST = pathlib.Path(__file__).resolve().with_name("interface.txt")
ROOT = LIST.parents[2]
HEAD = """\
# What the last release's manual offers. interface_test.py fails when one of these names goes.
# "layout" has the offsets and numbers, on 64-bit machines, that a program linked against
# libdunlin_store.so.0.1 has compiled into itself.
"""
# The manual refers to the installed headers for these groups.
OF_THE_LIBRARY = ("constants", "exported", "functions", "headers", "layout", "struct")


def promised():
    """Pairs of a group and a name."""
    lines = [line.split(": ") for line in LIST.read_text().splitlines() if line[0] != "#"]
    return {(group, name) for group, names in lines for name in names.split()}


def documented(pairs):
    pages = [ROOT / "README.md", *ROOT.glob("docs/**/*.md")]
    manual = " ".join(page.read_text() for page in pages if "releases" not in page.name)
    return {(group, name) for group, name in pairs if group.startswith(OF_THE_LIBRARY)
            or re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", manual)}


def print_list(pairs):
    groups = collections.defaultdict(list)
    for group, name in sorted(pairs):
        groups[group].append(name)
    print(HEAD, end="")
    for group, names in groups.items():
        head = f"{group}: "
        print(textwrap.fill(" ".join(names), 100, initial_indent=head, subsequent_indent=head,
                            break_long_words=False, break_on_hyphens=False))


def main(build, *options):
    pairs = promised()
    with tempfile.TemporaryDirectory() as place:
        subprocess.run(["cmake", "--install", build, "--prefix", f"{place}/usr"], check=True,
                       stdout=subprocess.DEVNULL)
        os.chdir(place)
        offered = interface.offered(f"{place}/usr",
                                    [pair for pair in pairs if pair[0].startswith("settings")])
    if options:
        print_list(documented(offered))
        return 0
    has_other_layout = struct.calcsize("P") != 8
    gone = [pair for pair in pairs - offered
            if not (has_other_layout and pair[0].startswith("layout"))]
    for group, name in sorted(gone):
        print(f"gone or changed: {group}: {name}")
    print(f"{len(pairs) - len(gone)} of {len(pairs)} names of the last release are there")
    return 1 if gone else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
