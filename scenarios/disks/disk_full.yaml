# Proves that a node whose disk is full goes on: it answers reads, refuses writes with an error that
# says so, keeps what it had acknowledged over a loss of power, is started on the full disk, and
# takes writes again by itself soon after there is space, however long there was none. There is one
# copy only, so that no other replica makes up for it.
name: disk_full
proves: a full disk answers reads, refuses writes, loses nothing, and goes on when there is space
duration: 17s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1}
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 250ms
  store: {sync: always, memtable: 16KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: client, count: 4, node: any, rate: 80, start: 1s, keys: 60, context: last, mix: {read: 2, put: 4, delete: 1}}
faults:
  - {at: 3s, for: 2s, kind: disk, nodes: all, disk: {capacity: 1KiB}}
  - {at: 6s, for: 3s, kind: disk, nodes: all, disk: {capacity: 96KiB}}
  - {at: 7s..8s, for: 200ms, kind: crash, how: power, nodes: all}
  - {at: 10s, for: 3300ms, kind: disk, nodes: all, disk: {capacity: 1KiB}}
expect:
  figures:
    - {figure: halts, at_most: 0}
    - {figure: disk_errors, at_least: 1}
    - {figure: writes_refused_for_space, at_least: 1}
