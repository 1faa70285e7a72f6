# A reader's context covers a value that had expired by its node's fast clock. PERSIST revives it
# elsewhere, and the reader's next write rightly supersedes it.
# proof: harness/judge/truth/causality.c
# - return write->context_at != 0 && write->key == value->key
# + return false
name: context_covers_a_revived_value
duration: 751ms
converge_within: 276s
seed_offset: 633199
cluster:
  nodes: 3
  keyspace:
    n: 3
    r: 1
    w: 3
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 1
  vnodes: 16
  request_timeout: 25ms
  gossip_interval: 62ms
  suspect_after: 280ms
  dead_after: 1s
  hedge_after: 1500us
  handoff_interval: 1600ms
  anti_entropy_interval: 350ms
  read_repair: false
  restart_after_halt: 1300ms
  store:
    sync: never
    sync_interval: 1760ms
    log_segment: 16KiB
    table: 8KiB
    memtable: 1
    cache: 1
    block: 32
    compression: none
  limits: {requests: 1, repair_rate: 64KiB}
  node_settings:
    - {nodes: n3, clock: {offset: -11s}}
    - {nodes: n1, clock: {offset: 14s}}
network: {connection_timeout: 1900ms, link: {latency: {low: 6200us}}}
disk:
  unsynced: lost
  sync_latency: {low: 34ms}
  write_latency: {low: 280us}
  read_latency: {low: 30us}
clients:
  - {name: a, count: 1, key_prefix: "ya:", context: last}
  - {name: b, count: 1, key_prefix: "ya:", context: none}
operations:
  - {at: 550ms, client: b1, put: "ya:12", ttl: 13ms}
  - {at: 586ms, client: a1, node: n2, read: "ya:12"}
  - {at: 750ms, client: a1, node: n2, put: "ya:12"}
  - {at: 750ms, client: b1, node: n1, read: "ya:12"}
faults:
  - {at: 350ms, kind: clock_step, nodes: n2, by: 3800000ms}
  - {at: 590ms, kind: audit, operation: persist}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
