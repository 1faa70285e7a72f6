# A replica that has lost its disk does not say that it needs a dead leaver.
# proof: engine/node/replica/loss/trust_rules.c
# - if (state->gap != TRUST_OK) return state->gap;
# proof: engine/node/replica/readiness.c
# - if (reason == TRUST_OK && loss_may_need_member(node, member))
# + if (false)
# scenario: topology/leaver_and_a_lost_disk by lost_writes
name: give_up_beside_a_lost_copy
seed_offset: 3
duration: 2480ms
cluster:
  nodes: 4
  partitions: 32
  keyspace: {n: 2, sloppy: false}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  store: {sync: always}
clients:
  - {name: client, count: 1}
operations:
  - {at: 480ms, client: client1, set: k31}
faults:
  - {at: 510ms, kind: crash, nodes: n1}
  - {at: 510ms, kind: disk_wipe, nodes: n2}
  - {at: 500ms, kind: leave, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
expect: {marks: [paxos_proposal_lost, paxos_attempt_repeated, paxos_proposer_outbid]}
