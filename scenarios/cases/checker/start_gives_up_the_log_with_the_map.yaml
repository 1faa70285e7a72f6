# After a join, two founders are wiped. The other nodes start on logs with a bad sector, and give
# them up later. No member has the newest map from then on, so a key that has moved may be missed.
# proof: harness/judge/truth/truth_disks.c
# - if (goes_back && lacks_map(disk))
# + if (false)
name: start_gives_up_the_log_with_the_map
duration: 11s
cluster:
  nodes: 4
  founders: 3
  keyspace: {n: 2, r: 2, w: 2, dw: 0}
  partitions: 2
  vnodes: 4
  gossip_interval: 200ms
  store: {log_segment: 64KiB}
clients:
  - {name: a, count: 1}
operations:
  - {at: 1300ms, client: a1, set: k0}
  - {at: 1310ms, client: a1, set: k1}
  - {at: 1320ms, client: a1, set: k2}
faults:
  - {at: 500ms, kind: join, nodes: n4}
  - {at: 1400ms, kind: bad_sector, nodes: n2 n4, files: log}
  - {at: 3500ms, kind: disk_wipe, nodes: n1 n3, for: 100ms}
  - {at: 3500ms, kind: crash, nodes: n2 n4, for: 100ms}
  - {at: 10400ms, kind: audit}
expect: {activity: off}
