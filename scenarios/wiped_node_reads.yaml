# Proves that a replica which lost its disk does not answer reads before it has everything back: one
# replica misses writes, then another of those that have them is wiped, and the third is cut off.
# The two that are left know nothing together, and must say so instead of answering. No other repair
# helps.
name: wiped_node_reads
proves: a wiped replica counts towards no read before it holds its partitions again
duration: 12s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store: {sync: always}
clients:
  - {name: writer, count: 2, nodes: "pick:1 pick:2", node: any, rate: 60, in_flight: 2, start: 1s, stop: 4800ms, keys: 10, mix: {put: 1}}
  - {name: reader, count: 4, node: any, rate: 50, in_flight: 2, start: 1s, keys: 10, mix: {read: 1}}
faults:
  - {at: 2s, for: 3s, kind: partition, groups: ["pick:3", "pick:1 pick:2 writer"]}
  - {at: 5s, for: 500ms, kind: disk_wipe, nodes: "pick:1"}
  - {at: 5s, for: 3s, kind: partition, groups: ["pick:2", "rest"]}
expect:
  regular_reads: checked
  stale_reads: checked
