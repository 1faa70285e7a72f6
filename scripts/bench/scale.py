#!/usr/bin/env python3
"""Measures what procedures cost on real nodes that have ten times more data than cache.

  one    one node with 200 million keys of 100 bytes: load, restart, read, overwrite, scrub
  three  three nodes with 10 million values of 1 KB each, and a tenth more that expire, under a
         steady load: an outage without hints, a lost disk, two backups, a join, a check of all keys

It prints a table of what the nodes have read and written, and exits with 1 if a request fails or a
key is wrong. Reads are system calls. The nodes' SSTables leave the page cache before each row, but
may return meanwhile: to keep that cache small, run this under with_memory.py.
"""
import argparse
import contextlib
import itertools
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

import redis  # type: ignore
from drill_clients import Application, Value, check, load
from drill_machines import PORT, Machines
from soak_clients import Failure

SMALL_KEYS, SMALL_BYTES = 200_000_000, 100
LARGE_KEYS, LARGE_BYTES = 10_000_000, 1000
KEYS_AT_ONCE = 10_000


class Bulk(Mapping[str, Value]):
    """Too many keys for a dictionary."""

    def __init__(self, count: int) -> None:
        self.count = count

    def __len__(self) -> int:
        return self.count

    def __iter__(self) -> Iterator[str]:
        return (f"bulk:{i}" for i in range(self.count))

    def __getitem__(self, key: str) -> Value:
        if not key.startswith("bulk:"):
            raise KeyError(key)
        return Value(int(key[5:]), LARGE_BYTES)


class SizedMachines(Machines):
    settings = ""  # in place of `store` in each node's file

    def spawn(self, name: str) -> None:
        self.edit(name, r"^(store|limits):.*\n(?:[ #].*\n)*", "")
        self.edit(name, r"\Z", self.settings)
        self.edit(name, r"r: 2, w: 2}", "r: 2, w: 2, dw: 0}")
        super().spawn(name)

    def size_for(self, data_bytes: int) -> None:
        memtable = min(32 << 20, max(256 << 10, data_bytes // 300))
        self.settings = (f"store: {{cache: {data_bytes // 10}, memtable: {memtable}}}\n"
                         "limits: {hints: 0, scrub_rate: 1GiB}\n")

    def client(self, name: str) -> redis.Redis:
        password = (self.directory / "admin.password").read_text().strip()
        return redis.Redis(self.hosts[name], PORT, password=password)

    def counters(self) -> dict[int, Counter[str]]:
        found = {}
        for process in self.processes.values():
            words = Path(f"/proc/{process.pid}/io").read_text().replace(":", "").split()
            found[process.pid] = Counter(dict(zip(words[::2], map(int, words[1::2]))))
        return found

    def empty_page_cache(self) -> int:
        """Returns the bytes of all SSTables."""
        size = 0
        for path in self.directory.glob("n*/*.table"):
            with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
                size += os.fstat(file.fileno()).st_size
        return size


@contextlib.contextmanager
def row(machines: SizedMachines, what: str) -> Iterator[list[str]]:
    remarks: list[str] = []
    began, before = time.monotonic(), machines.counters()
    yield remarks
    seconds = time.monotonic() - began
    cost: Counter[str] = Counter()
    for pid, after in machines.counters().items():
        cost += after - before.get(pid, Counter())
    sizes = cost["rchar"], cost["read_bytes"], cost["write_bytes"], machines.empty_page_cache()
    print(f"| {what} | {seconds:.1f} | {cost['syscr']:,} |",
          *(f"{size / 1e6:,.0f} |" for size in sizes), *remarks, "|", flush=True)


def run_one(options: argparse.Namespace, machines: SizedMachines) -> None:
    tenth = max(1, int(SMALL_KEYS * options.size) // 10)
    with socket.socket() as clients, socket.socket() as peers:
        clients.bind(("127.0.0.1", 0))
        peers.bind(("127.0.0.1", 0))
        port, peer_port = clients.getsockname()[1], peers.getsockname()[1]
    machines.hosts["n1"] = "127.0.0.1"
    machines.size_for(10 * tenth * SMALL_BYTES)
    (machines.directory / "n1.yaml").write_text(
        f"node: n1\ndirectory: n1\nlisten: 127.0.0.1:{port}\nlisten_peers: 127.0.0.1:{peer_port}\n"
        "keyspaces: [{dw: 0}]\n")

    def bench(what: str, phase: str, keys: int, requests: int | str) -> None:
        words = options.bin / "bulk_bench", port, phase, keys, requests, SMALL_BYTES
        with row(machines, what) as remarks:
            rate = float(subprocess.check_output(list(map(str, words))).split()[0])
            remarks.append(f"{rate:,.0f} requests a second")

    machines.start("n1")
    for part in range(1, 11):
        bench(f"load to {part * tenth:,} keys", "load", part * tenth, tenth)
    with row(machines, "restart"):
        machines.stop("n1")
        machines.start("n1")
    for phase in "read", "overwrite":
        bench(f"{phase} random keys", phase, 10 * tenth, f"{options.seconds}s")
    with row(machines, "scrub"):
        machines.run(f"cluster scrub --wait --address 127.0.0.1:{port}")


def load_three(machines: SizedMachines, bulk: Bulk, outage: float) -> None:
    """Lifetimes are spread over forty outages, so that keys expire during every procedure."""
    for first in range(0, len(bulk), KEYS_AT_ONCE):
        numbers = range(first, min(first + KEYS_AT_ONCE, len(bulk)))
        lifetime = 1 + int(outage * (2 + first // KEYS_AT_ONCE % 40))
        load(machines, {f"bulk:{i}": bulk[f"bulk:{i}"] for i in numbers})
        load(machines, {f"brief:{i}": Value(i, LARGE_BYTES) for i in numbers[::10]},
             "EX", str(lifetime))


def await_repair(machines: SizedMachines, name: str, keys: Iterable[str]) -> None:
    """DLOCAL asks no other replica, so only anti-entropy can bring the keys."""
    client = machines.client(name)
    for key in keys:
        machines.wait_until(lambda: bool(client.execute_command("DLOCAL", key)),
                            f"{name} has {key}", 1)


def check_bulk(machines: SizedMachines, bulk: Bulk) -> None:
    """In the order of a scan, in which neighbours share their blocks."""
    is_seen = bytearray(len(bulk))
    keys = map(bytes.decode, machines.client("n1").scan_iter("bulk:*", count=1000))
    while some := {key: bulk[key] for key in itertools.islice(keys, KEYS_AT_ONCE)}:
        check(machines, some)
        for value in some.values():
            is_seen[value.seed] = True
    if missing := is_seen.count(False):
        raise Failure(f"a scan misses {missing} keys, such as bulk:{is_seen.index(False)}")


def carry_out(machines: SizedMachines, application: Application, outage: float) -> int:
    """Returns how many requests have failed or were answered wrongly."""
    failures: list[int] = []

    @contextlib.contextmanager
    def procedure(what: str) -> Iterator[None]:
        with row(machines, what) as remarks:
            yield
            machines.wait_until(lambda: machines.is_whole(0), "all copies are there", 1)
            tally = application.take_tally()
            waits = sorted(tally.waits) or [0]
            failures.append(tally.failures.total() + len(tally.wrong))
            remarks.append(f"{failures[-1]} of {tally.requests:,} requests failed; 99th percentile "
                           f"of a batch {1000 * waits[len(waits) * 99 // 100]:.1f} ms")

    with procedure("steady load"):
        time.sleep(outage)
    with procedure(f"an outage of {outage:g} s without hints, and its repair"):
        machines.kill("n3")
        missed = {f"missed:{i}": Value(i, LARGE_BYTES) for i in range(1000)}
        load(machines, missed)
        time.sleep(outage)
        machines.start("n3")
        await_repair(machines, "n3", missed)
    with procedure("a lost disk"):
        machines.lose_disk("n2")
        machines.start("n2")
    for which in "first", "second":
        with procedure(f"the {which} backup"):
            machines.run("backup create backups $A")
    shutil.rmtree(machines.directory / "backups")
    with procedure(f"a join, and {outage:g} s to free space"):
        name = machines.add("d")
        machines.run(f"cluster place {name} --rack d $A")
        machines.run("cluster commit --wait $A")
        machines.members.append(name)
        time.sleep(outage)
    return sum(failures)


def run_three(options: argparse.Namespace, machines: SizedMachines) -> None:
    bulk = Bulk(max(1, int(LARGE_KEYS * options.size)))
    machines.size_for(len(bulk) * LARGE_BYTES)
    machines.found("abc")
    with row(machines, f"load {len(bulk):,} values on three nodes"):
        load_three(machines, bulk, options.outage)
    application = Application(machines, bulk, options.rate)
    application.start()
    try:
        failed = carry_out(machines, application, options.outage)
    finally:
        application.end()
    with row(machines, "every key without a lifetime is right"):
        check_bulk(machines, bulk)
        check(machines, application.acknowledged())
    if failed > 0:
        raise Failure(f"{failed} requests have failed")


RUNS = {"one": run_one, "three": run_three}


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("bin", type=lambda text: Path(text).resolve(), help="has dunlin and bulk_bench")
    add("--size", type=float, default=1, help="multiplies the numbers of keys (default 1)")
    add("--runs", nargs="+", choices=RUNS, default=list(RUNS), help="by default both")
    add("--rate", type=int, default=1000, help="requests a second of the load (default 1000)")
    add("--outage", type=float, default=60, help="seconds that a node is down (default 60)")
    add("--seconds", type=int, default=60, help="of reads, and of overwrites (default 60)")
    add("--patience", type=float, default=3600, help="seconds for one step (default 3600)")
    add("--dir", type=Path, help="where the nodes live (default: in TMPDIR)")
    options = parser.parse_args()
    if min(options.size, options.rate, options.outage, options.seconds) <= 0:
        parser.error("--size, --rate, --outage and --seconds must be positive")
    return options


def main() -> int:
    options = read_options()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the nodes end too
    directory = Path(tempfile.mkdtemp(prefix="dunlin-scale-", dir=options.dir)).resolve()
    print("| step | seconds | reads | MB read | MB from the disk | MB written | MB stored | |\n"
          "| --- | ---: | ---: | ---: | ---: | ---: | ---: | --- |")
    try:
        for name in options.runs:
            machines = SizedMachines(options.bin / "dunlin", directory / name, options.patience)
            with machines:
                RUNS[name](options, machines)
            shutil.rmtree(machines.directory)
    except (Failure, OSError, subprocess.CalledProcessError, KeyboardInterrupt) as failure:
        print(f"scale: {str(failure) or 'stopped'}\nData and logs are kept in {directory}",
              file=sys.stderr)
        return 1
    directory.rmdir()
    return 0


if __name__ == "__main__":
    sys.exit(main())
