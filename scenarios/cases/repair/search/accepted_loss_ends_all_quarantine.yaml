# With a keyspace of n: 1, accept-loss ended a quarantine for the keys of all keyspaces, although
# one of their replicas was down and had not been compared with.
# proof: engine/node/repair/healing.c
# - if (meets && (trust_is_out_of_sync(
# + if (meets && damage->id > only_copy_last_given_up(node) && (trust_is_out_of_sync(
name: accepted_loss_ends_all_quarantine
seed_offset: 201399
duration: 23388557537ns
converge_within: 218400ms
cluster:
  checks_strict: false
  nodes: 4
  keyspace:
    n: 3
    r: 2
    w: 2
    dw: 2
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
    siblings: error
  keyspaces:
    - name: second
      prefix: "rd:1"
      n: 1
      r: 1
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      atomicity: best_effort
      siblings: winner
  partitions: 8
  vnodes: 4
  placement: ring
  request_timeout: 25ms
  gossip_interval: 172ms
  suspect_after: 540ms
  dead_after: 1200ms
  reconnect_after: 78ms
  hedge_after: 0
  handoff_interval: 360ms
  anti_entropy_interval: 640ms
  read_repair: false
  restart_after_halt: 168ms
  store:
    sync: never
    sync_interval: 1420ms
    log_segment: 64KiB
    block: 64
    cache: 1024
    compression: none
    memtable: 1024
  limits: {set_aside: 268435456}
  auto_commit_after: 320ms
network: {connection_timeout: 3s, link: {latency: {low: 4ms}}}
disk:
  unsynced: lost
  write_latency: {low: 5400ns}
  read_latency: {low: 5200us}
  sync_latency: {low: 12ms}
clients:
  - {name: a, count: 3, key_prefix: "rd:", keys: 4, context: fresh}
  - {name: b, count: 1, key_prefix: "rd:", keys: 4, context: none}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 8650474149ns, client: side1, node: n2, set: side95}
faults:
  - {at: 9688748004ns, kind: crash, nodes: n3, for: 9449809532ns}
  - {at: 10413954262ns, kind: log_garbled, nodes: "n1 n2 n3 n4", for: 2897713527ns}
expect: {activity: off, marks: [damage_repaired, loss_accepted, member_declared_dead]}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
