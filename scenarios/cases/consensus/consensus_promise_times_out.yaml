# A promise ends with its owner's turn.
# proof: engine/node/replica/voting.c
# - struct timestamp ballot, struct timestamp latest) { bool is_vote = accept(node, place,
# - voting_key(node, key), ballot, latest) &&
# + struct timestamp ballot, struct timestamp latest) { if (promises_turn(promises_at(node),
# + voting_key(node, key), node->now) == NULL) promises_fulfil(promises_at(node), voting_key(node,
# + key), promises_at(node)->ceiling); bool is_vote = accept(node, place, voting_key(node, key),
# + ballot, latest) &&
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_promise_times_out
duration: 133109715ns
seed_offset: 19
cluster: {nodes: 4, keyspace: {linearizable: true}, partitions: 2, request_timeout: 37500us}
network:
  link:
    latency: {low: 200us, high: 8ms}
    messages:
      - kinds: "write read_reply"
        latency: {kind: pareto, low: 10ms, high: 1s, shape_hundredths: 100}
disk: {sync_latency: {low: 500us, high: 19ms}}
clients:
  - {name: client, count: 6}
operations:
  - {at: 82800us, client: client5, delifeq: k0}
  - {at: 132692678ns, client: client3, delifeq: k0}
reaches:
  - {figure: reads, at_least: 2}
expect: {marks: [forward_timed_out, ballot_rejected, update_forwarded]}
