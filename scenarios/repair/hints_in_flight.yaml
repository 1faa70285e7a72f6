# Proves that a hint which grows while it is on its way is not given up with what was delivered: one
# coordinator cannot reach an owner that all others reach, so stand-ins take new hints for the very
# keys that they are delivering, over slow links. Anti-entropy and read repair are off, and no
# client reads.
name: hints_in_flight
proves: a write that joins a hint under way is delivered too
duration: 8s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 50ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always}
network:
  link: {latency: {kind: uniform, low: 5ms, high: 30ms}}
clients:
  - {name: writer, count: 12, nodes: "pick:1", rate: 300, start: 2s, stop: 6s, keys: 20, context: last, mix: {put: 5, delete: 1}}
faults:
  - {at: 1s, for: 6s, kind: partition, groups: ["pick:1", "pick:4"]}
expect:
  figures:
    - {figure: hints_delivered, at_least: 1}
    - {figure: tree_keys_synced, at_most: 0}
