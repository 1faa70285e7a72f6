# No fault, but slow disks and a small memtable. A write that waits for room must get it before
# those that came later, and then succeeds within request_timeout.
name: write_in_doubt_on_slow_disks
duration: 200ms
converge_within: 189s
seed_offset: 664741
cluster:
  nodes: 4
  keyspace: {n: 4, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 54ms
  suspect_after: 200ms
  dead_after: 200ms
  reconnect_after: 78ms
  hedge_after: 10ms
  handoff_interval: 140ms
  anti_entropy_interval: 150ms
  read_repair: true
  restart_after_halt: 1300ms
  store: {sync: interval, sync_interval: 176ms, log_segment: 16KiB, memtable: 2KiB, cache: 16KiB}
  limits: {repair_rate: 1MiB}
network: {connection_timeout: 330ms}
disk: {sync_latency: {low: 19ms}, write_latency: {low: 19200us}}
clients:
  - {name: a, count: 1, key_prefix: "qc:"}
  - {name: b, count: 3, key_prefix: "qc:"}
operations:
  - {at: 0, client: b1, node: n3, set: "qc:14"}
  - {at: 0, client: b2, set: "qc:14"}
  - {at: 0, client: b3, set: "qc:14", size: 4096}
  - {at: 0, client: b2, set: "qc:14"}
  - {at: 100ms, client: b1, node: n4, set: "qc:14"}
  - {at: 100ms, client: a1, set: "qc:14"}
expect: {activity: off, figures: [{figure: writes_in_doubt, at_most: 0}]}
reaches:
  - {figure: writes, at_least: 6}
  - {figure: flushes, at_least: 1}
