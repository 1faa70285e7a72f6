# A replica holds a value that was never chosen, and gives it up for the state before it.
# proof: harness/judge/oracles/oracle_replicas.c
# - may_be_unchosen(history, sample->ids[i]) ||
name: consensus_unchosen_value_goes
seed_offset: 23618
duration: 442199969ns
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {linearizable: true}
  request_timeout: 150ms
  gossip_interval: 30ms
  suspect_after: 100ms
  dead_after: 200ms
  reconnect_after: 10ms
  read_repair: false
  anti_entropy_interval: 5s
  store: {compression: none, log_segment: 256KiB, memtable: 8192, cache: 8192, block: 8192}
  partitions: 4
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network:
  link:
    messages:
      - {kinds: write, latency: {kind: pareto, low: 30ms, high: 3s, shape_hundredths: 60}}
clients:
  - {name: client, count: 4, keys: 3}
operations:
  - {at: 240732769ns, client: client2, node: n2, setnx: k0, size: 51200}
  - {at: 241054277ns, client: client1, node: n2, setnx: k0, size: 51200}
  - {at: 266339845ns, client: client1, node: n2, delifeq: k0}
faults:
  - {at: 50ms, kind: crash, nodes: n1, for: 50ms}
  - {at: 150ms, kind: crash, nodes: n1, for: 142199969ns}
  - {at: 342199969ns, kind: partition, for: 50ms, groups: ["n2 n3", n1]}
expect:
  linearizability: checked
  activity: off
  sample_every: 3125us
  marks: [session_repaired]
disk: {unsynced: lost}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
