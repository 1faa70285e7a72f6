# An exchange does not ask for the keys that only the responder has.
#
# Made by dunlin-sim shrink from scenarios/merkle_alone.yaml, seed 1. It failed by convergence:
# the cluster did not converge within 60.000 s after the last fault: n3 and n1 have different
# trees over partition 4; their owners differ on k3
# proof: engine/node/repair/anti_entropy_fetch.c
# - if (ids.count > 0)
# + if (ids.count > 0 && exchange->pushed > 0)
# scenario: merkle_alone by convergence
name: merkle_their_keys_not_asked
seed_offset: 45
duration: 1001ms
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
  - {at: 1s, client: right1, node: n3, put: k3}
  - {at: 1s, client: left1, node: n2, put: k3}
faults:
  - {at: 100ms, kind: partition, for: 901ms, groups: ["n2 left1", "n1 n3 right1"]}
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
