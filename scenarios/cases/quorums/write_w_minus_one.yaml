# A write is acknowledged by one replica fewer than W.
#
# Made by dunlin-sim shrink from scenarios/quorums/quorum_counts_copies.yaml, seed 1. It failed by
# lost_concurrency: write #1 to copies:0 (acknowledged at 0.101865 s) is gone, and #2, whose
# writer had not seen it, is there alone
# proof: engine/node/coordinator/quorum/quorum_round.c
# - return answered(round) != 0 && would_meet_write(round, 0, round->own_sync == OWN_SYNC_DONE);
# + struct quorum_round lax = *round; lax.quorum.w = (uint8_t)(lax.quorum.w - (lax.quorum.w > 1));
# + return answered(round) != 0 && would_meet_write(&lax, 0, round->own_sync == OWN_SYNC_DONE);
# scenario: quorums/quorum_counts_copies by lost_concurrency lost_writes
name: write_w_minus_one
duration: 116ms
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, dw: 0}
  gossip_interval: 2s
  suspect_after: 4s
  dead_after: 10s
  request_timeout: 300ms
  anti_entropy_interval: 1s
  handoff_interval: 500ms
network: {connection_timeout: 10s, link: {latency: {low: 300us}}}
clients:
  - {name: copies, count: 2, key_prefix: "copies:"}
operations:
  - {at: 100ms, client: copies2, put: "copies:0"}
  - {at: 100ms, client: copies1, node: n3, put: "copies:0"}
faults:
  - {at: 100ms, kind: partition, for: 100ms, groups: ["n3 copies1 copies2", "n1 n2"]}
  - {at: 115ms, kind: disk_wipe, nodes: n3, for: 1ms}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
