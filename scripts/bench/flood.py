"""Whether real nodes keep serving in a flood, when their links or their disks are the bottleneck.

Patient clients first measure the capacity. New nodes, which have learnt nothing from that, then get
SET of 1,000 random bytes in an open loop: at half of the capacity for 3 s, at three times the
capacity for 12 s, and at half again for 10 s. These clients give up after 1 s, close their
connection, and retry any failure up to twice.

The exit code is 1 unless the goodput is at least 70 % of the capacity, at most 1 % of the attempts
end in doubt, all writes are served from 2 s after the flood on, and a sample of the acknowledged
writes reads back.
"""
import argparse
import contextlib
import random
import resource
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import flood_report
from flood_bottlenecks import start_on_slow_disks, start_on_slow_links
from flood_clients import VALUE_BYTES, Attempt, Outcome, arrivals, closed_loop, missing, open_loop
from flood_report import Check
from overload import positive
from soak_clients import Failure
from soak_nodes import SHIPPED_TIMING, Node, founders

# By the number of nodes. Six have five times as many links, which would need too much CPU time.
BANDWIDTH_KIB = {"links": {3: 64, 6: 32}, "disks": {3: 512, 6: 512}}
CLIENTS_PER_NODE = (4, 8, 16, 32, 64, 128)
WARM_UP_SECONDS, STEP_SECONDS = 1, 4
LEAST_GAIN, LEVEL_STEPS = 1.05, 2  # so many steps in a row without this gain end the search
LATE_SECONDS = 0.25
SAMPLE = 500


@contextlib.contextmanager
def narrow_cluster(options: argparse.Namespace) -> Iterator[list[Node]]:
    # Beside any timer of its own, a file would get the tests' long `suspect_after`.
    settings = (f"timing: {{request_timeout: {options.request_timeout}s, suspect_after: 2s}}\n"
                if options.request_timeout else SHIPPED_TIMING)
    bandwidth = options.bandwidth * 1024
    with contextlib.ExitStack() as stack:
        root = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="dunlin-flood-")))
        servers = stack.enter_context(
            founders(options.programs / "dunlin", root, options.nodes, options.port))
        yield (start_on_slow_links(stack, servers, settings, bandwidth) if options.slow == "links"
               else start_on_slow_disks(servers, settings, bandwidth, options.preload))


def measure_capacity(options: argparse.Namespace) -> float:
    """The best rate without an error, of twice as many clients in each step."""
    best, level_steps, end = 0.0, 0, WARM_UP_SECONDS + STEP_SECONDS
    with narrow_cluster(options) as nodes:
        for clients in CLIENTS_PER_NODE:
            attempts = closed_loop([node.port for node in nodes], clients, end)
            ends = [one.ended for one in attempts if one.outcome is Outcome.ACKNOWLEDGED]
            rate = sum(WARM_UP_SECONDS <= ended < end for ended in ends) / STEP_SECONDS
            print(f"{clients * len(nodes):6} patient clients: {rate:5.0f} writes a second, "
                  f"{len(attempts) - len(ends)} errors", flush=True)
            if len(ends) < len(attempts):
                break
            level_steps = level_steps + 1 if rate < LEAST_GAIN * best else 0
            best = max(best, rate)
            if level_steps == LEVEL_STEPS:
                break
    if best == 0:
        raise Failure("the cluster does not even serve the fewest clients without an error")
    parts = options.nodes * (options.nodes - 1 if options.slow == "links" else 1)
    if best * VALUE_BYTES > parts * options.bandwidth * 1024:
        raise Failure(f"the {options.slow} are not slowed; is the preload an old one?")
    return best


def read_back(nodes: list[Node], attempts: list[Attempt]) -> Check:
    writes = [one.write for one in attempts if one.outcome is Outcome.ACKNOWLEDGED]
    sample = random.sample(writes, min(SAMPLE, len(writes)))
    lost = missing([node.port for node in nodes], sample)
    return Check(not lost, f"missing: {len(lost)} of {len(sample)} acknowledged writes (none)"
                 + "".join(f" {write.key.decode()}" for write in lost[:5]))


def flood(options: argparse.Namespace, capacity: float) -> list[Check]:
    with narrow_cluster(options) as nodes:
        def cpu_seconds() -> float:
            return time.process_time() + sum(node.cpu_seconds() for node in nodes)

        cpu, began = cpu_seconds(), time.monotonic()
        attempts = open_loop([node.port for node in nodes], arrivals(flood_report.phases(capacity)))
        cores = (cpu_seconds() - cpu) / (time.monotonic() - began)
        late = max(one.began - one.write.due for one in attempts if one.retry == 0)
        print(flood_report.timeline(attempts))
        print(f"Nodes and clients used {cores:.2f} cores. A write was sent at most "
              f"{late * 1000:.0f} ms late.", flush=True)
        if late > LATE_SECONDS:
            print("The clients fell behind, so the figures may show a busy machine. Repeat the "
                  "run, or lower --bandwidth.")
        return [flood_report.goodput(attempts, capacity), flood_report.doubt(attempts),
                flood_report.recovery(attempts), read_back(nodes, attempts)]


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/benchmark --flood", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--programs", type=Path, required=True, metavar="DIR",
                        help="takes dunlin from there, and does not build it")
    parser.add_argument("--slow", choices=BANDWIDTH_KIB, default="links",
                        help="the bottleneck (default links)")
    parser.add_argument("--nodes", type=int, choices=(3, 6), default=3, help="(default 3)")
    parser.add_argument("--bandwidth", type=positive, metavar="KIB",
                        help="a second, for each direction between two nodes (default 64, and 32 "
                        "for six nodes), or for each disk (default 512)")
    parser.add_argument("--preload", type=Path, metavar="FILE",
                        help="slows the disks (default DIR/../tests/libfailing_files.so)")
    parser.add_argument("--request-timeout", type=positive, metavar="SECONDS",
                        help="of the nodes, in place of their default")
    parser.add_argument("--port", type=positive, default=17000, metavar="N",
                        help="nodes and relays use this one and the next 25 (default 17000)")
    options = parser.parse_args()
    options.bandwidth = options.bandwidth or BANDWIDTH_KIB[options.slow][options.nodes]
    options.preload = options.preload or options.programs / "../tests/libfailing_files.so"
    return options


def main() -> None:
    options = read_options()
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
    try:
        capacity = measure_capacity(options)
        print(f"The capacity of {options.nodes} nodes with {options.slow} of {options.bandwidth} "
              f"KiB a second is {capacity:.0f} writes a second.", flush=True)
        checks = flood(options, capacity)
    except (Failure, OSError) as problem:
        sys.exit(f"scripts/benchmark: {problem}")
    for check in checks:
        print(f"{'ok' if check.holds else 'MISSED':7}{check.text}")
    sys.exit(0 if all(check.holds for check in checks) else 1)


if __name__ == "__main__":
    main()
