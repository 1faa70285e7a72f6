# Proves that a backup without some members has every acknowledged write of the partitions that it
# does not mark. With one member down it marks none. Then two members are cut off, take writes as
# replica and fallback, and go down. Last, one of two such members comes back without its copies.
name: backup_without_members
proves: a backup with members down holds what was acknowledged, or marks the partition
duration: 16s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  partitions: 16
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
clients:
  - {name: anywhere, node: any, rate: 40, keys: 200, mix: {set: 3, delete: 1}}
  - {name: cut_off, nodes: n1, rate: 60, keys: 200, mix: {set: 3, delete: 1}}
faults:
  - {at: 1s, for: 1s, kind: crash, nodes: n5}
  - {at: 1200ms, kind: backup, nodes: n2}
  - {at: 4s, for: 2500ms, kind: partition, groups: ["n1 n4", "n2 n3 n5"]}
  - {at: 6400ms, for: 1500ms, kind: crash, nodes: "n1 n4"}
  - {at: 6600ms, kind: backup, nodes: n2}
  - {at: 11s, for: 2500ms, kind: partition, groups: ["n1 n4", "n2 n3 n5"]}
  - {at: 13400ms, for: 2s, kind: crash, nodes: n1}
  - {at: 13400ms, for: 200ms, kind: crash, how: power, nodes: n4}
  - {at: 14500ms, kind: backup, nodes: n2}
expect:
  figures:
    - {figure: backups_without_members, at_least: 3}
    - {figure: backups_at_risk, at_least: 1, at_most: 2}
