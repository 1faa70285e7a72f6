# A founder went back to a disk from before the only other member had joined, so it waited for
# nobody.
# proof: harness/judge/truth/truth_disks.c
# - disk->has_gone_back || lacks_map(disk)
# + false
name: old_disk_knows_no_witness
seed_offset: 259942
duration: 2887ms
converge_within: 8m
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 4
  gossip_interval: 150ms
  anti_entropy_interval: 700ms
  store: {log_segment: 64KiB}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 2, key_prefix: kf}
operations:
  - {at: 110ms, client: flow1, set: kf59}
  - {at: 2886ms, client: flow2, node: n1, get: kf59}
faults:
  - {at: 90ms, kind: reweigh, nodes: n1}
  - {at: 105ms, kind: disk_snapshot, nodes: n1, for: 1ms}
  - {at: 100ms, kind: join, nodes: n2}
  - {at: 2876ms, kind: disk_rollback, nodes: n1, for: 10ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
