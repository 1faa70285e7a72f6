#!/usr/bin/env python3
"""Each key of a scenario matters: with another value there, the run has another hash.

    tests/harness/scenario/keys_matter_test.py build/release/bin/dunlin-sim

So a setting that is read and then forgotten fails here, be it one of the cluster, of the simulated
world, of clients or of faults; and so does a new key without another value below.
"""
import json
import subprocess
import sys
import tempfile

import yaml

SIM = sys.argv[1]

BUSY = """
duration: 6s
converge_within: 60s
cluster:
  nodes: 5
  request_timeout: 500ms
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  keyspace: {n: 3, r: 2, w: 2}
  store: {memtable: 16KiB, table: 8KiB, log_segment: 16KiB, cache: 8KiB}
clients:
  - {name: causal, count: 3, rate: 90, keys: 12, value_size: 16..900, mix: {read: 2, put: 3, delete: 1, merge: 1}}
  - {name: plain, count: 3, rate: 90, keys: 12, key_prefix: p, node: any, mix: {get: 2, set: 3, remove: 1}}
faults:
  - {at: 1500ms, for: 1s, kind: crash, nodes: n2, how: power}
  - {at: 3s, for: 2s, kind: partition, groups: [n3, rest]}
"""

PLAIN = "{name: plain, duration: 2s, clients: [{count: 3, rate: 47, mix: {get: 5, set: 4}}]}"
# Limits, and what to do in a case that did not arise. That a run has not needed them is its result.
NOT_REACHED = {f"{place}.{key}" for place, keys in {
    "clients.0": "timeout retries failover in_flight",
    "network": "connection_timeout",
    "disk": "reports_free_space",
    "cluster": "suspect_after resizes ask_all flow_control forms_first scan",
    "cluster.store": "sync_interval",
    "cluster.limits": "disk_reserve scrub_rate repair_rate hints",
    "cluster.keyspace": "atomicity survives_flush siblings pw sloppy strict",
    "cluster.fixed_limits": "compaction_piece manifest table_index block_waiters",
}.items() for key in keys.split()}

# A mapping by its name in the schema, where it stands in the scenario, what the busy scenario has
# besides, and another value for each key.
CHANGES = """
- [scenario, "", {}, {duration: 5s, cluster: {nodes: 3}, network: {link: {latency: {low: 2ms}}},
    disk: {sync_latency: {low: 9ms}}, clients: [{rate: 9}], faults: [], measured: {clients: {low: 3ms}},
    operations: [{at: 1s, client: plain1, set: p1}], seed_offset: 1}]
- [scenario, "", {faults: [{at: 5900ms, kind: disk_wipe, nodes: n1}]}, {converge_within: 1ms}]
- [cluster, cluster, {}, {nodes: 4, founders: 4, partitions: 32, vnodes: 8, placement: balanced,
    read_repair: false, request_timeout: 60ms,
    hedge_after: 1ms, gossip_interval: 300ms, suspect_after: 900ms, dead_after: 300ms, reconnect_after: 20ms,
    handoff_interval: 200ms, anti_entropy_interval: 3s, keyspace: {n: 2}, keyspaces: [{prefix: p, n: 1}],
    node_settings: [{nodes: n1, weight: 3}], store: {sync: always}, limits: {requests: 1}, clock: {offset: 1s},
    step_cost: {low: 1ms}}]
- [cluster, cluster, {cluster: {nodes: 4, founders: 3}, faults: [{at: 1s, kind: arrive, nodes: n4}]},
    {auto_commit_after: 1s}]
- [cluster, cluster, {cluster: {step_cost: {low: 1ms}}}, {work_cost: {entry: 9us}, flow_control: false}]
- [node_settings.entry, cluster.node_settings.0, {cluster: {node_settings: [{nodes: n1}]}}, {work_cost: {entry: 9us}}]
- [cluster, cluster, {}, {fixed_limits: {manifest: 256}}]
- [fixed_limits, cluster.fixed_limits, {cluster: {store: {memtable: 2KiB, table: 1KiB, block: 256, cache: 0}},
    disk: {read_latency: {low: 5ms}}}, {compaction_piece: 1KiB, manifest: 256, table_index: 16, block_waiters: 1}]
- [work_cost, cluster.work_cost, {}, {entry: 9us, kibibyte: 9us, socket: 9us, stored_kibibyte: 9us, peer_kibibyte: 9us}]
- [disk, disk, {}, {bandwidth: 100KiB, iops: 50, queue_depth: 1}]
- [clients.entry, clients.0, {clients: [{}]}, {values: random, preload: true}]
- [scenario, "", {clients: [{mix: {incr: 1}}]}, {spelling: scripts}]
- [cluster, cluster, {}, {client_idle_timeout: 1ms}]
- [cluster, cluster, {cluster: {read_repair: false}}, {ask_all: true}]
- [cluster, cluster, {measured: &measured {clients: {low: 1ms}, step_cost: {low: 9us},
      links: [{nodes: [1, 2], latency: {low: 1ms}}],
      disks: [{write_latency: {low: 1ms}, sync_latency: {low: 1ms}}, {write_latency: {low: 1ms}, sync_latency: {low: 1ms}}]},
    faults: [], cluster: {keyspace: {n: 2}}}, {resizes: true}]
- [cluster, cluster, {faults: [{at: 1s, for: 4s, kind: disk, nodes: n1, disk: {write_error: 1/1}}]}, {restart_after_halt: 100ms}]
- [node_settings.entry, cluster.node_settings.0, {cluster: {node_settings: [{nodes: n1, weight: 2}]}},
    {nodes: n2, datacentre: west, rack: a, host: n2, weight: 4, clock: {offset: 1s}, disk: {sync_latency: {low: 9ms}},
    step_cost: {low: 1ms}, only_coordinates: true, old_program: true}]
- [keyspace, cluster.keyspace, {}, {n: 2, r: 1, w: 1, dw: 1, pr: 3, pw: 2, sloppy: false, strict: true}]
- [keyspace, cluster.keyspace, {clients: [{keys: 2, rate: 90, context: none, mix: {get: 1, put: 1}}]}, {siblings: error}]
- [keyspace, cluster.keyspace, {clients: [{mix: {set: 9, flush: 1}}]}, {survives_flush: true}]
- [clients.entry, clients.0, {cluster: {databases: 16}}, {database: 1}]
- [keyspace, cluster.keyspaces.0, {cluster: {databases: 16, keyspaces: [{prefix: p, n: 1}]}}, {database: 1}]
- [keyspace, cluster.keyspace, {clients: [{mix: {setnx: 1}}]}, {atomicity: refuse}]
- [keyspace, cluster.keyspace, {}, {linearizable: true}]
- [keyspace, cluster.keyspace, {clients: [{mix: {incr: 1}}], cluster: {keyspace: {n: {east: 2, west: 1}},
    node_settings: [{nodes: all, datacentre: east}, {nodes: n3, datacentre: west}]}}, {home: west}]
- [keyspace, cluster.keyspaces.0, {cluster: {keyspaces: [{prefix: p, n: 1}]}}, {prefix: k}]
- [store, cluster.store, {}, {sync: always, sync_interval: 100ms, memtable: 4KiB, cache: 0, block: 512, log_segment: 4KiB,
    log_allocate: false, log_spares: 0, filter_bits_per_key: 0, compression: none}]
- [store, cluster.store, &much {clients: [{rate: 900, keys: 300, value_size: 900, mix: {set: 1}}]}, {table: 2KiB, compaction_rate: 10KiB}]
- [limits, cluster.limits, {}, {key: 1, requests: 1, clients: 2, hints: 1}]
- [limits, cluster.limits, {<<: *much, faults: [{at: 3s, kind: disk_wipe, nodes: n1}]}, {repair_rate: 100}]
- [limits, cluster.limits, {<<: *much, cluster: {store: {memtable: 16KiB}}}, {inline_value: 100}]
- [limits, cluster.limits, {<<: *much, cluster: {store: {memtable: 16KiB, cache: 1MiB}}}, {row_cache: 0}]
- [cluster, cluster, {}, {scrub_interval: 500ms, clock_bound: 1s}]
- [limits, cluster.limits, {cluster: {scrub_interval: 500ms}}, {scrub_rate: 1KiB}]
- [clock, cluster.clock, {}, {offset: 1s, drift_per_million: 1000}]
- [disk, disk, {}, {read_latency: {low: 3ms}, write_latency: {low: 3ms}, sync_latency: {low: 3ms}, capacity: 40KiB,
    read_error: 1/10, write_error: 1/10, sync_error: 1/10, bit_rot: 1/10, lost_write: 1/10, misdirected_write: 1/10,
    rot_every: {low: 100ms}}]
- [disk, disk, {cluster: {keyspace: {dw: 0}, store: {sync: never, memtable: 1MiB, log_segment: 1MiB}},
    faults: [{at: 3s, for: 1s, kind: crash, nodes: all, how: power}]}, {sector: 64, unsynced: lost}]
- [disk, disk, {disk: {capacity: 40KiB}}, {refusal: 1/10, reports_free_space: true}]
- [limits, cluster.limits, {disk: {capacity: 40KiB, reports_free_space: true}}, {disk_reserve: 0}]
- [disk, disk, {disk: {sync_error: 1/2}, cluster: {restart_after_halt: 20ms}}, {after_sync_error: shows}]
- [disk, disk, {disk: {slow_factor: 10, slow_every: {low: 1s}, slow_lasting: {low: 1s}}},
    {slow_factor: 5, slow_every: {low: 2s}, slow_lasting: {low: 2s}}]
- [network, network, {}, {link: {latency: {low: 2ms}}, connection_timeout: 1s, host_bandwidth: 1MB}]
- [network, network, {cluster: &places {node_settings: [{nodes: n1 n2, datacentre: east}, {nodes: n3, datacentre: west},
    {nodes: n4 n5, datacentre: north}]}}, {datacentres: [{from: east, to: west, link: {latency: {low: 5ms}}}]}]
- [clients.entry, clients.0, {cluster: *places}, {datacentre: west}]
- [datacentres.entry, network.datacentres.0,
    {cluster: *places, network: {datacentres: [{from: east, to: west, link: {latency: {low: 5ms}}}]}},
    {one_way: true, from: north, to: north, link: {latency: {low: 6ms}}}]
- [datacentres.entry, network.datacentres.0,
    {cluster: *places, network: {datacentres: [{from: east, to: west, link: {bandwidth: 50kB}}]}},
    {shared: true}]
- [link, network.link, {}, {latency: {low: 2ms}, bandwidth: 100KiB, segment: 50, loss: 1/100, flip: 1/100,
    messages: [{kinds: write, latency: {low: 2ms}}]}]
- [link, network.link, {network: {link: {stall_chance: 1/10, stall: {low: 20ms}}}}, {stall: {low: 30ms}, stall_chance: 1/20}]
- [messages.entry, network.link.messages.0, {network: {link: {messages: [{kinds: write, latency: {low: 2ms}}]}}},
    {kinds: read, latency: {low: 3ms}}]
- [read_latency, disk.sync_latency, {disk: {sync_latency: {low: 1ms, high: 3ms}}}, {low: 2ms, high: 4ms, plus: 1ms}]
- [read_latency, disk.sync_latency, {disk: {sync_latency: {kind: exponential, low: 1ms, high: 9ms, mean: 3ms}}},
    {low: 2ms, high: 4ms, mean: 1ms, plus: 1ms}]
- [read_latency, disk.sync_latency, {disk: {sync_latency: {kind: pareto, low: 1ms}}}, {kind: constant, high: 2ms, shape_hundredths: 300}]
- [read_latency, disk.sync_latency, {disk: {sync_latency: {samples: [1ms, 2ms]}}}, {samples: [1ms, 3ms], plus: 1ms}]
- [read_latency, disk.sync_latency, &mixture {disk: {sync_latency: {parts: [{low: 1ms, high: 3ms}, {kind: pareto, low: 2ms},
    {kind: exponential, mean: 3ms}, {samples: [4ms]}]}}}, {parts: [{low: 1ms}], plus: 1ms}]
- [parts.entry, disk.sync_latency.parts.0, *mixture, {low: 2ms, high: 8ms, plus: 1ms, weight: 5}]
- [parts.entry, disk.sync_latency.parts.1, *mixture, {kind: constant, shape_hundredths: 300}]
- [parts.entry, disk.sync_latency.parts.2, *mixture, {mean: 1ms}]
- [parts.entry, disk.sync_latency.parts.3, *mixture, {samples: [7ms]}]
- [read_latency, disk.sync_latency, {disk: {sync_latency: {p50: 1ms, p99: 9ms}}}, {p50: 2ms, p99: 5ms, plus: 1ms}]
- [parts.entry, disk.sync_latency.parts.0, {disk: {sync_latency: {parts: [{p50: 1ms, p99: 9ms}]}}}, {p50: 2ms, p99: 5ms}]
- [clients.entry, clients.0, {}, {ramp_to: 9, stored: true}]
- [clients.entry, clients.0, {clients: [{mix: {get: 1, set: 1}}]}, {keys_per_get: 3, keys_per_set: 3}]
- [cluster, cluster, {faults: [{at: 0s, kind: crash, nodes: n1}]}, {forms_first: false}]
- [cluster, cluster, {faults: [{at: 1s, for: 1s, kind: pause, nodes: n1}, {at: 1s, kind: leave, nodes: n1}],
    cluster: {keyspace: {n: 2}}}, {patient_operator: true}]
- [measured, measured, {measured: *measured}, {clients: {low: 3ms}, step_cost: {low: 30us},
    asking_cost: {low: 30us}, work_cost: {socket: 9us},
    links: [{nodes: [1, 2], latency: {low: 2ms}}],
    disks: [{write_latency: {low: 2ms}, sync_latency: {low: 2ms}}, {write_latency: {low: 2ms}, sync_latency: {low: 2ms}}]}]
- [measured, measured, {measured: {disks: [{write_latency: {low: 1ms}, sync_latency: {low: 1ms}},
    {write_latency: {low: 9ms}, sync_latency: {low: 9ms}}]}}, {like: [2, 1, 1]}]
- [links.entry, measured.links.0, {measured: *measured}, {latency: {low: 2ms}}]
- [disks.entry, measured.disks.0, {measured: *measured}, {write_latency: {low: 2ms}, sync_latency: {low: 3ms}}]
- [mix, clients.0.mix, {}, {get: 2, read: 1, put: 1, delete: 2, set: 1, remove: 1, merge: 2,
    reset: 1, incr: 1, decr: 1, expire: 1, persist: 1, pttl: 1, setnx: 1, setxx: 1, getset: 1, getdel: 1, multi: 1, batch: 1,
    scan: 1, keys: 1, flush: 1, keepttl: 1, getex: 1, getpersist: 1, cas: 1, delifeq: 1, watch: 1}]
- [clients.entry, clients.0, {}, {nodes: n1 n2, node: any, rate: 50, start: 1s, stop: 3s, timeout: 20ms, key_prefix: q,
    distribution: zipf, value_size: 60, context: none, count: 2, keys: 3, retries: 5, failover: false, gaps: even,
    in_flight: 2, discovery: cluster,
    ttl: 1s, half_close: true, read_after: {low: 5ms}, mix: {put: 1}, request: {r: 1}}]
- [clients.entry, clients.0, {clients: [{}, {name: plain, key_prefix: p}], operations: [{at: 1s, client: plain1, get: p1}]}, {draws: true}]
- [clients.entry, clients.0, {clients: [{mix: {expire: 1}}]}, {ttl_form: pxat, expire_if: gt}]
- [clients.entry, clients.0, {clients: [{}]}, {think_time: {low: 20ms}, after_changes: 1ms}]
- [clients.entry, clients.0, {cluster: {keyspace: {linearizable: true}}, clients: [{mix: {set: 1}}]}, {pipelined: true}]
- [clients.entry, clients.0, {clients: [{ttl: 1s}]}, {application: session}]
- [clients.entry, clients.0, {clients: [{application: lock, ttl: 1s}]}, {hold: 5ms, release: delifeq}]
- [clients.entry, clients.0, {clients: [{application: rate_limit, limit: 5}]}, {window: 1s}]
- [request, clients.0.request, {}, {r: 1, w: 3, dw: 2, pr: 2, pw: 2}]
- [faults.entry, faults.0, {<<: *much, faults: [{at: 3s, kind: bit_rot, nodes: n1, files: table, bits: 9000}]}, {files: log, bits: 9}]
- [faults.entry, faults.0, {cluster: *places, faults: [{at: 2s, for: 1s, kind: datacentre_outage, datacentre: east}]}, {datacentre: west}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, set: p1, node: n1, size: 100}]},
    {at: 2s, client: plain2, node: n4, set: p2, size: 200, ttl: 1s}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, incr: p1}]}, {by: 2}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, expire: p1}]}, {ttl_form: pxat, expire_if: gt}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, get: p1}]}, {get: p2, when: {mark: restarted}}]
- [when, faults.0.when, {faults: [{at: 1s, for: 1s, kind: pause, nodes: marked, when: {mark: write_minted}}]},
    {mark: session_begun, node: "n4 n5", occurrence: 9, delay: 1ms}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, read: p1}]}, {read: p2}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, put: p1}]}, {put: p2}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, delete: p1}]}, {delete: p2}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, remove: p1}]}, {remove: p2}]
- [operations.entry, operations.0, {operations: [{at: 1s, client: plain1, merge: p1}]}, {merge: p2}]
"""

# The same for the keys of a fault, which is the only one then.
FAULTS = """
- [{at: 1s, for: 1s, kind: pause, nodes: n1}, {at: 2s, for: 2s, every: 2s, kind: stop, nodes: n2, when: {mark: write_minted}}]
- [{at: 1s, for: 1s, kind: partition, groups: [n1, rest]}, {groups: [n2, rest], one_way: true}]
- [{at: 1s, for: 1s, kind: partition, shape: bridge}, {shape: ring_of_majorities}]
- [{at: 1s, for: 1s, kind: flap, from: n1, to: n2, period: 200ms}, {from: n3, to: n3, period: 100ms, one_way: true}]
- [{at: 1s, for: 1s, kind: link, from: n1, to: n2, link: {latency: {low: 9ms}}},
    {from: n3, to: n3, link: {latency: {low: 8ms}}, one_way: true}]
- [{at: 1s, for: 1s, kind: crash, nodes: n1}, {how: power}]
- [{at: 2s, for: 1s, kind: settings, nodes: n1, cluster: {read_repair: false}}, {cluster: {store: {sync: always}}, how: power}]
- [{at: 1s, for: 1s, kind: slow, nodes: n1, step_cost: {low: 1ms}}, {step_cost: {low: 2ms}}]
- [{at: 1s, for: 1s, kind: disk, nodes: n1, disk: {sync_latency: {low: 9ms}}}, {disk: {sync_latency: {low: 8ms}}}]
- [{at: 1s, kind: audit}, {operation: set}]
- [{at: 1s, kind: clock_step, nodes: n1, by: 2s}, {by: 3s}]
- [{at: 1s, kind: clock_drift, nodes: n1, drift_per_million: 9000}, {drift_per_million: 8000}]
- [{at: 1s, for: 4s, kind: random, kinds: [crash, pause], every: 500ms},
    {kinds: [crash], every: 300ms, lasting: 300ms, survivable: false}]
"""

# Keys that change what is said of a run and not the run, and keys that simulated clients do not
# come across: other tests look after them.
ELSEWHERE = {
    "scenario": "name proves expect reaches tradeoff start_time",
    "cluster": "redis_mode redirects databases "
               "config names log_level client_patience tcp_keepalive slowlog_after "
               "sentinel_names set_aside_for "
               "scripts checks_strict",
    "keyspace": "name new_clusters_only",
    "limits": "value pipeline client_output peer_output memory slowlog script_steps set_aside",
    "node_settings.entry": "old_version",
    "links.entry": "nodes",
    "operations.entry": "reply",
    "clients.entry": "name limit program time directory",
    "when": "command key clients chance moment",
}
JUDGEMENT = ["expect", "reaches.entry", "objectives.entry", "tradeoff", "tradeoff.objectives.entry"]


def merge(to, more):
    for key, value in more.items():
        if isinstance(value, dict) and isinstance(to.get(key), dict):
            merge(to[key], value)
        else:
            to[key] = value


def changed(besides, place="", key=None, value=None):
    """The busy scenario with all that; without a key, what the others are compared with."""
    scenario = yaml.safe_load(BUSY)
    merge(scenario, json.loads(json.dumps(besides)))
    mapping = scenario
    for word in filter(None, place.split(".")):
        mapping = mapping[int(word)] if isinstance(mapping, list) else mapping.setdefault(word, {})
    if key is not None:
        mapping[key] = value
    return json.dumps(scenario)


def run(scenarios):
    """What became of each of these texts."""
    names = {text: f"s{number}" for number, text in enumerate(dict.fromkeys(scenarios))}
    with tempfile.TemporaryDirectory() as directory:
        for text, name in names.items():
            with open(f"{directory}/{name}.yaml", "w") as file:
                json.dump({"name": name, **json.loads(text)}, file)
        paths = [f"{directory}/{name}.yaml" for name in names.values()]
        done = subprocess.run([SIM, "run", *paths, "--seed", "1", "--jsonl"], capture_output=True, text=True)
    if not done.stdout:
        sys.exit(done.stderr)
    results = {result["scenario"]: result for result in map(json.loads, done.stdout.splitlines())}
    return {text: results[name] for text, name in names.items()}


def unnoticed_in_plain_file(rows):
    """A user's file lacks what most keys act on. There each must change the run, or be named in
    a warning, or be refused."""
    def outcome(*words):
        done = subprocess.run([SIM, "run", file.name, "--jsonl", *words], capture_output=True, text=True)
        result = json.loads(done.stdout or "{}")
        return result.get("hash"), result.get("without_effect"), "warning" in done.stderr

    values = {f"{place}.{key}".lstrip("."): value for _, place, _, keys in reversed(rows) for key, value in keys.items()
              if not place.startswith(("faults", "operations")) and not isinstance(value, (dict, list))}
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(PLAIN)
        file.flush()
        plain = outcome()
        return [f"{path} is silently without effect in a plain file" for path, value in values.items()
                if path not in NOT_REACHED and outcome("--set", f"{path}={json.dumps(value)}") == plain]


def keys_of_schema():
    printed = subprocess.run([SIM, "schema"], check=True, capture_output=True, text=True).stdout
    for name, definition in json.loads(printed)["definitions"].items():
        keys = definition.get("properties", {}) if isinstance(definition, dict) else {}
        if name not in JUDGEMENT and {"one_of", "weights"} <= keys.keys():
            yield from ((name, key) for key in keys if key not in ["<<", "one_of", "weights"])


changes = yaml.safe_load(CHANGES)
changes += [["operations.entry", "operations.0", {"operations": [{"at": "1s", "client": "plain1", action: "p1"}]}, {action: "p2"}]
            for action in "reset incr decr expire persist pttl setnx setxx getset getdel multi batch keepttl getex getpersist cas delifeq watch".split()]
# A walk ignores the key that it names, so it is compared with a get of that key.
walks = [("operations.entry", action, *(changed({"operations": [{"at": "1s", "client": "plain1", word: "p1"}]})
                                        for word in ("get", action))) for action in ("scan", "keys", "flush")]
changes += [["faults.entry", "faults.0", {"faults": [fault]}, values] for fault, values in yaml.safe_load(FAULTS)]
cases = [(mapping, key, changed(besides), changed(besides, place, key, value))
         for mapping, place, besides, values in changes for key, value in values.items()]
cases += walks
results = run([text for case in cases for text in case[2:]])
failures = []
for mapping, key, before, after in cases:
    if results[before]["hash"] == results[after]["hash"]:
        failures.append(f"{mapping}: {key} changes nothing:\n  {before}\n  {after}")
    if "crashed" in [results[before]["result"], results[after]["result"]]:
        failures.append(f"{mapping}: {key}: a run crashes:\n  {before}\n  {after}")
failures += unnoticed_in_plain_file(changes)
tried = {case[:2] for case in cases} | {(name, key) for name, keys in ELSEWHERE.items() for key in keys.split()}
failures += [f"{name}: {key} has no other value in {sys.argv[0]}" for name, key in keys_of_schema() if (name, key) not in tried]
print("\n".join(failures) or f"{len(cases)} other values change the run")
sys.exit(bool(failures))
