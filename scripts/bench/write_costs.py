"""Rates of SET, SET NX and DEL on three nodes with default files, for two programs.

redis-benchmark sends them to one node: with one client, with fifty, and with fifty that pipeline.
Nearly every key is new, so SET NX is granted. Each figure is the median of its rounds, in which new
clusters of both programs take turns.
"""
import argparse
import csv
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from soak_clients import Failure
from soak_nodes import cluster

VALUE = "v" * 100
COMMANDS = {"SET": f"SET k:__rand_int__ {VALUE}", "SET NX": f"SET n:__rand_int__ {VALUE} NX",
            "DEL": "DEL k:__rand_int__"}
# The title, connections, the pipeline's length, and the share of --requests.
LOADS = [("one client", 1, 1, 0.05), ("50 clients", 50, 1, 1.0), ("pipelines of 16", 50, 16, 3.0)]


def rates(program: Path, options: argparse.Namespace) -> list[float]:
    """One for each command under each load."""
    found = []
    with tempfile.TemporaryDirectory() as root, cluster(program, Path(root), 3, options.port, ""):
        for command in COMMANDS.values():
            for _, clients, pipeline, share in LOADS:
                done = subprocess.run(
                    ["redis-benchmark", "--csv", "-p", str(options.port), "-c", str(clients),
                     "-P", str(pipeline), "-r", "1000000000",
                     "-n", str(int(options.requests * share)), *command.split()],
                    capture_output=True, text=True)
                if done.returncode != 0:
                    raise Failure(f"redis-benchmark has failed: {done.stderr.strip()}")
                found.append(float(next(csv.DictReader(done.stdout.splitlines()))["rps"]))
    return found


def medians(rounds: tuple[list[float], ...]) -> list[float]:
    return [statistics.median(cell) for cell in zip(*rounds)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dunlin", type=Path)
    parser.add_argument("other", type=Path, help="the program to compare it with")
    parser.add_argument("--port", type=int, default=7400)
    parser.add_argument("--requests", type=int, default=20_000, help="of fifty clients in a round")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    ours, theirs = zip(*((rates(options.dunlin, options), rates(options.other, options))
                         for _ in range(options.rounds)))
    cells = zip(medians(ours), medians(theirs))
    print("| | " + " | ".join(title for title, *_ in LOADS) + " |")
    print("| --- |" + " ---: |" * len(LOADS))
    for name in COMMANDS:
        row = (f"{own / 1000:.1f} against {other / 1000:.1f} ({own / other:.2f})"
               for _, (own, other) in zip(LOADS, cells))
        print(f"| `{name}` | " + " | ".join(row) + " |")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"write_costs: {failure}")
