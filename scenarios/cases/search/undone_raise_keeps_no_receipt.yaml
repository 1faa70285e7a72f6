# A loss of power undoes the raise of the cluster's version, so no node keeps a receipt for its log.
# Damage to the end of that log then goes unnoticed, as it does in any cluster of that version.
# proof: harness/judge/truth/truth_reports.c
# - if (version < PROTOCOL_INTEGRITY) reporter_of
# + if (false) reporter_of
name: undone_raise_keeps_no_receipt
edition: 2
duration: 5867550048ns
converge_within: 195s
seed_offset: 416815
cluster:
  nodes: 3
  keyspace:
    n: 2
    r: 2
    w: 1
    dw: 1
    pr: 2
    pw: 1
    sloppy: false
    strict: false
    atomicity: best_effort
  keyspaces:
    - name: second
      prefix: "lg:1"
      n: 3
      r: 2
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: false
      atomicity: best_effort
  partitions: 4
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 43ms
  suspect_after: 220ms
  dead_after: 540ms
  hedge_after: 21ms
  handoff_interval: 130ms
  anti_entropy_interval: 250ms
  read_repair: true
  scan: cluster
  ask_all: true
  restart_after_halt: 370ms
  store:
    sync: never
    sync_interval: 44ms
    log_segment: 16KiB
    table: 32KiB
    memtable: 8192
    cache: 8192
    block: 8192
  limits: {row_cache: 5}
  reconnect_after: 15ms
  auto_commit_after: 370ms
  node_settings:
    - {nodes: n2, clock: {offset: -100ms}}
    - {nodes: n1, old_program: true, old_version: 10}
network: {connection_timeout: 1600ms, link: {latency: {low: 200us, high: 12ms}}}
disk:
  after_sync_error: forgets
  unsynced: lost
  sync_latency: {low: 17ms}
  write_latency: {low: 54us}
clients:
  - {name: a, count: 3, timeout: 7700us, key_prefix: "lg:", keys: 60, context: none}
  - {name: b, count: 3, timeout: 23ms, key_prefix: "lg:", keys: 60, context: none}
operations:
  - {at: 110ms, client: a1, node: n1, decr: "lg:25"}
faults:
  - {at: 710700004ns, kind: upgrade, nodes: "n1 n2 n3", for: 61250003ns}
  - at: 736950005ns
    kind: settings
    nodes: "n3 n2 n1"
    for: 96ms
    how: power
    cluster: {anti_entropy_interval: 710ms, read_repair: false}
    when: {mark: map_learnt, delay: 2800us}
  - {at: 1789450028ns, kind: raise_version}
  - {at: 2632350035ns, kind: wrong_tree, nodes: n3, for: 43750001ns}
  - at: 2827550039ns
    kind: settings
    nodes: "n1 n2 n3"
    for: 46250001ns
    how: power
    cluster: {store: {sync: always, memtable: 8KiB, compression: none}}
  - {at: 3273800043ns, kind: log_garbled, nodes: "n2 n1 n3", for: 487500002ns}
expect:
  sample_every: 25ms
  activity: off
  marks: [session_postponed, recount_begun, recount_corrects]
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
