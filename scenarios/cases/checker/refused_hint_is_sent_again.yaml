# n1 is short of memory, and refuses a hint whose value anti-entropy has brought it. The hint must
# be sent until it is acknowledged, so that is no repeated work.
# proof: harness/judge/claims/repeated_work.c
# - !receiver->lacks_memory &&
name: refused_hint_is_sent_again
duration: 26300ms
converge_within: 396s
seed_offset: 225923
cluster:
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n2", datacentre: east}
  keyspace:
    n: {east: 1, west: 3}
    r: each
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    siblings: winner
  partitions: 8
  vnodes: 4
  placement: balanced
  request_timeout: 210ms
  gossip_interval: 420ms
  suspect_after: 370ms
  dead_after: 1100ms
  hedge_after: 1400us
  handoff_interval: 150ms
  anti_entropy_interval: 3600ms
  read_repair: true
  restart_after_halt: 1100ms
  store: {sync: interval, sync_interval: 66ms, log_segment: 16KiB, cache: 128KiB}
  work_cost: {entry: 1500ns, kibibyte: 1us}
  founders: 5
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 29ms}}}
  connection_timeout: 4s
  link: {latency: {low: 300us}}
disk:
  unsynced: lost
  bandwidth: 16MiB
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: "bj:f"}
operations:
  - {at: 200ms, client: flow1, node: n4, set: "bj:f0"}
faults:
  - {at: 100ms, kind: short_memory, nodes: n1, for: 26200ms}
expect:
  longest_step: 10ms
  activity: off
  marks: [session_repaired, session_failed, write_acknowledged_by_hints]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
