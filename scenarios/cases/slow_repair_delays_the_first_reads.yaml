# With repair_rate: 64KiB the first comparison of a new cluster takes more than a second, and n3's
# copy does not count for a read until then. `availability` waits for it.
name: slow_repair_delays_the_first_reads
duration: 1007400us
converge_within: 1s
seed_offset: 179283
cluster:
  nodes: 3
  keyspace: {n: 2, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 1
  request_timeout: 210ms
  gossip_interval: 64ms
  suspect_after: 300ms
  dead_after: 1800ms
  reconnect_after: 140ms
  handoff_interval: 0
  anti_entropy_interval: 0
  read_repair: true
  restart_after_halt: 1200ms
  store: {sync: always, sync_interval: 23ms, log_segment: 64KiB, block: 512, log_spares: 4}
  limits: {repair_rate: 64KiB}
network: {connection_timeout: 4800ms}
clients:
  - {name: a, count: 1, key_prefix: "pw:", context: none}
operations:
  - {at: 7ms, client: a1, put: "pw:13"}
  - {at: 1s, client: a1, read: "pw:13"}
faults:
  - {at: 2400us, kind: cut, from: "n1 n3 n2", to: n1}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
