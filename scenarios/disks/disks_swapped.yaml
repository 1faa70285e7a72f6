# Proves that a node which finds the disk of another in its slot refuses it, instead of answering
# for copies that lie elsewhere: two nodes come back with each other's disks, stay down until the
# disks are put back, and then have everything they promised. Clients go on with the others
# meanwhile.
name: disks_swapped
proves: a node refuses the disk of another
duration: 14s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: client, count: 4, rate: 80, start: 1s, keys: 40, node: any, nodes: "n1..n3", context: last, mix: {read: 2, put: 4, delete: 1}}
faults:
  - {at: 4s..5s, for: 3s..5s, kind: disk_swap, nodes: "n4 n5"}
expect:
  figures:
    - {figure: halts, at_least: 2}
    - {figure: availability_permille, at_least: 900}
