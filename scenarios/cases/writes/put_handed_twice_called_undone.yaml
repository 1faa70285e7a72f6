# A SET that a lost replica may have done is said not to have been done.
#
# Made by dunlin-sim shrink from scenarios/quorums/write_handed_twice.yaml, seed 1. It failed by
# phantom_values: write #1 to key 3 is there although its client was told that nothing was written
# proof: engine/node/coordinator/coordinator_hand.c
# - quorum_round_take(&request->round, slot, false); put_expose(&request->put);
# + quorum_round_take(&request->round, slot, false);
# scenario: quorums/write_handed_twice by phantom_values regular_reads
name: put_handed_twice_called_undone
duration: 283ms
cluster: {checks_strict: false, nodes: 5, keyspace: {sloppy: false, strict: true, dw: 0}, partitions: 64}
network:
  link:
    latency: {low: 200us, high: 3ms}
    messages:
      - {kinds: "put put_reply", latency: {low: 200us, high: 60ms}}
clients:
  - {name: plain, count: 5}
  - {name: causal, count: 4}
operations:
  - {at: 220ms, client: plain2, node: n4, set: k3}
faults:
  - {at: 200ms, kind: cut, from: n5, to: n2}
  - {at: 200ms, kind: cut, from: n4, to: n1}
  - {at: 280ms, kind: cut, from: n5, to: n1}
  - {at: 280ms, kind: cut, from: n4, to: n2}
expect: {activity: off}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
seed_offset: 47
