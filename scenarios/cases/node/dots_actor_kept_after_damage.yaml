# A node that has lost keys while it ran goes on with its actor, and so says that it knows what
# took their place.
#
# Made by dunlin-sim shrink from scenarios/disks/damaged_dots.yaml, seed 1. It failed by
# lost_concurrency: write #1 to c0 (acknowledged at 0.013284 s) is gone, and #2, whose writer had
# not seen it, is there alone
# proof: engine/node/node.c
# - if (find == HEALING_FINDS_DOTS)
# + if (find == HEALING_FINDS_DOTS && false)
# scenario: disks/damaged_dots by lost_concurrency lost_writes convergence replica_monotone
name: dots_actor_kept_after_damage
seed_offset: 75
duration: 4040ms
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  handoff_interval: 500ms
  anti_entropy_interval: 10s
  read_repair: false
  store:
    sync: always
    memtable: 64
    block: 32
    table: 8KiB
    log_segment: 8KiB
    cache: 8
    compression: none
  partitions: 4
clients:
  - {name: plain, count: 4, in_flight: 1024, keys: 60}
  - {name: causal, count: 3, in_flight: 1365, key_prefix: c, keys: 40, context: none}
operations:
  - {at: 10ms, client: causal1, node: n4, put: c0, size: 400}
  - {at: 1100ms, client: causal3, node: n4, put: c0, size: 100}
faults:
  - at: 630ms
    kind: partition
    for: 3410ms
    groups: ["n2 n4 plain1 plain2 causal1", "n1 n3 plain3 plain4 causal2 causal3"]
  - {at: 2220ms, kind: bit_rot, nodes: n4, files: table, bits: 60}
  - {at: 3360ms, kind: bit_rot, nodes: n4, files: table, bits: 60}
expect:
  activity: off
  marks: []
disk: {write_latency: {low: 64us}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: flushes, at_least: 1}
