# A restore takes a copy with a dot that it has already for nothing new, and misses its updates.
# proof: engine/data/backup_merge.c
# - return copy.size == 0 ||
# + return copy.size == 0 || (merge->received.sibling_count == 1 && object_sibling(&merge->object,
# + merge->received.siblings[0].dot) != NULL) ||
# scenario: disks/backup_of_counters by updates
name: backup_ignores_updates_of_later_copies
duration: 1441605342ns
converge_within: 120s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  partitions: 1
  read_repair: false
  request_timeout: 25ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 400ms
  anti_entropy_interval: 3s
  store: {log_segment: 256KiB, memtable: 16, cache: 16, block: 32}
clients:
  - {name: counter, count: 3, in_flight: 1365, key_prefix: c, keys: 10}
operations:
  - {at: 165741616ns, client: counter1, node: n1, incr: c4, by: 42}
  - {at: 1399524247ns, client: counter2, node: n2, incr: c4, by: 20}
  - {at: 1420705342ns, client: counter1, node: n1, incr: c4, by: 134}
faults:
  - {at: 985779313ns, kind: partition, for: 447824429ns, groups: [n1, "n2 n3"]}
  - {at: 1428605342ns, kind: backup, nodes: n1}
expect: {activity: off, marks: [member_suspected, keeper_has_delivered, hint_removed]}
disk: {sync_latency: {low: 2600ns}, read_latency: {low: 100us}, write_latency: {low: 50us}}
network: {link: {latency: {low: 4200us}}}
reaches:
  - {figure: writes, at_least: 3}
  - {figure: hints_stored, at_least: 3}
  - {figure: flushes, at_least: 1}
