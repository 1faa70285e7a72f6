# A full node sheds the values that have expired by its own clock, which may be ahead.
# proof: engine/node/replica/gc/expiry.c
# - bool most_live = 2 * count_dead(node) < members_count(node); return most_live ?
# - expiry_slowest_living_clock(node) : slowest_clock(node);
# + return node->wall;
# scenario: expiry/one_disk_full_of_expired by expiry
name: expiry_sheds_by_own_clock
duration: 18s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 2, w: 2}
  keyspaces: [{name: everywhere, prefix: new, n: 3, r: 1, w: 3, sloppy: false}]
  gossip_interval: 100ms
  request_timeout: 300ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, table: 8KiB, log_segment: 16KiB, compression: none}
disk: {reports_free_space: true}
clients:
  - {name: cache, count: 2, rate: 150, start: 1s, stop: 5s, keys: 700, distribution: sequential, value_size: 2KiB, ttl: 4s, mix: {set: 1}}
  - {name: refresher, count: 1, rate: 20, start: 3s, stop: 12s, keys: 150, ttl: 8s, mix: {expire: 2, persist: 1, get: 3}}
  - {name: lasting, count: 1, rate: 20, start: 3s, stop: 4s, key_prefix: kept, keys: 20, distribution: sequential, value_size: 2KiB, mix: {set: 1}}
  - {name: later, count: 1, rate: 20, start: 16s, key_prefix: new, keys: 100, value_size: 2KiB, mix: {set: 1}}
faults:
  - {at: 0s, kind: disk, nodes: n3, disk: {capacity: 512KiB}}
  - {at: 5s, kind: clock_step, nodes: n3, by: 1s}
  - {at: 10s, kind: backup, nodes: n1}
expect:
  figures:
    - {figure: writes_refused_for_space, at_least: 300}
    - {figure: availability_permille, clients: later, at_least: 1000}
    - {figure: expired_removed, at_least: 200}
  marks: [expired_value_shed, repair_uses_reserve]
