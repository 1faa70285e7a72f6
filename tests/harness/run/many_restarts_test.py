"""Restarts do not wear a key out.

Every start draws a new actor. A vector has room for 256, and release 0.3 refused a counter's
1,025th. The scenarios are generated, because they have a fault for each restart.
"""
import subprocess
import sys
import tempfile


def restarts(count, milliseconds, node="n1"):
    return "".join(
        f"  - {{at: {1000 + milliseconds * i}ms, for: 20ms, kind: crash, nodes: {node}}}\n"
        for i in range(count))


STORE = "{sync: always, memtable: 8KiB, log_segment: 16KiB, log_allocate: false}"  # starts quickly
ALONE = ("{nodes: 1, keyspace: {n: 1, r: 1, w: 1}, partitions: 1, "
         f"reconnect_after: 10ms, store: {STORE}}}")  # each life first waits for reconnect_after
LOAD = "count: 1, keys: 1, context: last, mix: {read: 1, put: 1}"
REWRITTEN = f"""\
name: rewritten_in_each_life
duration: 158s
cluster: {ALONE}
clients:
  - {{name: early, rate: 20, {LOAD}}}
  - {{name: late, rate: 5, start: 154s, {LOAD}}}
expect:
  marks: [vector_truncated]
  figures: [{{figure: availability_permille, clients: late, at_least: 1000}}]
faults:
""" + restarts(300, 500)

COUNTING = "nodes: n1, rate: 10, gaps: even, keys: 1, mix: {incr: 1}"
# No life is long enough to move the watermark.
COUNTED_ALONE = f"""\
name: counted_in_each_life
duration: 222s
cluster: {ALONE}
clients: [{{name: early, {COUNTING}}}]
expect:
  figures:
    - {{figure: updates_applied, at_least: 1100}}
    - {{figure: shares_max, at_most: 16}}
faults:
""" + restarts(1100, 200)

for scenario in REWRITTEN, COUNTED_ALONE:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(scenario)
        file.flush()
        subprocess.run([sys.argv[1], "run", file.name, "--seed", "1"], check=True)
