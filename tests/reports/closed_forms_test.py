"""The printed intervals hold what theory says, on drawn scenarios.

usage: closed_forms_test.py DUNLIN_SIM FIRST LAST     draws a file for each of these numbers

Regions are judged by order statistics and the PBS model, crashes by the hypergeometric
distribution, and queues by M/D/1. Times are milliseconds.
"""
import csv
import itertools
import json
import math
import random
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

# No step, message or disk operation takes less than a microsecond, which theory does not know.
GRAIN = 0.01
CLIENT_WAY = 0.25
FREE = {"step_cost": 0, "work_cost": {"entry": 0, "kibibyte": 0, "socket": 0}}
Row = dict[str, str]


class Figure(NamedTuple):
    model: str
    name: str
    truth: float
    low: float
    high: float

    def is_held(self, widened: float = 0) -> bool:
        slack = widened * (self.high - self.low) + (GRAIN if self.name.endswith("ms") else 0)
        return self.low - slack <= self.truth <= self.high + slack

    def is_certain(self) -> bool:
        return self.truth in (0, 1)


def figure(model: str, row: Row, name: str, truth: float) -> Figure:
    return Figure(model, name, truth, float(row[name + "_low"]), float(row[name + "_high"]))


def simulate(draw: random.Random, scenario: dict[str, Any], seeds: int,
             command: str) -> dict[str, list[Row]]:
    first = draw.randrange(1, 10 ** 6)
    with tempfile.TemporaryDirectory() as out:
        path = Path(out, "drawn.yaml")
        path.write_text(json.dumps({"name": "drawn", **scenario}))
        subprocess.run([sys.argv[1], *command.split(), path, "-o", out, "--jobs", "1", "--seeds",
                        f"{first}..{first + seeds - 1}"], check=True, stdout=subprocess.DEVNULL)
        return {table.stem: list(csv.DictReader(table.read_text().splitlines()))
                for table in Path(out).glob("*.csv")}


def quantile(share_within: Callable[[float], float], share: float, high: float = 1000) -> float:
    low = 0.0
    for _ in range(24):
        middle = (low + high) / 2
        low, high = (low, middle) if share_within(middle) >= share else (middle, high)
    return low


def at_least(needed: int, chances: list[float]) -> float:
    return sum(math.prod(p if hit else 1 - p for p, hit in zip(chances, hits))
               for hits in itertools.product((0, 1), repeat=len(chances)) if sum(hits) >= needed)


def draw_workload(draw: random.Random) -> dict[str, Any]:
    """Writes that meet on a key may take a second round, so few keys get a low rate."""
    keys = draw.choice([3, 3, 100, 100, 10_000, 10_000, 100_000, 1_000_000])
    return {"keys": keys, "rate": min(keys / 10, draw.choice([0.5, 20, 200])),
            "mix": draw.choice([{"get": 1}, {"set": 1}, {"get": 9, "set": 1},
                                {"read": 1, "put": 1}])}


def quorum_to_write(workload: dict[str, Any], r: int, w: int) -> int:
    """A client sends no `put` after its read has failed."""
    return max(r, w) if "put" in workload["mix"] else w


class Regions:
    """A replica in each. A message takes the distance, and an exponential time more."""

    def __init__(self, draw: random.Random) -> None:
        self.all = range(draw.choice([3, 3, 4, 5]))
        self.homes = draw.sample(self.all, draw.randint(2, len(self.all)))
        self.jitter = draw.randint(1, 6)
        self.distance = {frozenset(pair): draw.randint(2, 80)
                         for pair in itertools.combinations(self.all, 2)}

    def scenario(self) -> dict[str, Any]:
        links = [{"from": f"d{min(pair)}", "to": f"d{max(pair)}", "link": {
            "latency": f"{ms}ms",
            "messages": [{"kinds": "write write_reply read read_reply", "latency": {
                "kind": "exponential", "low": f"{ms}ms", "mean": f"{self.jitter}ms"}}]}}
            for pair, ms in self.distance.items()]
        places = [{"nodes": f"n{i + 1}", "datacentre": f"d{i}"} for i in self.all]
        return {"cluster": {"nodes": len(self.all), "node_settings": places, **FREE},
                "network": {"link": {"latency": f"{CLIENT_WAY}ms"}, "datacentres": links},
                "disk": {"write_latency": 0}}

    def replies_within(self, home: int, needed: int, time: float, without: int = -1) -> float:
        """Two exponential times add up to an Erlang distribution."""
        rests = [max(0, time - 2 * self.distance[frozenset((home, other))]) / self.jitter
                 for other in self.all if other not in (home, without)]
        return at_least(needed, [1 - math.exp(-rest) * (1 + rest) for rest in rests])

    def latency(self, quorum: int, share: float) -> float:
        return 2 * CLIENT_WAY + quantile(lambda time: sum(
            self.replies_within(home, quorum - 1, time) for home in self.homes) / len(self.homes),
                                         share)

    def stale_share(self, w: int, age: float) -> float:
        """With R = 1: the write had its quorum so long before it reaches the reader's replica."""
        step, total = 0.05, 0.0
        for writer, reader in itertools.permutations(self.homes, 2):
            lead = self.distance[frozenset((writer, reader))] - age - 2 * CLIENT_WAY
            for i in range(240):
                late = max(0, -lead / self.jitter) + (i + 0.5) * step
                total += math.exp(-late) * step * self.replies_within(
                    writer, w - 1, lead + late * self.jitter, reader)
        return total / len(self.homes) ** 2

    def share_with_quorum(self, quorum: int, cut_off: int) -> float:
        return sum((1 if home == cut_off else len(self.all) - 1) >= quorum
                   for home in self.homes) / len(self.homes)


def regions(draw: random.Random) -> Iterator[Figure]:
    world = Regions(draw)
    n, cut_off = len(world.all), draw.choice(world.all)
    r, w = draw.choice([(1, 1), (1, 1), (1, 2), (1, 2), (n, 1), (n - 1, 2)])
    scenario, workload = world.scenario(), draw_workload(draw)
    tables = simulate(draw, {
        **scenario, "duration": "12s",
        "clients": [{"nodes": [f"n{i + 1}" for i in world.homes], **workload}],
        "faults": [{"at": "3s", "for": f"{draw.randint(2, 8)}s", "kind": "partition",
                    "groups": [f"datacentre:d{cut_off}", "rest"]}]}, 4,
                      f"tradeoff --n {n} --r {r} --w {w}")
    for row in tables["latency"]:
        quorum = r if row["request"] == "read" else w
        if quorum > 1 and row["ms"] and row["percentile"] != "99.99":
            yield Figure("order statistics", f"{row['request']}_p{row['percentile']}_ms",
                         world.latency(quorum, float(row["percentile"]) / 100),
                         float(row["low"]), float(row["high"]))
    row = tables["settings"][0]
    yield figure("PBS", row, "fresh_after_ms",
                 0 if r + w > n else quantile(lambda age: 1 - world.stale_share(w, age), 0.999))
    yield figure("combinatorics", row, "strict_reads", world.share_with_quorum(r, cut_off))
    yield figure("combinatorics", row, "strict_writes",
                 world.share_with_quorum(quorum_to_write(workload, r, w), cut_off))


def crashes(draw: random.Random) -> Iterator[Figure]:
    nodes, down = draw.randint(5, 8), draw.randint(2, 3)
    r, w = draw.choice([(2, 1), (3, 1), (1, 2), (2, 3)])
    workload = draw_workload(draw)
    row = simulate(draw, {
        "duration": "8s", "cluster": {"nodes": nodes, "partitions": 256, "vnodes": 256},
        "clients": [workload],
        "faults": [{"at": "2s", "for": f"{draw.randint(2, 6)}s", "kind": "crash",
                    "nodes": f"random:{down}"}]}, 4, f"tradeoff --r {r} --w {w}")["settings"][0]
    for name, quorum in ("strict_reads", r), ("strict_writes", quorum_to_write(workload, r, w)):
        ways = sum(math.comb(nodes - down, up) * math.comb(down, 3 - up) for up in range(quorum, 4))
        yield figure("combinatorics", row, name, ways / math.comb(nodes, 3))


def queues(draw: random.Random) -> Iterator[Figure]:
    """The one server is a client's only connection, or a node's processor."""
    service, load = draw.choice([2, 4, 10]), draw.randint(30, 80) / 100
    is_connection = draw.random() < 0.5
    way = service / 2 if is_connection else CLIENT_WAY
    cost = {"entry": 0, "kibibyte": 0, "socket": 0 if is_connection else f"{service / 2}ms"}
    row = simulate(draw, {
        "duration": f"{6 * service}s", "network": {"link": {"latency": f"{way}ms"}},
        "cluster": {"nodes": 1, "keyspace": {"n": 1}, "step_cost": 0, "work_cost": cost},
        "clients": [{"rate": round(1000 * load / service, 3), "start": "1s", "mix": {"get": 1},
                     "in_flight": 1 if is_connection else None}]}, 10, "compare")["compare"][0]

    def waits_within(services: float) -> float:
        return (1 - load) * sum((load * (k - services)) ** k / math.factorial(k)
                                * math.exp(load * (services - k)) for k in range(int(services) + 1))

    for name, share in ("read_p50_ms", 0.5), ("read_p99_ms", 0.99), ("read_p999_ms", 0.999):
        yield figure("M/D/1", row, name, service * (1 + quantile(waits_within, share, 18))
                     + (0 if is_connection else 2 * way))
    if not is_connection:
        yield figure("M/D/1", row, "processor_busy", load)


def main() -> None:
    families = [regions, queues, regions, queues, crashes, queues]
    figures = []
    for number in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
        for found in families[number % len(families)](random.Random(number)):
            figures.append(found)
            if not found.is_held():
                print(f"file {number}: {found}", flush=True)
    uncertain = [found for found in figures if not found.is_certain()]
    for model in sorted({found.model for found in uncertain}):
        held = [found.is_held() for found in uncertain if found.model == model]
        print(f"{model}: {sum(held)} of {len(held)} intervals hold the truth")
    # Chance explains one miss in twenty, within two standard errors, and none that is far off.
    expected = len(uncertain) / 20
    if sum(not found.is_held() for found in uncertain) > expected + 2 * math.sqrt(expected):
        sys.exit("too few intervals hold the truth")
    if not all(found.is_held(0 if found.is_certain() else 1) for found in figures):
        sys.exit("a figure is further off than chance explains")


if __name__ == "__main__":
    main()
