# An exchange is content with what the first sums tell.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n3 and n1 have different
# trees over partition 4; their owners differ on k3, k7
# proof: engine/node/repair/anti_entropy_sums.c
# - if (left == 0) return SEARCH_FOUND;
# + if (left == 0 || is_first) return SEARCH_FOUND;
name: merkle_first_sums_believed
duration: 141ms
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
  - {at: 140ms, client: right1, put: k3}
  - {at: 140ms, client: left1, put: k7}
faults:
  - {at: 140ms, kind: crash, nodes: n3, for: 10ms, how: power}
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
  - {figure: restarts, at_least: 1}
