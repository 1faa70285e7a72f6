# As acknowledged_just_before_a_move, with w: each, and a next owner that has nothing yet.
# proof: harness/judge/claims/claims_quorum.c
# - && !asked.precedes_move
name: each_acknowledged_just_before_a_move
seed_offset: 874300
duration: 525703489ns
converge_within: 402s
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, clock: {offset: -20ms}}
  keyspace:
    n: {east: 1, west: 1}
    r: local
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  partitions: 4
  vnodes: 4
  request_timeout: 210ms
  gossip_interval: 190ms
  suspect_after: 390ms
  dead_after: 580ms
  handoff_interval: 3500ms
  anti_entropy_interval: 3700ms
  read_repair: false
  restart_after_halt: 560ms
  store: {sync: always, sync_interval: 60ms, log_segment: 16KiB, compression: none}
  clock: {offset: 1s, drift_per_million: 500}
  founders: 4
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
network: {connection_timeout: 4200ms, link: {latency: {low: 300us}}}
disk: {unsynced: lost, after_sync_error: forgets}
clients:
  - {name: a, count: 6, key_prefix: "yi:", keys: 200, context: none}
  - {name: b, count: 6, timeout: 1400ms, key_prefix: "yi:", keys: 200, context: last}
operations:
  - {at: 100ms, client: a1, node: n4, read: "yi:28"}
  - {at: 505810us, client: b3, node: n2, put: "yi:28", size: 6400}
  - {at: 508ms, client: a1, node: n4, set: "yi:28", size: 6400}
  - {at: 508ms, client: b3, node: n3, put: "yi:53", size: 6400}
faults:
  - {at: 490ms, kind: leave, nodes: "n2 n3"}
expect: {sample_every: 33ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
