#!/usr/bin/env python3
"""Has the program of a release write the directories that open_directories_test.py opens.

    tests/releases/make_directories.py path/to/that/dunlin tests/releases/0.3/at7
    tests/releases/make_directories.py path/to/that/dunlin tests/releases/0.3/at6 tests/releases/0.2

A new cluster has the program's newest version. For an older one, name stored directories at that
version last: the program starts on them and deletes their keys. Run it once for each release and
cluster version, and commit what it leaves:

    single/n1       one node after kill -9: tables, a log that was not flushed, and a checkpoint
    cluster/n1..n4  n4 was killed first, so the others keep hints; n1 was stopped, the rest killed
    backups         one backup of that cluster, from before n4 was killed
    keys.json       the values of every key, as that release read them; deadlines; the version

A target with one of the following names gets a killed cluster of four in that state, for
migration_test.py, and `state.json` with its keys and version:

    tests/releases/make_directories.py path/to/that/dunlin tests/releases/0.8/waiting_move

    chosen_map      a weight and a keyspace were changed. Name stored directories at version 8 last
    waiting_move    n4 is being removed, and the move waits for n3, which is down
    reported_loss   n2 and n3 have lost their disks at once, and nobody has accepted that
"""
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from typing import Any, Optional

from nodes import (CONSENSUS_VERSION, DATABASES_VERSION, OTHER_DATABASE, TYPES_VERSION, YEAR_3000,
                   Cluster, Node, until)

DEADLINES = {"typed:lasting": YEAR_3000, "typed:prolonged": YEAR_3000 + 1,
             "typed:window": YEAR_3000 + 2, "cas:lock": YEAR_3000 + 3, "cas:hash": YEAR_3000 + 4}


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


def await_sync(cluster: Cluster) -> None:
    for figure in ("partitions_to_convert", "hints_pending", "partitions_not_held"):
        until(f"{figure} is 0", lambda: cluster.total(figure) == 0)
    for node in cluster.nodes:
        until(f"{node.name} is ready", lambda: "serves_clients:yes" in node.ask("INFO"))


def count(nodes: list[Node]) -> None:
    for node in nodes:
        if node.figure("cluster_version") >= TYPES_VERSION:
            node.ask("INCRBY", "typed:hits", 5)
            node.ask("DECR", "typed:hits")
            node.ask("INCR", "typed:window")


def write_in_several_lives(cluster: Cluster) -> list[str]:
    """Keys that name several actors of one node; deadlines and counters where they exist."""
    first = cluster.nodes[0]
    for life in range(3):
        first.stop()
        cluster.start(first)
        await_sync(cluster)
        first.ask("DSET", "rewritten", first.ask("DGET", "rewritten")[0], f"life {life}")
        count(cluster.nodes)
    if first.figure("cluster_version") < TYPES_VERSION:
        return ["rewritten"]
    first.ask("SET", "typed:lasting", "v", "PXAT", DEADLINES["typed:lasting"])
    first.ask("SET", "typed:prolonged", "v", "EX", 1000)
    for key in ("typed:prolonged", "typed:window"):
        first.ask("PEXPIREAT", key, DEADLINES[key])
    first.ask("SET", "typed:persisted", "v", "EX", 1000)
    first.ask("PERSIST", "typed:persisted")
    first.ask("SET", "typed:expired", "v", "PX", 1)
    until("it has expired", lambda: first.ask("GET", "typed:expired") is None)
    return ["rewritten", "typed:hits", "typed:persisted", "typed:expired", "typed:lasting",
            "typed:prolonged", "typed:window", *write_large_values(first),
            *write_to_other_database(first)]


def write_to_other_database(node: Node) -> list[str]:
    if node.figure("cluster_version") < DATABASES_VERSION:
        return []
    keys = [f"{OTHER_DATABASE}{i}" for i in range(3)]
    for key, value in zip(keys, ("deleted", "small", "large" * 500)):
        node.ask_other_database("SET", key, value)
    node.ask_other_database("DEL", keys[0])
    return keys


def write_large_values(node: Node) -> list[str]:
    """They go to value tables, where two of them become garbage."""
    if node.figure("cluster_version") < CONSENSUS_VERSION:
        return []
    keys = [f"large:{i}" for i in range(6)]
    for key in keys:
        node.ask("SET", key, key * 320)
    node.ask("SET", keys[0], "short")
    node.ask("DEL", keys[1])
    return keys


def write_linearizable_keys(node: Node) -> list[str]:
    if node.figure("cluster_version") < CONSENSUS_VERSION:
        return []
    commands: list[tuple[Any, ...]] = [
        ("SET", "cas:lock", "mine", "NX", "PXAT", DEADLINES["cas:lock"]),
        ("SET", "cas:released", "mine", "NX"), ("DELIFEQ", "cas:released", "mine"),
        ("INCRBY", "cas:token", 7),
        ("HSET", "cas:hash", "name", "\0\xff", "gone", "", "visits", 3),
        ("HDEL", "cas:hash", "gone"), ("PEXPIREAT", "cas:hash", DEADLINES["cas:hash"]),
        ("HSET", "cas:hash:large", "text", "long " * 450),
        ("SADD", "cas:set", "a", "b", "", "gone"), ("SREM", "cas:set", "gone")]
    if node.figure("cluster_version") >= DATABASES_VERSION:
        commands += [("ZADD", "cas:sorted", "0.1", "a", "-inf", "", 7, "\0\xff", 2, "gone"),
                     ("ZREM", "cas:sorted", "gone")]
    for command in commands:
        node.ask(*command)
    return sorted({command[1] for command in commands})


def make_single(cluster: Cluster, _target: str) -> dict[str, Any]:
    node = cluster.nodes[0]
    early = read(node, write_in_several_lives(cluster) + write(node, "early", 60))
    node.ask("DCHECKPOINT", "CREATE")
    late = write(node, "late", 20)
    node.ask("DEL", "early:1")
    count([node])
    return {"checkpoint": early, "single": read(node, [*early, *late])}


def make_cluster(cluster: Cluster, target: str) -> dict[str, Any]:
    first, last = cluster.nodes[0], cluster.nodes[-1]
    keys = write_in_several_lives(cluster) + write_linearizable_keys(first)
    keys += write(first, "early", 60) + write(first, "log:early", 20)
    subprocess.run([cluster.program, "backup", "create", f"{target}/backups", "--address",
                    first.clients], check=True)
    os.remove(f"{target}/backups/lock")
    facts = {"backup": read(first, keys), "version": first.figure("cluster_version"),
             "deadlines": {key: DEADLINES[key] for key in keys if key in DEADLINES}}
    last.stop(signal.SIGKILL)
    until("n4 is missed", lambda: all("fail" in node.ask("CLUSTER", "NODES")
                                      for node in cluster.nodes[:-1]))
    keys += write(first, "late", 20)
    for i in (1, 2, 3, 4):
        first.ask("DEL", f"early:{i}")
    count(cluster.nodes[:-1])
    until("there are hints", lambda: cluster.total("hints_pending") >= 10)
    values = read(first, keys)
    first.stop()
    return {"cluster": values, **facts}


def make_chosen_map(cluster: Cluster) -> dict[str, list[str]]:
    first = cluster.nodes[0]
    keys = write(first, "early", 30) + write(first, "log:early", 10)
    cluster.command("cluster", "weight", "n1", "3")
    cluster.command("cluster", "keyspace", "log", "n=3", "r=2", "w=2")
    cluster.command("cluster", "commit", "--wait")
    await_sync(cluster)
    return read(first, keys + write(first, "late", 10))


def make_waiting_move(cluster: Cluster) -> dict[str, list[str]]:
    first, _, third, _ = cluster.nodes
    keys = write(first, "early", 60) + write_linearizable_keys(first)
    third.stop(signal.SIGKILL)
    until("n3 is missed", lambda: "fail" in first.ask("CLUSTER", "NODES"))
    cluster.command("cluster", "remove", "n4")
    cluster.command("cluster", "commit", "--wait", "5s", code=3)
    keys += write(first, "late", 20)
    for i in (1, 2, 3, 4):
        first.ask("DEL", f"early:{i}")
    return read(first, keys)


def make_reported_loss(cluster: Cluster) -> dict[str, list[str]]:
    """Each key has three replicas, except in the keyspace `log`: some of its keys are lost."""
    first, *unlucky, _ = cluster.nodes
    keys = write(first, "early", 30) + write(first, "log:early", 30)
    until("all replicas have them", lambda: cluster.total("hints_pending") == 0)
    cluster.stop()
    for node in unlucky:
        shutil.rmtree(node.directory)
    cluster.start()
    await_sync(cluster)
    until("both report it", lambda: all(node.figure("partitions_with_losses") for node in unlucky))
    cluster.stop()
    cluster.start()
    await_sync(cluster)
    return read(first, keys)


STATES = {"chosen_map": make_chosen_map, "waiting_move": make_waiting_move,
          "reported_loss": make_reported_loss}


def start_empty(cluster: Cluster, folder: str, earlier: Optional[str]) -> None:
    if earlier is not None:
        shutil.copytree(earlier, folder, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("checkpoint-*"))
    cluster.start()
    await_sync(cluster)
    for node in cluster.nodes:
        has_databases = node.figure("cluster_version") >= DATABASES_VERSION
        for ask in [node.ask, node.ask_other_database] if has_databases else [node.ask]:
            for key in ask("SCAN", 0, "COUNT", 10000)[1]:
                ask("DEL", key)
    until("no key is left", lambda: cluster.total("keys_held") + cluster.total("tombstones") == 0)


def keep_directories(folder: str, target: str) -> None:
    shutil.copytree(folder, target, ignore=shutil.ignore_patterns("*.yaml", "n?.log", "lock"))


def keep_facts(facts: dict[str, Any], path: str) -> None:
    with open(path, "w") as file:
        json.dump(facts, file, separators=(",", ":"))
        file.write("\n")


def make_state(dunlin: str, target: str, earlier: Optional[str] = None) -> None:
    settings_version = int(earlier.rpartition("/at")[2]) if earlier else DATABASES_VERSION
    with tempfile.TemporaryDirectory() as folder:
        with Cluster(os.path.abspath(dunlin), folder, 4, settings_version, "2s") as cluster:
            start_empty(cluster, folder, earlier and f"{earlier}/cluster")
            facts = {"version": cluster.nodes[0].figure("cluster_version"),
                     "keys": STATES[os.path.basename(target)](cluster),
                     "losses": cluster.total("partitions_with_losses")}
        keep_directories(folder, target)
    keep_facts(facts, f"{target}/state.json")


def make_version(dunlin: str, target: str, earlier: Optional[str] = None) -> None:
    values = {}
    version = int(target.rpartition("/at")[2])
    os.makedirs(target)
    for name, size, make in (("single", 1, make_single), ("cluster", 4, make_cluster)):
        with tempfile.TemporaryDirectory() as folder:
            with Cluster(os.path.abspath(dunlin), folder, size, version, "2s") as cluster:
                start_empty(cluster, folder, earlier and f"{earlier}/{name}")
                values.update(make(cluster, target))
            keep_directories(folder, f"{target}/{name}")
    keep_facts(values, f"{target}/keys.json")


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    (make_state if os.path.basename(sys.argv[2]) in STATES else make_version)(*sys.argv[1:])
