# A join gives a linearizable key another owner, which must let the former one finish.
# proof: engine/node/replica/voting.c
# - note_moving_turn(node, key, &read->bid);
# +
# proof: engine/node/coordinator/proposal_batch.c
# - && !is_restated(state, loaded->object)
# +
name: owner_changes_in_a_join
duration: 1690ms
converge_within: 330s
seed_offset: 205452
spelling: scripts
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, old_program: true}
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
  keyspace: {linearizable: true, n: 2, atomicity: best_effort}
  partitions: 4
  vnodes: 16
  request_timeout: 250ms
  gossip_interval: 150ms
  suspect_after: 330ms
  dead_after: 230ms
  hedge_after: 1400us
  handoff_interval: 1s
  anti_entropy_interval: 2500ms
  read_repair: true
  restart_after_halt: 1200ms
  store:
    sync: interval
    sync_interval: 74ms
    log_segment: 16KiB
    block: 1KiB
    memtable: 4KiB
    table: 4KiB
    cache: 1KiB
  founders: 4
network: {connection_timeout: 1100ms, link: {latency: {low: 100us, high: 10ms}}}
disk:
  sync_latency: {low: 14ms}
  unsynced: lost
  write_latency: {low: 3us}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 6}
  - {name: b, count: 6}
  - {name: flow, count: 4, key_prefix: "ha:f"}
operations:
  - {at: 100ms, client: flow1, node: n4, incr: "ha:f1"}
  - {at: 1300ms, client: flow2, incr: "ha:f1"}
  - {at: 1660ms, client: flow1, incr: "ha:f1"}
  - {at: 1680ms, client: flow2, node: n5, incr: "ha:f1"}
faults:
  - {at: 360ms, kind: join, nodes: n5}
  - {at: 394ms, kind: crash, nodes: n1, for: 24ms, how: power}
  - {at: 470ms, kind: audit}
  - {at: 480ms, kind: audit}
  - {at: 500ms, kind: audit}
expect:
  progress_suffices: true
  activity: off
  marks: [proposal_replanned, phase_over]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
