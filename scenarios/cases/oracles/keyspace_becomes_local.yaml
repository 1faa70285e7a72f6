# A keyspace was changed to w: local, and each data centre granted its own SET NX, as it may.
# proof: harness/judge/record/key_promises.c
# - keyspace_of(history, i, key)->w_place != QUORUM_LOCAL
# + keyspace_of(history, 0, key)->w_place != QUORUM_LOCAL
name: keyspace_becomes_local
duration: 1131200us
converge_within: 378s
seed_offset: 452993
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace:
    n: {east: 2, west: 1}
    r: each
    w: all
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 380ms
  gossip_interval: 110ms
  suspect_after: 370ms
  dead_after: 840ms
  hedge_after: 0
  handoff_interval: 1800ms
  anti_entropy_interval: 3300ms
  read_repair: false
  ask_all: true
  restart_after_halt: 180ms
  store: {sync: interval, sync_interval: 1200ms, log_segment: 64KiB}
  limits: {disk_reserve: 536870912}
  founders: 4
network: {connection_timeout: 1700ms, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 2, key_prefix: "we:f"}
operations:
  - {at: 1130ms, client: flow1, node: n2, setnx: "we:f0"}
  - {at: 1130ms, client: flow2, node: n1, setnx: "we:f0"}
faults:
  - at: 10ms
    kind: keyspaces
    cluster:
      keyspace:
        n: {east: 2, west: 2}
        r: each
        w: local
        dw: 1
        pr: 0
        pw: 0
        sloppy: false
        strict: false
        atomicity: best_effort
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
