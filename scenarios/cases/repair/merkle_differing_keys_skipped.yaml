# An exchange leaves keys alone that both sides have, although they differ.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n2 and n3 have different
# trees over partition 14; their owners differ on k11
# proof: engine/node/repair/anti_entropy_entries.c
# - return is_only_here || exchange->pushes ||
# + if (found != NULL && !is_only_here) found->digest |= EXCHANGE_IS_PUSHED; return is_only_here ||
name: merkle_differing_keys_skipped
duration: 1291ms
converge_within: 60s
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store: {sync: always, memtable: 8KiB, block: 1KiB, table: 16KiB, log_segment: 8KiB}
clients:
  - {name: left, count: 1}
  - {name: right, count: 1}
operations:
  - {at: 1280ms, client: right1, put: k11}
  - {at: 1290ms, client: left1, node: n3, put: k11}
faults:
  - {at: 100ms, kind: partition, for: 1200ms, groups: ["n3 left1", "n1 n2 right1"]}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
