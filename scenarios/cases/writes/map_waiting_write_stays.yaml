# Made by dunlin-sim shrink from scenarios/topology/moves_and_crashes.yaml, seed 2. It failed by a
# check of the engine: check failed: place.self_is_owner && node->identity.actor != 0
# (engine/node/replica/replica_mint.c:174)
# proof: engine/node/coordinator/coordinator_put.c
# - else if (!request->round.quorum.self_is_owner)
# + else if (false)
name: map_waiting_write_stays
seed_offset: 13
duration: 1933ms
converge_within: 120s
cluster:
  nodes: 5
  founders: 4
  partitions: 16
  keyspace: {n: 1, r: 1, w: 1, sloppy: true, dw: 0}
  gossip_interval: 192ms
  suspect_after: 400ms
  request_timeout: 1s
  handoff_interval: 1748ms
  anti_entropy_interval: 2s
  store: {memtable: 8KiB, cache: 0, block: 1KiB, table: 32KiB}
disk: {unsynced: lost, read_latency: {low: 700ms}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1900ms, client: client1, put: k21, size: 11520}
  - {at: 1930ms, client: client1, set: k50}
faults:
  - {at: 1700ms, kind: reweigh, nodes: n1}
  - {at: 1900ms, kind: reweigh, nodes: n5}
  - {at: 1900ms, kind: reweigh, nodes: n2}
  - {at: 1900ms, kind: crash, nodes: n4, for: 100ms}
