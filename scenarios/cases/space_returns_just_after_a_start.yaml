# A store that started on a full disk tried twice at once, so its next try came later than the
# oracle allowed.
name: space_returns_just_after_a_start
duration: 100200us
converge_within: 33m
cluster:
  clock_bound: 0
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  keyspaces:
    - {name: single, prefix: "single:", n: 1, r: 1, w: 1, sloppy: false, strict: true}
  hedge_after: 10ms
  store: {sync: interval, memtable: 64KiB, log_allocate: false, log_segment: 64KiB}
network: {link: {latency: {low: 300us}}}
disk:
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: flow, count: 1, key_prefix: "single:f"}
operations:
  - {at: 100ms, client: flow1, put: "single:f13"}
faults:
  - {at: 10ms, kind: disk, nodes: "n1 n2 n3", for: 20ms, disk: {capacity: 1KiB}}
  - {at: 10ms, kind: crash, nodes: "n1 n2 n3", for: 10ms}
expect: {activity: off}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
