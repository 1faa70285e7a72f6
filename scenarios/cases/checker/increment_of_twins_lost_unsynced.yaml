# Two replicas mint one SET, and an increment reaches both twins. A power loss takes it before any
# sync, which `sync: never` allows, although the nodes have collected a tombstone of the key.
# proof: harness/judge/ledger/ledger_losses.c
# - generation_held_by(change->steps->generation, copy) != NULL
# + false
name: increment_of_twins_lost_unsynced
duration: 9332828011ns
converge_within: 225600ms
seed_offset: 495505
cluster:
  nodes: 4
  keyspace:
    n: 2
    r: 1
    w: 1
    dw: 0
    pr: 0
    pw: 1
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 2
  vnodes: 16
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 160ms
  suspect_after: 320ms
  dead_after: 960ms
  hedge_after: 9800us
  handoff_interval: 760ms
  anti_entropy_interval: 440ms
  read_repair: true
  restart_after_halt: 172ms
  store:
    sync: never
    sync_interval: 580ms
    log_segment: 16KiB
    table: 32KiB
    block: 512
    memtable: 8192
    cache: 8192
  limits: {slowlog: 512}
  reconnect_after: 142ms
  node_settings:
    - {nodes: n1, clock: {offset: 2200ms}}
network: {connection_timeout: 2800ms, link: {latency: {low: 13800us}}}
disk:
  sync_latency: {low: 34400us}
  write_latency: {low: 4200us}
  sector: 4KiB
  after_sync_error: forgets
  read_latency: {low: 100us}
  unsynced: lost
clients:
  - {name: a, count: 4, key_prefix: "ii:", keys: 60, context: last}
  - {name: b, count: 2, key_prefix: "ii:", keys: 60, context: fresh}
operations:
  - {at: 1368579957ns, client: a4, node: n4, remove: "ii:31"}
  - {at: 1501506900ns, client: b2, node: n3, reset: "ii:31"}
  - {at: 6361999162ns, client: a1, node: n4, incr: "ii:31", by: 79}
faults:
  - {at: 3174702741ns, kind: crash, nodes: "n1 n2 n3 n4", for: 100us, how: power}
  - {at: 6615841089ns, kind: crash, nodes: "n1 n2 n3 n4", for: 58ms, how: power}
expect: {activity: off, marks: [tombstone_collected, tombstone_collected_beside_value, restarted]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
