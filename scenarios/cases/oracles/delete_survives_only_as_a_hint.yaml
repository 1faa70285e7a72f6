# A power loss takes an unsynced delete from its one replica. Its other copy is a hint, which
# handoff_interval: 0 never delivers. The value is not resurrected while that hint exists.
# proof: harness/run/final/run_judge.c
# - run_add_left_hints(run, key, &end);
name: delete_survives_only_as_a_hint
duration: 240400us
converge_within: 1s
seed_offset: 550965
cluster:
  nodes: 3
  keyspace: {n: 2, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 4
  request_timeout: 170ms
  gossip_interval: 490ms
  suspect_after: 280ms
  dead_after: 1700ms
  reconnect_after: 560ms
  handoff_interval: 0
  anti_entropy_interval: 3400ms
  read_repair: false
  restart_after_halt: 1500ms
  store: {sync: never, sync_interval: 200ms, log_segment: 16KiB, table: 8KiB}
network: {connection_timeout: 1100ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: a, count: 1, key_prefix: "if:", keys: 200, context: last}
operations:
  - {at: 70ms, client: a1, put: "if:140"}
  - {at: 239ms, client: a1, delete: "if:140"}
faults:
  - {at: 80ms, kind: move, nodes: n3, for: 10ms}
  - {at: 100ms, kind: cut, from: "n1 n2 n3", to: n1}
  - at: 200ms
    kind: crash
    nodes: marked
    for: 100ms
    how: power
    when: {mark: write_acknowledged_by_hints, delay: 120us}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
