"""Restarts do not wear out a key that is rewritten with its context.

Every start draws a new actor, and a vector has room for 256. The scenario is generated, because it
has a fault for each restart.
"""
import subprocess
import sys
import tempfile

RESTARTS = 300
LOAD = "count: 1, keys: 1, context: last, mix: {read: 1, put: 1}"
SCENARIO = f"""\
name: many_restarts
duration: {RESTARTS // 2 + 8}s
cluster: {{nodes: 1, keyspace: {{n: 1, r: 1, w: 1}}, store: {{sync: always}}}}
clients:
  - {{name: early, rate: 20, {LOAD}}}
  - {{name: late, rate: 5, start: {RESTARTS // 2 + 4}s, {LOAD}}}
expect:
  marks: [vector_truncated]
  figures: [{{figure: availability_permille, clients: late, at_least: 1000}}]
faults:
""" + "".join(f"  - {{at: {1000 + 500 * i}ms, for: 20ms, kind: crash, how: kill, nodes: n1}}\n"
              for i in range(RESTARTS))

with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
    file.write(SCENARIO)
    file.flush()
    sys.exit(subprocess.run([sys.argv[1], "run", file.name, "--seed", "1"], check=False).returncode)
