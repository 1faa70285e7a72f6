# A write does not go to the last of its owners, and nobody is told that one is missing.
#
# Made by dunlin-sim shrink from scenarios/quorums/writes_reach_all.yaml, seed 1. It failed by
# agreement: owners differ at the end, and nothing had gone wrong: k0: n3 holds the same, n4 holds
# the same, n2 holds the same, n1 holds something else
# proof: engine/node/coordinator/quorum/quorum_round.c
# - bool quorum_round_covers(const struct quorum_round *round, uint32_t owner) {
# + bool quorum_round_covers(const struct quorum_round *round, uint32_t owner) { if (owner + 1 ==
# + round->quorum.n && round->quorum.n > round->quorum.w) return true;
# proof: engine/node/coordinator/write_round.c
# - uint32_t relays = open_slots(node, request);
# + uint32_t relays = open_slots(node, request); struct round_slot *last =
# + &request->round.slots[round->quorum.n - 1]; if (round->quorum.n > round->quorum.w &&
# + !is_self(node, last->member)) quorum_round_set(&request->round, last, SLOT_UNASKED);
# scenario: quorums/writes_reach_all by agreement figures
name: write_last_owner_left_out
duration: 13ms
converge_within: 2s
cluster:
  nodes: 4
  keyspace: {n: 4, r: 1, w: 2, dw: 0}
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 0
clients:
  - {name: causal, count: 1}
operations:
  - {at: 10ms, client: causal1, node: n4, put: k0}
expect: {convergence: off, figures: []}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
