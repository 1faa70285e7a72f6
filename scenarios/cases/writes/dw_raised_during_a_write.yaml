# A new map raises dw from 0 while a write waits for its own log. It has not asked for a sync, and
# must do so now instead of ending in doubt (availability).
# proof: engine/node/coordinator/write_round.c
# - !was_durable && round->quorum.dw > 0
# + false
name: dw_raised_during_a_write
seed_offset: 160084
duration: 7416ms
converge_within: 206400ms
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 8
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 120ms
  suspect_after: 390ms
  dead_after: 1500ms
  reconnect_after: 38ms
  hedge_after: 1300us
  handoff_interval: 440ms
  anti_entropy_interval: 360ms
  read_repair: true
  restart_after_halt: 640ms
  store: {sync: always, sync_interval: 420ms, log_segment: 16KiB}
network: {connection_timeout: 4900ms, link: {latency: {low: 48us}}}
disk: {unsynced: lost, read_latency: {low: 100us}}
clients:
  - {name: a, count: 1, key_prefix: "va:"}
operations:
  - {at: 7415ms, client: a1, put: "va:15"}
faults:
  - at: 7390ms
    kind: keyspaces
    cluster: {keyspace: {n: 2, r: 1, w: 2, dw: 2, pr: 0, pw: 2, sloppy: false, strict: false}}
expect: {activity: off}
