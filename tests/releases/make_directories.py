#!/usr/bin/env python3
"""Has the program of a release write the directories that open_directories_test.py opens.

    tests/releases/make_directories.py path/to/that/dunlin tests/releases/0.3

Run it once for each release, and commit what it leaves:

    single/n1       one node after kill -9: tables, a log that was not flushed, and a checkpoint
    cluster/n1..n4  n4 was killed first, so the others keep hints; n1 was stopped, the rest killed
    keys.json       the values of every key, as that release read them
"""
import json
import os
import shutil
import signal
import sys
import tempfile

from nodes import Cluster, Node, until


def write(node: Node, prefix: str, count: int) -> list[str]:
    """Values, overwritten values, tombstones, siblings, and a value beside a tombstone."""
    keys = [f"{prefix}:{i}" for i in range(count)]
    for i, key in enumerate(keys):
        if i % 10 < 7:
            node.ask("SET", key, f"\0\r\n\xff{key}" * (i % 8))
        if i % 10 == 5:
            node.ask("SET", key, "again")
        elif i % 10 == 6:
            node.ask("DEL", key)
        elif i % 10 > 6:
            context = node.ask("DSET", key, "", "a")
            node.ask("DSET", key, "", "b")
            if i % 10 == 9:
                node.ask("DDEL", key, context)
    return keys


def read(node: Node, keys: list[str]) -> dict[str, list[str]]:
    return {key: node.values(key) for key in keys}


def make_single(cluster: Cluster) -> dict[str, dict[str, list[str]]]:
    node = cluster.nodes[0]
    cluster.start()
    early = read(node, write(node, "early", 60))
    node.ask("DCHECKPOINT", "CREATE")
    late = write(node, "late", 20)
    node.ask("DEL", "early:1")
    return {"checkpoint": early, "single": read(node, [*early, *late])}


def make_cluster(cluster: Cluster) -> dict[str, dict[str, list[str]]]:
    first, last = cluster.nodes[0], cluster.nodes[-1]
    cluster.start()
    until("all are in sync", lambda: cluster.total("partitions_not_held") == 0)
    keys = write(first, "early", 60) + write(first, "log:early", 20)
    last.stop(signal.SIGKILL)
    until("n4 is missed", lambda: all("fail" in node.ask("CLUSTER", "NODES")
                                      for node in cluster.nodes[:-1]))
    keys += write(first, "late", 20)
    for i in (1, 2, 3, 4):
        first.ask("DEL", f"early:{i}")
    until("there are hints", lambda: cluster.total("hints_pending") >= 10)
    values = read(first, keys)
    first.stop()
    return {"cluster": values}


def main(dunlin: str, target: str) -> None:
    values = {}
    for name, count, make in (("single", 1, make_single), ("cluster", 4, make_cluster)):
        with tempfile.TemporaryDirectory() as folder:
            cluster = Cluster(os.path.abspath(dunlin), folder, count)
            try:
                values.update(make(cluster))
            finally:
                cluster.close()
            shutil.copytree(folder, f"{target}/{name}",
                            ignore=shutil.ignore_patterns("*.yaml", "*.notes", "lock"))
    with open(f"{target}/keys.json", "w") as file:
        json.dump(values, file, separators=(",", ":"))
        file.write("\n")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2])
