# A node that has lost its disk does not say that a dead leaver may keep the other copy as a hint.
# proof: engine/node/replica/loss/trust_rules.c
# - return may_keep_hints(trust, member) ? TRUST_HINTS_LOST : TRUST_OK;
# + return TRUST_OK;
# scenario: topology/leaver_keeps_the_other_copy by lost_writes
name: give_up_beside_a_lost_hint
duration: 2291300us
cluster:
  nodes: 4
  keyspace: {n: 2}
  partitions: 1
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
clients:
  - {name: loyal, count: 1}
operations:
  - {at: 800ms, client: loyal1, set: k2}
faults:
  - {at: 10ms, kind: partition, for: 860ms, groups: ["n1 n2 loyal1", "n3 n4"]}
  - {at: 870ms, kind: stop, nodes: n1}
  - {at: 870300us, kind: disk_wipe, nodes: n2, for: 1ms}
  - {at: 870300us, kind: leave, nodes: n1}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
expect: {marks: [paxos_proposal_lost, paxos_attempt_repeated, paxos_proposer_outbid]}
