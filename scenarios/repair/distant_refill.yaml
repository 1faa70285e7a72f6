# Proves that a node which has lost its disk is refilled in few round trips, although each of its
# many partitions has few keys: 10 ms lie between question and answer, and it has 600 ms for all.
# No other repair helps.
name: distant_refill
proves: a lost disk is refilled over a long way in few round trips, however small the partitions are
duration: 8s
converge_within: 600ms
cluster:
  nodes: 2
  partitions: 1024
  keyspace: {n: 2, r: 1, w: 2}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: false
network: {link: {latency: {low: 5ms, high: 5ms}}}
clients:
  - {name: writer, count: 64, rate: 4000, start: 1s, stop: 7s, keys: 8000, node: any, value_size: 16..64, context: none, mix: {set: 1}}
faults:
  - {at: 7700ms, for: 300ms, kind: disk_wipe, nodes: n2}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 5000}
