#!/usr/bin/env python3
"""Runs each cell of the first table of docs/guarantees.md as a scenario on three nodes.

    tests/harness/commands/guarantees_test.py docs/guarantees.md build/release/bin

The settings and the expected answers come from the page. A "no" needs a run that breaks the claim.
"""
import pathlib
import re
import tempfile
import unittest

from tutorial_test import PAGE, run

N1_CUT_OFF = "{at: 2s, kind: partition, groups: [n1, rest]}"
OWNER = "n3"  # of k0, among 64 partitions
WRITE = "at: 3100ms, node: n1, set: k0, reply: ok"


def simulate(settings, scenario):
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "claim.yaml").write_text(
            f"name: claim\nduration: 14s\n"
            f"cluster: {{nodes: 3, partitions: 64, keyspace: {{{settings}}}}}\n"
            f"disk: {{unsynced: lost}}\n{scenario}\n")
        return run("dunlin-sim run claim.yaml --jobs 1", directory)


def scripted(faults, *operations):
    """One client sends exactly these operations, after a write that shows the cluster to be up."""
    listed = ", ".join(f"{{client: client1, {operation}}}"
                       for operation in ("at: 1s, set: k9, reply: ok", *operations))
    return (f"clients: [{{failover: false, context: none}}]\nfaults: [{faults}]\n"
            f"operations: [{listed}]\n")


def expecting(figure, bounds):
    return f"expect: {{figures: [{{figure: {figure}, {bounds}}}]}}"


def slow(source, target, latency):
    return f"{{at: 2s, kind: link, from: {source}, to: {target}, link: {{latency: {latency}}}}}"


def serving(fault):
    return {answer: [scripted(fault, f"at: 10s, node: n1, set: k0, reply: {written}",
                              f"at: 10s, node: n1, get: k9, reply: {read}")]
            for answer, written, read in (("yes", "ok", "value"),
                                          ("no", "UNAVAILABLE", "UNAVAILABLE"))}


def reading(faults, at):
    """Whether n3 finds a write that n1 has acknowledged."""
    return {answer: [scripted(faults, WRITE, f"at: {at}, node: n3, get: k0, reply: {reply}")]
            for answer, reply in (("yes", "value"), ("no", "nil"))}


def freshness():
    """n3 gets the write late. In the harder case it misses it, and n2 then loses power."""
    late = reading(slow("n3", "n1 n2", "100ms"), "3100ms")
    lost = reading("{at: 2s, for: 2s, kind: crash, nodes: n3}, "
                   "{at: 3200ms, kind: crash, nodes: n1}, "
                   "{at: 3200ms, for: 1s, kind: crash, how: power, nodes: n2}", "12s")
    return {"no": late["no"], "yes": late["yes"] + lost["yes"]}


def disk_loss():
    """n1 loses its disk under load, with whatever it was still sending."""
    wipe = ("clients: [{count: 8, nodes: n1, start: 2s, stop: 4s, think_time: 50ms, keys: 1000,"
            " mix: {set: 1}}]\n"
            f"faults: [{slow('n1', 'n2 n3', '100ms')}, {{at: 4s, kind: disk_wipe, nodes: n1}},"
            " {at: 4s, kind: cut, from: n1, to: n2 n3}]\n"
            "reaches: [{figure: writes, at_least: 10}]\n")
    return {"yes": [wipe + expecting("writes_lost", "at_most: 0")],
            "no": [wipe + expecting("writes_lost", "at_least: 1")]}


def one_winner():
    """n1 and n2 both reach n3 but not each other, so both act as the owner of some keys."""
    contest = ("network: {link: {latency: 5ms}}\n"
               "faults: [{at: 1s, kind: partition, groups: [n1, n2]}]\n"
               "clients: [{application: lock, ttl: 1m, hold: 1m, count: 60, keys: 8, start: 10s,"
               " stop: 11s, think_time: 100ms}]\n"
               "reaches: [{figure: locks_granted, at_least: 4}]\n")
    return {"yes": [contest + expecting("locks_held_twice", "at_most: 0")],
            "refused": [scripted("", "at: 2s, setnx: k0, reply: REFUSED")]}


def expiry():
    """Only the clock of the key's owner has passed the deadline."""
    return {answer: [scripted(f"{{at: 4s, kind: clock_step, nodes: {OWNER}, by: 6s}}",
                              f"{WRITE}, ttl: 5s", f"at: 5s, node: {OWNER}, get: k0, reply: nil",
                              f"at: 5s, node: n1, get: k0, reply: {reply}")]
            for answer, reply in (("yes", "nil"), ("no", "value"))}


def write_taking(fault, node, milliseconds):
    bounds = f"at_least: {milliseconds}ms, at_most: {milliseconds + 19}ms"
    return (scripted(fault, f"at: 3100ms, node: {node}, set: k0, reply: ok")
            + expecting("write_microseconds_max", bounds))


def round_trips():
    def taking(count, node="n1"):
        return [write_taking(slow("all", "all", "10ms"), node, 20 * count)]
    return {"0": taking(0), "1": taking(1), "2": taking(2),
            "2, and one more to reach the key's owner": taking(2, OWNER) + taking(3)}


def syncing():
    write = scripted("{at: 2s, kind: disk, nodes: all, disk: {sync_latency: 100ms}}", WRITE)
    return {"yes": [write + expecting("write_microseconds_max", "at_least: 100ms")],
            "no": [write + expecting("write_microseconds_max", "at_most: 20ms")]}


# For each row of the table, and each answer in it: the scenarios that must pass.
CLAIMS = {
    "reads and writes work with one node down": serving("{at: 2s, kind: crash, nodes: n3}"),
    "reads and writes work with two nodes down": serving("{at: 2s, kind: crash, nodes: n2 n3}"),
    "a node that is cut off from the others keeps serving": serving(N1_CUT_OFF),
    "a read sees every acknowledged write": freshness(),
    "an acknowledged write survives the loss of one disk": disk_loss(),
    "it survives a power loss of all nodes at once":
        reading("{at: 3200ms, for: 1s, kind: crash, how: power, nodes: all}", "12s"),
    "only one client wins `SET NX`, even during faults": one_winner(),
    "`WATCH` works": {"yes, on one key": [scripted("", "at: 2s, watch: k9, reply: ok")],
                      "refused": [scripted("", "at: 2s, watch: k9, reply: error")]},
    "an expired key stays absent, even if clocks differ": expiry(),
    "`DSET` keeps concurrent writes as siblings": {
        "yes": [scripted("", "at: 2s, node: n1, put: k0", "at: 2s, node: n2, put: k0",
                         "at: 3s, read: k0") + expecting("siblings_max", "at_least: 2")],
        "refused": [scripted("", "at: 2s, put: k0, reply: REFUSED")]},
    "round trips between nodes for a `SET`": round_trips(),
    "a write waits for a disk sync": syncing(),
}


def rows_of(table):
    return [[cell.strip() for cell in line.split("|")[1:-1]] for line in table.splitlines()[2:]]


class FirstScreen(unittest.TestCase):
    def test_each_cell_is_what_three_nodes_do(self):
        tables = re.findall(r"(?:^\|.*\n)+", pathlib.Path(PAGE).read_text(), re.M)
        rows = rows_of(tables[0])[1:]  # the first row is advice
        keyspaces = rows_of(tables[1])
        self.assertEqual([row[0] for row in rows], list(CLAIMS))
        self.assertEqual(re.findall(r"\[(.*?)\]", tables[0]), [name for name, _ in keyspaces])
        for claim, *answers in rows:
            for (name, settings), answer in zip(keyspaces, answers, strict=True):
                with self.subTest(claim=claim, keyspace=name):
                    for scenario in CLAIMS[claim][answer]:
                        code, printed = simulate(settings.strip("`"), scenario)
                        self.assertEqual(code, 0, f"\n{scenario}\n{printed}")
                        self.assertIn("1 passed", printed)


if __name__ == "__main__":
    unittest.main()
