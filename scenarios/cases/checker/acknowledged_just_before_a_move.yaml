# One sync completes a write, and then the vote for a map that begins a move. The oracle judged the
# acknowledgement by the map at the end of the step, and asked for the next owners' quorum.
# proof: harness/judge/claims/claims_quorum.c
# - && !asked.precedes_move
name: acknowledged_just_before_a_move
seed_offset: 70460
duration: 1429ms
converge_within: 214200ms
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 2, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 1
  vnodes: 16
  placement: balanced
  request_timeout: 145ms
  gossip_interval: 120ms
  suspect_after: 230ms
  dead_after: 2400ms
  reconnect_after: 630ms
  hedge_after: 0
  handoff_interval: 550ms
  anti_entropy_interval: 570ms
  read_repair: true
  ask_all: true
  restart_after_halt: 330ms
  store: {sync: always, sync_interval: 80ms, log_segment: 64KiB, compression: none}
network: {connection_timeout: 4800ms}
disk:
  after_sync_error: shows
  sync_latency: {low: 31ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 6, key_prefix: "ge:", keys: 20, context: none}
  - {name: b, count: 6, timeout: 2700ms, key_prefix: "ge:", keys: 20, context: last}
operations:
  - {at: 1117ms, client: b1, node: n3, remove: "ge:8"}
  - {at: 1117ms, client: b2, node: n1, set: "ge:17", size: 400}
  - {at: 1118ms, client: a2, node: n2, get: "ge:8"}
  - {at: 1120ms, client: a2, node: n1, set: "ge:10", size: 400}
faults:
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 137ms, kind: pause, nodes: n2, for: 979ms}
  - {at: 756ms, kind: partition, for: 360ms, groups: ["n2 n3", n1]}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
