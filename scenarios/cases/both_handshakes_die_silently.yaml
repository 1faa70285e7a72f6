# Lost segments kill the first handshakes between n2 and n3, in both directions. Neither can notice
# before the 5 s of a handshake are over, so the fault lasts until then. Afterwards the two must
# link, and reads must succeed.
name: both_handshakes_die_silently
duration: 7s
converge_within: 312s
seed_offset: 883398
cluster:
  nodes: 3
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n1, rack: r2}
    - {nodes: n2, host: h1}
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 8
  vnodes: 4
  request_timeout: 290ms
  gossip_interval: 150ms
  suspect_after: 210ms
  dead_after: 570ms
  reconnect_after: 58ms
  handoff_interval: 1200ms
  anti_entropy_interval: 2200ms
  read_repair: false
  restart_after_halt: 210ms
  store: {sync: interval, sync_interval: 78ms, log_segment: 64KiB}
  founders: 3
network: {connection_timeout: 4800ms}
disk:
  unsynced: lost
  sync_latency: {low: 2ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 1, key_prefix: "vj:"}
operations:
  - {at: 1500ms, client: a1, read: "vj:2"}
  - {at: 6500ms, client: a1, read: "vj:2"}
faults:
  - {at: 1ms, kind: link, from: n2, to: "n1 n2 n3", for: 18ms, link: {loss: 1/10}}
expect: {sample_every: 78ms, activity: off}
reaches:
  - {figure: reads, at_least: 1}
