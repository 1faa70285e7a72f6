# With w: 1 and two replicas, n1 loses the only copy of a write, which nobody can tell. That n2
# leaves afterwards does not make it a loss that must be reported.
# proof: harness/judge/truth/truth_copies.c
# - node_set_count(aware) < min_u32(telling, replicas_then))
# + false)
name: other_replica_leaves_after_a_loss
seed_offset: 84871
duration: 620ms
converge_within: 4m
cluster:
  nodes: 2
  keyspace:
    linearizable: false
    n: 2
    r: 2
    w: 1
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
  partitions: 8
  vnodes: 1
  request_timeout: 380ms
  gossip_interval: 370ms
  suspect_after: 350ms
  dead_after: 1300ms
  reconnect_after: 53ms
  hedge_after: 3700us
  handoff_interval: 380ms
  anti_entropy_interval: 1s
  read_repair: true
  ask_all: true
  restart_after_halt: 210ms
  store: {sync: interval, sync_interval: 430ms, log_segment: 16KiB}
network: {connection_timeout: 19s, link: {latency: {low: 17ms}}}
disk:
  unsynced: drawn
  sector: 4KiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 2, key_prefix: "mf:f"}
operations:
  - {at: 100ms, client: flow2, incr: "mf:f1"}
  - {at: 540ms, client: flow1, incr: "mf:f1"}
faults:
  - {at: 100ms, kind: leave, nodes: n2}
  - {at: 440ms, kind: audit, operation: incr}
  - {at: 500ms, kind: audit, operation: set, when: {mark: write_acknowledged_in_move}}
  - {at: 520ms, kind: move, nodes: n2, for: 10ms}
  - {at: 500ms, kind: move, nodes: marked, for: 100ms, when: {mark: update_unavailable}}
  - {at: 600ms, kind: bit_rot, nodes: "n1 n2", files: manifest}
expect: {activity: off, marks: [self_removed, actor_drawn_after_drop, drain_begun]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
