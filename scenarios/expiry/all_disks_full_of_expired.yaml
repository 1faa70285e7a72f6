# Disks of three sizes fill with short-lived keys one after the other, so each node but the last
# lacks writes that it has no space for. Some deadlines are extended meanwhile.
name: all_disks_full_of_expired
proves: a cluster whose disks are all full of expired keys frees itself
duration: 18s
cluster:
  nodes: 3
  partitions: 8
  keyspace: {n: 3, r: 3, w: 1}
  keyspaces: [{name: everywhere, prefix: new, n: 3, r: 1, w: 3, sloppy: false}]
  gossip_interval: 100ms
  request_timeout: 300ms
  handoff_interval: 500ms
  anti_entropy_interval: 500ms
  store: {memtable: 16KiB, table: 8KiB, log_segment: 16KiB, compression: none}
disk: {capacity: 1MiB, reports_free_space: true}
clients:
  - {name: cache, count: 2, rate: 150, start: 1s, stop: 5s, keys: 700, distribution: sequential, value_size: 2KiB, ttl: 5s, mix: {set: 1}}
  - {name: refresher, count: 1, rate: 10, start: 2s, stop: 12s, keys: 400, ttl: 3s, mix: {expire: 1, get: 1}}
  - {name: later, count: 1, rate: 20, start: 16s, key_prefix: new, keys: 100, value_size: 2KiB, mix: {set: 1}}
faults:
  - {at: 0s, kind: disk, nodes: n2, disk: {capacity: 768KiB}}
  - {at: 0s, kind: disk, nodes: n3, disk: {capacity: 512KiB}}
expect:
  figures:
    - {figure: writes_refused, clients: cache, at_least: 50}
    - {figure: availability_permille, clients: later, at_least: 1000}
  marks: [expired_value_shed, expired_removed]
