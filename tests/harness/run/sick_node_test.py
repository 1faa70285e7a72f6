#!/usr/bin/env python3
"""One sick node stops nothing, whatever the operator does meanwhile.

Generates a scenario for each state of n3, procedure, keyspace and load, with default timers. From
15 s after the fault, 99 % of the requests to the sound nodes must be answered, and the procedure
must end while n3 is still sick. The operator follows docs/runbook.md#working-around-a-sick-node.

Equal disks fill together, so all nodes may be sick as well. Then reads must be answered, and the
cluster must still be able to grow. After a stall of all disks, everything must work again.

Sentinel and cluster clients may use any node. They must leave n3 if it cannot serve them, so each
loses no more than those 15 s of requests.

Usage: sick_node_test.py DUNLIN_SIM [DIRECTORY]. With a directory, the files are only written there.
"""

import itertools
import json
import pathlib
import subprocess
import sys
import tempfile

FAULT, JUDGED, PROCEDURE, END = 5, 20, 25, 70


def at(second, kind, **more):
    return {"at": f"{second}s", "kind": kind, **more}


def disk(**settings):
    return at(FAULT, "disk", nodes="n3", disk=settings)


STATES = {
    "dead": at(FAULT, "crash", nodes="n3", how="power"),
    "frozen": at(FAULT, "pause", nodes="n3"),
    "full": disk(capacity="1000KiB", reports_free_space=True),
    "hung": disk(sync_latency=f"{END}s"),
    "slow": disk(sync_latency="700ms", write_latency="20ms", read_latency="20ms"),
    "refilled": at(FAULT, "disk_wipe", nodes="n3", **{"for": f"{PROCEDURE - FAULT - 1}s"}),
    "memory": at(FAULT, "short_memory", nodes="n3"),
    "clock": at(FAULT, "clock_step", nodes="n3", by="10m"),
}
EVERYWHERE = {"nodes": "n1 n2 n3"}
READ_ONLY = {"allfull": STATES["full"] | EVERYWHERE, "allmemory": STATES["memory"] | EVERYWHERE}
STATES |= READ_ONLY | {"allstalled": disk(sync_latency="7s") | EVERYWHERE | {"for": "2s"}}
SYMPTOMS = {"full": "slow_node_steps_back", "hung": "disk_stalled"}
# These cannot store a new cluster map. The commands say so, and name the way out: to do without n3.
SILENT = {"dead", "frozen", "hung"}
# With these, `dunlin cluster health` lets a sound node stop; after a refill, once that is over.
HEALTHY = {"slow", "clock", "refilled", "allstalled"}
PROCEDURES = ["nothing", "join", "grow", "replace", "remove", "backup", "restart"]
KEYSPACES = {
    "default": {},
    "strict": {"dw": 2, "sloppy": False, "strict": True},
    "linearizable": {"linearizable": True},
}
LOADS = {
    "quiet": [{"rate": "1/2", "gaps": "even", "keys": 6, "mix": {"get": 1, "incr": 3}}],
    "busy": [
        {"rate": 10, "keys": 30, "mix": {"get": 2, "incr": 2, "reset": 1, "remove": 1}},
        {"rate": 3, "keys": 10, "value_size": "8KiB", "mix": {"get": 1, "set": 2}},
    ],
}
HABITS = ["sentinel_events", "sentinel_random", "sentinel_first", "cluster"]
CUT_OFF = {f"{node}cutoff": at(FAULT, "partition", groups=[node, "rest"]) for node in ("n1", "n3")}


def move(state, procedure):
    start = PROCEDURE + (10 if state == "hung" else 0)
    steps = [at(JUDGED, "crash", nodes="n3")] if state == "hung" else []
    if procedure == "replace":
        return steps + [at(start, "replace", **{"from": "n3", "to": "n4"})]
    if procedure == "grow":
        return [at(start, "arrive", nodes="n4")]
    if procedure == "remove":
        return steps + [at(start, "leave", nodes="n3")]
    if state in SILENT:
        steps.append(at(FAULT + 1, "plan_leave", nodes="n3"))
    return steps + [at(start, "join", nodes="n4")]


def witness(procedure):
    """A fault that harms nothing. It fails the run unless the move ends before n3 is healed."""
    when = {"mark": "move_ended", "node": "n1" if procedure == "remove" else "n4"}
    return at(PROCEDURE, "clock_step", nodes="n1", by="1ms", when=when)


def steps_of(state, procedure):
    if procedure == "backup":
        return [at(PROCEDURE, "backup", nodes="n1")]
    if procedure == "restart" and state in READ_ONLY:
        down = {"for": "2s"}
        return [at(PROCEDURE, "stop", nodes="n2", **down), at(35, "crash", nodes="n3", **down)]
    if procedure == "restart" and state in HEALTHY:
        return [at(PROCEDURE + 25, "stop", nodes="n2", **{"for": "5s"})]
    if procedure == "restart":
        if state == "dead":
            return [at(PROCEDURE, "restart", nodes="n3")]
        return [at(PROCEDURE, "crash", nodes="n3", **{"for": "5s"})]
    if (state, procedure) == ("allfull", "remove"):
        return move(state, procedure)  # it can end only if the others have room for n3's keys
    return [] if procedure == "nothing" else [*move(state, procedure), witness(procedure)]


def clients_of(state, load, nodes):
    data = {"keys": 300, "value_size": "2KiB", "values": "random", "key_prefix": "data"}
    groups = [{"name": "loader", "count": 8, "preload": True, "nodes": nodes, **data}]
    for name, group in zip(["small", "large"], LOADS[load]):
        group = {"count": 6, "nodes": nodes, "key_prefix": name, "values": "random", **group}
        groups.append({"name": "early" + name, "start": "1s", "stop": f"{JUDGED}s", **group})
        if state in READ_ONLY:
            group |= {**data, "mix": {"get": 1}}
        groups.append({"name": name, "start": f"{JUDGED}s", **group})
    return groups


def share_of(state, procedure, keyspace, load):
    if load == "quiet":
        return "100%"  # of fewer than 100 requests
    # While n2 is down, each majority waits for the slow disk. The runbook warns of this.
    return "90%" if (state, procedure, keyspace) == ("slow", "restart", "linearizable") else "99%"


def scenario(state, procedure, keyspace, load):
    clients = clients_of(state, load, "n1" if procedure == "restart" else "n1 n2")
    # The simulated operator asks any node, and waits 15 s each time that it is the frozen one.
    end = END + 60 * (state == "frozen" and procedure in ("join", "replace", "remove"))
    share = share_of(state, procedure, keyspace, load)
    figures = [
        {"figure": "faults_without_effect", "at_most": 0},
        {"figure": "writes_lost", "at_most": 0},
    ]
    if procedure == "backup":
        figures.append({"figure": "backups", "at_least": 1})
    return {
        "name": f"{state}_{procedure}_{keyspace}_{load}",
        "duration": f"{end}s",
        "converge_within": "10m",
        "cluster": {
            "nodes": 4 if procedure in ("join", "grow", "replace") else 3,
            "auto_commit_after": "2s" if procedure == "grow" else "0",
            "founders": 3,
            "partitions": 16,
            "keyspace": KEYSPACES[keyspace],
            "store": {"memtable": "64KiB", "log_segment": "64KiB", "table": "32KiB"},
        },
        "clients": clients,
        "faults": [STATES[state], *steps_of(state, procedure)],
        "expect": {
            "figures": figures,
            **({"marks": [SYMPTOMS[state]]} if state in SYMPTOMS else {}),
            "objectives": [{"clients": c["name"], "at_least": share} for c in clients[2::2]],
        },
    }


def with_discovery(state, keyspace, habit):
    content = scenario("dead" if state in CUT_OFF else state, "nothing", keyspace, "busy")
    load = {**LOADS["busy"][0], "start": "1s", "discovery": habit, "failover": False, "retries": 0}
    if state in READ_ONLY:
        load["mix"] = {"get": 1}
    groups = [{"name": name, "key_prefix": name, **load} for name in "abcdef"]
    share = f"{100 - 100 * (JUDGED - FAULT) // END}%"
    content["name"] = f"{state}_{habit}_{keyspace}"
    content["cluster"]["redirects"] = "all"  # 16 partitions are too few to tell a cluster client
    content["clients"][1:] = groups
    content["faults"] = [(STATES | CUT_OFF)[state]]
    content["expect"]["objectives"] = [{"clients": g["name"], "at_least": share} for g in groups]
    return content


def scenarios():
    for cell in itertools.product(STATES, PROCEDURES, KEYSPACES, LOADS):
        if not (cell[0] in SILENT and cell[1] == "grow"):  # that waits for every member, by design
            yield scenario(*cell)
    for cell in itertools.product(STATES | CUT_OFF, ["default", "linearizable"], HABITS):
        yield with_discovery(*cell)


def write_all(directory):
    for content in scenarios():
        pathlib.Path(directory, content["name"] + ".yaml").write_text(json.dumps(content, indent=1))


def main():
    if len(sys.argv) > 2:
        write_all(sys.argv[2])
        return 0
    with tempfile.TemporaryDirectory() as directory:
        write_all(directory)
        return subprocess.run([sys.argv[1], "run", directory, "--quiet"], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
