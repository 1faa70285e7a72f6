# After a start, a read of a linearizable key stores its value again. Full disks have no room for
# that, and must answer every read all the same, also of keys that owners have competed for.
name: full_cluster_restarts
proves: a full cluster answers linearizable reads after a restart
duration: 12s
cluster:
  nodes: 3
  partitions: 4
  keyspace: {n: 3, linearizable: true}
  gossip_interval: 100ms
  request_timeout: 500ms
  store: {memtable: 16KiB, table: 16KiB, log_segment: 16KiB, compression: none}
clients:
  - {name: loader, count: 4, preload: true, keys: 100, value_size: 4KiB}
  - {name: locker, count: 3, rate: 30, start: 2s, key_prefix: lock, keys: 3, mix: {cas: 2, get: 3}}
  - {name: reader, count: 4, rate: 50, start: 9s, keys: 100, mix: {get: 1}}
faults:
  - {at: 2s..3s, for: 1s, kind: partition, shape: bridge}
  - {at: 5s, kind: disk, nodes: all, disk: {capacity: 560KiB, reports_free_space: true}}
  - {at: 7s, for: 200ms, kind: {one_of: [stop, crash]}, nodes: all}
expect:
  figures:
    - {figure: availability_permille, clients: reader, at_least: 1000}
