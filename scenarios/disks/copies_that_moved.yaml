# Proves that what a replica has compared with others counts for nothing once one of them has lost
# its disk: meanwhile a copy may have moved from there to a replica that was compared before it had
# one. A replica that claimed to know all writes of that time would take the copy for superseded.
# What happens: n3 takes writes alone. n1 compares itself with n2; then n2 gets the writes from n3,
# whose disk is lost; then n1 compares itself with n3; then n1 meets n2.
name: copies_that_moved
proves: a write that outlives the disk it came from is not taken for superseded
duration: 51s                  # two rounds of exchanges after the last fault
converge_within: 90s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 500ms
  dead_after: 1s
  request_timeout: 50ms        # promises follow soon
  reconnect_after: 20ms
  handoff_interval: 0
  anti_entropy_interval: 4s
  read_repair: false
  store: {memtable: 16KiB, block: 1KiB, table: 32KiB, log_segment: 16KiB}
clients:
  - {name: first, count: 3, node: any, rate: 300, start: 5s, stop: 5300ms, key_prefix: "a", context: last, mix: {put: 8, delete: 1}}
  - {name: second, count: 3, node: any, rate: 300, start: 26s, stop: 26300ms, key_prefix: "b", context: last, mix: {put: 8, delete: 1}}
  # Members make promises only while a delete waits.
  - {name: deleter, rate: 5, start: 1s, keys: 5, mix: {set: 1, remove: 1}}
faults:
  - {at: 5s, for: 300ms, kind: partition, groups: ["pick:3", rest]}
  - {at: 5700ms, for: 4s, kind: partition, groups: ["pick:3", rest]}
  - {at: 9700ms, for: 3s, kind: partition, groups: ["pick:1", rest]}
  - {at: 12660ms, for: 35ms, kind: disk_wipe, nodes: "pick:3"}
  - {at: 12700ms, for: 8s, kind: partition, groups: ["pick:2", rest]}
  - {at: 26s, for: 300ms, kind: partition, groups: ["pick:3", rest]}
  - {at: 26700ms, for: 4s, kind: partition, groups: ["pick:3", rest]}
  - {at: 30700ms, for: 3s, kind: partition, groups: ["pick:1", rest]}
  - {at: 33660ms, for: 35ms, kind: disk_wipe, nodes: "pick:3"}
  - {at: 33700ms, for: 8s, kind: partition, groups: ["pick:2", rest]}
expect:
  sample_every: 5ms
  figures:
    - {figure: tombstones_removed, at_least: 1}
