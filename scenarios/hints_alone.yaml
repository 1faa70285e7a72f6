# Proves that hints lose nothing on their way: replicas are cut off, paused and flapping, so that
# writes miss them at every moment, also while hints for the same keys are being delivered; then
# every holder loses power and must know its hints again. Anti-entropy and read repair are off and
# no client reads, so nothing brings back what a hint loses.
name: hints_alone
proves: hints alone make the replicas agree, whatever happens to them on their way
duration: 14s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 600ms
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
network:
  connection_timeout: 2s
clients:
  - {name: writer, count: 4, node: any, rate: 120, in_flight: 8, start: 1s, stop: 11s, keys: 12, context: last, mix: {put: 4, delete: 1}}
  - {name: blind, count: 1, node: any, rate: 40, in_flight: 8, start: 1s, stop: 11s, keys: 6, key_prefix: "blind:", mix: {set: 3, remove: 1}}
faults:
  - {at: 2s, for: 2s, kind: partition, groups: ["pick:1 pick:2 writer", "rest blind"]}
  - {at: 4s..5s, for: 1500ms, kind: pause, nodes: "pick:3"}
  - {at: 5s, for: 4s, kind: flap, from: "pick:4", to: "pick:1 pick:2", period: 100ms..1s}
  - {at: 6s..7s, for: 2s, kind: partition, one_way: true, groups: ["pick:5", "rest"]}
  - {at: 8s..9s, for: 1500ms, kind: pause, nodes: "pick:1"}
  - {at: 10s, for: 3s, kind: partition, groups: ["pick:2", "rest"]}
  - {at: 12500ms, for: 300ms, kind: crash, how: power, nodes: all}
expect:
  figures:
    - {figure: hints_delivered, at_least: 1}
    - {figure: tree_keys_synced, at_most: 0}
