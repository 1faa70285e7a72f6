# Proves that a disk which is slow, always or by spells, makes no client wait for long: clients ask
# the other replicas, nothing acknowledged is lost when the power of the slow node fails, and what
# it missed comes back to it.
name: slow_disk
proves: a slow disk delays other nodes only briefly and loses nothing
duration: 16s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 1s
  dead_after: 3s
  handoff_interval: 500ms
  anti_entropy_interval: 2s
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 16KiB, cache: 64KiB}
  node_settings:
    - nodes: n2
      disk:
        read_latency: {parts: [{weight: 95, low: 50us, high: 150us}, {weight: 5, kind: pareto, low: 1ms, high: 200ms}]}
        sync_latency: {samples: [400us, 420us, 450us, 470us, 600us, 900us, 2ms, 9ms, 30ms]}
    - nodes: n3
      disk: {slow_every: {kind: exponential, mean: 2s}, slow_lasting: {low: 200ms, high: 1500ms}, slow_factor: 200}
clients:
  - {name: client, count: 5, rate: 100, start: 1s, keys: 60, node: any, context: last, mix: {read: 3, put: 5, delete: 1}}
faults:
  - {at: 4s..5s, for: 4s, kind: disk, nodes: n4, disk: {read_latency: {low: 5ms, high: 50ms}, write_latency: {low: 2ms, high: 20ms}, sync_latency: {low: 20ms, high: 300ms}}}
  - {at: 6s..11s, for: 500ms, kind: crash, how: power, nodes: n3}
  - {at: 6s..8s, for: 500ms, kind: crash, how: power, nodes: n4}
expect:
  figures:
    - {figure: attempts_succeeded_permille, at_least: 950}
    - {figure: flushes, at_least: 10}
