# A DEL is on its way to a slow owner when its keyspace becomes linearizable. Its node cannot take
# it back any more, and must wait for the owner instead of leaving it in doubt.
# proof: engine/node/coordinator/coordinator_hand.c
# - if (may_be_done && request->round.quorum.keyspace->config.linearizable)
# + if (false)
name: delete_is_hedged_as_consensus_begins
duration: 3s
cluster:
  nodes: 4
  partitions: 1
  gossip_interval: 100ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: 1ms, messages: [{kinds: put, latency: 100ms..400ms}]}}
clients:
  - {name: c, count: 8, node: any, start: 800ms, keys: 4, mix: {set: 2, remove: 2, incr: 1, get: 4}}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
