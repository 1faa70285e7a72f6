#!/usr/bin/env python3
"""Simulates clusters of growing size with a real node's default settings, and plots what they cost.

Each starts and idles; then a weight changes, and a node loses its power. Times are virtual, so all
figures but the simulator's own are the same on every machine. 1,000 nodes take about ten minutes.
It exits with 1 if a live node was suspected, or a node missed the new map or the failure.
"""
import argparse
import csv
import json
import os
import subprocess
import sys
from pathlib import Path

PARTITIONS_MIN = 1024
PARTITIONS_PER_NODE = 4
# Each title, and its lines with their columns.
PANELS = {
    "seconds until a failure is suspected": {"by all": "suspect_all", "by half": "suspect_half"},
    "seconds until a new map is known": {"to all": "map_all", "to half": "map_half"},
    "idle: sends a second, for each node": {"": "idle_sends"},
    "idle: kB sent a second, for each node": {"": "idle_kB"},
    "MB of memory for a node without data": {"": "node_MB"},
    "copies on a node, over the mean": {"fullest": "fullest", "emptiest": "emptiest"},
}
COLUMNS = ["nodes", "partitions",
           *(column for lines in PANELS.values() for column in lines.values()),
           "false_suspicions", "simulator_MB", "simulator_CPU_s"]

Row = dict[str, float | None]


def measure(program: Path, nodes: int, seed: int) -> Row:
    partitions = max(PARTITIONS_MIN, 1 << (PARTITIONS_PER_NODE * nodes - 1).bit_length())
    with subprocess.Popen([program, str(nodes), str(partitions), str(seed)],
                          stdout=subprocess.PIPE) as child:
        assert child.stdout is not None
        printed = child.stdout.read()
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
    if child.returncode != 0:
        raise subprocess.CalledProcessError(child.returncode, f"size_bench {nodes}")
    row = json.loads(printed)
    row |= {"idle_kB": row["idle_bytes"] / 1e3, "node_MB": row["node_bytes"] / 1e6,
            "simulator_MB": round(usage.ru_maxrss * 1024 / 1e6),
            "simulator_CPU_s": round(usage.ru_utime + usage.ru_stime, 1)}
    return {column: row[column] for column in COLUMNS}


def plot(rows: list[Row], folder: Path) -> None:
    with open(folder / "sizes.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, COLUMNS)
        writer.writeheader()
        writer.writerows(rows)
    script = ["set terminal svg size 900,780 font 'sans,12' background 'white' noenhanced",
              "set output 'sizes.svg'", "set datafile separator ','", "set grid",
              "set key top left horizontal", "set logscale x", "set xrange [2:1300]",
              "set xtics (5, 10, 30, 100, 300, 1000)", "set xlabel 'nodes'",
              "set multiplot layout 3,2"]
    for title, lines in PANELS.items():
        values = [row[column] or 0 for row in rows for column in lines.values()]
        # The legend is above the lines.
        low, high = (min(values) - 0.05, max(values) + 0.05) if "fullest" in lines else (
            0, 1.3 * max(0.001, *values))
        script += [f"set title '{title}'", f"set yrange [{low}:{high}]", "plot " + ", ".join(
            f"'sizes.csv' using 'nodes':'{column}' with linespoints linewidth 2 pointtype 7 "
            f"pointsize 0.5 title '{name}'" for name, column in lines.items())]
    subprocess.run(["gnuplot"], input="\n".join(script), text=True, cwd=folder, check=True)


def size(text: str) -> int:
    if not text.isdigit() or not 3 <= int(text) <= 1000:
        raise argparse.ArgumentTypeError(f"{text!r} is not from 3 to 1000")
    return int(text)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/benchmark --sizes", description=__doc__)
    add = parser.add_argument
    add("--nodes", type=size, nargs="+", default=[5, 10, 30, 100, 200, 300, 500, 1000],
        metavar="N", help="the sizes (default 5 10 30 100 200 300 500 1000)")
    add("--seed", type=int, default=1, help="of each run (default 1)")
    add("--output", type=Path, default=Path("sizes"), help="folder for the plot (default sizes)")
    add("--programs", type=Path, required=True, metavar="DIR",
        help="takes size_bench from there, and does not build it")
    return parser.parse_args()


def main() -> int:
    options = read_options()
    rows = []
    print(*COLUMNS, flush=True)
    try:
        options.output.mkdir(parents=True, exist_ok=True)
        for nodes in sorted(set(options.nodes)):
            rows.append(measure(options.programs / "size_bench", nodes, options.seed))
            print(*(("never" if value is None else f"{round(value, 3):g}").rjust(len(column))
                    for column, value in rows[-1].items()), flush=True)
            # After each size, since the next may not fit into the machine.
            plot(rows, options.output)
    except (OSError, subprocess.CalledProcessError) as problem:
        sys.exit(f"scripts/benchmark: {problem}")
    print(f"plotted in {options.output / 'sizes.svg'}")
    return 1 if any(row["false_suspicions"] or None in row.values() for row in rows) else 0


if __name__ == "__main__":
    sys.exit(main())
