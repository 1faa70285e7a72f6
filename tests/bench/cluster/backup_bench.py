#!/usr/bin/env python3
"""Times import, backup, restore and export on loopback, and compares every key at the end.

    tests/bench/cluster/backup_bench.py build/release/bin/dunlin KEYS VALUE_BYTES

Three nodes are backed up while a client writes, and destroyed; five others are restored.
"""
import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../../server/tools"))
from real_cluster import DUNLIN, SHIPPED_TIMING, Cluster, ask_all, encode  # noqa: E402


def node_seconds(cluster: Cluster) -> float:
    ticks = 0
    for process in cluster.processes.values():
        with open(f"/proc/{process.pid}/stat") as stat:
            ticks += sum(map(int, stat.read().split()[13:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def measure(cluster: Cluster, *words: str) -> None:
    before, began = node_seconds(cluster), time.monotonic()
    process = subprocess.Popen([DUNLIN, *words, "--address", cluster.address])
    _, status, usage = os.wait4(process.pid, 0)
    assert status == 0
    print(f"    {time.monotonic() - began:.1f} s; processor: tool "
          f"{usage.ru_utime + usage.ru_stime:.2f} s, nodes {node_seconds(cluster) - before:.2f} s; "
          f"tool's memory {usage.ru_maxrss >> 10} MiB", flush=True)


def digest(path: str) -> int:
    """Of the benchmark's keys and their values, in whatever order."""
    total = 0
    with open(path, "rb") as file:
        while line := file.readline():
            words = [file.read(int(file.readline()[1:]) + 2) for _ in range(int(line[1:]))]
            if words[1].startswith(b"key:"):
                total += int.from_bytes(hashlib.sha256(words[1] + words[2]).digest())
    return total


def start(stack: ExitStack, directory: str, count: int) -> Cluster:
    cluster = stack.enter_context(Cluster(directory, count, SHIPPED_TIMING))
    cluster.start()
    return cluster


def write_until(stop: threading.Event, port: int) -> None:
    while not stop.wait(0.01):
        ask_all(port, [("SET", b"load:" + os.urandom(8), "x") for _ in range(10)])


def main(keys: int, size: int) -> None:
    with ExitStack() as stack:
        top = stack.enter_context(tempfile.TemporaryDirectory())
        with open(f"{top}/in", "wb") as file:
            file.writelines(encode("SET", f"key:{i}", os.urandom(size)) for i in range(keys))
        old = start(stack, f"{top}/old", 3)
        measure(old, "import", f"{top}/in")
        time.sleep(15)  # for compaction, whose time is not the backup's
        stop = threading.Event()
        writer = threading.Thread(target=write_until, args=(stop, old.port), daemon=True)
        writer.start()
        measure(old, "backup", "create", f"{top}/backups")
        stop.set()
        writer.join()
        measure(old, "backup", "create", f"{top}/backups")
        old.kill()
        shutil.rmtree(old.directory)
        new = start(stack, f"{top}/new", 5)
        measure(new, "backup", "restore", f"{top}/backups/backup-000001")
        measure(new, "export", f"{top}/out")
        assert digest(f"{top}/in") == digest(f"{top}/out"), "the restored cluster differs"
        print("every key is the same")


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
