#!/usr/bin/env python3
"""Whatever a release offered to programs and scripts is still there: interface.txt lists it.

    interface_test.py BUILD_DIRECTORY
    interface_test.py BUILD_DIRECTORY --add VERSION     at a release: prints the lines to append

Settings cannot be discovered, only tried: append a release's new ones yourself.
"""
import collections
import os
import struct
import subprocess
import sys
import tempfile
import textwrap

sys.dont_write_bytecode = True
import interface  # noqa: E402

LIST = os.path.join(os.path.dirname(os.path.abspath(__file__)), "interface.txt")


def promised():
    """The release that first had each pair of a group and a name."""
    releases = {}
    with open(LIST) as file:
        for line in file:
            if line.strip() and not line.startswith("#"):
                head, names = line.split(": ")
                release, group = head.split(" ", 1)
                releases.update({(group, name): release for name in names.split()})
    return releases


def print_lines(release, pairs):
    groups = collections.defaultdict(list)
    for group, name in sorted(pairs):
        groups[group].append(name)
    for group, names in groups.items():
        head = f"{release} {group}: "
        print(textwrap.fill(" ".join(names), 100, initial_indent=head, subsequent_indent=head,
                            break_long_words=False, break_on_hyphens=False))


def main(build, *options):
    releases = promised()
    with tempfile.TemporaryDirectory() as place:
        subprocess.run(["cmake", "--install", build, "--prefix", f"{place}/usr"], check=True,
                       stdout=subprocess.DEVNULL)
        os.chdir(place)
        offered = interface.offered(f"{place}/usr",
                                    [pair for pair in releases if pair[0].startswith("settings")])
    if options:
        print_lines(options[1], offered - releases.keys())
        return 0
    has_other_layout = struct.calcsize("P") != 8
    gone = [pair for pair in releases.keys() - offered
            if not (has_other_layout and pair[0].startswith("layout"))]
    for group, name in sorted(gone):
        print(f"gone or changed since {releases[group, name]}: {group}: {name}")
    print(f"{len(releases) - len(gone)} of {len(releases)} names of earlier releases are there")
    return 1 if gone else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
