# Proves that an operator may restart one node after the other under load: each ends within the time
# that it may take, and clients that try again once miss nothing. The clock is set back while a node
# is down: what it writes afterwards still comes after what it wrote before.
name: rolling_restart
proves: nodes stop under load in time, and go on where they were
duration: 20s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 2s
  store: {memtable: 64KiB, block: 1KiB, table: 64KiB, log_segment: 32KiB}
clients:
  - {name: client, count: 12, start: 2s, think_time: {low: 1ms, high: 5ms}, keys: 100, retries: 3, mix: {get: 2, set: 3, remove: 1, read: 1, put: 2}}
  # Each goes on through one node: the one that stops.
  - {name: loyal, count: 3, start: 2s, rate: 60, failover: false, retries: 20, keys: 40, key_prefix: "loyal:", mix: {get: 2, set: 3, remove: 1}}
faults:
  - {at: 4s, for: 1s, kind: stop, nodes: n1}
  - {at: 4800ms, kind: clock_step, nodes: n1, by: -9s..-6s}
  - {at: 8s, for: 1s, kind: stop, nodes: n2}
  - {at: 8800ms, kind: clock_step, nodes: n2, by: -9s..-6s}
  - {at: 12s, for: 1s, kind: stop, nodes: n3}
expect:
  figures:
    - {figure: availability_permille, clients: client, at_least: 970}
    - {figure: operations_in_faults, at_least: 100}
    - {figure: halts, at_most: 0}
