"""How near the simulator comes to the capacity of real nodes on this machine.

Three nodes are probed. From that alone, the simulator predicts the CPU time that one node
and three nodes spend on a request, which other work on the machine changes little. Then
redis-benchmark measures it with the same load: 50 connections to one node, which each send a
request as soon as the last is answered. A measured figure is the median of its rounds.
"""
import argparse
import contextlib
import json
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from soak_clients import Failure
from soak_nodes import Node, cluster

CONNECTIONS, KEYS = 50, 1000
SIMULATED_SECONDS = 0.3


class Load(NamedTuple):
    nodes: int
    size: int
    command: str


def run(*words: object) -> str:
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True, timeout=60)
    if done.returncode != 0:
        raise Failure(f"{words[0]} failed: {done.stderr}{done.stdout[:1000]}")
    return done.stdout


@contextlib.contextmanager
def real_nodes(options: argparse.Namespace, count: int) -> Iterator[list[Node]]:
    with tempfile.TemporaryDirectory() as root, cluster(
            options.bin / "dunlin", Path(root), count, options.port,
            f"keyspaces: [{{name: default, n: {count}, dw: 0}}]\n") as nodes:
        yield nodes


def probe(options: argparse.Namespace) -> str:
    with real_nodes(options, 3), tempfile.NamedTemporaryFile("r") as file:
        print(run(options.bin / "dunlin", "cluster", "probe", file.name, "--work", "--seconds", 10,
                  "--address", f"127.0.0.1:{options.port}"), file=sys.stderr)
        return file.read()


def predict(options: argparse.Namespace, load: Load, measured: str) -> float:
    data = f"keys: {KEYS}, value_size: {load.size}, values: random"
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(f"""name: capacity
duration: {SIMULATED_SECONDS}s
cluster: {{nodes: {load.nodes}, keyspace: {{n: {load.nodes}, dw: 0}}}}
network: {{host_bandwidth: 0}}
clients:
  - {{count: {CONNECTIONS}, nodes: n1, think_time: 0, mix: {{{load.command}: 1}}, {data}}}
  - {{preload: true, {data}}}
{measured}""")
        file.flush()
        result = json.loads(run(options.bin / "dunlin-sim", "run", file.name, "--jsonl"))
    busy = sum(node["processor_percent"] for node in result["nodes"]) / 100
    requests = result["figures"]["requests_due"]
    return float(1e6 * busy * SIMULATED_SECONDS / requests)


def measure(options: argparse.Namespace, load: Load) -> list[float]:
    requests = (120_000 if load.size < 1000 else 45_000) // (1 if load.nodes == 1 else 2)
    benchmark = ("redis-benchmark", "-p", options.port, "-c", CONNECTIONS, "-r", KEYS,
                 "-d", load.size, "-q")
    rounds = []
    with real_nodes(options, load.nodes) as nodes:
        run(*benchmark, "-t", "set", "-n", 6 * KEYS)
        for _ in range(options.rounds):
            used = sum(node.cpu_seconds() for node in nodes)
            run(*benchmark, "-t", load.command, "-n", requests)
            rounds.append(1e6 * (sum(node.cpu_seconds() for node in nodes) - used) / requests)
    return rounds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=Path, help="the directory with dunlin and dunlin-sim")
    parser.add_argument("--port", type=int, default=17600)
    parser.add_argument("--rounds", type=int, choices=range(1, 10), default=3)
    options = parser.parse_args()
    measured = probe(options)
    print("| | load | predicted | measured (range) | off by |\n| --- | --- | ---: | ---: | ---: |")
    for nodes, title in (1, "one node"), (3, "three nodes"):
        for load in (Load(nodes, size, command) for size in (100, 10_000)
                     for command in ("get", "set")):
            predicted, rounds = predict(options, load, measured), measure(options, load)
            median = statistics.median(rounds)
            print(f"| {title} | `{load.command.upper()}`, {load.size:,} B | {predicted:.0f} "
                  f"| {median:.0f} ({min(rounds):.0f} to {max(rounds):.0f}) "
                  f"| {100 * (predicted / median - 1):+.0f} % |", flush=True)
            title = ""


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError, subprocess.TimeoutExpired) as failure:
        sys.exit(f"capacity-benchmark: {failure}")
