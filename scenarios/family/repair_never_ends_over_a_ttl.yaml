# ScyllaDB: two cells with one expiry and different TTLs counted as equal in a merge, so each
# replica kept its own. Their hashes differed, and every repair found the difference again.
# https://github.com/scylladb/scylladb/issues/10156
# Dunlin: only the deadline is stored, and a merge orders everything that the digest covers. Frozen
# clocks make the two sides of a partition give one key the same deadlines.
name: repair_never_ends_over_a_ttl
proves: replicas that gave a key deadlines apart agree after one repair, and then exchange nothing
duration: 20s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 300ms
network: {connection_timeout: 300ms}
clients:
  - {name: writer, rate: 40, start: 500ms, stop: 1500ms, keys: 8, distribution: sequential, ttl: 1h, mix: {set: 1}}
  - {name: left, nodes: n1, rate: 40, start: 2500ms, stop: 4s, keys: 8, ttl: 1h, mix: {expire: 5, persist: 1}}
  - {name: right, nodes: n2 n3, rate: 40, start: 2500ms, stop: 4s, keys: 8, ttl: 1h, mix: {expire: 5, persist: 1}}
faults:
  - {at: 2s, for: 2500ms, kind: clock_freeze, nodes: all}
  - {at: 2s, for: 2500ms, kind: partition, groups: [n1 left, n2 n3 right]}
expect:
  figures:
    - {figure: updates_applied, at_least: 12}
    - {figure: tree_keys_synced, at_least: 4, at_most: 60}
    - {figure: converged_after_milliseconds, at_most: 1000}
