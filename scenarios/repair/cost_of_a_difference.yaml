# Proves that an exchange sends little to find out what differs, however many keys lie beside it.
# One node misses 500 new and changed keys of some thousand, and only the trees tell.
name: cost_of_a_difference
proves: what differs costs at most 50 bytes a key beside its data
duration: 8s
converge_within: 60s
cluster:
  nodes: 2
  partitions: 16
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 0
  anti_entropy_interval: 10s
  read_repair: false
clients:
  - {name: writer, count: 10, rate: 2000, nodes: n1, start: 1s, stop: 4s, keys: 6000, mix: {set: 1}}
  - {name: late, count: 10, rate: 500, nodes: n1, start: 5s, stop: 6s, keys: 6000, mix: {set: 1}}
faults:
  - {at: 4500ms, for: 2s, kind: crash, nodes: n2}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 300}
    - {figure: tree_bytes_per_key, at_most: 50}
