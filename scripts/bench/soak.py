#!/usr/bin/python3 -B
"""Loads real nodes with default settings for a long time, and plots how they hold up.

One node takes a bulk load of each size. Then three nodes take a steady load, first of overwrites
and then of short-lived keys and deletes. Each run leaves a CSV file and a plot, and the aims are
printed beside what was reached. It exits with 1 if a request failed.
"""
import argparse
import csv
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

from soak_clients import Clients, Failure, VALUE_BYTES
from soak_nodes import Node, cluster

QUIET_SHARE = 10  # the quiet load runs for a tenth of the duration, before the removals
PROBES_A_SECOND = 50  # few enough for one connection beside a load
# Columns that are summed over the nodes, and their fields of INFO.
SUMMED = {"memory": "used_memory_rss", "tombstones": "tombstones", "hints": "hints_pending"}
# Columns that show the worst node.
WORST = {"write pressure": "write_pressure", "frozen memtables": "frozen_memtables",
         "expiry lag (s)": "expiry_lag_seconds"}
PANELS = [("requests a second", ["rate", "failed"]), ("p99.9 (ms)", ["p99.9"]),
          ("memory (MB)", ["memory"]), ("disk (MB)", ["disk"]),
          ("write pressure (of 1,000)", ["write pressure"]),
          ("frozen memtables", ["frozen memtables"]),
          ("tombstones and hints", ["tombstones", "hints"]), ("expiry lag (s)", ["expiry lag (s)"])]

Row = dict[str, float]


@dataclass
class Run:
    name: str
    rows: list[Row]  # one for each whole second
    latencies: dict[int, list[float]]  # in milliseconds, by the second in which they were due
    requests: int
    failed: int
    cpu_seconds: float


def size(text: str) -> int:
    match = re.fullmatch(r"([1-9]\d*)(MB|GB)", text)
    if not match:
        raise argparse.ArgumentTypeError(f"{text!r} is no size such as 200MB or 2GB")
    return int(match[1]) * (10**6 if match[2] == "MB" else 10**9)


def positive(text: str) -> int:
    if not text.isdigit() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"{text!r} is no positive number")
    return int(text)


def p999(latencies: list[float]) -> float:
    return sorted(latencies)[len(latencies) * 999 // 1000] if latencies else float("nan")


def look_at(nodes: list[Node]) -> Row:
    infos = [node.info() for node in nodes]
    row = {name: sum(float(info[field]) for info in infos) for name, field in SUMMED.items()}
    row |= {name: max(float(info.get(field, 0)) for info in infos) for name, field in WORST.items()}
    return row | {"memory": row["memory"] / 1e6,
                  "disk": sum(node.disk_bytes() for node in nodes) / 1e6}


def watch(name: str, nodes: list[Node], clients: Clients) -> Run:
    """The clients count by their own clocks, so a slow INFO distorts no rate."""
    cpu_before = sum(node.cpu_seconds() for node in nodes)
    looks: dict[int, Row] = {}
    while clients.are_running():
        looks[int(clients.seconds())] = look_at(nodes)
        time.sleep(1 - clients.seconds() % 1)
    cpu_seconds = sum(node.cpu_seconds() for node in nodes) - cpu_before
    done: dict[int, int] = defaultdict(int)
    failed: dict[int, int] = defaultdict(int)
    latencies: dict[int, list[float]] = defaultdict(list)
    for tally in clients.tallies():
        for second in tally.done.keys() | tally.failed.keys() | tally.latencies.keys():
            done[second] += tally.done[second]
            failed[second] += tally.failed[second]
            latencies[second] += tally.latencies[second]
    rows, look = [], looks[min(looks)]
    for second in range(max(max(done), 1)):
        look = looks.get(second, look)
        rows.append({"second": second, "rate": done[second], "failed": failed[second],
                     "p99.9": p999(latencies[second])} | look)
    return Run(name, rows, latencies, sum(done.values()), sum(failed.values()), cpu_seconds)


def plot(run: Run, folder: Path) -> None:
    with open(folder / f"{run.name}.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, list(run.rows[0]))
        writer.writeheader()
        writer.writerows(run.rows)
    script = ["set terminal pngcairo size 1200,1100 noenhanced", f"set output '{run.name}.png'",
              "set datafile separator ','", "set grid", "set key top left horizontal",
              "set xlabel 'seconds'", f"set xrange [0:{len(run.rows)}]",
              f"set multiplot layout 4,2 title '{run.name}'"]
    for title, columns in PANELS:
        lines = (f"'{run.name}.csv' using 'second':'{column}' with lines linewidth 2 "
                 + (f"title '{column}'" if len(columns) > 1 else "notitle") for column in columns)
        # The 1 comes first, because nothing is greater than a NaN. The legend is above the lines.
        top = 1.25 * max(1.0, *(row[column] for row in run.rows for column in columns))
        script += [f"set title '{title}'", f"set yrange [0:{top}]", "plot " + ", ".join(lines)]
    subprocess.run(["gnuplot"], input="\n".join(script), text=True, cwd=folder, check=True)
    print(f"{run.name}: {run.requests:,} requests, plotted in {folder / run.name}.png", flush=True)


def bulk_load(options: argparse.Namespace, total: int) -> Run:
    with tempfile.TemporaryDirectory(dir=options.data) as root, \
            cluster(options.dunlin, Path(root), 1, options.port) as nodes, Clients() as clients:
        clients.start_bulk_load(nodes[0].port, total // VALUE_BYTES, PROBES_A_SECOND)
        return watch(f"load-{total // 10**6}MB", nodes, clients)


def removals(options: argparse.Namespace, quiet_seconds: int) -> Run:
    with tempfile.TemporaryDirectory(dir=options.data) as root, \
            cluster(options.dunlin, Path(root), 3, options.port) as nodes, Clients() as clients:
        clients.start_removals([node.port for node in nodes], options.rate, quiet_seconds,
                               options.seconds, options.ttl)
        return watch("removals", nodes, clients)


def print_aims(loads: list[Run], removal: Run, quiet_seconds: int) -> None:
    def line(what: str, aim: str, reached: float, is_met: bool) -> None:
        print(f"{what:<58}{aim:>14}{reached:>10.3g}  {'met' if is_met else 'MISSED'}")

    print(f"\n{'':<58}{'aim':>14}{'reached':>10}")
    for run in loads + [removal]:
        rates = [row["rate"] for row in run.rows]
        slowest = min(rates) / max(statistics.median(rates), 1)
        line(f"{run.name}: failed requests", "0", run.failed, run.failed == 0)
        line(f"{run.name}: slowest second / median rate", "at least 0.5", slowest, slowest >= 0.5)
    costs = [run.cpu_seconds / max(run.requests, 1) for run in loads]
    for run, cost in zip(loads[1:], costs[1:]):
        line(f"CPU time of a write, {run.name} / {loads[0].name}", "at most 1.5",
             cost / costs[0], cost <= 1.5 * costs[0])
    quiet, removing = (p999([each for second, some in removal.latencies.items()
                             if (second < quiet_seconds) == is_quiet for each in some])
                       for is_quiet in (True, False))
    line(f"p99.9 during removal / quiet ({removing:.1f} ms / {quiet:.1f} ms)", "at most 3",
         removing / quiet, removing <= 3 * quiet)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/benchmark --soak", description=__doc__)
    add = parser.add_argument
    add("--sizes", type=size, nargs="+", default=[size("2GB"), size("20GB")], metavar="SIZE",
        help="of the bulk loads (default 2GB 20GB)")
    add("--seconds", type=positive, default=1200, help="of the removals (default 1200)")
    add("--rate", type=positive, default=2000, help="their requests a second (default 2000)")
    add("--ttl", type=positive, default=10, help="seconds that their keys live (default 10)")
    add("--output", type=Path, default=Path("soak"), help="folder for the plots (default soak)")
    add("--data", type=Path, help="folder for the nodes' data (default: the temporary one)")
    add("--port", type=positive, default=17000, help="the nodes use ports N to N + 12")
    add("--programs", type=Path, required=True, metavar="DIR",
        help="takes dunlin from there, and does not build it")
    options = parser.parse_args()
    options.dunlin = options.programs / "dunlin"
    return options


def main() -> int:
    options = read_options()
    quiet_seconds = max(options.seconds // QUIET_SHARE, 1)
    runs = []
    try:
        options.output.mkdir(parents=True, exist_ok=True)
        for total in options.sizes:
            runs.append(bulk_load(options, total))
            plot(runs[-1], options.output)
        runs.append(removals(options, quiet_seconds))
        plot(runs[-1], options.output)
    except (Failure, OSError, subprocess.CalledProcessError) as problem:
        sys.exit(f"scripts/benchmark: {problem}")
    print_aims(runs[:-1], runs[-1], quiet_seconds)
    return 1 if any(run.failed for run in runs) else 0


if __name__ == "__main__":
    sys.exit(main())
