# A founder lost power before the first comparison, and a strict key with one replica was refused.
# That is right: the partition has three replicas, and its reads wait for all of them.
name: one_replica_waits_for_its_partition
duration: 2202ms
converge_within: 33m
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  keyspaces:
    - {name: single, prefix: "single:", n: 1, r: 1, w: 1, sloppy: false, strict: true}
  hedge_after: 10ms
  store: {sync: interval, memtable: 64KiB, log_allocate: false, log_segment: 64KiB}
  partitions: 16
clients:
  - {name: flow, count: 1, key_prefix: "single:f"}
operations:
  - {at: 2200ms, client: flow1, node: n3, remove: "single:f69"}
faults:
  - {at: 6ms, kind: crash, nodes: n1, for: 2196ms, how: power}
expect: {activity: off}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
network: {link: {latency: {low: 1ms}}}
reaches:
  - {figure: restarts, at_least: 1}
