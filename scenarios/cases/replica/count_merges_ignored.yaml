# Keys that come by a merge are not counted: DBSIZE tells too few.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the owners of every key agree, but DBSIZE of all nodes together is 0, and there are 1 keys
# proof: engine/node/replica/merge_objects.c
# - .count = (object_live_count(received) > 0) - old_live,
# + .count = 0 * old_live,
name: count_merges_ignored
duration: 117ms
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
  - {name: right, count: 1, context: last}
operations:
  - {at: 116ms, client: right1, put: k3}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
