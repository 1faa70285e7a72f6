# The system refuses file operations, as for want of permission: at the start, and while the nodes
# serve reads from their tables. Each key has one copy, so nothing can make up for a quarantine.
name: refused_files
proves: errors that an operator can put right destroy nothing
duration: 14s
converge_within: 60s
cluster:
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1}
  restart_after_halt: 300ms
  store: {sync: always, memtable: 8KiB, table: 8KiB, log_segment: 8KiB, cache: 4KiB}
clients:
  - {name: client, count: 4, node: any, rate: 120, start: 1s, keys: 200, value_size: 100..600, mix: {get: 2, set: 3}}
faults:
  - {at: 3s, for: 200ms, kind: stop, nodes: all}
  - {at: 3100ms, for: 5s, kind: disk, nodes: n1, disk: {refusal: 1/1}}
  - {at: 3100ms, for: 5s, kind: disk, nodes: n2, disk: {refusal: 1/5}}
  - {at: 10s, for: 2s, kind: disk, nodes: all, disk: {refusal: 1/2}}
expect:
  figures:
    - {figure: halts, at_least: 2}
    - {figure: writes_lost_excused, at_most: 0}
