"""Processor time of a rate limiter's script and of HSET, on one node and on Valkey.

redis-benchmark sends them over 50 connections, to 100,000 keys. Valkey syncs its log as the
keyspace does: every second, or before each reply. Each figure is the median of its rounds, in which
new servers take turns.
"""
import argparse
import contextlib
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from soak_clients import PATIENCE_SECONDS, Failure
from soak_nodes import cluster, valkey

SETTINGS = """scripts: true
keyspaces: [{name: default, n: 1, dw: 0}, {name: cas, prefix: "cas:", n: 1, linearizable: true}]
"""
LIMITER = ("local hits = redis.call('INCR', KEYS[1]) "
           "if hits == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end "
           "return {hits, redis.call('PTTL', KEYS[1])}")
# The title, how Valkey syncs, and the command.
LOADS = [("script", "everysec", "EVALSHA {sha} 1 rate:__rand_int__ 3600000"),
         ("script, linearizable", "always", "EVALSHA {sha} 1 cas:__rand_int__ 3600000"),
         ("HSET, linearizable", "always", "HSET cas:__rand_int__ user alice cart 17 seen 1")]


def cpu_seconds(process: int) -> float:
    fields = Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def load_script(port: int) -> str:
    """Waits until the server takes it."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        done = subprocess.run(["redis-cli", "-e", "-p", str(port), "SCRIPT", "LOAD", LIMITER],
                              capture_output=True, text=True)
        if done.returncode == 0:
            return done.stdout.strip()
        time.sleep(0.1)
    raise Failure(f"the server on port {port} takes no script")


@contextlib.contextmanager
def server(options: argparse.Namespace, sync: str | None) -> Iterator[int]:
    """Valkey with this `appendfsync`, or else Dunlin. Gives its process."""
    with tempfile.TemporaryDirectory() as root:
        if sync is None:
            with cluster(options.dunlin, Path(root), 1, options.port, SETTINGS) as nodes:
                yield nodes[0].process.pid
            return
        with valkey(options.valkey, Path(root), options.port, sync) as process:
            yield process


def microseconds(options: argparse.Namespace, sync: str | None, command: str,
                 pipeline: int) -> float:
    with server(options, sync) as process:
        words = command.format(sha=load_script(options.port)).split()
        before = cpu_seconds(process)
        done = subprocess.run(["redis-benchmark", "-q", "-p", str(options.port), "-c", "50",
                               "-r", "100000", "-n", str(options.requests), "-P", str(pipeline),
                               *words], capture_output=True, text=True)
        if done.returncode != 0:
            raise Failure(f"redis-benchmark has failed: {done.stderr.strip()}")
        return float((cpu_seconds(process) - before) * 1e6 / options.requests)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dunlin", type=Path)
    parser.add_argument("valkey", type=Path)
    parser.add_argument("--port", type=int, default=7400)
    parser.add_argument("--requests", type=int, default=200_000, help="of each round")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    print("| command | pipeline | Dunlin, µs of CPU | Valkey | ratio |")
    print("| --- | ---: | ---: | ---: | ---: |")
    for title, sync, command in LOADS:
        for pipeline in (1, 16):
            rounds = [[microseconds(options, way, command, pipeline) for way in (None, sync)]
                      for _ in range(options.rounds)]
            ours, theirs = (statistics.median(times) for times in zip(*rounds))
            print(f"| {title} | {pipeline} | {ours:.1f} | {theirs:.1f} | {ours / theirs:.1f} |",
                  flush=True)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"types-benchmark: {failure}")
