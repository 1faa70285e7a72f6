# A SET that a lost replica may have done gets a later timestamp, and undoes what had replaced it.
#
# Made by dunlin-sim shrink from scenarios/quorums/write_handed_twice.yaml, seed 22. It failed by
# regular_reads: a read of k3 that began at 0.290000 s gave #1 and missed delete #3, which had
# been acknowledged at 0.157640 s
#
# The bug: A strict write does not ask first, and is repeated like any other.
# proof: engine/node/core/quorum.c
# - return keyspace->strict && !keyspace->sloppy &&
# + return keyspace->n == 0 && !keyspace->sloppy &&
# scenario: quorums/strict_writers_overlap by linearizability
name: put_handed_twice_is_raised
duration: 290490373ns
cluster: {checks_strict: false, nodes: 4, keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}}
network:
  link:
    messages:
      - {kinds: "put put_reply", latency: {low: 200us, high: 60ms}}
    latency: {low: 750us}
clients:
  - {name: plain, count: 2}
  - {name: causal, count: 1}
operations:
  - {at: 9391448ns, client: plain2, node: n4, set: k3}
  - {at: 40ms, client: plain1, set: k3}
  - {at: 150ms, client: causal1, delete: k3}
  - {at: 290ms, client: causal1, read: k3}
faults:
  - {at: 140ms, kind: cut, from: n4, to: n1}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
seed_offset: 5
