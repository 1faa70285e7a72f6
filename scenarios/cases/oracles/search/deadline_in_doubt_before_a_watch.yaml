# A PERSIST in doubt takes effect before a WATCH, whose EXEC succeeds after the former deadline.
# proof: harness/judge/oracles/command_model.c
# - command->watches && situation->dating == DATING_KNOWN
# + false
name: deadline_in_doubt_before_a_watch
seed_offset: 952896
duration: 740ms
converge_within: 196800ms
spelling: hashes
cluster:
  forms_first: false
  nodes: 4
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: all, old_program: true}
  keyspace: {linearizable: true, n: {east: 2, west: 2}}
  partitions: 1
  vnodes: 16
  request_timeout: 400ms
  gossip_interval: 178ms
  suspect_after: 500ms
  dead_after: 400ms
  hedge_after: 14400us
  handoff_interval: 260ms
  anti_entropy_interval: 280ms
  read_repair: false
  restart_after_halt: 540ms
  store:
    sync: interval
    sync_interval: 264ms
    log_segment: 64KiB
    memtable: 32
    table: 512
    block: 128
    cache: 1KiB
  reconnect_after: 52ms
  auto_commit_after: 640ms
  fixed_limits: {block_waiters: 1}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 4ms, high: 36ms}}}
  connection_timeout: 1940ms
  link: {latency: {low: 300us}}
disk:
  sector: 4KiB
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, timeout: 56ms, key_prefix: "hb:"}
  - {name: b, count: 2, key_prefix: "hb:"}
operations:
  - {at: 299300us, client: b2, node: n4, watch: "hb:1", ttl: 500ms}
  - {at: 593200us, client: b1, watch: "hb:1"}
  - {at: 580ms, client: a1, getpersist: "hb:1"}
faults:
  - {at: 200ms, kind: upgrade, nodes: n3, for: 400ms}
  - {at: 550ms, kind: partition, for: 30ms, groups: [n2, "n1 n3 n4 a1"]}
  - {at: 600ms, kind: audit}
expect:
  sample_every: 260ms
  availability: off
  progress_suffices: true
  activity: off
  marks: []
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
