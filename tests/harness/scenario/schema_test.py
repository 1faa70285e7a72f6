#!/usr/bin/env python3
"""The schema for editors and the program agree on what a scenario is.

    tests/harness/scenario/schema_test.py build/release/bin/dunlin-sim
"""
import glob
import json
import subprocess
import sys
import tempfile

import jsonschema
import yaml

SIM = sys.argv[1]
CLUSTER = "name: x\ncluster: {%s}\n"
CLIENT = "name: x\nclients: [{%s}]\n"
FAULT = "name: x\nfaults: [{%s}]\n"

GOOD = [
    "name: x\ndescription: y\nnetwork: {link: {bandwidth: 10MB/s}}\n",
    "name: x\nexpect: {metrics: [{metric: operations, at_least: 0}]}\n",
    CLIENT % "rate: 2000/s, distribution: zipfian, mix: {del: 1}",
    FAULT % "at: 1s, duration: 1s, type: crash, node: n1",
    CLUSTER % "keyspace: {N: 3, R: 1, W: 1}, node_settings: [{node: n1, datacenter: a}]"
    + "faults: [{at: 1s, kind: datacenter_outage, datacenter: a}]\n",
    CLUSTER % "nodes: 1_0, request_timeout: 1m 30 s, store: {cache: 64MB, compression: [none, lz4]}",
    CLIENT % "rate: 0.5, nodes: [n1, n2], failover: False, mix: {read: 70%, put: 30%}",
    FAULT % "at: 1 s .. 2 s, kind: partition, groups: [[n1, n2], [n3]]",
    "name: x\nnetwork: {link: {loss: 0.1%}}\n",
    "name: x\nexpect: {figures: [{figure: availability_permille, at_least: 99.9%}]}\n",
    "name: x\n",
    CLUSTER % "nodes: 5, partitions: 64, request_timeout: 1.5s, store: {sync: always, cache: 0}",
    CLUSTER % "keyspace: {n: 3, strict: yes, sloppy: false}, limits: {value: 64KiB}",
    CLUSTER % "nodes: {between: 3..7}, keyspace: {n: {between: 1..nodes}}",
    CLIENT % "rate: 1/10, value_size: 16..4KiB, mix: {get: 1, put: {one_of: [1, 2, ~]}}",
    CLIENT % "think_time: {parts: [{weight: 9, low: 1ms}, {kind: pareto, low: 1ms}]}",
    CLIENT % "rate: 9, gaps: even, mix: {set: 1}, read_after: {high: 5ms}",
    "name: x\nnetwork: {link: {messages: [{kinds: read write, latency: {low: 1ms, plus: 2ms}}]}}\n",
    FAULT % "at: 1s..2s, for: 500ms, kind: crash, nodes: n1, how: power",
    FAULT % "at: 1s, <<: {one_of: [{kind: heal}, {kind: pause, nodes: random}]}",
    "name: x\nfaults: [{repeat: 0..4, of: {at: 1s, kind: heal}}]\n",
    "name: x\nfaults: {some_of: [{at: 1s, kind: heal}]}\n",
    "name: x\nexpect: {lost_writes: measured, figures: [{figure: operations, at_least: 0}]}\n",
]
BAD = [
    "name: x\ndescription: y\nproves: z\n",
    CLIENT % "rate: 20/m",
    CLIENT % "node: n1",
    FAULT % "at: 1s, type: heal, node: n1",
    FAULT % "at: 1s, type: decommission",
    CLIENT % "keys: 15k",
    CLIENT % "keys: 1.5",
    CLIENT % "name: [a, b]",
    "name: x\nnetwork: {link: {loss: 0.01}}\n",
    "proves: nothing has a name\n",
    "name: Two Words\n",
    "name: x\nduratoin: 3s\n",
    "name: x\nduration: 3 moments\n",
    "name: x\nduration: 3\n",
    CLUSTER % "nodes: many",
    CLUSTER % "partitions: 100000",
    CLUSTER % "store: {sync: sometimes}",
    CLUSTER % "store: {log_spares: 9}",
    CLUSTER % "keyspace: {copies: 3}",
    CLUSTER % "limits: {value: 1M}",
    CLUSTER % "nodes: {among: [3, 4]}",
    CLIENT % "node: stiky",
    CLIENT % "rate: 9, gaps: odd",
    CLIENT % "mix: {got: 1}",
    CLIENT % "think_time: {kind: gaussian, mean: 1ms}",
    "name: x\nclients: {rate: 3}\n",
    FAULT % "at: 1s, kind: crsh, nodes: n1",
    FAULT % "at: 1s, kind: crash",
    FAULT % "kind: heal",
    FAULT % "at: 1s, kind: heal, nodes: n1",
    FAULT % "at: 1s, kind: disk, nodes: n1, disk: {read_error: 2 of 3}",
    "name: x\nexpect: {lost_writes: maybe}\n",
    "name: x\nexpect: {figures: [{figure: oprations, at_least: 3}]}\n",
]

printed = subprocess.run([SIM, "schema"], check=True, capture_output=True, text=True).stdout
schema = json.loads(printed)
jsonschema.Draft7Validator.check_schema(schema)
validator = jsonschema.Draft7Validator(schema)
failures = []


def demand(holds, sentence):
    if not holds:
        failures.append(sentence)


def program_accepts(text):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(text)
        file.flush()
        return subprocess.run([SIM, "replay", file.name, "--print"], capture_output=True).returncode == 0


with open("scenarios/schema.json") as file:
    demand(file.read() == printed, "run: dunlin-sim schema >scenarios/schema.json")
for path in sorted(set(glob.glob("scenarios/**/*.yaml", recursive=True))
                   - set(glob.glob("scenarios/cases/**", recursive=True))
                   - set(glob.glob("scenarios/open/*"))):
    with open(path) as file:
        for error in validator.iter_errors(yaml.load(file, yaml.CSafeLoader)):
            failures.append(f"{path}: {list(error.absolute_path)}: {error.message[:200]}")
for text in GOOD + BAD:
    wanted = text in GOOD
    demand(validator.is_valid(yaml.safe_load(text)) == wanted, f"the schema {'refuses' if wanted else 'accepts'}:\n{text}")
    demand(program_accepts(text) == wanted, f"the program {'refuses' if wanted else 'accepts'}:\n{text}")

print("\n".join(failures) or "the schema and the program agree")
sys.exit(bool(failures))
