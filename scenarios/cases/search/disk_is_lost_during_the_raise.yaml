# n2 goes down while the version is raised, and then n1 and n2 lose their disks. n3 must note the
# directory on which it last met n2, although it has no link to n2 at the raise.
# proof: engine/node/replica/loss/loss_hearing.c
# - if (!is_self(node, member)) note_first_directory
# + if (!is_self(node, member) && node->peers->members[member]->accepted) note_first_directory
name: disk_is_lost_during_the_raise
edition: 2
duration: 546970571ns
converge_within: 198s
seed_offset: 226363
cluster:
  forms_first: false
  nodes: 3
  keyspace: {linearizable: true, n: 3}
  partitions: 1
  vnodes: 1
  placement: ring
  request_timeout: 6250us
  gossip_interval: 96ms
  suspect_after: 210ms
  dead_after: 760ms
  reconnect_after: 13ms
  hedge_after: 52ms
  handoff_interval: 300ms
  anti_entropy_interval: 270ms
  read_repair: true
  dbsize: cluster
  restart_after_halt: 65ms
  store:
    sync: always
    sync_interval: 600ms
    log_segment: 64KiB
    memtable: 16
    table: 16KiB
    block: 32
    cache: 8
    compression: none
  limits: {row_cache: 30, hints: 256, requests: 1}
  node_settings:
    - {nodes: n3, weight: 8}
    - {nodes: all, old_program: true, old_version: 12}
  auto_commit_after: 100ms
  scrub_interval: 1300ms
network: {connection_timeout: 390ms, link: {latency: {low: 2400us}}}
clients:
  - {name: a, count: 3, key_prefix: "tn:", keys: 4, context: last}
  - {name: b, count: 3, key_prefix: "tn:", keys: 4, context: last}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 545970571ns, client: b1, node: n3, get: "tn:2"}
faults:
  - at: 252ms
    kind: crash
    nodes: n2
    for: 276090671ns
    how: power
    when: {mark: change_confirmed}
  - {at: 359853994ns, kind: log_missing, nodes: n2, for: 250us, when: {mark: paxos_accept_sent}}
  - {at: 361953994ns, kind: upgrade, nodes: "n1 n2 n3", for: 50us}
  - {at: 456090671ns, kind: raise_version}
  - {at: 531310571ns, kind: disk_wipe, nodes: n2, for: 5240us}
  - {at: 534970571ns, kind: disk_wipe, nodes: n1, for: 500us}
expect:
  sample_every: 81ms
  progress_suffices: true
  activity: off
  marks: [earlier_disk_heard_of, read_unavailable, change_confirmed]
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
