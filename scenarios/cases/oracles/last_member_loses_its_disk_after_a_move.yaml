# One of two members leaves, and the other then loses its disk. The copy that the leaver once held
# is no reason to demand the value.
# proof: harness/judge/oracles/oracle_replicas.c
# - && !history_is_excused(history, id)
# + && true
name: last_member_loses_its_disk_after_a_move
duration: 52197ms
converge_within: 18m
seed_offset: 256718
cluster:
  node_settings: [{nodes: all, old_program: true}]
  forms_first: false
  nodes: 3
  keyspace:
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 2
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 2
  vnodes: 4
  request_timeout: 250ms
  gossip_interval: 230ms
  suspect_after: 730ms
  dead_after: 500ms
  reconnect_after: 23ms
  hedge_after: 1100us
  handoff_interval: 2600ms
  anti_entropy_interval: 15s
  read_repair: false
  restart_after_halt: 220ms
  store:
    sync: interval
    sync_interval: 1200ms
    log_segment: 64KiB
    table: 8KiB
    compression: none
    memtable: 4096
    cache: 4096
    block: 4096
  limits: {row_cache: 0}
  founders: 2
network: {connection_timeout: 4800ms, link: {latency: {low: 2ms}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 3, key_prefix: "oc:", keys: 20, context: fresh}
  - {name: b, count: 3, key_prefix: "oc:", keys: 20, context: last}
  - {name: flow, count: 2, key_prefix: "oc:f", keys: 60}
operations:
  - {at: 100ms, client: flow2, node: n1, getset: "oc:f44", size: 128}
  - {at: 49509ms, client: flow2, node: n2, setnx: "oc:f54", size: 128}
faults:
  - {at: 8ms, kind: audit, operation: getset}
  - {at: 49503ms, kind: leave, nodes: n1}
  - {at: 52152ms, kind: audit, operation: keys}
  - {at: 52153ms, kind: disk_wipe, nodes: n2, for: 1ms}
  - {at: 52165ms, kind: audit}
expect: {activity: off, sample_every: 25ms, marks: [self_removed]}
